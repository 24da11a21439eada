import API
import Client
import Simulation

/// Creates, updates and deletes the EndpointSlices of one service to match the desired ones.
struct SliceWriter {
    let client: KubeClient
    /// Whether slices are annotated with the time of their last change. If false, each slice gets
    /// the annotations of its desired slice.
    var tellsTime = true

    /// Writes only the differences. Reuses slices with the same ports and address type, and creates or deletes the
    /// rest. If a desired slice has a name, it replaces the existing slice with that name.
    func apply(
        _ wanted: [EndpointSlice], over present: [EndpointSlice]
    ) async throws(Status) {
        var spare = present
        let claimed = Set(wanted.map(\.metadata.name))
        for slice in wanted {
            let fitting = spare.indices.filter {
                let own = slice.metadata.name
                let other = spare[$0].metadata.name
                return own.isEmpty
                    ? spare[$0].addressType == slice.addressType && !claimed.contains(other)
                    : own == other
            }
            let index = fitting.first { spare[$0].ports == slice.ports } ?? fitting.first
            guard let index else {
                var new = slice
                if tellsTime { new.metadata.annotations[ServiceEndpoints.triggerTime] = now }
                try await client.create(new)
                continue
            }
            var old = spare.remove(at: index)
            let same =
                old.endpoints == slice.endpoints && old.ports == slice.ports
                && old.metadata.labels == slice.metadata.labels
                && (tellsTime || old.metadata.annotations == slice.metadata.annotations)
            if same { continue }
            old.value["endpoints"] = slice.value["endpoints"]
            old.value["ports"] = slice.value["ports"]
            old.metadata.labels = slice.metadata.labels
            if tellsTime {
                old.metadata.annotations[ServiceEndpoints.triggerTime] = now
            } else {
                old.metadata.annotations = slice.metadata.annotations
            }
            try await client.update(old)
        }
        for slice in spare {
            do {
                try await client.delete(
                    EndpointSlice.self, namespace: slice.metadata.namespace,
                    name: slice.metadata.name)
            } catch {
                if error.reason != .notFound { throw error }
            }
        }
    }

    private var now: String { CivilTime(client.simulation.now).rfc3339 }
}
