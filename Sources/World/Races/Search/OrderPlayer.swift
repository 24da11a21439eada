import Phrases

/// Plays the orders that a ``Search`` chooses, each from the start of one puzzle.
protocol OrderPlayer {
    /// Whether playing costs the same from every position, so that the search can pick positions at random.
    var reachesAnyPosition: Bool { get }

    func startPosition() throws(PuzzleError) -> Position

    /// Plays the next plans of `graph`: at least one, and at most `limit`.
    ///
    /// Each outcome corresponds to the plan that `graph` would propose after the earlier outcomes have been added.
    func playNext(of graph: OrderGraph, limit: Int) throws(PuzzleError) -> [Plan.Outcome]

    /// Plays `order` until a rule breaks. A choice that is not possible is left out.
    func narrate(_ order: [Puzzle.Choice]) throws(PuzzleError) -> Narration

    func shutDown()
}

/// What has happened in one order, in words.
struct Narration: Codable {
    var order: [Puzzle.Choice]
    /// One sentence for each choice.
    var story: [Phrase]
    var breach: Breach?

    var failure: SearchResult.Failure? {
        breach.map { SearchResult.Failure(breach: $0, order: order, story: story) }
    }
}
