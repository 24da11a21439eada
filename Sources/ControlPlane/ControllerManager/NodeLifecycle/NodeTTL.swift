import API
import Client
import Simulation

/// Annotates nodes with the number of seconds for which their kubelets may cache a Secret or a ConfigMap. The TTL grows
/// with the size of the cluster.
///
/// The nodes' TTL annotation has no hysteresis: it changes each time the cluster's size
/// crosses a boundary.
/// Upstream: kubernetes pkg/controller/ttl/ttl_controller.go.
struct NodeTTL: Reconciler {
    let nodes: Informer<Node>
    let client: KubeClient

    static let annotation = "node.alpha.kubernetes.io/ttl"
    /// Pairs of a maximum node count and the TTL in seconds for clusters up to that size.
    private static let steps = [(100, 0), (500, 15), (1000, 30), (2000, 60), (Int.max, 300)]

    static func start(
        _ informers: Informers, client: KubeClient, in group: inout TaskGroup<Void>
    ) {
        let controller = Controller(
            "ttl-controller", of: Node.kind, simulation: client.simulation,
            reconciler: Self(nodes: informers.nodes, client: client))
        let queue = controller.queue
        let current = Confined(client.simulation, 0)
        informers.nodes.onChange { [nodes = informers.nodes] change in
            let wanted = seconds(nodeCount: nodes.count)
            let isNew = exchange(&current.value, with: wanted) != wanted
            for node in isNew ? nodes.list() : [change.object] { queue.add(node.namespacedName) }
        }
        controller.start(informers, in: &group)
    }

    static func seconds(nodeCount: Int) -> Int {
        steps.first { nodeCount <= $0.0 }?.1 ?? 0
    }

    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult {
        guard let node = nodes.get(name) else { return .done }
        let wanted = String(Self.seconds(nodeCount: nodes.count))
        guard node.metadata.annotation(Self.annotation) != wanted else { return .done }
        try await client.patch(
            Node.self, name: name.name,
            ["metadata": ["annotations": [Self.annotation: .string(wanted)]]])
        return .done
    }
}
