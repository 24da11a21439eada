import API
import Simulation

/// Deletes a pod if its disruption budgets allow it.
///
/// Upstream: kubernetes pkg/registry/core/pod/storage/eviction.go.
struct EvictionHandler: Sendable {
    let registry: Registry
    let writer: ResponseWriter

    private static let budgets = GroupVersionResource(
        group: "policy", version: "v1", resource: "poddisruptionbudgets")

    func handle(
        _ context: RequestContext, _ target: ResourceHandler.Target
    ) async throws(Status) -> APIResponse {
        let requested = try RequestOptions(context.request, kind: "CreateOptions")
        let kind = GroupVersionKind(apiVersion: "policy/v1", kind: "Eviction")
        let posted = try BodyDecoder(
            kind: kind, validation: requested.validation, warnings: context.warnings,
            olderVersion: "policy/v1beta1"
        ).decode(context.request)
        guard posted["metadata"]["name"].string == target.name else {
            throw .badRequest("name in URL does not match name in Eviction object")
        }
        let eviction = try await SubresourceAdmission.check(
            context, target, "eviction", kind: kind, body: posted, options: requested)
        var options = DeleteOptions()
        options.gracePeriodSeconds = eviction["deleteOptions"]["gracePeriodSeconds"].int
        options.isDryRun =
            requested.isDryRun || !(eviction["deleteOptions"]["dryRun"].array ?? []).isEmpty
        options.preconditionUID = eviction["deleteOptions"]["preconditions"]["uid"].string
        options.preconditionResourceVersion =
            eviction["deleteOptions"]["preconditions"]["resourceVersion"].string
        options.isAdmitted = true
        let pod = try await target.store.get(namespace: target.namespace, name: target.name)
        try NodeRestriction.checkEviction(of: pod, by: context.user, target.resource)
        if Self.countsForBudgets(pod) {
            try await take(from: pod, context: context, isDryRun: options.isDryRun)
        }
        _ = try await target.store.modify(
            namespace: target.namespace, name: target.name,
            options: WriteOptions(user: context.user, isDryRun: options.isDryRun),
            Self.marked(at: target.store.simulation.now))
        _ = try await target.store.delete(
            namespace: target.namespace, name: target.name, options: options, user: context.user)
        return writer.object(
            createdStatus(), status: 201, negotiation: target.negotiation)
    }

    /// Pods that have finished, are pending or are terminating do not count against a budget.
    private static func countsForBudgets(_ pod: Value) -> Bool {
        Pod(pod).isActive && Pod(pod).status.phase != "Pending"
    }

    /// Adds the condition that records why the pod is being deleted.
    private static func marked(
        at now: SimulatedInstant
    ) -> @Sendable (Value) throws(Status) -> Value {
        { value throws(Status) in
            var pod = Pod(value)
            pod.status[condition: PodCondition.disruptionTarget] =
                Disruption.eviction.condition(of: pod, at: now)
            return pod.value
        }
    }

    /// Whether an unready pod may be evicted even if its budget allows no disruptions. Such a pod
    /// serves no traffic and does not count as healthy.
    private static func isFree(_ pod: Value, under budget: Value) -> Bool {
        if Pod(pod).isReady { return false }
        if budget["spec"]["unhealthyPodEvictionPolicy"].string == "AlwaysAllow" { return true }
        let wanted = budget["status"]["desiredHealthy"].int ?? 0
        return wanted > 0 && budget["status"]["currentHealthy"].int ?? 0 >= wanted
    }

    /// Takes one disruption from the pod's budget.
    private func take(
        from pod: Value, context: RequestContext, isDryRun: Bool
    ) async throws(Status) {
        let namespace = pod["metadata"]["namespace"].string ?? ""
        let labels = pod["metadata"]["labels"].stringMap ?? [:]
        let matching = registry.cachedList(Self.budgets, namespace: namespace).filter {
            guard let selector = $0["spec"]["selector"] else { return false }
            return LabelSelector(selector).matches(labels)
        }
        guard let budget = matching.first, let store = registry.store(Self.budgets) else { return }
        guard matching.count == 1 else {
            throw .internalError(
                "This pod has more than one PodDisruptionBudget, which the eviction subresource"
                    + " does not support.")
        }
        if Self.isFree(pod, under: budget) { return }
        let podName = pod["metadata"]["name"].string ?? ""
        let now = store.timestamp
        _ = try await store.modify(
            namespace: namespace, name: budget["metadata"]["name"].string ?? "",
            options: WriteOptions(user: context.user, isDryRun: isDryRun)
        ) { (old: Value) throws(Status) -> Value in
            if old["status"]["observedGeneration"].int ?? 0 < old["metadata"]["generation"].int ?? 0
            {
                throw Self.unobserved(old)
            }
            let allowed = old["status"]["disruptionsAllowed"].int ?? 0
            guard allowed > 0 else { throw Self.refusal(old) }
            var budget = old
            budget["status"]["disruptionsAllowed"] = .int(Int64(allowed - 1))
            budget["status"]["disruptedPods"][podName] = .string(now)
            return budget
        }
    }

    /// The error that asks the client to retry, because the controller has not processed the budget yet.
    private static func unobserved(_ budget: Value) -> Status {
        let name = budget["metadata"]["name"].string ?? ""
        return .tooManyRequests(
            "Cannot evict pod as it would violate the pod's disruption budget.",
            causes: [
                Status.Cause(
                    reason: "DisruptionBudget",
                    message: "The disruption budget \(name) is still being processed by the server."
                )
            ], retryAfterSeconds: 10)
    }

    private static func refusal(_ budget: Value) -> Status {
        let name = budget["metadata"]["name"].string ?? ""
        let needed = budget["status"]["desiredHealthy"].int ?? 0
        let present = budget["status"]["currentHealthy"].int ?? 0
        return .tooManyRequests(
            "Cannot evict pod as it would violate the pod's disruption budget.",
            causes: [
                Status.Cause(
                    reason: "DisruptionBudget",
                    message: "The disruption budget \(name) needs \(needed) healthy pods and has "
                        + "\(present) currently")
            ])
    }
}
