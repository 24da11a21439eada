import API
import Client
import Simulation

/// Creates and deletes pods on behalf of a controller, and records Events for these actions.
///
/// Upstream: kubernetes pkg/controller/controller_utils.go RealPodControl.
struct PodControl: Sendable {
    let client: KubeClient
    let events: EventRecorder
    let ownWrites: OwnWrites

    /// Builds a pod from `template`, with `owner` as its controller. The API server generates the pod's name.
    static func pod<Owner: APIObject>(from template: PodTemplateSpec, of owner: Owner) -> Pod {
        var pod = Pod(["apiVersion": "v1", "kind": "Pod"])
        var metadata = ObjectMeta(.object(Object()))
        metadata.generateName = generateName(owner.metadata.name)
        metadata.namespace = owner.metadata.namespace
        metadata.labels = template.metadata.labels
        metadata.annotations = template.metadata.annotations
        metadata.finalizers = template.metadata.finalizers
        metadata.ownerReferences = [OwnerReference(controller: owner)]
        pod.metadata = metadata
        pod.spec = template.spec
        return pod
    }

    private static func generateName(_ owner: String) -> String { "\(owner)-" }

    func create<Owner: APIObject>(_ pod: Pod, for owner: Owner) async throws(Status) {
        do {
            let created = try await client.create(pod)
            ownWrites.note(created, for: owner.namespacedName)
            events.record(
                owner, .normal, reason: "SuccessfulCreate",
                message: "Created pod: \(created.metadata.name)")
        } catch {
            // A failed creation in a terminating namespace is expected, so it is not reported.
            if !Self.isNamespaceTerminating(error) {
                events.record(
                    owner, .warning, reason: "FailedCreate",
                    message: "Error creating: \(error.message)")
            }
            throw error
        }
    }

    func delete<Owner: APIObject>(_ pod: Pod, for owner: Owner) async throws(Status) {
        let name = pod.namespacedName
        do {
            try await client.delete(Pod.self, namespace: name.namespace, name: name.name)
            events.record(
                owner, .normal, reason: "SuccessfulDelete", message: "Deleted pod: \(name.name)")
        } catch {
            if error.reason == .notFound { throw error }
            events.record(
                owner, .warning, reason: "FailedDelete",
                message: "Error deleting: \(error.message)")
            throw error
        }
    }

    static func isNamespaceTerminating(_ error: Status) -> Bool {
        error.details?.causes.contains { $0.reason == "NamespaceTerminating" } ?? false
    }
}
