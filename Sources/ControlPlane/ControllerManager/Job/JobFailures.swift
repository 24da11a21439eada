import API
import Simulation

/// The finish times of each Job's failed pods, kept so that the back-off continues after the pods
/// are deleted.
///
/// Upstream: kubernetes pkg/controller/job/backoff_utils.go backoffStore.
final class JobFailures: Sendable {
    /// The finish times, keyed by Job and then by pod uid.
    private let ends: Confined<[NamespacedName: [String: SimulatedInstant]]>

    init(_ simulation: Simulation) { ends = Confined(simulation, [:]) }

    func note(_ pod: Pod, of job: NamespacedName) {
        guard pod.status.phase == "Failed", let end = pod.endOfWork else { return }
        ends.value[job, default: [:]][pod.metadata.uid] = end
    }

    /// The finish times of the Job's failed pods that are no longer in `pods`.
    func before(_ pods: [Pod], of job: NamespacedName) -> [SimulatedInstant] {
        let here = Set(pods.map(\.metadata.uid))
        return (ends.value[job] ?? [:]).filter { !here.contains($0.key) }.values.sorted()
    }

    func forget(_ job: NamespacedName) { ends.value[job] = nil }
}
