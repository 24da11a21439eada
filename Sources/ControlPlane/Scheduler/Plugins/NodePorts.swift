import API

/// Rejects a node on which one of the pod's host ports is already in use.
struct NodePortsFilter: FilterPlugin {
    let name = "NodePorts"

    func applies(to pod: PodInfo) -> Bool { !pod.pod.spec.hostPorts.isEmpty }

    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection? {
        let wanted = pod.pod.spec.hostPorts
        guard !wanted.isEmpty else { return nil }
        let taken = wanted.filter { port in
            node.usedPorts.keys.contains { port.conflicts(with: $0) }
        }
        guard !taken.isEmpty else { return nil }
        return Rejection(
            ["node(s) didn't have free ports for the requested pod ports"], isResolvable: true,
            details: taken.map { "host port \($0.port) is in use" })
    }
}
