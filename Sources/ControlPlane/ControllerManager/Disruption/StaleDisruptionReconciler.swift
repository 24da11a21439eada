import API
import Client
import Simulation

/// Resets the condition `DisruptionTarget` of pods that were not deleted after all.
///
/// ```
///   evicted: DisruptionTarget True ──▶ the deletion fails ──▶ two minutes later: False
/// ```
/// Upstream: kubernetes pkg/controller/disruption/disruption.go syncStalePodDisruption.
struct StaleDisruptionReconciler: Reconciler {
    let informers: Informers
    let client: KubeClient

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let controller = Controller(
            "disruption-controller", of: Pod.kind, simulation: client.simulation,
            reconciler: Self(informers: informers, client: client))
        let queue = controller.queue
        informers.pods.onChange { change in
            if case .deleted = change { return }
            if staleTime(of: change.object) != nil { queue.add(change.object.namespacedName) }
        }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard var pod = informers.pods.get(name), let end = Self.staleTime(of: pod) else {
            return .done
        }
        let left = client.simulation.now.duration(to: end)
        if left > .zero { return .requeue(after: left) }
        var condition = PodCondition(type: PodCondition.disruptionTarget, isTrue: false)
        condition.lastTransitionTime = CivilTime(client.simulation.now).rfc3339
        condition.observedGeneration = pod.metadata.generation
        pod.status[condition: condition.type] = condition
        do { try await client.updateStatus(pod) } catch {
            if error.reason != .notFound { throw error }
        }
        return .done
    }

    /// When the condition becomes stale; nil if there is no condition to reset.
    ///
    /// The condition never becomes stale if the kubelet set it or if the pod has finished.
    static func staleTime(of pod: Pod) -> SimulatedInstant? {
        guard !pod.metadata.isBeingDeleted, !pod.isTerminal,
            let condition = pod.status[condition: PodCondition.disruptionTarget], condition.isTrue,
            condition.reason != "TerminationByKubelet"
        else { return nil }
        return condition.lastTransitionTime.flatMap(instant)?.advanced(
            by: Defaults.disruptionTimeout)
    }
}
