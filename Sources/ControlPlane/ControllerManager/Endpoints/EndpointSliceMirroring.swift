import API
import Client
import Simulation

/// Mirrors manually created Endpoints to EndpointSlices, for clients that read only slices.
///
/// ```
///   Endpoints web (of a Service web without a selector) ──▶ EndpointSlice web-x7k2p
///   one for each subset and family of addresses
/// ```
/// Upstream: kubernetes pkg/controller/endpointslicemirroring/reconciler.go.
struct EndpointSliceMirroring: Reconciler {
    let informers: Informers
    let client: KubeClient

    static let manager = "endpointslicemirroring-controller.k8s.io"
    private static let skipLabel = "endpointslice.kubernetes.io/skip-mirror"
    private static let leaderAnnotation = "control-plane.alpha.kubernetes.io/leader"

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let controller = Controller(
            "endpointslice-mirroring-controller", of: Endpoints.kind, simulation: client.simulation,
            reconciler: Self(informers: informers, client: client))
        let queue = controller.queue
        informers.endpoints.onChange { queue.add($0.object.namespacedName) }
        informers.services.onChange { queue.add($0.object.namespacedName) }
        informers.endpointSlices.onChange { change in
            let metadata = change.object.metadata
            guard metadata.label(EndpointSliceReconciler.managedBy) == manager,
                let name = metadata.label(EndpointSliceReconciler.serviceName)
            else { return }
            queue.add(NamespacedName(namespace: metadata.namespace, name: name))
        }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        let wanted = isMirrored(name) ? informers.endpoints.get(name).map(Self.slices) ?? [] : []
        let selector = LabelSelector(matchLabels: [
            EndpointSliceReconciler.managedBy: Self.manager,
            EndpointSliceReconciler.serviceName: name.name,
        ])
        let hasSlices = !informers.slicesByLabel.selected(by: selector, in: name.namespace).isEmpty
        if wanted.isEmpty, !hasSlices { return .done }
        // Bypasses the cache: slices have generated names, so the server would accept a duplicate.
        let own: ObjectList<EndpointSlice> = try await client.list(
            namespace: name.namespace,
            labelSelector: "\(EndpointSliceReconciler.managedBy)=\(Self.manager),"
                + "\(EndpointSliceReconciler.serviceName)=\(name.name)")
        let present = own.items.filter { !$0.metadata.isBeingDeleted }
        do {
            try await SliceWriter(client: client, tellsTime: false).apply(wanted, over: present)
        } catch {
            if PodControl.isNamespaceTerminating(error) { return .done }
            throw error
        }
        return .done
    }

    /// Whether these Endpoints belong to a Service whose slices no other controller creates.
    private func isMirrored(_ name: NamespacedName) -> Bool {
        guard let endpoints = informers.endpoints.get(name), !endpoints.metadata.isBeingDeleted,
            endpoints.metadata.label(Self.skipLabel) != "true",
            endpoints.metadata.annotation(Self.leaderAnnotation) == nil,
            let service = informers.services.get(name)
        else { return false }
        return service.spec.selector.isEmpty
    }

    /// The slices that mirror a manually created Endpoints object. This function is pure.
    static func slices(_ endpoints: Endpoints) -> [EndpointSlice] {
        endpoints.subsets.flatMap { subset in
            ["IPv4", "IPv6"].compactMap { slice(of: subset, type: $0, endpoints) }
        }
    }

    /// Nil if the subset has no addresses of this type. The number of endpoints is capped at the
    /// mirroring limit.
    private static func slice(
        of subset: EndpointSubset, type: String, _ endpoints: Endpoints
    ) -> EndpointSlice? {
        let mirrored = [(subset.addresses, true), (subset.notReadyAddresses, false)]
            .flatMap { addresses, isReady in
                addresses.filter { $0.ip.contains(":") == (type == "IPv6") }
                    .map { endpoint($0, isReady: isReady) }
            }
        if mirrored.isEmpty { return nil }
        var slice = EndpointSlice([
            "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
        ])
        slice.metadata.generateName = "\(endpoints.metadata.name)-"
        slice.metadata.namespace = endpoints.metadata.namespace
        slice.metadata.annotations = endpoints.metadata.annotations
        slice.metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"] = nil
        slice.metadata.labels = endpoints.metadata.labels
        slice.metadata.labels[EndpointSliceReconciler.managedBy] = manager
        slice.metadata.labels[EndpointSliceReconciler.serviceName] = endpoints.metadata.name
        slice.metadata.ownerReferences = [OwnerReference(controller: endpoints)]
        slice.addressType = type
        slice.endpoints = Array(mirrored.prefix(Defaults.mirroredEndpointsMax))
        slice.ports = subset.ports.map { port in
            var port = port
            port.name = port.name ?? ""
            return port
        }
        return slice
    }

    private static func endpoint(_ address: EndpointAddress, isReady: Bool) -> Endpoint {
        var endpoint = Endpoint(["addresses": [.string(address.ip)]])
        endpoint.conditions.ready = isReady
        endpoint.hostname = address.hostname
        endpoint.targetRef = address.targetRef
        endpoint.nodeName = address.nodeName
        return endpoint
    }
}
