import API

/// If the pod sets `spec.nodeName`, rejects every node except the named one.
struct NodeNameFilter: FilterPlugin {
    let name = "NodeName"

    func applies(to pod: PodInfo) -> Bool { pod.pod.spec.nodeName != nil }

    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection? {
        guard let wanted = pod.pod.spec.nodeName, wanted != node.name else {
            return nil
        }
        return Rejection(["node(s) didn't match the requested node name"], isResolvable: false)
    }
}

/// Rejects a cordoned node unless the pod tolerates the unschedulable taint.
struct NodeUnschedulableFilter: FilterPlugin {
    let name = "NodeUnschedulable"

    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection? {
        guard node.isUnschedulable else { return nil }
        var taint = Taint(["key": "node.kubernetes.io/unschedulable"])
        taint.effect = "NoSchedule"
        if pod.pod.spec.tolerations.contains(where: { $0.tolerates(taint) }) { return nil }
        return Rejection(["node(s) were unschedulable"], isResolvable: false)
    }
}
