import API

/// Rejects nodes with taints that the pod does not tolerate; `PreferNoSchedule` lowers the score.
///
/// Upstream: kubernetes pkg/scheduler/framework/plugins/tainttoleration.
struct TaintToleration: FilterPlugin, ScorePlugin {
    let name = "TaintToleration"
    let weight = 3

    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection? {
        if node.taints.isEmpty { return nil }
        let tolerations = pod.pod.spec.tolerations
        for taint in node.taints
        where taint.effect == "NoSchedule" || taint.effect == "NoExecute" {
            if !tolerations.contains(where: { $0.tolerates(taint) }) {
                return Rejection(
                    ["node(s) had untolerated taint(s)"], isResolvable: false,
                    details: ["taint \(taint.key):\(taint.effect)"])
            }
        }
        return nil
    }

    /// How many `PreferNoSchedule` taints the pod does not tolerate.
    func score(_ pod: PodInfo, _ node: NodeInfo) -> Int {
        node.taints.count { taint in
            taint.effect == "PreferNoSchedule"
                && !pod.pod.spec.tolerations.contains { $0.tolerates(taint) }
        }
    }

    /// The node with the fewest untolerated taints gets 100.
    func normalize(_ scores: [Int]) -> [Int] {
        guard let most = scores.max(), most > 0 else { return scores.map { _ in 100 } }
        return scores.map { 100 - 100 * $0 / most }
    }
}
