import Phrases

/// Plays orders of one situation of a closed puzzle. It keeps each position, so no choice is played twice.
final class PositionPlayer: OrderPlayer {
    private let puzzle: Puzzle
    private let rules: PositionRules
    /// The known positions, by fingerprint.
    private var positions: [Int: ProgramPosition] = [:]

    let reachesAnyPosition = true

    init(_ puzzle: Puzzle, rules: PositionRules) {
        self.puzzle = puzzle
        self.rules = rules
    }

    func startPosition() throws(PuzzleError) -> Position { keep(try rules.start(of: puzzle)) }

    func playNext(of graph: OrderGraph, limit: Int) throws(PuzzleError) -> [Plan.Outcome] {
        guard let plan = graph.nextPlan(), var position = positions[plan.start.fingerprint] else {
            throw PuzzleError("the search has lost a position")
        }
        let outcome = try plan.playFromStart(isKnown: graph.knows) {
            (choice: Puzzle.Choice) throws(PuzzleError) -> Position in
            let report = try rules.play(choice, of: puzzle, at: &position)
            var summary = keep(position)
            summary.commandFailure = report.commandFailure
            return summary
        }
        return [outcome]
    }

    func narrate(_ order: [Puzzle.Choice]) throws(PuzzleError) -> Narration {
        var position = try rules.start(of: puzzle)
        var narration = Narration(order: [], story: [])
        for choice in order
        where position.breach == nil
            && rules.summary(of: position, in: puzzle).choices.contains(choice)
        {
            narration.story.append(try rules.play(choice, of: puzzle, at: &position).sentence())
            narration.order.append(choice)
        }
        narration.breach = position.breach
        return narration
    }

    func shutDown() { positions = [:] }

    private func keep(_ position: ProgramPosition) -> Position {
        let summary = rules.summary(of: position, in: puzzle)
        positions[summary.fingerprint] = position
        return summary
    }
}
