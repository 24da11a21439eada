import API
import Client
import Simulation

/// Deletes a pod if its node has a `NoExecute` taint and the pod's toleration for it is missing or has expired.
///
/// Upstream: kubernetes pkg/controller/tainteviction/taint_eviction.go.
struct TaintEvictionReconciler: Reconciler {
    let informers: Informers
    let client: KubeClient
    let events: EventRecorder
    /// The start of the toleration period, by pod uid, for pods that tolerate their node's taints only temporarily.
    let waiting: Confined<[String: SimulatedInstant]>

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let events = EventRecorder(client: client, component: "taint-eviction-controller")
        let reconciler = Self(
            informers: informers, client: client, events: events,
            waiting: Confined(client.simulation, [:]))
        let controller = Controller(
            "taint-eviction-controller", of: Pod.kind, simulation: client.simulation,
            reconciler: reconciler)
        let queue = controller.queue
        informers.pods.onChange { change in
            guard change.object.spec.nodeName != nil else { return }
            if case .deleted(let pod) = change { reconciler.forget(pod) }
            if case .updated(let old, let new) = change, old.spec == new.spec { return }
            queue.add(change.object.namespacedName)
        }
        informers.nodes.onChange { change in
            if case .updated(let old, let new) = change, old.spec.taints == new.spec.taints {
                return
            }
            let name = change.object.metadata.name
            for pod in informers.podsByNode[name] {
                queue.add(pod.namespacedName)
            }
        }
        events.start(in: &group)
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let pod = informers.pods.get(name), !pod.metadata.isBeingDeleted else { return .done }
        guard let node = pod.spec.nodeName.flatMap({ informers.nodes.get(name: $0) }) else {
            cancel(pod)
            return .done
        }
        let now = client.simulation.now
        let since = waiting.value[pod.metadata.uid] ?? now
        guard let end = Self.end(of: pod, under: node.spec.taints, since: since) else {
            cancel(pod)
            return .done
        }
        let left = now.duration(to: end)
        if left > .zero {
            waiting.value[pod.metadata.uid] = since
            return .requeue(after: left)
        }
        try await evict(pod)
        return .done
    }

    /// Cancels an eviction because the taint or the node was removed before the toleration expired.
    private func cancel(_ pod: Pod) {
        guard waiting.value.removeValue(forKey: pod.metadata.uid) != nil else { return }
        events.record(
            pod, .normal, reason: "TaintManagerEviction",
            message: "Cancelling deletion of Pod \(pod.namespacedName)")
    }

    private func forget(_ pod: Pod) { waiting.value[pod.metadata.uid] = nil }

    /// When the pod must be evicted; nil if it can stay indefinitely. This function is pure.
    ///
    /// `since` is when the pod was first seen on the tainted node. It is used for taints without `timeAdded`.
    static func end(
        of pod: Pod, under taints: [Taint], since first: SimulatedInstant
    ) -> SimulatedInstant? {
        var end: SimulatedInstant?
        for taint in taints where taint.effect == "NoExecute" {
            let tolerations = pod.spec.tolerations.filter { $0.tolerates(taint) }
            if tolerations.isEmpty { return first }
            let since = taint.timeAdded.flatMap(instant) ?? first
            // The shortest toleration applies. A toleration without a time is unlimited.
            let seconds = tolerations.compactMap(\.tolerationSeconds).min()
            guard let seconds else { continue }
            let limit = since.advanced(by: .seconds(max(0, seconds)))
            end = min(end ?? limit, limit)
        }
        return end
    }

    private func evict(_ pod: Pod) async throws(Status) {
        events.record(
            pod, .normal, reason: "TaintManagerEviction",
            message: "Marking for deletion Pod \(pod.namespacedName)")
        let name = pod.namespacedName
        do {
            try await client.patch(
                Pod.self, namespace: name.namespace, name: name.name, subresource: "status",
                Disruption.taint.patch(of: pod, at: client.simulation.now))
            try await client.delete(Pod.self, namespace: name.namespace, name: name.name)
        } catch {
            if error.reason != .notFound { throw error }
        }
    }
}
