import Simulation

/// Looks for a bug in a puzzle's actor by searching the orders of each situation. Minimizes any failure that it finds.
///
/// | puzzle | actor | an order is played by |
/// | --- | --- | --- |
/// | closed | a learner's program | ``PositionPlayer``, without a cluster |
/// | any other | a program or a built-in component | ``ClusterPlayer`` |
package struct Hunt {
    /// Searches one situation. The `without` faults are excluded, and at most `limit` orders are tried.
    private typealias SituationSearch = (Puzzle.Situation, _ without: [Fault], _ limit: Int)
        throws(PuzzleError) -> SearchResult

    private let puzzle: Puzzle
    private let program: ControllerProgram?
    private let boot: () throws -> Search.Stage

    /// - Parameter program: The learner's program; nil to test the built-in component.
    /// - Parameter boot: Boots a cluster for a search. The hunt shuts that cluster down.
    package init(
        _ puzzle: Puzzle, program: ControllerProgram?, boot: @escaping () throws -> Search.Stage
    ) {
        self.puzzle = puzzle
        self.program = program
        self.boot = boot
    }

    /// - Throws: If the puzzle cannot be played, the learner's program cannot run, or Ctrl-C ends the hunt.
    package func run(isInterrupted: @escaping () -> Bool = { false }) throws(PuzzleError)
        -> HuntResult
    {
        var server: HuntServer?
        defer { server?.shutDown() }
        var rules: PositionRules?
        if puzzle.isClosed, let program {
            let started = try HuntServer(for: puzzle, program: program)
            server = started
            rules = try PositionRules(puzzle, program: program, server: started)
        }
        let remembering = program.map(Self.rememberingAnswers)
        return try run { [rules] situation, faults, limit throws(PuzzleError) in
            var puzzle = puzzle.applying(situation)
            for fault in faults { puzzle.faultLimits[fault] = nil }
            let player: any OrderPlayer =
                rules.map { PositionPlayer(puzzle, rules: $0) }
                ?? ClusterPlayer(puzzle, isSafe: false, program: remembering, boot: boot)
            return try Search(puzzle, player: player).run(
                orderLimit: limit, isInterrupted: isInterrupted)
        }
    }

    private func run(_ search: SituationSearch) throws(PuzzleError) -> HuntResult {
        let situations = puzzle.situations
        // Most bugs appear without any delay or fault, so try each situation's first order first.
        for situation in situations where situations.count > 1 {
            if try search(situation, [], 1).failure != nil { return try reduced(situation, search) }
        }
        var result = HuntResult()
        var weights = situations.map(Self.weight).reduce(0, +)
        for situation in situations {
            let share = max(
                1, (puzzle.orderLimit - result.orders) * Self.weight(of: situation) / weights)
            weights -= Self.weight(of: situation)
            let searched = try search(situation, [], share)
            if searched.failure != nil {
                guard puzzle.isClosed else { return HuntResult(situation, searched) }
                return try reduced(situation, search, limit: share)
            }
            result.add(searched)
        }
        return result
    }

    /// Minimizes a failure. Removes the cases of `situation` and the faults that are not needed to
    /// break a rule, then shortens the order.
    private func reduced(_ situation: Puzzle.Situation, _ search: SituationSearch, limit: Int = 1)
        throws(PuzzleError) -> HuntResult
    {
        let limit = max(limit, min(puzzle.orderLimit, Defaults.ordersToReduce))
        var smallest = HuntResult(situation, try search(situation, [], limit))
        for index in situation.indices where situation[index] != nil {
            var smaller = smallest.situation
            smaller[index] = nil
            let searched = try search(smaller, [], limit)
            if searched.failure != nil { smallest = HuntResult(smaller, searched) }
        }
        for fault in Fault.allCases {
            let used = smallest.failure?.order.compactMap { $0.action?.fault } ?? []
            guard used.contains(fault) else { continue }
            let without = Fault.allCases.filter { $0 == fault || !used.contains($0) }
            let searched = try search(smallest.situation, without, limit)
            if searched.failure != nil { smallest = HuntResult(smallest.situation, searched) }
        }
        return smallest
    }

    /// Returns a situation's share of the order limit. Situations with few cases get a larger share, because a race
    /// condition takes many orders to find, but rarely depends on several cases.
    private static func weight(of situation: Puzzle.Situation) -> Int {
        switch situation.count(where: { $0 != nil }) {
        case 0: 10
        case 1: 5
        default: 1
        }
    }

    /// Wraps `program` in a cache, so that it runs only once for each input.
    private static func rememberingAnswers(of program: ControllerProgram) -> ControllerProgram {
        let answers = Locked<[[UInt8]: ProgramAnswer]>([:])
        var remembering = program
        remembering.ask = { input in
            let bytes = input.bytes
            let answer = answers.withLock { $0[bytes] } ?? program.ask(input)
            answers.withLock { $0[bytes] = answer }
            return answer
        }
        return remembering
    }
}
