import API

/// What one scheduling cycle found for each node, as `why` shows it.
struct CycleReport: Sendable {
    /// A report is kept for each pod, so it names only so many nodes besides the chosen one.
    private static let limit = 50

    private var nodes: [String]
    /// In the order of `nodes`; nil for a feasible node.
    private let rejections: [Rejection?]
    private var decision: SchedulingCycle.Decision
    private let total: Int

    init(_ examined: [NodeInfo], rejections: [Rejection?], decision: SchedulingCycle.Decision) {
        nodes = examined.prefix(Self.limit).map { $0.name }
        (self.rejections, self.decision, total) = (
            rejections.prefix(Self.limit) + [nil], decision, examined.count
        )
        guard total > Self.limit, case .node(let chosen, let scores) = decision else { return }
        if !nodes.contains(chosen) { nodes.append(chosen) }
        self.decision = .node(
            chosen,
            scores: scores.prefix(Self.limit)
                + scores.dropFirst(Self.limit).filter { $0.node == chosen })
    }

    /// A line for each node, and indented lines with the numbers behind it.
    func lines() -> [String] {
        zip(nodes, rejections).flatMap { node, rejection in
            guard let rejection else { return scores(of: node) }
            return ["\(node): " + rejection.reasons.joined(separator: ", ")]
                + rejection.details.map { "  " + $0 }
        } + (total > nodes.count ? ["and \(total - nodes.count) more nodes"] : [])
    }

    private func scores(of node: String) -> [String] {
        guard case .node(let chosen, let all) = decision,
            let own = all.first(where: { $0.node == node })
        else { return ["\(node): fits"] }
        guard all.count > 1 else { return ["\(node): fits, chosen without scoring"] }
        let isTie = all.count { $0.score == own.score } > 1
        let verdict = node != chosen ? "" : isTie ? ", chosen at random among equals" : ", chosen"
        let parts = own.plugins.filter { $0.score != 0 }.map { "\($0.name)=\($0.score)" }
        return ["\(node): score \(own.score)\(verdict)", "  " + parts.joined(separator: " ")]
    }
}
