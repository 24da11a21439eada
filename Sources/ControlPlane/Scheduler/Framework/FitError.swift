/// Explains why a pod fits on no node. Lists each reason with the number of nodes that it applies to.
package struct FitError: Hashable, Sendable, CustomStringConvertible {
    package let nodeCount: Int
    package private(set) var counts: [String: Int] = [:]
    /// The result of the preemption attempt; nil if preemption is in progress.
    package var preemption: String?
    /// Whether the victims of this pod's preemption are still terminating.
    package var isWaitingForVictims = false
    /// Why the pod was rejected before any node was examined.
    private let refusal: String?

    package init(nodeCount: Int, refusal: String? = nil) {
        self.nodeCount = nodeCount
        self.refusal = refusal
    }

    package init(_ rejections: [Rejection]) {
        self.init(nodeCount: rejections.count)
        for reason in rejections.flatMap(\.reasons) { counts[reason, default: 0] += 1 }
    }

    /// The message for the pod's condition and its Event.
    ///
    /// `0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 Insufficient cpu. ...`
    package var description: String {
        guard nodeCount > 0 else { return "no nodes available to schedule pods" }
        let head = "0/\(nodeCount) nodes are available: "
        // Upstream's preemption reports "not found" for nodes that no filter has examined.
        if let refusal { return head + refusal + ". not found" }
        let reasons = counts.map { "\($0.value) \($0.key)" }.sorted().joined(separator: ", ")
        guard let preemption else { return head + reasons + "." }
        return head + reasons + ". no new claims to deallocate, preemption: " + preemption
    }
}
