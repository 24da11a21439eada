package import API

/// All nodes and their pods, including assumed pods, whose binding is not yet confirmed.
///
/// **Invariants**
/// 1. A pod counts on at most one node.
/// 2. An assumed pod counts until the API server shows it bound, or `removePod` takes it back.
package struct SchedulerCache: Sendable {
    private var nodes: [String: NodeInfo] = [:]
    /// Pods seen on a node that has not been seen itself; they count once it comes.
    private var early: [String: [NamespacedName: PodInfo]] = [:]
    /// Where each pod counts.
    private var places: [NamespacedName: String] = [:]
    /// The order in which nodes came, in which they are looked at.
    private var order: [String] = []
    private var namespaces: [String: [String: String]] = [:]
    private var budgets: [NamespacedName: PodDisruptionBudget] = [:]
    /// The nominated pods and their nodes.
    private var nominated: [NamespacedName: Nomination] = [:]

    package init() {}

    /// In the order in which they joined the cluster.
    package var all: [NodeInfo] { order.compactMap { nodes[$0] } }

    package var snapshot: Snapshot {
        var snapshot = Snapshot(nodes: all)
        snapshot.namespaces = namespaces
        snapshot.budgets = Array(budgets.values)
        snapshot.nominated = Array(nominated.values)
        return snapshot
    }

    package var nodeCount: Int { order.count }

    package mutating func setNode(_ node: Node) {
        let name = node.metadata.name
        if nodes[name] == nil {
            var info = NodeInfo(node)
            for pod in (early.removeValue(forKey: name) ?? [:]).values { info.add(pod) }
            nodes[name] = info
            order.append(name)
        } else {
            nodes[name]?.update(node)
        }
    }

    package mutating func removeNode(_ name: String) {
        // Its pods are still bound to it, and count again if it comes back.
        if let pods = nodes.removeValue(forKey: name)?.pods, !pods.isEmpty { early[name] = pods }
        order.removeAll { $0 == name }
    }

    /// Nil if the namespace is gone.
    package mutating func setNamespace(_ name: String, labels: [String: String]?) {
        namespaces[name] = labels
    }

    /// Nil if the budget is gone.
    package mutating func setBudget(_ name: NamespacedName, _ budget: PodDisruptionBudget?) {
        budgets[name] = budget
    }

    /// Nominates the pod to `node`, reserving the room that victims free; nil clears the
    /// nomination.
    package mutating func nominate(_ pod: Pod, to node: String?) {
        nominated[pod.namespacedName] = node.map { Nomination(pod: PodInfo(pod), node: $0) }
    }

    /// The pods nominated to `node` that have a lower priority than `pod`.
    package func nominated(to node: String, below pod: Pod) -> [Pod] {
        nominated.values
            .filter { $0.node == node && $0.pod.pod.spec.priority < pod.spec.priority }
            .map(\.pod.pod)
            .sorted { $0.namespacedName < $1.namespacedName }
    }

    /// Counts a pod on the node that it names; also confirms an assumed one.
    package mutating func setPod(_ pod: Pod) {
        let name = pod.namespacedName
        removePod(name)
        guard let node = pod.spec.nodeName, !pod.isTerminal else { return }
        place(PodInfo(pod), on: node)
    }

    /// Counts `pod` on `node` before the binding is written, so that the next pod sees it there.
    package mutating func assume(_ pod: PodInfo, on node: String) {
        removePod(pod.pod.namespacedName)
        place(pod, on: node)
    }

    private mutating func place(_ pod: PodInfo, on node: String) {
        let name = pod.pod.namespacedName
        places[name] = node
        if nodes[node] == nil {
            early[node, default: [:]][name] = pod
        } else {
            nodes[node]?.add(pod)
        }
    }

    package mutating func removePod(_ name: NamespacedName) {
        nominated[name] = nil
        guard let node = places.removeValue(forKey: name) else { return }
        nodes[node]?.remove(name)
        early[node]?[name] = nil
    }
}
