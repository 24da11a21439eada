import API
import Client
import Simulation

/// Assigns each node a pod CIDR: the lowest range that no other node has.
///
/// ```
///   10.244.0.0/16 ──▶ server4-master 10.244.0.0/24, server5-node1 10.244.1.0/24, ...
/// ```
/// The network plugin need not use this range. Like Calico, Kubarium's plugin allocates its own blocks from the same
/// pool (see `IPAM`).
///
/// Differs: no event is recorded when no pod CIDR is left for a node.
/// Upstream: kubernetes pkg/controller/nodeipam/ipam/range_allocator.go.
struct NodeRanges: Reconciler {
    let nodes: Informer<Node>
    let client: KubeClient
    let ranges: [String]
    /// The ranges assigned so far, by node. The cached nodes may not show them yet.
    let given: Confined<[String: String]>
    /// The unassigned ranges, highest first; nil when they must be recomputed.
    let free: Confined<[String]?>

    static func start(
        _ informers: Informers, client: KubeClient, ranges: [String],
        in group: inout TaskGroup<Void>
    ) {
        let reconciler = Self(
            nodes: informers.nodes, client: client, ranges: ranges,
            given: Confined(client.simulation, [:]), free: Confined(client.simulation, nil))
        let controller = Controller(
            "node-ipam-controller", of: Node.kind, simulation: client.simulation,
            reconciler: reconciler)
        let queue = controller.queue
        informers.nodes.onChange { change in
            if case .deleted(let node) = change {
                reconciler.given.value[node.metadata.name] = nil
                reconciler.free.value = nil
                for waiting in informers.nodes.list() where waiting.spec.podCIDRs.isEmpty {
                    queue.add(waiting.namespacedName)
                }
            } else {
                if let range = change.object.spec.podCIDRs.first,
                    range != reconciler.given.value[change.object.metadata.name]
                {
                    reconciler.free.value = nil
                }
                queue.add(change.object.namespacedName)
            }
        }
        controller.start(informers, in: &group)
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let node = nodes.get(name), node.spec.podCIDRs.isEmpty else { return .done }
        if free.value == nil {
            let taken = Set(nodes.list().flatMap(\.spec.podCIDRs)).union(given.value.values)
            free.value = ranges.reversed().filter { !taken.contains($0) }
        }
        guard let range = given.value[name.name] ?? free.value?.popLast() else { return .done }
        given.value[name.name] = range
        try await client.patch(
            Node.self, name: name.name,
            ["spec": ["podCIDR": .string(range), "podCIDRs": [.string(range)]]])
        return .done
    }
}
