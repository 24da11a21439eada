import Phrases

/// Plays the orders that a ``Search`` chooses, each from the start of one puzzle.
protocol OrderPlayer {
    /// Whether an order costs the same from every position, so that the search may choose among them randomly.
    var reachesAnyPosition: Bool { get }

    func startPosition() throws(PuzzleError) -> Position

    /// Plays the next plans of `graph`: at least one, and at most `limit`.
    ///
    /// The plan of each outcome is the one that `graph` proposes once the earlier outcomes are added.
    func playNext(of graph: OrderGraph, limit: Int) throws(PuzzleError) -> [Plan.Outcome]

    /// Plays `order` until a rule breaks. A turn that is not possible is left out.
    func narrate(_ order: [Puzzle.Turn]) throws(PuzzleError) -> Narration

    /// Frees the player's cluster, if it has one.
    func shutDown()
}

/// What has happened in one order, in words.
struct Narration: Codable {
    var order: [Puzzle.Turn]
    /// One sentence for each turn.
    var story: [Phrase]
    var breach: Breach?

    var failure: SearchResult.Failure? {
        breach.map { SearchResult.Failure(breach: $0, order: order, story: story) }
    }
}
