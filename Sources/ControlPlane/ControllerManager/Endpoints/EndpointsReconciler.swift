import API
import Client
import Encoding
import Simulation

/// Maintains one Endpoints object for each service with a selector.
///
/// Upstream: kubernetes pkg/controller/endpoint/endpoints_controller.go.
///
/// The trigger time of Endpoints is the time of the write.
struct EndpointsReconciler: Reconciler {
    let informers: Informers
    let client: KubeClient

    /// The annotation that marks Endpoints whose address list was truncated.
    static let overCapacity = "endpoints.kubernetes.io/over-capacity"

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let controller = Controller(
            "endpoint-controller", of: Service.kind, simulation: client.simulation,
            reconciler: Self(informers: informers, client: client))
        feedServices(controller.queue, informers)
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let service = informers.services.get(name) else {
            return try await remove(name)
        }
        guard ServiceEndpoints.isManaged(service) else { return .done }
        let backends = ServiceEndpoints(service, informers)
        backends.record(in: client.simulation.history)
        let (subsets, isTruncated) = Self.subsets(backends)
        let present = informers.endpoints.get(name)
        var wanted = present ?? Endpoints(namespace: name.namespace, name: name.name)
        wanted.metadata.labels = Self.labels(of: service)
        wanted.subsets = subsets
        wanted.metadata.annotations[Self.overCapacity] = isTruncated ? "truncated" : nil
        if let present, present.subsets == subsets,
            present.metadata.labels == wanted.metadata.labels,
            present.metadata.annotation(Self.overCapacity)
                == wanted.metadata.annotation(Self.overCapacity)
        {
            return .done
        }
        wanted.metadata.annotations[ServiceEndpoints.triggerTime] =
            CivilTime(client.simulation.now).rfc3339
        do {
            if present == nil {
                try await client.create(wanted)
            } else {
                try await client.update(wanted)
            }
        } catch {
            if PodControl.isNamespaceTerminating(error) { return .done }
            throw error
        }
        return .done
    }

    private func remove(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let present = informers.endpoints.get(name),
            present.metadata.label("endpoints.kubernetes.io/managed-by") != nil
        else { return .done }
        do {
            try await client.delete(Endpoints.self, namespace: name.namespace, name: name.name)
        } catch {
            if error.reason != .notFound { throw error }
        }
        return .done
    }

    private static func labels(of service: Service) -> [String: String] {
        var labels = service.metadata.labels
        labels["endpoints.kubernetes.io/managed-by"] = "endpoint-controller"
        labels[ServiceEndpoints.headlessLabel] = service.spec.isHeadless ? "" : nil
        return labels
    }

    /// The subsets for these backends, and whether any address was omitted. This function is pure.
    ///
    /// Ready addresses come before others, and each subset gets its share of the limit.
    /// Source: kube-controller-manager 1.34, with 1,140 pods on two ports.
    static func subsets(_ backends: ServiceEndpoints) -> (
        subsets: [EndpointSubset], isTruncated: Bool
    ) {
        let publishAll = backends.service.spec.publishNotReadyAddresses
        let living = backends.pods.filter { publishAll || !$0.isTerminating }
        let groups = backends.groups(living)
        var room = Defaults.endpointsAddressesMax
        let ready = shares(
            of: groups.map { $0.pods.filter { publishAll || $0.isReady } }, in: &room)
        let others = shares(
            of: groups.map { $0.pods.filter { !publishAll && !$0.isReady } }, in: &room)
        let subsets = groups.indices.compactMap { index -> EndpointSubset? in
            if ready[index].isEmpty, others[index].isEmpty { return nil }
            var subset = EndpointSubset(.object(Object()))
            subset.addresses = addresses(of: ready[index], backends)
            subset.notReadyAddresses = addresses(of: others[index], backends)
            subset.ports = groups[index].ports
            return subset
        }
        return (subsets, groups.reduce(0) { $0 + $1.pods.count } > Defaults.endpointsAddressesMax)
    }

    /// Takes the first pods of each list, dividing `room` among the lists in proportion to their lengths.
    private static func shares(of lists: [[Backend]], in room: inout Int) -> [[Backend]] {
        let total = max(1, lists.reduce(0) { $0 + $1.count })
        let whole = room
        return lists.map { pods in
            let share = pods.prefix(min(room, (pods.count * whole + total - 1) / total))
            room -= share.count
            return Array(share)
        }
    }

    private static func addresses(
        of pods: [Backend], _ backends: ServiceEndpoints
    ) -> [EndpointAddress] {
        pods.sorted {
            $0.ip.hasSameBytes(as: $1.ip) ? $0.uid < $1.uid : $0.ip.precedesByBytes($1.ip)
        }.map { pod in
            var address = pod.address
            if let hostname = backends.hostname(of: pod) { address.hostname = hostname }
            return address
        }
    }
}
