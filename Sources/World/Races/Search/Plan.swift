import API

/// What a search knows of one moment of a puzzle.
struct Position: Codable, Sendable {
    /// A hash of the position. Two positions have equal hashes if they allow the same choices with the same results.
    var fingerprint: Int
    var choices: Choices
    var isBroken: Bool
    /// The number of objects without a generated name, plus the desired replicas of all objects.
    var size = 0
    /// The error message if the last choice was a command that failed.
    var commandFailure: String?

    static func size(of objects: [Value]) -> Int {
        objects.reduce(0) { size, object in
            let isGenerated = object["metadata"]["generateName"] != nil
            return size + (isGenerated ? 0 : 1) + min(object["spec"]["replicas"].int ?? 0, 1000)
        }
    }
}

/// Picks the ordinary choice in each position of one order.
///
/// When a move is skipped in favour of another, it stays postponed for some choices. One deviation is
/// therefore enough to keep a cache stale while its actor makes several moves.
///
/// A fault or an early command does the most harm while the cache is stale. For a few choices after either one, an
/// actor therefore receives an event only when it has no other work.
struct ChoicePolicy: Codable, Sendable {
    private var postponed: [Puzzle.Choice] = []
    /// After this many choices the postponed moves are made, so that no event is delayed forever.
    private var remainingDelay = 0
    /// The number of remaining choices during which an actor does pending work before it receives events.
    private var remainingHaste = 0

    /// Whether the delivery of an event is postponed.
    var delaysEvent: Bool {
        postponed.contains { if case .hear? = $0.action { true } else { false } }
    }

    /// Returns the choice that is not a deviation; nil if only faults are possible.
    func ordinaryChoice(among choices: Choices) -> Puzzle.Choice? { ranking(choices).first }

    /// Returns the updated policy after `choice` has been picked from `choices`.
    func after(_ choice: Puzzle.Choice, among choices: Choices) -> ChoicePolicy {
        var next = self
        let ranking = ranking(choices)
        let passedOver = ranking.prefix(
            choice.action == nil ? 0 : ranking.firstIndex(of: choice) ?? 0
        )
        .filter { choices.moves.contains($0) && !postponed.contains($0) }
        next.remainingDelay = passedOver.isEmpty ? remainingDelay - 1 : Defaults.longestDelay
        next.postponed =
            next.remainingDelay > 0 ? postponed.filter { $0 != choice } + passedOver : []
        let isEarlyCommand = choice.action == nil && choice != ranking.first
        next.remainingHaste =
            isEarlyCommand || choice.action?.fault != nil
            ? Defaults.longestHaste : max(0, remainingHaste - 1)
        return next
    }

    private func ranking(_ choices: Choices) -> [Puzzle.Choice] {
        var prompt = choices.moves.filter { !postponed.contains($0) }
        if remainingHaste > 0 {
            prompt =
                prompt.filter { $0.action == .proceed } + prompt.filter { $0.action != .proceed }
        }
        return prompt + choices.commands + postponed.filter(choices.moves.contains)
    }
}

/// One order to try: a prefix of known choices, one untried choice, and then ordinary choices.
struct Plan: Sendable {
    /// One choice after the `prefix`, and the position that follows it.
    struct Step: Codable, Sendable {
        var choice: Puzzle.Choice
        var position: Position
        var policy: ChoicePolicy
    }

    /// The result of playing a plan.
    struct Outcome: Codable, Sendable {
        var steps: [Step] = []
        /// Whether the actors reached the limit of consecutive moves without becoming idle.
        var isEndless = false
        /// The number of consecutive moves at the end of the order.
        var movesInRow = 0
    }

    /// The choices that lead to `start`.
    var prefix: [Puzzle.Choice]
    var start: Position
    var policy: ChoicePolicy
    var choice: Puzzle.Choice
    /// The most choices to play after the `prefix`.
    var choiceLimit: Int

    /// Plays from `start` until a rule breaks, nothing is left to do, or `isKnown` returns true for a position.
    ///
    /// - Parameter play: Makes one choice, and returns the new position.
    func playFromStart<Failure>(
        isKnown: (Position) -> Bool, play: (Puzzle.Choice) throws(Failure) -> Position
    ) throws(Failure) -> Outcome {
        var outcome = Outcome()
        var position = start
        var policy = policy
        var next: Puzzle.Choice? = choice
        var size = start.size
        while let choice = next, outcome.steps.count < choiceLimit, !outcome.isEndless {
            let isMove = position.choices.moves.contains(choice)
            outcome.movesInRow = isMove ? outcome.movesInRow + 1 : 0
            policy = policy.after(choice, among: position.choices)
            position = try play(choice)
            outcome.steps.append(Step(choice: choice, position: position, policy: policy))
            if position.isBroken || isKnown(position) { break }
            next = policy.ordinaryChoice(among: position.choices)
            // Keep `size` after a move. Otherwise an actor that creates objects forever would raise its own limit.
            if !isMove { size = position.size }
            outcome.isEndless =
                outcome.movesInRow >= Defaults.movesToRest + Defaults.movesPerObject * size
                && !position.choices.moves.isEmpty
        }
        return outcome
    }
}
