import API
import TestSupport
import Testing

@testable import Races

/// Tests which orders the search tries, in a game without a cluster: the actors `a` and `b` each count to 3.
@Suite("OrderGraph", .contained)
struct OrderGraphTests {
    private func position(_ order: [Puzzle.Choice], isBroken: (_ a: Int, _ b: Int) -> Bool)
        -> Position
    {
        let choices = [Puzzle.Choice("step a"), Puzzle.Choice("step b")]
        let counts = choices.map { choice in order.count { $0 == choice } }
        return Position(
            fingerprint: counts[0] * 10 + counts[1],
            choices: Choices(moves: zip(choices, counts).filter { $0.1 < 3 }.map(\.0)),
            isBroken: isBroken(counts[0], counts[1]))
    }

    /// Runs the search to its end. Returns the graph, and for each order the choices that followed its prefix.
    private func search(lengthLimit: Int = .max, isBroken: (Int, Int) -> Bool) -> (
        graph: OrderGraph, played: [[Puzzle.Choice]]
    ) {
        var graph = OrderGraph(start: position([], isBroken: isBroken), lengthLimit: lengthLimit)
        var played: [[Puzzle.Choice]] = []
        while let plan = graph.nextPlan() {
            var order = plan.prefix
            let outcome = plan.playFromStart(isKnown: graph.knows) {
                (choice: Puzzle.Choice) -> Position in
                order.append(choice)
                return position(order, isBroken: isBroken)
            }
            played.append(outcome.steps.map(\.choice))
            graph.add(outcome.steps, of: plan)
        }
        return (graph, played)
    }

    @Test("each choice of each position is tried exactly once")
    func allTurns() {
        let result = search { _, _ in false }
        // A grid of 4 by 4 positions has 24 edges.
        #expect(result.played.joined().count == 24)
        #expect(result.graph.breakingOrders.isEmpty)
    }

    @Test("a skipped move stays postponed, so one deviation delays it for many moves")
    func postponing() {
        let played = search { _, _ in false }.played.map { $0.map(\.description) }
        #expect(played[0] == ["step a", "step a", "step a", "step b", "step b", "step b"])
        #expect(played[1].prefix(3) == ["step b", "step b", "step b"])
    }

    @Test("a long failing order is replaced by the shortest one")
    func shortening() {
        let result = search { a, b in a + b == 6 || a == 1 && b == 2 }
        #expect(result.played[0].count == 6)
        #expect(result.graph.breakingOrders.first?.count == 3)
    }

    @Test("a length limit hides only the failures that need a longer order")
    func lengthLimit() {
        #expect(search(lengthLimit: 3) { a, b in a == 2 && b == 2 }.graph.breakingOrders.isEmpty)
        #expect(!search(lengthLimit: 4) { a, b in a == 2 && b == 2 }.graph.breakingOrders.isEmpty)
    }

    @Test("an order in which the actors never become idle is stopped as endless")
    func endless() throws {
        let busy = Choices(moves: [Puzzle.Choice("step a")])
        let graph = OrderGraph(start: Position(fingerprint: 0, choices: busy, isBroken: false))
        let outcome = try #require(graph.nextPlan()).playFromStart(isKnown: graph.knows) {
            (_: Puzzle.Choice) -> Position in
            Position(fingerprint: 1, choices: busy, isBroken: false)
        }
        #expect(outcome.isEndless)
        #expect(outcome.steps.count == Defaults.movesToRest)
    }

    @Test("an order may take more moves if more replicas are wanted")
    func manyReplicas() throws {
        let size = Position.size(of: [["spec": ["replicas": 20]]])
        let busy = Position(
            fingerprint: 0, choices: Choices(moves: [Puzzle.Choice("step a")]), isBroken: false,
            size: size)
        var moves = 0
        let outcome = try #require(OrderGraph(start: busy).nextPlan()).playFromStart { _ in
            false
        } play: {
            (_: Puzzle.Choice) -> Position in
            moves += 1
            return moves < 150
                ? busy : Position(fingerprint: 1, choices: Choices(), isBroken: false)
        }
        #expect(!outcome.isEndless && outcome.steps.count == 150)
    }
}
