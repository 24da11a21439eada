import Encoding
import PodNetwork

/// The plugin `hosts`: resolves names from lines in `/etc/hosts` format, in the Corefile or a file.
///
/// A name that is not in the table does not exist, unless `fallthrough` passes it to the next
/// plugin.
struct HostsTable: Sendable {
    private let zones: [DNSName]
    private var entries: [(address: IPv4Address, names: [DNSName])] = []
    private var passesOn: [DNSName] = []
    private var answersInReverse = true
    /// The time to live of the records, in seconds.
    private var timeToLive: UInt32 = 3600
    private(set) var unsimulated: [String] = []

    init(
        _ directive: Corefile.Directive, zones: [DNSName], _ read: ServerBlock.FileReader
    ) throws(CorefileError) {
        let named = directive.arguments.dropFirst().map { DNSName($0).lowercased }
        self.zones = named.isEmpty ? zones : named
        if let path = directive.arguments.first {
            for line in (read(path) ?? "").split(separator: "\n") {
                add(
                    line.split(whereSeparator: \.isWhitespace).prefix { !$0.hasPrefix("#") }.map(
                        String.init))
            }
        }
        for words in directive.lines {
            switch words[0] {
            case "fallthrough": passesOn = DNSName.zones(words.dropFirst())
            case "ttl":
                guard let seconds = words.last.flatMap(UInt16.init), seconds > 0 else {
                    throw CorefileError(plugin: directive.name, "ttl needs a number of second")
                }
                timeToLive = UInt32(seconds)
            case "no_reverse": answersInReverse = false
            case "reload": unsimulated.append("hosts reload")
            default:
                guard add(words) else {
                    throw CorefileError(plugin: directive.name, "unknown property '\(words[0])'")
                }
            }
        }
    }

    @discardableResult
    private mutating func add(_ words: [String]) -> Bool {
        guard let address = words.first.flatMap({ IPv4Address($0) }) else { return false }
        entries.append((address, words.dropFirst().map { DNSName($0).lowercased }))
        return true
    }

    /// Answers the question; returns nil to pass the question to the next plugin.
    func answer(_ query: DNSMessage, _ question: DNSQuestion) -> DNSMessage? {
        let name = question.name.lowercased
        guard name.isWithin(zones) else { return nil }
        if question.type == .ptr {
            let address = IPv4Address(name.labels.prefix(4).reversed().joined(separator: "."))
            let names = entries.filter { $0.address == address }.flatMap(\.names)
            guard answersInReverse, !names.isEmpty else { return nil }
            var reply = query.reply()
            reply.isAuthoritative = true
            reply.answers = names.map { DNSRecord(question.name, timeToLive: timeToLive, .ptr($0)) }
            return reply
        }
        let found = entries.filter { $0.names.contains(name) }
        if found.isEmpty {
            return name.isWithin(passesOn) ? nil : query.reply(.nameError)
        }
        var reply = query.reply()
        reply.isAuthoritative = true
        if question.type == .a || question.type == .any {
            reply.answers = found.map {
                DNSRecord(question.name, timeToLive: timeToLive, .a($0.address.bits))
            }
        }
        return reply
    }
}
