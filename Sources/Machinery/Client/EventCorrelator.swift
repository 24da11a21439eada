import Encoding
import Simulation

/// Decides how an occurrence is recorded: as a new Event, as a higher count on an existing one,
/// combined with similar ones, or not at all.
///
/// ```
///   Created pod: a                 ─▶ a new Event
///   Created pod: a                 ─▶ the same Event, count 2
///   Created pod: b ... i           ─▶ a new Event each
///   Created pod: j, the tenth text ─▶ "(combined from similar events): Created pod: j"
///   Created pod: k                 ─▶ that Event, count 2, with the new text
/// ```
/// Upstream: kubernetes client-go/tools/record/events_cache.go EventCorrelator.
struct EventCorrelator {
    /// Identifies an occurrence by its object and what happened. `message` is empty for combined Events.
    struct Key: Hashable, Sendable {
        /// Kind, name and uid.
        var object: String
        var fieldPath = ""
        var severity: EventRecorder.Severity
        var reason: String
        var message = ""
        var isCombined = false

        static func == (left: Key, right: Key) -> Bool {
            left.object.hasSameBytes(as: right.object)
                && left.message.hasSameBytes(as: right.message)
                && left.reason.hasSameBytes(as: right.reason) && left.fieldPath == right.fieldPath
                && left.severity == right.severity && left.isCombined == right.isCombined
        }

        /// Omits the fields that rarely differ between two Events.
        func hash(into hasher: inout Hasher) {
            hasher.combine(object.byteHash ^ (message.isEmpty ? reason : message).byteHash)
        }
    }
    struct Observation: Sendable {
        var key: Key
        var message: String
        /// The number of occurrences, including dropped ones.
        var count: Int
        /// The time of the first occurrence.
        var first: SimulatedInstant
    }

    private struct Group {
        var messages: Set<String> = []
        var last: SimulatedInstant
    }
    private struct Budget {
        var tokens = Double(EventCorrelator.burst)
        var refilled: SimulatedInstant
    }

    /// Similar Events are combined once they have this many different messages.
    private static let similarMax = 10
    private static let similarFor = Duration.minutes(10)
    /// The rate limit per object: `burst` Events at once, and then one more per `refill`.
    private static let burst = 25
    private static let refill = Duration.minutes(5)

    /// How many occurrences and objects the correlator remembers.
    static let memory = 4096

    private var groups = RecentValues<Key, Group>(capacity: memory)
    private var observations = RecentValues<Key, Observation>(capacity: memory)
    private var budgets = RecentValues<String, Budget>(capacity: memory)

    /// How to record the occurrence `key`; nil if its object is over the rate limit.
    mutating func observe(_ key: Key, at now: SimulatedInstant) -> Observation? {
        let isCombined = hasManyLike(key, at: now)
        let series = isCombined ? Self.group(of: key, isCombined: true) : key
        var observation =
            observations[series] ?? Observation(key: series, message: "", count: 0, first: now)
        observation.count += 1
        observation.message = (isCombined ? "(combined from similar events): " : "") + key.message
        observations[series] = observation
        return takeBudget(key.object, at: now) ? observation : nil
    }

    private static func group(of key: Key, isCombined: Bool) -> Key {
        Key(
            object: key.object, severity: key.severity, reason: key.reason, isCombined: isCombined)
    }

    private mutating func hasManyLike(_ key: Key, at now: SimulatedInstant) -> Bool {
        let name = Self.group(of: key, isCombined: false)
        var group = groups[name] ?? Group(last: now)
        if group.last.duration(to: now) > Self.similarFor { group.messages = [] }
        group.last = now
        defer { groups[name] = group }
        guard !group.messages.contains(key.message) else { return false }
        if group.messages.count + 1 >= Self.similarMax { return true }
        group.messages.insert(key.message)
        return false
    }

    private mutating func takeBudget(_ object: String, at now: SimulatedInstant) -> Bool {
        var budget = budgets[object] ?? Budget(refilled: now)
        let refill = budget.refilled.duration(to: now) / Self.refill
        budget.tokens = min(Double(Self.burst), budget.tokens + refill)
        budget.refilled = now
        defer { budgets[object] = budget }
        guard budget.tokens >= 1 else { return false }
        budget.tokens -= 1
        return true
    }
}
