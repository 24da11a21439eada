package import API

/// All nodes and their pods, including assumed pods, whose binding is not yet confirmed.
///
/// **Invariants**
/// 1. A pod is counted on at most one node.
/// 2. A pod stays assumed until the API server shows it as bound or `removePod` removes it.
package struct SchedulerCache: Sendable {
    /// The nodes, in the order in which they joined the cluster.
    package private(set) var all: [NodeInfo] = []
    /// Pods whose node is not in the cache yet. They are counted when the node is added.
    private var early: [String: [NamespacedName: PodInfo]] = [:]
    /// The node on which each pod is counted.
    private var places: [NamespacedName: String] = [:]
    /// The counted pods that have pod affinity or anti-affinity.
    private var withAffinity: Set<NamespacedName> = []
    /// The place of each node in `all`.
    private(set) var positions: [String: Int] = [:]
    private var namespaces: [String: [String: String]] = [:]
    private var budgets: [NamespacedName: PodDisruptionBudget] = [:]
    /// The nominated pods and their nodes.
    private var nominated: [NamespacedName: Nomination] = [:]

    package init() {}

    package var snapshot: Snapshot {
        var snapshot = Snapshot(nodes: all)
        snapshot.namespaces = namespaces
        snapshot.budgets = Array(budgets.values)
        snapshot.nominated = Array(nominated.values)
        snapshot.mayHaveAffinity = !withAffinity.isEmpty || !nominated.isEmpty
        return snapshot
    }

    package var nodeCount: Int { all.count }

    func node(of pod: NamespacedName) -> String? { places[pod] }

    package mutating func setNode(_ node: Node) {
        let name = node.metadata.name
        if let index = positions[name] { return all[index].update(node) }
        var info = NodeInfo(node)
        for pod in (early.removeValue(forKey: name) ?? [:]).values { info.add(pod) }
        positions[name] = all.count
        all.append(info)
    }

    package mutating func removeNode(_ name: String) {
        guard let index = positions.removeValue(forKey: name) else { return }
        // The node's pods are still bound to it, and are counted again if it comes back.
        let pods = all.remove(at: index).pods
        if !pods.isEmpty { early[name] = pods }
        positions = positions.mapValues { $0 > index ? $0 - 1 : $0 }
    }

    /// Records a namespace's labels. Pass nil if the namespace was deleted.
    package mutating func setNamespace(_ name: String, labels: [String: String]?) {
        namespaces[name] = labels
    }

    /// Records a budget. Pass nil if the budget was deleted.
    package mutating func setBudget(_ name: NamespacedName, _ budget: PodDisruptionBudget?) {
        budgets[name] = budget
    }

    /// Nominates the pod to `node`. A nomination reserves the resources that are freed by evicting
    /// the pod's victims. Pass nil to clear the nomination.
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

    /// Adds a pod to the node named in the pod's spec. If the pod was assumed, its binding is now confirmed.
    package mutating func setPod(_ pod: Pod) {
        let name = pod.namespacedName
        // Most updates change only the status.
        if !pod.isTerminal, let index = places[name].flatMap({ positions[$0] }),
            all[index].update(pod)
        {
            nominated[name] = nil
            return
        }
        removePod(name)
        guard let node = pod.spec.nodeName, !pod.isTerminal else { return }
        place(PodInfo(pod), on: node)
    }

    /// Adds `pod` to `node` before the binding is written, so that the next cycle takes the pod into account.
    package mutating func assume(_ pod: PodInfo, on node: String) {
        removePod(pod.pod.namespacedName)
        place(pod, on: node)
    }

    private mutating func place(_ pod: PodInfo, on node: String) {
        let name = pod.pod.namespacedName
        places[name] = node
        if pod.affinity != nil { withAffinity.insert(name) }
        if let index = positions[node] {
            all[index].add(pod)
        } else {
            early[node, default: [:]][name] = pod
        }
    }

    package mutating func removePod(_ name: NamespacedName) {
        nominated[name] = nil
        guard let node = places.removeValue(forKey: name) else { return }
        if let index = positions[node] { all[index].remove(name) }
        early[node]?[name] = nil
        withAffinity.remove(name)
    }
}
