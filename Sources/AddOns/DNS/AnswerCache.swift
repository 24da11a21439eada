import PodNetwork
import Simulation

/// The plugin `cache`: keeps each answer for its time to live, up to a configured maximum.
///
/// Upstream: coredns plugin/cache.
struct AnswerCache: Sendable {
    /// The settings in the plugin's directive.
    struct Rules: Sendable {
        /// The maximum time for which an answer is cached, in seconds.
        private var limit: UInt32 = 3600
        private var zones: [DNSName]
        private var noSuccesses = [DNSName]()
        private var noDenials = [DNSName]()

        init(_ directive: Corefile.Directive, zones: [DNSName]) throws(CorefileError) {
            var words = directive.arguments[...]
            if let seconds = words.first.flatMap({ Int($0) }) {
                guard seconds > 0 else {
                    throw CorefileError(
                        plugin: directive.name, "cache TTL can not be zero or negative: \(seconds)")
                }
                limit = UInt32(clamping: seconds)
                words.removeFirst()
            }
            self.zones = words.isEmpty ? zones : DNSName.zones(words)
            for line in directive.lines where line[0] == "disable" {
                switch line.dropFirst().first {
                case "success": noSuccesses = DNSName.zones(line.dropFirst(2))
                case "denial": noDenials = DNSName.zones(line.dropFirst(2))
                default:
                    throw CorefileError(
                        plugin: directive.name,
                        "cache type for disable must be \"success\" or \"denial\"")
                }
            }
        }

        /// How many seconds to cache `reply`; nil if the reply must not be cached.
        fileprivate func life(of reply: DNSMessage, to name: DNSName) -> UInt32? {
            guard name.isWithin(zones), [.noError, .nameError].contains(reply.responseCode),
                !name.isWithin(reply.answers.isEmpty ? noDenials : noSuccesses),
                let shortest = (reply.answers + reply.authorities).map(\.timeToLive).min()
            else { return nil }
            return min(shortest, limit)
        }
    }

    private struct Key: Hashable {
        var name: String
        var type: Int
    }
    private var entries: [Key: (reply: DNSMessage, end: SimulatedInstant)] = [:]
    /// The maximum number of cached answers. Upstream: `defaultCap`.
    private static let capacity = 10_000

    private static func key(_ question: DNSQuestion) -> Key {
        Key(name: question.name.lowercased.description, type: Int(question.type.number))
    }

    /// The cached reply to `question`, with its remaining time to live.
    func reply(to query: DNSMessage, _ question: DNSQuestion, now: SimulatedInstant) -> DNSMessage?
    {
        guard let entry = entries[Self.key(question)], now < entry.end else { return nil }
        var reply = Self.living(entry.reply, for: UInt32(now.duration(to: entry.end).inSeconds))
        reply.id = query.id
        reply.questions = query.questions
        return reply
    }

    /// Caches `reply` if `rules` allow it, and returns the reply to send to the client.
    mutating func keep(
        _ reply: DNSMessage, to question: DNSQuestion, _ rules: Rules, now: SimulatedInstant
    ) -> DNSMessage {
        guard let life = rules.life(of: reply, to: question.name) else { return reply }
        if entries.count >= Self.capacity { entries = [:] }
        entries[Self.key(question)] = (reply, now.advanced(by: .seconds(life)))
        return Self.living(reply, for: life)
    }

    private static func living(_ reply: DNSMessage, for seconds: UInt32) -> DNSMessage {
        var reply = reply
        for section in [\DNSMessage.answers, \.authorities, \.additionals] {
            for index in reply[keyPath: section].indices {
                reply[keyPath: section][index].timeToLive = seconds
            }
        }
        return reply
    }
}
