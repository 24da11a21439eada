import API
import Client
import Simulation

/// Recounts the usage in a namespace and writes it to each quota's `status.used`.
///
/// The API server charges quotas when objects are created. This controller corrects the usage when objects
/// are deleted, when pods finish, when a quota is created or changed, and also every few minutes.
///
/// Upstream: kubernetes pkg/controller/resourcequota/resource_quota_controller.go.
struct ResourceQuotaReconciler: Reconciler {
    let quotas: Informer<ResourceQuota>
    let client: KubeClient
    let catalog: ResourceCatalog

    static func start(
        _ informers: Informers, graph: GarbageCollector, client: KubeClient,
        in group: inout TaskGroup<Void>
    ) {
        let quotas = informers.quotas
        let controller = Controller(
            "resourcequota-controller", of: ResourceQuota.kind, simulation: client.simulation,
            reconciler: Self(quotas: quotas, client: client, catalog: .shared),
            pollPeriod: Defaults.quotaResyncPeriod)
        let queue = controller.queue
        quotas.onChange { change in
            switch change {
            case .added(let quota): queue.add(quota.namespacedName)
            case .updated(let old, let new):
                if old.hard != new.hard || old.value["spec"] != new.value["spec"] {
                    queue.add(new.namespacedName)
                }
            case .deleted: break
            }
        }
        let gains = { @Sendable (resource: APIResource, object: Value) in
            let namespace = object["metadata"]["namespace"].string ?? ""
            for quota in quotas.list(namespace: namespace) where !namespace.isEmpty {
                let usage = QuotaUsage(Self.counted(resource))
                if quota.hard.names.contains(where: usage.isMeasured) {
                    queue.add(quota.namespacedName)
                }
            }
        }
        graph.onChange { resource, change in
            switch change {
            case .remove(let object): gains(resource, object)
            // A finished pod no longer counts against the quota.
            case .put(let object) where resource.name == "pods":
                if Pod(object).isTerminal {
                    gains(resource, object)
                }
            case .put(let object) where resource.name == "services": gains(resource, object)
            case .put, .replace: break
            }
        }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard var quota = quotas.get(name) else { return .done }
        let hard = quota.hard
        let resources = try await resources(measuredBy: hard.names)
        // No usage is reported for resources that do not exist.
        let names = hard.names.filter { name in
            resources.contains { QuotaUsage(Self.counted($0)).isMeasured(by: name) }
        }
        var used = ResourceAmounts(Dictionary(uniqueKeysWithValues: names.map { ($0, .zero) }))
        var outcome = Routine.Outcome.repeats
        for resource in resources {
            let usage = QuotaUsage(Self.counted(resource))
            let list = try await client.value(
                "GET", NamespaceContent.path(of: resource, in: name.namespace))
            let objects = list["items"].array ?? []
            ReconcileCost.add(objects: objects.count)
            for object in objects
            where QuotaScope.matches(quota.value["spec"], object, of: Self.counted(resource)) {
                // A pod stops counting when its grace period is over.
                if object["metadata"]["deletionTimestamp"] != nil { outcome = .undecided }
                let amounts = usage.amounts(of: object, now: client.simulation.now)
                used = used + amounts.filter { name, _ in hard[name] != nil }
            }
        }
        if ResourceAmounts(quota.value["status"]["hard"]) != hard || quota.used != used {
            quota.value["status"] = ["hard": hard.value, "used": used.value]
            do { try await client.updateStatus(quota) } catch {
                if error.reason == .notFound { return .done }
                throw error
            }
        }
        return .poll(outcome)
    }

    /// The resources that a quota with these `names` measures. Custom resources are discovered only
    /// if a name, such as `count/websites.example.com`, matches no built-in resource.
    private func resources(measuredBy names: [String]) async throws(Status) -> [APIResource] {
        func measures(_ resource: APIResource, _ name: String) -> Bool {
            QuotaUsage(Self.counted(resource)).isMeasured(by: name)
        }
        let builtIn = catalog.resources.filter(isCounted)
        var resources = builtIn
        if !names.allSatisfy({ name in builtIn.contains { measures($0, name) } }) {
            resources += try await CustomDiscovery(client).resources.filter(\.isNamespaced)
        }
        return resources.filter { resource in names.contains { measures(resource, $0) } }
    }

    private static func counted(_ resource: APIResource) -> GroupResource {
        GroupResource(group: resource.group, resource: resource.name)
    }

    private func isCounted(_ resource: APIResource) -> Bool {
        resource.isNamespaced && resource.verbs.contains("list")
            && resource.verbs.contains("create")
            && catalog.group(named: resource.group)?.preferredVersion == resource.version
    }
}
