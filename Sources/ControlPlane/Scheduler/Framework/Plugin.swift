/// Decides whether a pod can run on a node.
package protocol FilterPlugin: Sendable {
    var name: String { get }
    /// False if the plugin would accept every node for this pod. This corresponds to upstream's `Skip`.
    func applies(to pod: PodInfo) -> Bool
    /// Nil if the node is feasible.
    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection?
}

extension FilterPlugin {
    package func applies(to pod: PodInfo) -> Bool { true }
}

/// Says how well a node suits a pod.
package protocol ScorePlugin: Sendable {
    var name: String { get }
    /// The factor by which this plugin's scores are multiplied.
    var weight: Int { get }
    /// A score from 0 to 100, or a raw score that `normalize` maps to that range.
    func score(_ pod: PodInfo, _ node: NodeInfo) -> Int
    /// Makes raw scores of all nodes comparable; most plugins leave them as they are.
    func normalize(_ scores: [Int]) -> [Int]
}

extension ScorePlugin {
    package func normalize(_ scores: [Int]) -> [Int] { scores }
}

/// Examines the whole cluster once per cycle, before the nodes are filtered one by one.
///
/// The returned filter holds the computed state. Upstream keeps it in a `CycleState`.
package protocol PreFilterPlugin: Sendable {
    /// Returns nil if the plugin has nothing to check for this pod. This corresponds to upstream's `Skip`.
    func preFilter(_ pod: PodInfo, _ cluster: Snapshot) -> (any FilterPlugin)?
}

/// Examines the whole cluster once per cycle, before the feasible nodes are scored one by one.
package protocol PreScorePlugin: Sendable {
    /// Returns nil if the plugin would score all nodes equally. `nodes` are the nodes that passed the filters.
    func preScore(_ pod: PodInfo, _ nodes: [NodeInfo], _ cluster: Snapshot) -> (any ScorePlugin)?
}

/// Why a plugin refuses a node.
package struct Rejection: Hashable, Sendable {
    /// The reasons, such as `Insufficient cpu`. The pod's condition shows the number of nodes for each reason.
    package var reasons: [String]
    /// Whether evicting other pods could make room.
    package var isResolvable: Bool

    /// The values that the plugin compared, for `why`.
    package var details: [String]

    package init(_ reasons: [String], isResolvable: Bool, details: [String] = []) {
        self.details = details
        self.reasons = reasons
        self.isResolvable = isResolvable
    }
}
