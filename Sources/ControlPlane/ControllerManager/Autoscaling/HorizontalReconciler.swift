import API
import Client
import Encoding
import Simulation

/// Scales the target of a HorizontalPodAutoscaler according to its pods' resource usage.
///
/// Metrics come from `metrics.k8s.io` (metrics-server). If that group is not served, the controller
/// only enforces the replica bounds, and reports the same errors as a real cluster without
/// metrics-server.
///
/// Upstream: kubernetes pkg/controller/podautoscaler/horizontal.go reconcileAutoscaler.
/// Differs: custom and external metrics fail, as in a cluster without an adapter.
struct HorizontalReconciler: Reconciler {
    let informers: Informers
    let client: KubeClient
    let events: EventRecorder
    let histories: Confined<[NamespacedName: ScalingHistory]>
    let downscaleWindow: Duration

    static func start(
        _ informers: Informers, client: KubeClient, downscaleWindow: Duration,
        in group: inout TaskGroup<Void>
    ) {
        let events = EventRecorder(client: client, component: "horizontal-pod-autoscaler")
        let histories = Confined<[NamespacedName: ScalingHistory]>(client.simulation, [:])
        let controller = Controller(
            "horizontal-pod-autoscaler", of: HorizontalPodAutoscaler.kind,
            simulation: client.simulation,
            reconciler: Self(
                informers: informers, client: client, events: events, histories: histories,
                downscaleWindow: downscaleWindow),
            pollPeriod: Defaults.autoscalerSyncPeriod)
        let queue = controller.queue
        informers.autoscalers.onChange { change in
            let name = change.object.namespacedName
            switch change {
            case .added: queue.add(name, after: Defaults.autoscalerSyncPeriod)
            case .updated: return
            case .deleted: histories.value[name] = nil
            }
        }
        events.start(in: &group)
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let autoscaler = informers.autoscalers.get(name) else { return .done }
        var report = AutoscalerReport(autoscaler, now: client.simulation.now)
        do throws(Status) {
            try await scale(autoscaler, &report)
        } catch {
            report.set(
                "AbleToScale", false, "FailedGetScale",
                "the HPA controller was unable to get the target's current scale: "
                    + error.message)
            events.record(autoscaler, .warning, reason: "FailedGetScale", message: error.message)
        }
        if report.autoscaler != autoscaler {
            do { try await client.updateStatus(report.autoscaler) } catch {
                if error.reason != .notFound, error.reason != .conflict { throw error }
            }
        }
        return .poll(.repeats)
    }

    // MARK: - One look

    private func scale(
        _ autoscaler: HorizontalPodAutoscaler, _ report: inout AutoscalerReport
    ) async throws(Status) {
        let path = try await scalePath(of: autoscaler)
        let scale = try await client.value("GET", path)
        let current = scale["spec"]["replicas"].int ?? 0
        report.set(
            "AbleToScale", true, "SucceededGetScale",
            "the HPA controller was able to get the target's current scale")
        report.currentReplicas = current
        let name = autoscaler.namespacedName
        if histories.value[name] == nil {
            histories.value[name] = ScalingHistory(
                replicas: current, now: client.simulation.now, downscaleWindow: downscaleWindow)
        }
        let wanted: Int
        let reason: String
        if current == 0, autoscaler.minReplicas != 0 {
            report.set(
                "ScalingActive", false, "ScalingDisabled",
                "scaling is disabled since the replica count of the target is zero")
            report.desiredReplicas = 0
            return
        } else if current > autoscaler.maxReplicas {
            wanted = autoscaler.maxReplicas
            reason = "Current number of replicas above Spec.MaxReplicas"
        } else if current < autoscaler.minReplicas {
            wanted = autoscaler.minReplicas
            reason = "Current number of replicas below Spec.MinReplicas"
        } else {
            guard let selector = selector(of: scale, autoscaler, &report),
                let proposal = await proposal(
                    autoscaler, current: current, selector: selector, &report)
            else { return }
            wanted = settle(proposal.replicas, current: current, autoscaler, &report)
            reason = wanted > current ? proposal.reason : "All metrics below target"
        }
        report.desiredReplicas = wanted
        if wanted == current { return }
        await resize(autoscaler, at: path, scale, to: wanted, reason: reason, &report)
    }

