import API
import TestSupport
import Testing

@testable import Races

/// The search's choice of orders, in a game without a cluster: the actors `a` and `b` each count to 3.
@Suite("OrderGraph", .contained)
struct OrderGraphTests {
    private func position(_ order: [Puzzle.Turn], isBroken: (_ a: Int, _ b: Int) -> Bool)
        -> Position
    {
        let turns = [Puzzle.Turn("step a"), Puzzle.Turn("step b")]
        let counts = turns.map { turn in order.count { $0 == turn } }
        return Position(
            fingerprint: counts[0] * 10 + counts[1],
            choices: Choices(moves: zip(turns, counts).filter { $0.1 < 3 }.map(\.0)),
            isBroken: isBroken(counts[0], counts[1]))
    }

    /// Searches to the end. Returns the graph, and the turns that each order has played after its prefix.
    private func search(lengthLimit: Int = .max, isBroken: (Int, Int) -> Bool) -> (
        graph: OrderGraph, trials: [[Puzzle.Turn]]
    ) {
        var graph = OrderGraph(start: position([], isBroken: isBroken), lengthLimit: lengthLimit)
        var trials: [[Puzzle.Turn]] = []
        while let plan = graph.nextPlan() {
            var order = plan.prefix
            let trial = plan.playFromStart(isKnown: graph.knows) {
                (turn: Puzzle.Turn) -> Position in
                order.append(turn)
                return position(order, isBroken: isBroken)
            }
            trials.append(trial.steps.map(\.turn))
            graph.add(trial.steps, of: plan)
        }
        return (graph, trials)
    }

    @Test("each turn of each position is tried exactly once")
    func allTurns() {
        let result = search { _, _ in false }
        // A grid of 4 by 4 positions has 24 edges.
        #expect(result.trials.joined().count == 24)
        #expect(result.graph.breakingOrders.isEmpty)
    }

    @Test("a move that was passed over stays postponed, so one deviation delays it for long")
    func postponing() {
        let trials = search { _, _ in false }.trials.map { $0.map(\.description) }
        #expect(trials[0] == ["step a", "step a", "step a", "step b", "step b", "step b"])
        #expect(trials[1].prefix(3) == ["step b", "step b", "step b"])
    }

    @Test("a long failing order gives way to the shortest")
    func shortening() {
        let result = search { a, b in a + b == 6 || a == 1 && b == 2 }
        #expect(result.trials[0].count == 6)
        #expect(result.graph.breakingOrders.first?.count == 3)
    }

    @Test("a limit on the length hides longer failures, and no others")
    func lengthLimit() {
        #expect(search(lengthLimit: 3) { a, b in a == 2 && b == 2 }.graph.breakingOrders.isEmpty)
        #expect(!search(lengthLimit: 4) { a, b in a == 2 && b == 2 }.graph.breakingOrders.isEmpty)
    }

    @Test("an order in which the actors never rest is given up as endless")
    func endless() throws {
        let busy = Choices(moves: [Puzzle.Turn("step a")])
        let graph = OrderGraph(start: Position(fingerprint: 0, choices: busy, isBroken: false))
        let trial = try #require(graph.nextPlan()).playFromStart(isKnown: graph.knows) {
            (_: Puzzle.Turn) -> Position in Position(fingerprint: 1, choices: busy, isBroken: false)
        }
        #expect(trial.isEndless)
        #expect(trial.steps.count == Defaults.movesToRest)
    }

    @Test("an order may take more moves if more replicas are wanted")
    func manyReplicas() throws {
        let size = Position.size(of: [["spec": ["replicas": 20]]])
        let busy = Position(
            fingerprint: 0, choices: Choices(moves: [Puzzle.Turn("step a")]), isBroken: false,
            size: size)
        var moves = 0
        let outcome = try #require(OrderGraph(start: busy).nextPlan()).playFromStart { _ in
            false
        } play: {
            (_: Puzzle.Turn) -> Position in
            moves += 1
            return moves < 150
                ? busy : Position(fingerprint: 1, choices: Choices(), isBroken: false)
        }
        #expect(!outcome.isEndless && outcome.steps.count == 150)
    }
}
