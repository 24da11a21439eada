import API

/// Filters nodes by a pod's required node labels, and scores them by its preferred ones.
///
/// Upstream: kubernetes pkg/scheduler/framework/plugins/nodeaffinity.
struct NodeAffinityPlugin: FilterPlugin, ScorePlugin {
    let name = "NodeAffinity"
    let weight = 2

    func applies(to pod: PodInfo) -> Bool {
        pod.pod.spec.affinity != nil || !pod.pod.spec.nodeSelector.isEmpty
    }

    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection? {
        pod.pod.spec.wants(node.node)
            ? nil
            : Rejection(
                ["node(s) didn't match Pod's node affinity/selector"], isResolvable: false,
                details: pod.pod.spec.nodeSelector.filter { node.labels[$0.key] != $0.value }
                    .map { "label \($0.key)=\($0.value) is missing" }.sorted())
    }

    func score(_ pod: PodInfo, _ node: NodeInfo) -> Int {
        var sum = 0
        for term in pod.preferredNodes where term.preference.matches(node.node) {
            sum += term.weight
        }
        return sum
    }

    func normalize(_ scores: [Int]) -> [Int] {
        guard let most = scores.max(), most > 0 else { return scores }
        return scores.map { 100 * $0 / most }
    }
}

/// If each of a pod's node affinity terms selects nodes by name, as in DaemonSet pods, allows only those nodes.
///
/// Upstream: NodeAffinity's `PreFilter`, which comes before all filters.
struct NamedNodesFilter: FilterPlugin {
    let name = "NodeAffinity"

    func applies(to pod: PodInfo) -> Bool { pod.namedNodes != nil }

    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection? {
        pod.namedNodes?.contains(node.name) != false
            ? nil
            : Rejection(["node(s) didn't satisfy plugin(s) [NodeAffinity]"], isResolvable: false)
    }
}

extension PodInfo {
    /// The nodes that the pod's affinity selects by name, as in DaemonSet pods; nil if it does not restrict the names.
    var namedNodes: Set<String>? {
        guard let terms = pod.spec.affinity?.nodeAffinity?.required?.nodeSelectorTerms else {
            return nil
        }
        let names = terms.map {
            $0.matchFields.filter { $0.key == "metadata.name" && $0.operator == "In" }
        }
        guard !names.isEmpty, !names.contains(where: \.isEmpty) else { return nil }
        return Set(
            names.flatMap { all in
                all[0].values.filter { name in all.allSatisfy { $0.values.contains(name) } }
            })
    }
}
