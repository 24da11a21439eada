import API
import Client
import Simulation

/// Evicts the victims of a preemption.
///
/// Upstream: kubernetes pkg/scheduler/framework/preemption/executor.go.
struct PreemptionExecutor: Sendable {
    let client: KubeClient
    let events: SchedulingEvents
    let schedulerName: String

    /// Deletes the candidate's victims, each with its own grace period.
    ///
    /// Each victim first gets the `DisruptionTarget` condition, so that controllers can see why it
    /// ends. A Job may choose not to count such a pod as failed.
    func evict(_ candidate: PreemptionCandidate, for pod: Pod) async {
        for victim in candidate.victims.map(\.pod) {
            let name = victim.namespacedName
            let patch = Disruption.preemption(schedulerName)
                .patch(of: victim, at: client.simulation.now)
            do {
                if !victim.metadata.isBeingDeleted {
                    try await client.patch(
                        Pod.self, namespace: name.namespace, name: name.name,
                        subresource: "status", patch)
                    try await client.delete(Pod.self, namespace: name.namespace, name: name.name)
                }
                events.record(
                    victim, reason: "Preempted", action: "Preempting",
                    note: "Preempted by pod \(pod.metadata.uid) on node \(candidate.node)",
                    related: pod)
            } catch {
                client.simulation.note(schedulerName, "preempting \(name): \(error.message)")
            }
        }
    }
}
