import API
import Client
import Simulation

/// Records scheduling results as `events.k8s.io` Events.
///
/// If an Event repeats for an unchanged object, the repeats are recorded in the first Event's `series`. The
/// series is written when it begins, and again when there has been no repeat for a while:
/// ```
///   FailedScheduling, resourceVersion 7  ─▶ a new Event
///   the same                             ─▶ its series: count 2
///   the same                             ─▶ counted only; written after `quietTime`
/// ```
/// Upstream: kubernetes client-go/tools/events/event_broadcaster.go.
final class SchedulingEvents: Sendable {
    private static let quietTime = Duration.minutes(6)

    private let client: KubeClient
    private let host: String
    private let series: Confined<[Key: Series]>
    private let names: EventNames
    private let outbox: Mailbox<Message>

    init(client: KubeClient, host: String) {
        self.client = client
        self.host = host
        series = Confined(client.simulation, [:])
        names = EventNames(client.simulation)
        outbox = Mailbox(client.simulation)
    }

    /// The fields that identify repeats of an Event; the note is not one of them.
    private struct Key: Hashable, Sendable {
        var regarding: Value
        var related: Value?
        var action: String
        var reason: String
    }
    private struct Series: Sendable {
        var name: String
        var namespace: String
        var count = 1
        var last: SimulatedInstant
        var isWritten = true
    }
    private enum Message: Sendable {
        case new(Event)
        case again(Series)
    }

    /// Queues an Event and returns immediately. `run` writes it.
    func record(
        _ pod: Pod, _ severity: EventRecorder.Severity = .normal, reason: String, action: String,
        note: String, related: Pod? = nil
    ) {
        let now = client.simulation.now
        let key = Key(
            regarding: Event.reference(to: pod), related: related.map { Event.reference(to: $0) },
            action: action, reason: reason)
        if var known = series.value[key] {
            known.count += 1
            known.last = now
            known.isWritten = known.count == 2
            series.value[key] = known
            if known.isWritten { outbox.send(.again(known)) }
            return
        }
        var event = Event.about(key.regarding, names)
        event.value["related"] = key.related
        event.eventTime = CivilTime(now).rfc3339(fractionDigits: 6)
        event.reason = reason
        event.action = action
        event.message = note
        event.type = severity.rawValue
        event.reportingController = pod.spec.schedulerName
        event.reportingInstance = "\(pod.spec.schedulerName)-\(host)"
        series.value[key] = Series(
            name: event.metadata.name, namespace: Event.namespace(of: key.regarding), last: now)
        outbox.send(.new(event))
    }

    /// Writes the queued Events in order, until the task is cancelled.
    func run() async {
        await withTaskGroup(of: Void.self) { group in
            group.addTask { [self] in
                while let message = try? await outbox.next() { await write(message) }
            }
            group.addTask { [self] in
                await Routine(client.simulation, every: Self.quietTime).run {
                    finish()
                    return series.value.isEmpty ? .repeats : .undecided
                }
            }
        }
    }

    /// Ends each series that has had no recent repeat, and writes its final count.
    private func finish() {
        let now = client.simulation.now
        let over = series.value.filter { $0.value.last.duration(to: now) >= Self.quietTime }
        for key in over.keys { series.value[key] = nil }
        for series in over.values.filter({ !$0.isWritten }).sorted(by: { $0.name < $1.name }) {
            outbox.send(.again(series))
        }
    }

    /// A failed write is dropped: Events are best effort.
    private func write(_ message: Message) async {
        switch message {
        case .new(let event): _ = try? await client.create(event)
        case .again(let series):
            let last = CivilTime(series.last).rfc3339(fractionDigits: 6)
            _ = try? await client.patch(
                Event.self, namespace: series.namespace, name: series.name,
                [
                    "series": [
                        "count": .int(Int64(series.count)), "lastObservedTime": .string(last),
                    ]
                ])
        }
    }
}
