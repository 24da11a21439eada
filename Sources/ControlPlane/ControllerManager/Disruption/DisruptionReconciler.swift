import API
import Client
import Simulation

/// Counts the pods of each PodDisruptionBudget, so that the API server knows whether a pod may be evicted.
///
/// Upstream: kubernetes pkg/controller/disruption/disruption.go.
struct DisruptionReconciler: Reconciler {
    let informers: Informers
    let client: KubeClient
    let events: EventRecorder

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let events = EventRecorder(client: client, component: "controllermanager")
        let controller = Controller(
            "disruption-controller", of: PodDisruptionBudget.kind, simulation: client.simulation,
            reconciler: Self(informers: informers, client: client, events: events))
        let queue = controller.queue
        informers.budgets.onChange { change in
            if case .deleted = change { return }
            queue.add(change.object.namespacedName)
        }
        let budgets = SelectorIndex(informers.budgets) { $0.spec.selector }
        let touched = { @Sendable (pod: Pod) in
            for name in budgets.selecting(pod.metadata) { queue.add(name) }
        }
        informers.pods.onChange { change in
            guard informers.budgets.count > 0 else { return }
            if case .updated(let old, let new) = change {
                // Most updates of a pod change nothing that is counted.
                let isCounted =
                    old.isReady != new.isReady || old.metadata.labels != new.metadata.labels
                    || old.metadata.isBeingDeleted != new.metadata.isBeingDeleted
                guard isCounted else { return }
                touched(old)
            }
            touched(change.object)
        }
        events.start(in: &group)
        controller.start(informers, in: &group)
        StaleDisruptionReconciler.start(informers, client: client, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let budget = informers.budgets.get(name) else { return .done }
        let pods =
            budget.value["spec"]["selector"] == nil
            ? [] : informers.podsByLabel.selected(by: budget.spec.selector, in: name.namespace)
        if pods.isEmpty {
            events.record(budget, .normal, reason: "NoPods", message: "No matching pods found")
        }
        let now = client.simulation.now
        let time = CivilTime(now).rfc3339
        let scale: Int
        do throws(Status) {
            scale = DisruptionPlan.needsScale(budget) ? try await wanted(by: pods) : 0
        } catch {
            events.record(
                budget, .warning, reason: "CalculateExpectedPodCountFailed",
                message: "Failed to calculate the number of expected pods: \(error.message)")
            try await write(DisruptionPlan.failure(error.message, of: budget, now: time), budget)
            return .done
        }
        if DisruptionPlan.needsScale(budget) { warn(of: pods, under: budget) }
        let plan = DisruptionPlan(budget, pods: pods, scale: scale, now: now)
        try await write(plan.status(of: budget, now: time), budget)
        return plan.disrupted.isEmpty ? .done : .requeue(after: Defaults.disruptionTimeout)
    }

    private func write(_ status: Value, _ budget: PodDisruptionBudget) async throws(Status) {
        if status == budget.value["status"] { return }
        var changed = budget
        changed.value["status"] = status
        do { try await client.updateStatus(changed) } catch {
            if error.reason != .notFound { throw error }
        }
    }

    /// Warns about pods without a controller: their expected number is unknown.
    private func warn(of pods: [Pod], under budget: PodDisruptionBudget) {
        guard pods.contains(where: { $0.metadata.controller == nil }) else { return }
        events.record(
            budget, .warning, reason: "UnmanagedPods",
            message: "Pods selected by this PodDisruptionBudget (selector: "
                + "\(budget.spec.selector.goText)) were found to be unmanaged. As a result, the status of "
                + "the PDB cannot be calculated correctly, which may result in undefined behavior. "
                + "To account for these pods please set \".spec.minAvailable\" field of the PDB to "
                + "an integer value.")
    }

    /// The total desired replica count of the pods' controllers. A pod without a controller adds nothing.
    private func wanted(by pods: [Pod]) async throws(Status) -> Int {
        var scales: [String: Int] = [:]
        for pod in pods {
            guard let reference = pod.metadata.controller, scales[reference.uid] == nil else {
                continue
            }
            let namespace = pod.metadata.namespace
            if reference.kind == ReplicaSet.kind,
                let set = informers.replicaSets.get(
                    NamespacedName(namespace: namespace, name: reference.name))
            {
                // The ReplicaSets of a Deployment are counted once, with the Deployment's replica count.
                let name = set.metadata.controller?.name ?? ""
                let deployment = informers.deployments.get(
                    NamespacedName(namespace: namespace, name: name))
                scales[set.metadata.controller?.uid ?? reference.uid] =
                    deployment?.spec.replicas ?? set.spec.replicas
            } else {
                scales[reference.uid] = try await scale(of: reference, in: namespace)
            }
        }
        return scales.values.reduce(0, +)
    }

    private func scale(
        of reference: OwnerReference, in namespace: String
    ) async throws(Status) -> Int {
        let kind = GroupVersionKind(apiVersion: reference.apiVersion, kind: reference.kind)
        guard let resource = ResourceCatalog.shared.resource(of: kind) else { return 0 }
        guard resource.subresources.contains(where: { $0.name == "scale" }) else {
            let name = resource.groupVersionResource.groupResource
            throw Status(
                code: 500, reason: .internalError,
                message: "\(name) does not implement the scale subresource")
        }
        let path = NamespaceContent.path(of: resource, in: namespace) + "/\(reference.name)/scale"
        do {
            return try await client.value("GET", path)["spec"]["replicas"].int ?? 0
        } catch {
            if error.reason == .notFound { return 0 }
            throw error
        }
    }
}

extension LabelSelector {
    /// The value as Go prints the struct in a message.
    fileprivate var goText: String {
        let labels = matchLabels.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)," }
        let expressions = matchExpressions.map {
            "LabelSelectorRequirement{Key:\($0.key),Operator:\($0.operator),"
                + "Values:[\($0.values.joined(separator: " "))],},"
        }
        return "&LabelSelector{MatchLabels:map[string]string{\(labels.joined())},"
            + "MatchExpressions:[]LabelSelectorRequirement{\(expressions.joined())},}"
    }
}
