import API
import Client
import Simulation

/// Removes the tracking finalizer from pods, and remembers each removal until the watch shows it.
///
/// Until then the cached pod still has the finalizer, so it would otherwise be counted twice.
final class JobFinalizers: Sendable {
    private let client: KubeClient
    private let ownWrites: OwnWrites
    private let released: Confined<Set<String>>

    init(client: KubeClient, ownWrites: OwnWrites) {
        self.client = client
        self.ownWrites = ownWrites
        released = Confined(client.simulation, [])
    }

    /// Whether the pod still has the finalizer, taking this controller's own removals into account.
    func isTracked(_ pod: Pod) -> Bool {
        pod.isTracked && !released.value.contains(pod.metadata.uid)
    }

    /// Called for each watch event of a pod.
    func seen(_ pod: Pod, isGone: Bool) {
        if isGone || !pod.isTracked { released.value.remove(pod.metadata.uid) }
    }

    /// Removes the finalizer from all `pods`. Pods that no longer exist are ignored.
    func release(_ pods: [Pod]) async throws(Status) {
        for pod in pods where isTracked(pod) {
            do { try await release(pod) } catch {
                if error.reason != .notFound { throw error }
            }
            released.value.insert(pod.metadata.uid)
        }
    }

    private func release(_ pod: Pod) async throws(Status) {
        let left = pod.metadata.finalizers.filter { $0 != JobTracking.finalizer }
        let patch: Value = [
            "metadata": [
                "uid": .string(pod.metadata.uid),
                "finalizers": left.isEmpty ? .null : .array(left.map(Value.string)),
            ]
        ]
        let patched = try await client.patch(
            Pod.self, namespace: pod.metadata.namespace, name: pod.metadata.name,
            type: MediaType.mergePatch, patch)
        guard let job = patched.metadata.controller else { return }
        ownWrites.note(
            patched, for: NamespacedName(namespace: pod.metadata.namespace, name: job.name))
    }
}
