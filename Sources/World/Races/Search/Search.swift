package import Cluster
import Phrases

/// Tries the orders of a puzzle, and finds a short order that breaks a rule.
///
/// `OrderGraph` chooses the orders, and an `OrderPlayer` plays them. The search is limited by a
/// number of orders, not by time, so the result is the same on every computer.
package struct Search {
    /// A freshly booted cluster. All stages of one search must be identical.
    package struct Stage {
        let cluster: Cluster
        let race: Race
        let shell: PuzzleGame.Shell

        package init(cluster: Cluster, race: Race, shell: @escaping PuzzleGame.Shell) {
            self.cluster = cluster
            self.race = race
            self.shell = shell
        }
    }

    /// The error of a search that Ctrl-C has ended.
    static let interruption = PuzzleError(
        Phrase("Ctrl-C has ended the search.", "Ctrl-C 已中止搜索。"))

    private let puzzle: Puzzle
    private let player: any OrderPlayer

    /// A search with the built-in components as the actors.
    ///
    /// - Parameter isSafe: Whether the safeguards that the puzzle removes are in place.
    /// - Parameter boot: Boots a cluster for the search. The search shuts that cluster down.
    package init(_ puzzle: Puzzle, isSafe: Bool = false, boot: @escaping () throws -> Stage) {
        self.init(puzzle, player: ClusterPlayer(puzzle, isSafe: isSafe, program: nil, boot: boot))
    }

    init(_ puzzle: Puzzle, player: any OrderPlayer) {
        self.puzzle = puzzle
        self.player = player
    }

    /// Tries orders of at most `lengthLimit` choices, until none is left or `orderLimit` is reached.
    ///
    /// - Parameter orderLimit: Nil for the puzzle's own limit.
    /// - Throws: If the puzzle cannot be played, the learner's program cannot run, or Ctrl-C ends the search.
    package func run(
        lengthLimit: Int = .max, orderLimit: Int? = nil, isInterrupted: () -> Bool = { false }
    ) throws(PuzzleError) -> SearchResult {
        defer { player.shutDown() }
        let orderLimit = orderLimit ?? puzzle.orderLimit
        var graph = OrderGraph(
            start: try player.startPosition(), lengthLimit: lengthLimit,
            choosesRandomly: player.reachesAnyPosition)
        var result = SearchResult()
        var commands: [Plan.Step] = []
        while graph.nextPlan() != nil, result.orders < orderLimit {
            if isInterrupted() { throw Self.interruption }
            for outcome in try player.playNext(of: graph, limit: orderLimit - result.orders) {
                guard let plan = graph.nextPlan() else { break }
                let order = plan.prefix + outcome.steps.map(\.choice)
                result.count(order)
                if outcome.steps.contains(where: \.policy.delaysEvent) {
                    result.hasLateEvent = true
                }
                commands += outcome.steps.filter { $0.choice.action == nil }
                if outcome.isEndless, graph.breakingOrders.isEmpty {
                    result.failure = try endlessFailure(of: order, movesInRow: outcome.movesInRow)
                    return result
                }
                graph.add(outcome.steps, of: plan)
            }
        }
        result.hasTriedAll = graph.nextPlan() == nil
        let candidates = graph.breakingOrders
        if candidates.isEmpty, lengthLimit == .max { try requireSuccess(of: commands) }
        for order in candidates where result.failure == nil {
            result.failure = try player.narrate(order).failure
        }
        if let failure = result.failure, failure.order.count != candidates.first?.count {
            result.hasTriedAll = false
        }
        guard result.failure != nil || candidates.isEmpty else {
            throw PuzzleError(
                Phrase(
                    "the same order has led to two different results", "同一种顺序得到了两种不同的结果"))
        }
        if !result.hasTriedAll { try dropNeedlessChoices(in: &result) }
        return result
    }

    /// Plays only `order`, without searching. Returns the failure at the first choice that breaks a rule, or nil.
    package func play(_ order: [Puzzle.Choice]) throws(PuzzleError) -> SearchResult.Failure? {
        defer { player.shutDown() }
        return try player.narrate(order).failure
    }

    /// Tries removing each choice of the failing order, last to first, and keeps the removal if the order still fails.
    ///
    /// The search calls this method if it reaches its limit before it has tried all shorter orders.
    private func dropNeedlessChoices(in result: inout SearchResult) throws(PuzzleError) {
        for index in (result.failure?.order ?? []).indices.reversed() {
            guard var order = result.failure?.order, index < order.count else { continue }
            order.remove(at: index)
            result.count(order)
            result.failure = try player.narrate(order).failure ?? result.failure
        }
    }

    /// Throws if a command has failed in every order. In that case, the rules may hold merely because the command had
    /// no effect. A failure in only some orders is normal; for example, a pod may not exist yet.
    private func requireSuccess(of commands: [Plan.Step]) throws(PuzzleError) {
        let succeeded = Set(commands.filter { $0.position.commandFailure == nil }.map(\.choice))
        guard let step = commands.first(where: { !succeeded.contains($0.choice) }) else { return }
        let reason = step.position.commandFailure ?? ""
        throw PuzzleError(
            Phrase(
                "`\(step.choice)` has failed in every order: \(reason)",
                "`\(step.choice)` 在每一种顺序中都失败了：\(reason)"))
    }

    /// Reports an endless order as a failure, with only the first choices of that order.
    private func endlessFailure(of order: [Puzzle.Choice], movesInRow: Int) throws(PuzzleError)
        -> SearchResult.Failure
    {
        let beginning = Array(order.dropLast(movesInRow - Defaults.shownEndlessMoves))
        let breach = Breach(
            rule: Phrase("The actors finish their work", "工作总会结束"),
            finding: Phrase(
                "the actors still have work after \(movesInRow) moves",
                "如此持续了 \(movesInRow) 步，仍未停下"))
        return SearchResult.Failure(
            breach: breach, order: beginning, story: try player.narrate(beginning).story)
    }
}