    /// Like upstream, this finds the target by group and kind, and ignores the version in the reference.
    private func scalePath(of autoscaler: HorizontalPodAutoscaler) async throws(Status) -> String {
        let (kind, name) = autoscaler.target
        let resources =
            ResourceCatalog.shared.group(named: kind.group) != nil || kind.group.isEmpty
            ? ResourceCatalog.shared.resources
            : try await CustomDiscovery(client, only: kind.group).resources
        guard
            let resource = resources.first(where: { $0.group == kind.group && $0.kind == kind.kind }
            )
        else {
            throw Status(
                code: 404, reason: .notFound,
                message: "no matches for kind \(GoText.quoted(kind.kind)) in group "
                    + GoText.quoted(kind.group))
        }
        return NamespaceContent.path(of: resource, in: autoscaler.metadata.namespace)
            + "/\(name)/scale"
    }

    private func resize(
        _ autoscaler: HorizontalPodAutoscaler, at path: String, _ scale: Value, to wanted: Int,
        reason: String, _ report: inout AutoscalerReport
    ) async {
        let current = scale["spec"]["replicas"].int ?? 0
        var scale = scale
        scale["spec"]["replicas"] = .int(Int64(wanted))
        do { _ = try await client.value("PUT", path, body: scale) } catch {
            report.set(
                "AbleToScale", false, "FailedUpdateScale",
                "the HPA controller was unable to update the target scale: " + error.message)
            events.record(
                autoscaler, .warning, reason: "FailedRescale",
                message: "New size: \(wanted); reason: \(reason); error: \(error.message)")
            return
        }
        report.set(
            "AbleToScale", true, "SucceededRescale",
            "the HPA controller was able to update the target scale to \(wanted)")
        report.autoscaler.value["status"]["lastScaleTime"] = .string(report.time)
        events.record(
            autoscaler, .normal, reason: "SuccessfulRescale",
            message: "New size: \(wanted); reason: \(reason)")
        histories.value[autoscaler.namespacedName]?.note(
            change: wanted - current, at: client.simulation.now)
    }

    /// Applies stabilization and limits to a proposal, and reports the result in the conditions.
    private func settle(
        _ proposed: Int, current: Int, _ autoscaler: HorizontalPodAutoscaler,
        _ report: inout AutoscalerReport
    ) -> Int {
        // The history is gone if the autoscaler was deleted during this reconcile.
        let decision = histories.value[autoscaler.namespacedName]?.settle(
            proposed, current: current, autoscaler, now: client.simulation.now)
        guard let decision else { return current }
        Routine.pass?.onSkip { [histories, name = autoscaler.namespacedName] in
            histories.value[name]?.note(proposal: proposed, at: $0.last)
        }
        // Even if nothing else changes, the target will be scaled during a later poll.
        if decision.stable != proposed || decision.isRateLimited {
            Routine.pass?.preventSkipping()
        }
        report.stabilize(proposed, to: decision.stable)
        report.limit(decision.stable, to: decision.replicas)
        return decision.replicas
    }

    // MARK: - Figures

    /// The label selector of the target's pods; nil if a custom kind reports no valid one.
    private func selector(
        of scale: Value, _ autoscaler: HorizontalPodAutoscaler, _ report: inout AutoscalerReport
    ) -> String? {
        let selector = scale["status"]["selector"].string ?? ""
        let message: String
        if selector.isEmpty {
            message = "selector is required"
            events.record(autoscaler, .warning, reason: "SelectorRequired", message: message)
            report.set(
                "ScalingActive", false, "InvalidSelector",
                "the HPA target's scale is missing a selector")
        } else {
            do {
                _ = try Selector(parsing: selector)
                return selector
            } catch {
                message =
                    "couldn't convert selector into a corresponding internal selector object: \(error)"
            }
            events.record(autoscaler, .warning, reason: "InvalidSelector", message: message)
            report.set("ScalingActive", false, "InvalidSelector", message)
        }
        events.record(
            autoscaler, .warning, reason: "FailedComputeMetricsReplicas", message: message)
        return nil
    }

