/// Decides whether a pod can run on a node.
package protocol FilterPlugin: Sendable {
    var name: String { get }
    /// False, upstream's `Skip`, if the plugin would accept every node for this pod.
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
    /// Nil, upstream's `Skip`, if the plugin has nothing to check for this pod.
    func preFilter(_ pod: PodInfo, _ cluster: Snapshot) -> (any FilterPlugin)?
}

/// Examines the whole cluster once per cycle, before the feasible nodes are scored one by one.
package protocol PreScorePlugin: Sendable {
    /// Nil if all nodes are the same to this plugin. `nodes` are those that passed the filters.
    func preScore(_ pod: PodInfo, _ nodes: [NodeInfo], _ cluster: Snapshot) -> (any ScorePlugin)?
}

/// Why a plugin refuses a node.
package struct Rejection: Hashable, Sendable {
    /// As counted in the pod's condition: `Insufficient cpu`, `node(s) had untolerated taint(s)`.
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
