package import API

/// The cluster state for one scheduling cycle. A plugin may modify a copy to try out a change.
package struct Snapshot: Sendable {
    /// The nodes, in the order in which they joined the cluster.
    package var nodes: [NodeInfo]
    /// The labels of each namespace, by its name.
    package var namespaces: [String: [String: String]] = [:]
    package var budgets: [PodDisruptionBudget] = []
    /// Nominated pods, which wait for their preemption victims to terminate.
    package var nominated: [Nomination] = []
    /// False if no pod has pod affinity or anti-affinity, counting both the pods on nodes and the nominated pods.
    var mayHaveAffinity = true

    package init(nodes: [NodeInfo]) { self.nodes = nodes }

    /// Returns a copy in which the other nominated pods are added to their nodes. Only pods with at
    /// least the priority of `pod` are added. Returns nil if there is no such pod.
    ///
    /// This prevents a low-priority pod from taking the resources that preemption freed for another pod.
    func honouringNominations(before pod: PodInfo) -> Snapshot? {
        let others = nominated.filter {
            $0.pod.priority >= pod.priority
                && $0.pod.pod.metadata.uid != pod.pod.metadata.uid
        }
        if others.isEmpty { return nil }
        let byNode = Dictionary(grouping: others, by: \.node)
        var cluster = self
        for index in nodes.indices {
            for other in byNode[nodes[index].name] ?? [] { cluster.nodes[index].add(other.pod) }
        }
        return cluster
    }

    /// The snapshot with only the node at `index` and the pods that are nominated to it.
    func narrowed(to index: Int) -> Snapshot {
        let name = nodes[index].name
        var cluster = self
        cluster.nodes = [nodes[index]]
        cluster.nominated = nominated.filter { $0.node == name }
        return cluster
    }
}

/// A pod and its nominated node, where preemption is freeing resources for the pod.
package struct Nomination: Sendable {
    package var pod: PodInfo
    package var node: String

    package init(pod: PodInfo, node: String) {
        self.pod = pod
        self.node = node
    }
}
