import API
import Client
import Simulation

/// Maintains the EndpointSlices of each service with a selector; kube-proxy and CoreDNS read them.
///
/// Upstream: kubernetes staging/src/k8s.io/endpointslice/reconciler.go.
/// Differs: EndpointSlices are IPv4 only, list their endpoints in the order of the pods' names, and
/// have the time of the write as their trigger time.
struct EndpointSliceReconciler: Reconciler {
    let informers: Informers
    let client: KubeClient

    static let managedBy = "endpointslice.kubernetes.io/managed-by"
    static let manager = "endpointslice-controller.k8s.io"
    static let serviceName = "kubernetes.io/service-name"

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let controller = Controller(
            "endpointslice-controller", of: Service.kind, simulation: client.simulation,
            reconciler: Self(informers: informers, client: client))
        let queue = controller.queue
        feedServices(queue, informers)
        // The Services whose topology hints depend on all nodes.
        let hinted = Confined(client.simulation, Set<NamespacedName>())
        informers.services.onChange { change in
            let name = change.object.namespacedName
            if informers.services.get(name).map(TopologyHints.areWanted) == true {
                hinted.value.insert(name)
            } else {
                hinted.value.remove(name)
            }
        }
        informers.nodes.onChange { _ in
            for name in hinted.value.sorted() { queue.add(name) }
        }
        informers.endpointSlices.onChange { change in
            let labels = change.object.metadata.labels
            guard labels[managedBy] == manager, let service = labels[serviceName] else { return }
            queue.add(
                NamespacedName(namespace: change.object.metadata.namespace, name: service))
        }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let service = informers.services.get(name), !service.metadata.isBeingDeleted,
            ServiceEndpoints.isManaged(service)
        else { return .done }
        let backends = ServiceEndpoints(service, informers)
        // Bypasses the cache: slices have generated names, so the server would accept a duplicate.
        let own: ObjectList<EndpointSlice> = try await client.list(
            namespace: name.namespace,
            labelSelector:
                "\(Self.managedBy)=\(Self.manager),\(Self.serviceName)=\(name.name)")
        let present = own.items.filter { !$0.metadata.isBeingDeleted }
        var wanted = Self.slices(backends, over: present, zoneOf: zone)
        if TopologyHints.areWanted(by: service) {
            TopologyHints(nodes: informers.nodes.list()).assign(in: &wanted)
        }
        do { try await SliceWriter(client: client).apply(wanted, over: present) } catch {
            if PodControl.isNamespaceTerminating(error) { return .done }
            throw error
        }
        return .done
    }

    private func zone(_ node: String) -> String? {
        informers.nodes.get(name: node)?.metadata.label("topology.kubernetes.io/zone")
    }

    /// The slices for these backends, or one empty slice if there are no backends. This function is pure.
    ///
    /// If a returned slice must replace a specific slice in `present`, it is given that slice's name.
    static func slices(
        _ backends: ServiceEndpoints, over present: [EndpointSlice],
        zoneOf zone: (String) -> String?
    ) -> [EndpointSlice] {
        var slices: [EndpointSlice] = []
        for (ports, pods) in backends.groups(backends.pods) {
            let empty = slice(of: backends.service, ports)
            let alike = present.filter {
                $0.addressType == empty.addressType && $0.ports == empty.ports
            }
            for batch in SlicePlacement.batches(of: pods, in: alike) {
                var slice = empty
                if let name = batch.slice { slice.metadata.name = name }
                slice.value["endpoints"] = .array(
                    batch.pods.map { endpoint($0, backends, zoneOf: zone).value })
                slices.append(slice)
            }
        }
        return slices.isEmpty ? [slice(of: backends.service, [])] : slices
    }

    private static func slice(of service: Service, _ ports: [EndpointPort]) -> EndpointSlice {
        var slice = EndpointSlice([
            "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
        ])
        slice.metadata.generateName = "\(service.metadata.name)-"
        slice.metadata.namespace = service.metadata.namespace
        var labels = service.metadata.labels
        labels[managedBy] = manager
        labels[serviceName] = service.metadata.name
        labels[ServiceEndpoints.headlessLabel] = service.spec.isHeadless ? "" : nil
        slice.metadata.labels = labels
        slice.metadata.ownerReferences = [OwnerReference(controller: service)]
        slice.addressType = "IPv4"
        slice.value["endpoints"] = []
        // Unlike Endpoints, a slice includes a port's `name` field even when the name is empty.
        slice.ports = ports.map { port in
            var port = port
            port.name = port.name ?? ""
            return port
        }
        return slice
    }

    private static func endpoint(
        _ pod: Backend, _ backends: ServiceEndpoints, zoneOf zone: (String) -> String?
    ) -> Endpoint {
        var endpoint = pod.endpoint
        if !pod.isReady || pod.isTerminating, backends.service.spec.publishNotReadyAddresses {
            endpoint.value["conditions"]["ready"] = true
        }
        if let hostname = backends.hostname(of: pod) { endpoint.hostname = hostname }
        if let zone = pod.node.flatMap(zone) { endpoint.zone = zone }
        if endpoint.conditions.ready == true {
            addHints(to: &endpoint, for: backends.service.spec.trafficDistribution)
        }
        return endpoint
    }

    /// Tells kube-proxy which zone, and which node, should prefer the endpoint.
    ///
    /// Upstream: kubernetes staging/src/k8s.io/endpointslice/trafficdist/trafficdist.go.
    private static func addHints(to endpoint: inout Endpoint, for distribution: String?) {
        guard let distribution else { return }
        if let zone = endpoint.value["zone"].string {
            endpoint.value["hints"]["forZones"] = [["name": .string(zone)]]
        }
        if distribution == "PreferSameNode", let node = endpoint.value["nodeName"].string {
            endpoint.value["hints"]["forNodes"] = [["name": .string(node)]]
        }
    }
}