    /// The highest replica count that any metric proposes; nil if no metric can be read.
    private func proposal(
        _ autoscaler: HorizontalPodAutoscaler, current: Int, selector: String,
        _ report: inout AutoscalerReport
    ) async -> (replicas: Int, reason: String)? {
        var best: (replicas: Int, reason: String)?
        var statuses: [Value] = []
        var failures: [String] = []
        for metric in autoscaler.metrics {
            do throws(Status) {
                let usage = try await usage(metric, autoscaler.metadata.namespace, selector)
                let found = try proposal(metric, current: current, selector, usage, autoscaler)
                statuses.append(found.status)
                if found.replicas > best?.replicas ?? -1 {
                    best = (found.replicas, found.name + " above target")
                }
                report.set(
                    "ScalingActive", true, "ValidMetricFound",
                    "the HPA was able to successfully calculate a replica count from "
                        + found.name)
            } catch {
                let text = metric.failure(
                    error.message, namespace: autoscaler.metadata.namespace)
                let reason = "FailedGet\(metric.type)Metric"
                events.record(autoscaler, .warning, reason: reason, message: text)
                statuses.append(["type": ""])
                failures.append("\(metric.failedStep): \(text)")
                if best == nil, failures.count == 1 {
                    report.set(
                        "ScalingActive", false, reason,
                        "the HPA was unable to compute the replica count: " + text)
                }
            }
        }
        report.currentMetrics = statuses
        if let first = failures.first, best == nil || best?.replicas ?? 0 < current {
            events.record(
                autoscaler, .warning, reason: "FailedComputeMetricsReplicas",
                message: "invalid metrics (\(failures.count) invalid out of "
                    + "\(autoscaler.metrics.count)), first error is: \(first)")
            return nil
        }
        return best
    }

    /// The usage of each pod in thousandths, read from `metrics.k8s.io`.
    private func usage(
        _ metric: MetricSpec, _ namespace: String, _ selector: String
    ) async throws(Status) -> [String: Int] {
        // Only resource metrics are supported. `MetricSpec.failure` builds the message for the other types.
        guard !metric.resource.isEmpty else { throw .serviceUnavailable("no metrics adapter") }
        let list: Value
        do {
            list = try await client.value(
                "GET", "/apis/metrics.k8s.io/v1beta1/namespaces/\(namespace)/pods",
                query: [("labelSelector", selector)])
        } catch {
            let why =
                error.code == 404
                ? "the server could not find the requested resource (get pods.metrics.k8s.io)"
                : error.message
            throw Status(
                code: error.code, reason: error.reason,
                message: "unable to get metrics for resource \(metric.resource): unable to fetch "
                    + "metrics from resource metrics API: \(why)")
        }
        var usage: [String: Int] = [:]
        for pod in list["items"].array ?? [] {
            usage[pod["metadata"]["name"].string ?? ""] = (pod["containers"].array ?? [])
                .filter { metric.container == nil || metric.container == $0["name"].string }
                .compactMap { $0["usage"][metric.resource].flatMap { Quantity($0) } }
                .reduce(0) { $0.addingOrClamped($1.milliValue) }
        }
        return usage
    }

    private func proposal(
        _ metric: MetricSpec, current: Int, _ selector: String, _ usage: [String: Int],
        _ autoscaler: HorizontalPodAutoscaler
    ) throws(Status) -> (replicas: Int, status: Value, name: String) {
        let wanted = try? Selector(parsing: selector)
        let required = LabelSelector(
            matchLabels: Dictionary(wanted?.requiredLabels ?? []) { first, _ in first })
        let pods = informers.livePodsByLabel.selected(
            by: required, in: autoscaler.metadata.namespace
        ).filter {
            $0.isActive && wanted?.matches($0.metadata.labels) ?? false
        }
        if let name = metric.container,
            let pod = pods.first(where: { !$0.measuredContainers.contains { $0.name == name } })
        {
            throw Status(
                code: 500, reason: .internalError,
                message: "container \(name) not found in Pod \(pod.metadata.name)")
        }
        let calculator = ReplicaCalculator(
            currentReplicas: current, usage: usage, pods: pods, container: metric.container,
            tolerated: autoscaler.tolerated)
        func status(_ current: Value) -> Value {
            var source: Value = ["name": .string(metric.resource), "current": current]
            guard let container = metric.container else {
                return ["type": "Resource", "resource": source]
            }
            source["container"] = .string(container)
            return ["type": "ContainerResource", "containerResource": source]
        }
        if let target = metric.averageUtilization,
            let found = calculator.proposal(resource: metric.resource, utilization: target)
        {
            return (
                found.replicas, status(["averageUtilization": .int(Int64(found.current))]),
                "\(metric.resource) resource utilization (percentage of request)"
            )
        }
        if let target = metric.averageValue, let found = calculator.proposal(average: target) {
            return (
                found.replicas, status(["averageValue": .string("\(found.current)m")]),
                "\(metric.resource) resource"
            )
        }
        throw Status(
            code: 500, reason: .internalError,
            message: "missing request for \(metric.resource), or no metrics returned")
    }
}
