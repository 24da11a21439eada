import API

/// Counts the faults, interventions and waits that one order has used, to enforce the puzzle's limits.
struct Tally: Hashable, Sendable {
    private var faults: [Fault: Int] = [:]
    private var commands: [String] = []
    /// The number of waits since the last fault or other command.
    private var waits = 0

    mutating func note(_ choice: Puzzle.Choice, in puzzle: Puzzle) {
        switch choice {
        case .command(let command)
        where command == Puzzle.Intervention.wait.command
            && !puzzle.interventions.contains(where: { $0.command == command }):
            waits += 1
        case .command(let command):
            commands.append(command)
            waits = 0
        case .move(let move):
            guard let fault = move.action.fault else { return }
            faults[fault, default: 0] += 1
            waits = 0
        }
    }

    /// The value of `.used` in a rule. It lists the faults and the interventions that were used, by name.
    var used: Value {
        let names = commands.map { String($0.trimmingPrefix(Puzzle.Intervention.prefix)) }
        return Value(texts: (faults.keys.map(\.rawValue) + names).sorted())
    }

    /// Whether a rule's `quietAfter` command has run. After that command, no actor may write.
    func isProbing(in puzzle: Puzzle) -> Bool {
        puzzle.rules.contains { $0.probe.map { commands.contains($0.command) } == true }
    }

    func allows(_ action: Move.Action, in puzzle: Puzzle) -> Bool {
        guard let fault = action.fault else { return true }
        return faults[fault, default: 0] < puzzle.faultLimits[fault, default: 0]
            && !isProbing(in: puzzle)
    }

    func interventionsLeft(in puzzle: Puzzle) -> [Puzzle.Intervention] {
        puzzle.interventions.filter { intervention in
            commands.count { $0 == intervention.command } < intervention.times
        }
    }

    /// Whether to check the end-state rules. True if the actors are idle, and waiting would not give them new work.
    ///
    /// - Parameter hasTimer: Whether an actor may do something just because time passes.
    func isAtEnd(_ moves: [Move], hasTimer: Bool) -> Bool {
        moves.allSatisfy { $0.action.fault != nil } && (!hasTimer || waits >= Defaults.waitsInRow)
    }

    /// The choices that `puzzle` offers now.
    ///
    /// - Parameter isPossible: Whether an intervention has something to change.
    func choices(
        in puzzle: Puzzle, _ moves: [Move], hasTimer: Bool,
        isPossible: (Puzzle.Intervention) -> Bool
    ) -> Choices {
        let ordinary = moves.filter { $0.action.fault == nil }
        var commands = interventionsLeft(in: puzzle).filter(isPossible)
        if ordinary.isEmpty, !isAtEnd(moves, hasTimer: hasTimer) { commands.insert(.wait, at: 0) }
        if ordinary.isEmpty, commands.isEmpty, !isProbing(in: puzzle) {
            commands = puzzle.rules.compactMap(\.probe).filter(isPossible)
        }
        let heardFirst =
            ordinary.filter { $0.action != .proceed } + ordinary.filter { $0.action == .proceed }
        return Choices(
            moves: heardFirst.map(Puzzle.Choice.move),
            commands: commands.map { .command($0.command) },
            faults: moves.filter { $0.action.fault != nil && allows($0.action, in: puzzle) }
                .map(Puzzle.Choice.move))
    }
}
