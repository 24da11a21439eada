/// One entry in the trace of a cluster.
package struct TraceEvent: Sendable {
    package var instant: SimulatedInstant
    /// The reporting component: `scheduler`, `kubelet server5-node1`.
    package var source: String
    package var message: String
}

/// A bounded log of what happened in a cluster. The oldest events are dropped first.
package final class Trace: Sendable {
    private let events: Confined<[TraceEvent]>

    init(executor: SimulationExecutor) { events = Confined(executor, []) }

    package func record(_ event: TraceEvent) {
        if events.value.count >= Defaults.traceCapacityEvents {
            events.value.removeFirst(Defaults.traceCapacityEvents / 4)
        }
        events.value.append(event)
    }

    /// The events that are still kept, oldest first.
    package var all: [TraceEvent] { events.value }
}
