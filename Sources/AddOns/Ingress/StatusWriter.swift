import API
import AddOnSupport
import Client
import Simulation

/// Writes the status of Ingresses and of the Gateway API's objects.
///
/// Replicas do not elect a leader, and two controllers may claim the same object. A writer therefore never
/// repeats its last write. Otherwise two writers with different addresses would overwrite each other forever.
struct StatusWriter: Sendable {
    private let client: KubeClient
    /// The last status that was written to each object, by kind and name.
    private let written: Confined<[String: (uid: String, fields: Value)]>

    init(_ container: AddOnContainer) {
        client = container.client
        written = Confined(container.simulation, [:])
    }

    /// Merges `fields` into the status of `object`, unless they are already there. `isBlank` means
    /// that no controller has written the status yet.
    func write<Kind: APIObject>(_ fields: Value, of object: Kind, isBlank: Bool) async throws {
        let key = "\(Kind.kind) \(object.namespacedName)"
        let uid = object.metadata.uid
        let isRepeat = written.value[key].map { $0.uid == uid && $0.fields == fields } ?? false
        guard fields != object.value["status"], isBlank || !isRepeat else { return }
        try await client.mergeStatus(of: object, fields)
        written.value[key] = (uid, fields)
    }

    func publish(_ addresses: [String], in ingresses: [IngressObject]) async throws {
        let entries = addresses.map { Value(stringMap: ["ip": $0]) }
        for ingress in ingresses {
            let shown = ingress.value["status"]["loadBalancer"].list("ingress")
            if shown == entries { continue }
            try await write(
                ["loadBalancer": ["ingress": .array(entries)]], of: ingress, isBlank: shown.isEmpty)
        }
    }
}
