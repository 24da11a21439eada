import Encoding
import Machine
import PodNetwork
import Simulation

/// Turns names into addresses as the C library does: `/etc/hosts`, then the name servers of
/// `/etc/resolv.conf` with its search path.
struct NameResolver {
    /// Why a name has no address.
    enum Failure: Error, Sendable {
        case noSuchName
        /// No name server answered.
        case noAnswer
        case cancelled
    }

    /// An address and its names: first the full name, then the aliases.
    typealias Entry = (address: IPv4Address, names: [String])

    /// How long the C library waits for an answer.
    static let limit = Duration.seconds(5)
    /// How many times the C library asks each server.
    static let tries = 2

    let process: Process
    private(set) var servers: [IPv4Address] = []
    private(set) var search: [String] = []
    private(set) var dotsForAbsolute = 1

    init(_ process: Process) {
        self.process = process
        for line in ((try? process.files.read("/etc/resolv.conf")) ?? []).lines {
            let words = Self.words(line)
            switch words.first {
            case "nameserver":
                if words.count > 1, let address = IPv4Address(words[1]) { servers.append(address) }
            case "search", "domain": search = Array(words.dropFirst())
            case "options":
                for word in words where word.hasPrefix("ndots:") {
                    dotsForAbsolute = Int(word.dropFirst(6)) ?? 1
                }
            default: break
            }
        }
    }

    private static func words(_ line: ArraySlice<UInt8>) -> [String] {
        line.split { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }.map { text($0) }
    }

    /// Uses `server` instead of the name servers in `/etc/resolv.conf`.
    mutating func use(_ server: IPv4Address) { servers = [server] }

    /// The first address of a name. An IPv4 address is returned as it is, without reading any file.
    static func address(of name: String, for process: Process) async throws(Failure) -> IPv4Address
    {
        if let address = IPv4Address(name) { return address }
        guard let entry = try await Self(process).entries(of: name).first else { throw .noSuchName }
        return entry.address
    }

    /// All addresses of a name; empty if the name does not exist.
    func entries(of name: String) async throws(Failure) -> [Entry] {
        if let entry = hosts.first(where: { $0.names.contains(name) }) { return [entry] }
        if name == "localhost" { return [(.loopback, [name])] }
        if name == process.machine.hostname {
            return [(process.network.addresses.first ?? .loopback, [name])]
        }
        for candidate in candidates(name) {
            let records = try await ask(candidate, .a).answers
            let aliases = records.filter { $0.type == .cname }.map(\.name.description)
            let entries = records.compactMap { record -> Entry? in
                guard case .a(let bits) = record.data else { return nil }
                return (IPv4Address(bits: bits), [record.name.description] + aliases)
            }
            if !entries.isEmpty { return entries }
        }
        return []
    }

    /// Performs a reverse lookup: asks DNS for the address's PTR record.
    func pointer(of address: IPv4Address) async throws(Failure) -> String? {
        let records = try await ask(Self.reverseName(of: address.description), .ptr).answers
        for case .ptr(let target) in records.map(\.data) { return target.description }
        return nil
    }

    /// The name for a reverse lookup: `1.2.3.4` becomes `4.3.2.1.in-addr.arpa`.
    static func reverseName(of address: String) -> String {
        address.split(separator: ".").reversed().joined(separator: ".") + ".in-addr.arpa"
    }

    /// The full name that `/etc/hosts` gives for `address`.
    func name(of address: IPv4Address) -> String? {
        hosts.first { $0.address == address }?.names.first
    }

    /// The lines of `/etc/hosts` with an IPv4 address.
    var hosts: [Entry] {
        ((try? process.files.read("/etc/hosts")) ?? []).lines.compactMap { line in
            let words = Self.words(line.prefix { $0 != UInt8(ascii: "#") })
            return IPv4Address(words.first ?? "").map { ($0, Array(words.dropFirst())) }
        }
    }

    /// The full names to try, in order. Source: resolv.conf(5), `ndots`.
    func candidates(_ name: String) -> [String] {
        if name.hasSuffix(".") { return [String(name.dropLast())] }
        let dots = name.utf8.count { $0 == UInt8(ascii: ".") }
        let searched = search.map { "\(name).\($0)" }
        return dots >= dotsForAbsolute ? [name] + searched : searched + [name]
    }

    /// Sends one query to the name servers and returns the response.
    func ask(
        _ name: String, _ type: DNSType, limit: Duration = Self.limit, tries: Int = Self.tries,
        usesTCP: Bool = false
    ) async throws(Failure) -> DNSMessage {
        let id = process.simulation.random("dns query").int(in: 0..<65_536)
        var query = DNSMessage(id: UInt16(truncatingIfNeeded: id))
        query.recursionDesired = true
        query.questions = [DNSQuestion(DNSName(name), type)]
        for server in repeatElement(servers, count: tries).joined() {
            do throws(SocketError) {
                let remote = Endpoint(server, 53)
                let bytes =
                    usesTCP
                    ? try await askByStream(query.bytes, of: remote)
                    : try await process.network.ask(query.bytes, of: remote, limit: limit)
                guard let answer = try? DNSMessage(bytes: bytes) else { continue }
                report(name, answer.outcome, answer.firstAddress)
                return answer
            } catch {
                report(name, .failed)
                if error == .cancelled { throw .cancelled }
            }
        }
        throw .noAnswer
    }

    private func report(_ name: String, _ outcome: Effect.Outcome, _ address: IPv4Address? = nil) {
        TypedWork.report(.lookup(name: DNSName(name).lowercased.description, outcome))
        TypedWork.note(.lookup(name: name, address: address?.description, outcome))
    }

    /// Sends a query over TCP, where each message is prefixed with its length. Source: RFC 1035 §4.2.2.
    private func askByStream(
        _ query: [UInt8], of remote: Endpoint
    ) async throws(SocketError) -> [UInt8] {
        let connection = try await process.network.connect(to: remote)
        defer { connection.close() }
        do {
            try await connection.write(DNSMessage.framed(query))
            var bytes: [UInt8] = []
            while let more = try await connection.read() {
                bytes += more
                if let message = DNSMessage.unframed(&bytes) { return message }
            }
        } catch {
            throw .cancelled
        }
        throw .reset
    }
}

extension DNSMessage {
    fileprivate var firstAddress: IPv4Address? {
        for case .a(let bits) in answers.map(\.data) { return IPv4Address(bits: bits) }
        return nil
    }
    fileprivate var outcome: Effect.Outcome {
        guard responseCode == .noError || responseCode == .nameError else { return .failed }
        return answers.isEmpty ? .notFound : .ok
    }
}
