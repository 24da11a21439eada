package import API
import Simulation

/// Writes Events about objects. A repeat increases the count of the existing Event.
///
/// `EventCorrelator` decides how each occurrence is recorded.
///
/// Upstream: kubernetes client-go/tools/record/event.go.
package final class EventRecorder: Sendable {
    package let component: String
    private let host: String
    private let client: KubeClient
    private let correlator: Confined<EventCorrelator>
    /// The names of the Events that were written.
    private let written: Confined<RecentValues<EventCorrelator.Key, String>>
    private let names: EventNames
    private let outbox: Mailbox<Pending>

    /// `component` is the source, such as `kubelet`, and `host` is the node that it runs on.
    package init(client: KubeClient, component: String, host: String = "") {
        self.client = client
        self.component = component
        self.host = host
        correlator = Confined(client.simulation, EventCorrelator())
        written = Confined(client.simulation, RecentValues(capacity: EventCorrelator.memory))
        names = EventNames(client.simulation)
        outbox = Mailbox(client.simulation)
    }

    package enum Severity: String, Sendable {
        case normal = "Normal"
        case warning = "Warning"
    }

    private struct Pending: Sendable {
        var observation: EventCorrelator.Observation
        var reference: Value
        var timestamp: String
    }

    /// Records an Event about `object`. Returns at once; `run` does the writing.
    ///
    /// `fieldPath` names the affected part of the object: `spec.containers{main}`.
    package func record<Kind: APIObject>(
        _ object: Kind, _ severity: Severity, reason: String, message: String,
        fieldPath: String = ""
    ) {
        if RaceActor.current?.hasEnded == true { return }
        client.simulation.history.found("\(reason): \(message)")
        // Even an Event that is not written changes the correlator's counts.
        client.simulation.noteChange()
        let now = client.simulation.now
        let key = EventCorrelator.Key(
            object: "\(Kind.kind)/\(object.namespacedName)/\(object.metadata.uid)",
            fieldPath: fieldPath, severity: severity, reason: reason, message: message)
        guard let observation = correlator.value.observe(key, at: now) else { return }
        var reference = Event.reference(to: object)
        if !fieldPath.isEmpty { reference["fieldPath"] = .string(fieldPath) }
        outbox.send(
            Pending(
                observation: observation, reference: reference, timestamp: CivilTime(now).rfc3339))
    }

    /// Stops accepting Events, so that `run` returns once all recorded Events are written.
    func finish() { outbox.finish() }

    /// Writes what is recorded, in order, until the task is cancelled.
    package func run() async {
        while let pending = try? await outbox.next() { await write(pending) }
    }

    /// Writes one Event. As in upstream, the Event is dropped if the write fails, because Events are best effort.
    private func write(_ pending: Pending) async {
        let observation = pending.observation
        let namespace = Event.namespace(of: pending.reference)
        if let name = written.value[observation.key] {
            let patch: Value = [
                "count": .int(Int64(observation.count)),
                "lastTimestamp": .string(pending.timestamp),
                "message": .string(observation.message),
            ]
            let patched = try? await client.patch(
                Event.self, namespace: namespace, name: name, patch)
            if patched != nil { return }
        }
        let event = newEvent(pending)
        if (try? await client.create(event)) != nil {
            written.value[observation.key] = event.metadata.name
        }
    }

    private func newEvent(_ pending: Pending) -> Event {
        let observation = pending.observation
        var event = Event.about(pending.reference, names)
        event.value["reason"] = .string(observation.key.reason)
        event.value["message"] = .string(observation.message)
        var source: Value = ["component": .string(component)]
        if !host.isEmpty { source["host"] = .string(host) }
        event.value["source"] = source
        event.value["firstTimestamp"] = .string(CivilTime(observation.first).rfc3339)
        event.value["lastTimestamp"] = .string(pending.timestamp)
        event.value["count"] = .int(Int64(observation.count))
        event.value["type"] = .string(observation.key.severity.rawValue)
        event.value["eventTime"] = .null
        // Upstream leaves these fields empty in combined Events.
        let isCombined = observation.key.isCombined
        event.value["reportingComponent"] = .string(isCombined ? "" : component)
        event.value["reportingInstance"] = .string(isCombined ? "" : host)
        return event
    }
}
