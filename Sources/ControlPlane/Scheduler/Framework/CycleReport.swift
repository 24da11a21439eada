/// What one scheduling cycle found for each node, as `why` shows it.
struct CycleReport: Sendable {
    let nodes: [String]
    /// In the order of `nodes`; nil for a feasible node.
    let rejections: [Rejection?]
    let decision: SchedulingCycle.Decision

    /// A line for each node, and indented lines with the numbers behind it.
    func lines() -> [String] {
        zip(nodes, rejections).flatMap { node, rejection in
            guard let rejection else { return scores(of: node) }
            return ["\(node): " + rejection.reasons.joined(separator: ", ")]
                + rejection.details.map { "  " + $0 }
        }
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
