import API

/// What a search knows of one moment of a puzzle.
struct Position: Codable, Sendable {
    /// Equal for two positions that allow the same turns, with the same results.
    var fingerprint: Int
    var choices: Choices
    var isBroken: Bool
    /// The objects without a generated name, plus the replicas that they want.
    var size = 0
    /// The error message if the last turn was a command that failed.
    var commandFailure: String?

    static func size(of objects: [Value]) -> Int {
        objects.reduce(0) { size, object in
            let isGenerated = object["metadata"]["generateName"] != nil
            return size + (isGenerated ? 0 : 1) + min(object["spec"]["replicas"].int ?? 0, 1000)
        }
    }
}

/// Chooses the ordinary turn in each position of one order.
///
/// A move that another move has overtaken stays postponed for a while. One deviation is therefore
/// enough to keep a cache stale while its actor makes several moves.
///
/// A fault or an early command does most harm while the cache is behind. So for a while after one,
/// an actor hears an event only when it has no other work.
struct TurnPolicy: Codable, Sendable {
    private var postponed: [Puzzle.Turn] = []
    /// After this many turns the postponed moves are made, so that no event is delayed forever.
    private var remainingDelay = 0
    /// For how many turns work still comes before events.
    private var remainingHaste = 0

    /// Whether an event waits although the order has gone on.
    var delaysEvent: Bool {
        postponed.contains { if case .hear? = $0.action { true } else { false } }
    }

    /// Returns the turn that is not a deviation; nil if only faults are possible.
    func ordinaryTurn(among choices: Choices) -> Puzzle.Turn? { ranking(choices).first }

    /// Returns the policy after `turn` was taken among `choices`.
    func after(_ turn: Puzzle.Turn, among choices: Choices) -> TurnPolicy {
        var next = self
        let ranking = ranking(choices)
        let passedOver = ranking.prefix(turn.action == nil ? 0 : ranking.firstIndex(of: turn) ?? 0)
            .filter { choices.moves.contains($0) && !postponed.contains($0) }
        next.remainingDelay = passedOver.isEmpty ? remainingDelay - 1 : Defaults.longestDelay
        next.postponed = next.remainingDelay > 0 ? postponed.filter { $0 != turn } + passedOver : []
        let isEarlyCommand = turn.action == nil && turn != ranking.first
        next.remainingHaste =
            isEarlyCommand || turn.action?.fault != nil
            ? Defaults.longestHaste : max(0, remainingHaste - 1)
        return next
    }

    private func ranking(_ choices: Choices) -> [Puzzle.Turn] {
        var prompt = choices.moves.filter { !postponed.contains($0) }
        if remainingHaste > 0 {
            prompt =
                prompt.filter { $0.action == .proceed } + prompt.filter { $0.action != .proceed }
        }
        return prompt + choices.commands + postponed.filter(choices.moves.contains)
    }
}

/// One order to try: a known beginning, one untried turn, and then ordinary turns.
struct Plan: Sendable {
    /// One turn after the `prefix`, and the position that follows it.
    struct Step: Codable, Sendable {
        var turn: Puzzle.Turn
        var position: Position
        var policy: TurnPolicy
    }

    /// The result of playing a plan.
    struct Outcome: Codable, Sendable {
        var steps: [Step] = []
        /// Whether the actors made too many moves in a row, and were not at rest.
        var isEndless = false
        /// How many moves in a row the order has ended with.
        var movesInRow = 0
    }

    /// The turns that lead to `start`.
    var prefix: [Puzzle.Turn]
    var start: Position
    var policy: TurnPolicy
    var turn: Puzzle.Turn
    /// The most turns to play after the `prefix`.
    var turnLimit: Int

    /// Plays from `start` until a rule breaks, nothing is left to do, or the position `isKnown`.
    ///
    /// - Parameter play: Makes one turn, and returns the new position.
    func playFromStart<Failure>(
        isKnown: (Position) -> Bool, play: (Puzzle.Turn) throws(Failure) -> Position
    ) throws(Failure) -> Outcome {
        var outcome = Outcome()
        var position = start
        var policy = policy
        var next: Puzzle.Turn? = turn
        var size = start.size
        while let turn = next, outcome.steps.count < turnLimit, !outcome.isEndless {
            let isMove = position.choices.moves.contains(turn)
            outcome.movesInRow = isMove ? outcome.movesInRow + 1 : 0
            policy = policy.after(turn, among: position.choices)
            position = try play(turn)
            outcome.steps.append(Step(turn: turn, position: position, policy: policy))
            if position.isBroken || isKnown(position) { break }
            next = policy.ordinaryTurn(among: position.choices)
            // The objects of an actor that creates without end must not raise its limit.
            if !isMove { size = position.size }
            outcome.isEndless =
                outcome.movesInRow >= Defaults.movesToRest + Defaults.movesPerObject * size
                && !position.choices.moves.isEmpty
        }
        return outcome
    }
}
