import API
import Simulation

/// The result of one scheduling cycle for each node. The `why` and `draw` commands display it.
package struct CycleReport: History.Report {
    /// The maximum number of nodes in a report, besides the chosen node. Every pod keeps a report, hence the limit.
    private static let limit = 50

    private var nodes: [String]
    /// The rejection of each node, in the order of `nodes`; nil for a feasible node.
    private let rejections: [Rejection?]
    private var decision: SchedulingCycle.Decision
    private let total: Int

    /// The result of the cycle for one node.
    package enum Outcome: Sendable {
        case rejected(Rejection)
        /// The node passed the filters, but no scores were compared.
        case fits
        /// The node's total score, and the points from each plugin that contributed to it.
        case scored(Int, plugins: [(name: String, score: Int)])
    }

    init(_ examined: [NodeInfo], rejections: [Rejection?], decision: SchedulingCycle.Decision) {
        nodes = examined.prefix(Self.limit).map { $0.name }
        self.rejections = rejections.prefix(Self.limit) + [nil]
        self.decision = decision
        total = examined.count
        guard total > Self.limit, case .node(let chosen, let scores) = decision else { return }
        if !nodes.contains(chosen) { nodes.append(chosen) }
        self.decision = .node(
            chosen,
            scores: scores.prefix(Self.limit)
                + scores.dropFirst(Self.limit).filter { $0.node == chosen })
    }

    /// The node that the pod gets; nil if none fits.
    package var chosen: String? {
        if case .node(let chosen, _) = decision { chosen } else { nil }
    }

    /// Whether another node has the same score as the chosen one.
    package var isTie: Bool {
        let best = scores.first { $0.node == chosen }?.score
        return scores.count { $0.score == best } > 1
    }

    private var scores: [SchedulingCycle.NodeScore] {
        if case .node(_, let scores) = decision { scores } else { [] }
    }

    /// The outcome for each node, in the order in which the nodes were examined.
    package var outcomes: [(node: String, outcome: Outcome)] {
        zip(nodes, rejections).map { node, rejection in
            if let rejection { return (node, .rejected(rejection)) }
            guard scores.count > 1, let own = scores.first(where: { $0.node == node }) else {
                return (node, .fits)
            }
            return (node, .scored(own.score, plugins: own.plugins.filter { $0.score != 0 }))
        }
    }

    /// A line for each node, followed by indented lines with the details.
    package func lines() -> [String] {
        outcomes.flatMap { node, outcome -> [String] in
            switch outcome {
            case .rejected(let rejection):
                return ["\(node): " + rejection.reasons.joined(separator: ", ")]
                    + rejection.details.map { "  " + $0 }
            case .fits:
                return ["\(node): fits" + (node == chosen ? ", chosen without scoring" : "")]
            case .scored(let score, let plugins):
                let verdict =
                    node != chosen ? "" : isTie ? ", chosen at random among equals" : ", chosen"
                let parts = plugins.map { "\($0.name)=\($0.score)" }
                return ["\(node): score \(score)\(verdict)", "  " + parts.joined(separator: " ")]
            }
        } + (total > nodes.count ? ["and \(total - nodes.count) more nodes"] : [])
    }
}
