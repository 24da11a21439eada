package import API

/// The cluster state for one scheduling cycle. A plugin may modify a copy to try out a change.
package struct Snapshot: Sendable {
    /// In the order in which they joined the cluster.
    package var nodes: [NodeInfo]
    /// The labels of each namespace, by its name.
    package var namespaces: [String: [String: String]] = [:]
    package var budgets: [PodDisruptionBudget] = []
    /// Nominated pods, which wait for their preemption victims to terminate.
    package var nominated: [Nomination] = []
    /// False if no pod on a node, and no nominated one, has pod affinity or anti-affinity.
    var mayHaveAffinity = true

    package init(nodes: [NodeInfo]) { self.nodes = nodes }

    /// The snapshot with other nominated pods of equal or higher priority added to their nodes; nil
    /// if there are no such pods.
    ///
    /// Without this a pod of low priority would take the room that was made for another.
    func honouringNominations(before pod: PodInfo) -> Snapshot? {
        let others = nominated.filter {
            $0.pod.pod.spec.priority >= pod.pod.spec.priority
                && $0.pod.pod.metadata.uid != pod.pod.metadata.uid
        }
        if others.isEmpty { return nil }
        var cluster = self
        for index in cluster.nodes.indices {
            let name = cluster.nodes[index].name
            for other in others where other.node == name { cluster.nodes[index].add(other.pod) }
        }
        return cluster
    }
}

/// A pod and its nominated node, on which preemption is making room for it.
package struct Nomination: Sendable {
    package var pod: PodInfo
    package var node: String

    package init(pod: PodInfo, node: String) { (self.pod, self.node) = (pod, node) }
}
