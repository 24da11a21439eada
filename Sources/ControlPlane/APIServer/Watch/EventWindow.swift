import API
import Encoding
import Simulation

/// One change of an object, with the old and new state so that any selector can be applied.
struct CacheEvent: Sendable {
    var revision: Int64
    var key: String
    /// The new state. For a deletion, the last state with the resourceVersion of the deletion.
    var object: Value
    /// The state before; nil for a new object.
    var previous: Value?
    var isDeletion: Bool
    var instant: SimulatedInstant
}

/// The last changes of a resource, from which a watch can resume.
///
/// The window always keeps the newest `eventWindowMin` events. It also keeps older events for `eventFreshDuration`, up
/// to a total of `eventWindowMax`. A watch that starts before the oldest event gets 410.
struct EventWindow: Sendable {
    /// The window consists of `events[head...]`.
    private var events: [CacheEvent] = []
    private var head = 0
    /// The window holds every event after this revision, and no event at or before it.
    private(set) var horizon: Int64

    init(after revision: Int64) { horizon = revision }

    var count: Int { events.count - head }

    mutating func append(_ event: CacheEvent) {
        events.append(event)
        while count > APIServerDefaults.eventWindowMin,
            count > APIServerDefaults.eventWindowMax
                || events[head].instant.duration(to: event.instant)
                    > APIServerDefaults.eventFreshDuration
        {
            horizon = events[head].revision
            head += 1
        }
        if head > 1024, head * 2 > events.count {
            events.removeFirst(head)
            head = 0
        }
    }

    /// The events after `revision`; nil if some of them have been dropped.
    func events(after revision: Int64) -> ArraySlice<CacheEvent>? {
        guard revision >= horizon else { return nil }
        let low = (head..<events.count).partitioningIndex { events[$0].revision > revision }
        return events[low...]
    }
}
