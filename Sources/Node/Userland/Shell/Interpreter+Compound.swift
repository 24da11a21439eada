import Machine
import Simulation

/// Compound commands: conditions, loops, choices.
extension Interpreter {
    /// Runs one command with its redirections.
    func run(_ command: Command, _ io: Descriptors, isTail: Bool = false) async throws -> Int32 {
        let held = state.held.count
        do {
            let status = try await runHolding(command, io, isTail: isTail)
            if state.held.count > held { await releaseHeld(after: held) }
            return status
        } catch {
            await releaseHeld(after: held)
            throw error
        }
    }

    private func runHolding(_ command: Command, _ io: Descriptors, isTail: Bool) async throws
        -> Int32
    {
        let io = state.permanent.map { io.inheriting($0) } ?? io
        if case .simple(let assignments, let words) = command.kind {
            return try await runSimple(
                command, assignments, words, io, isTail: isTail)
        }
        state.line = command.line
        let inner: Descriptors
        do { inner = try await redirect(command.redirections, io) } catch let failure
            as ShellFailure
        {
            await complain(failure, io)
            // The redirection failed before any command ran, so apply `set -e` here.
            if state.options.contains(.errexit), state.conditionDepth == 0 {
                throw Unwind.exit(failure.status)
            }
            return failure.status
        }
        return try await runCompound(command.kind, inner, isTail: isTail)
    }

    private func runCompound(
        _ kind: CommandKind, _ io: Descriptors, isTail: Bool
    ) async throws -> Int32 {
        switch kind {
        case .simple: return 0
        case .group(let script): return try await run(script, io)
        case .subshell(let script):
            let child = try startSubshell(io, text: "") { shell, io in
                try await shell.run(script, io, isTail: true)
            }
            return try await wait(for: child)
        case .conditional(let branches, let otherwise):
            for branch in branches where try await holds(branch.condition, io) {
                return try await run(branch.body, io)
            }
            guard let otherwise else { return 0 }
            return try await run(otherwise, io)
        case .loopOver(let name, let words, let body):
            var items = state.positional
            if let words { items = try await reporting(io) { try await fields(words, io) } }
            return try await loop(over: items, name, body, io)
        case .loop(let condition, let body, let isUntil):
            return try await loop(while: condition, body, isUntil: isUntil, io)
        case .counting(let start, let condition, let step, let body):
            return try await reporting(io) {
                try await loop(from: start, condition, step, body, io)
            }
        case .choice(let subject, let clauses):
            return try await choose(subject, clauses, io)
        case .function(let name, let body):
            state.functions[name] = body
            return 0
        case .test(let condition):
            return try await exitStatusOfCondition(io) { try await evaluate(condition, io) }
        case .arithmetic(let word):
            return try await exitStatusOfCondition(io) {
                try arithmetic(await singleText(word, io), in: "((") != 0
            }
        }
    }

    /// The exit status of a condition. A non-fatal error is printed, and the script continues.
    private func exitStatusOfCondition(_ io: Descriptors, _ body: () async throws -> Bool)
        async throws -> Int32
    {
        try await reporting(io) {
            do { return try await body() ? 0 : 1 } catch let failure as ShellFailure
                where !failure.isFatal
            {
                await complain(failure, io)
                return failure.status
            }
        }
    }

    /// Runs `body`. If `body` fails, prints the error, and then abandons the line or exits the shell.
    func reporting<Result>(
        _ io: Descriptors, _ body: () async throws -> Result
    ) async throws -> Result {
        do { return try await body() } catch let failure as ShellFailure {
            await complain(failure, io)
            throw unwind(failure)
        }
    }

    /// Decides whether a fatal failure abandons the current line or exits the shell.
    func unwind(_ failure: ShellFailure) -> Unwind {
        state.lastStatus = failure.status
        let goesOn =
            state.isInteractive
            || state.dialect.isBash && failure.status == 1 && !failure.endsScript
                && !state.options.contains(.errexit)
        return goesOn ? .abandon(failure.status) : .exit(failure.status)
    }

    private func holds(_ condition: Script, _ io: Descriptors) async throws -> Bool {
        state.conditionDepth += 1
        defer { state.conditionDepth -= 1 }
        return try await run(condition, io) == 0
    }

    // MARK: - Loops

    private func loop(
        over items: [String], _ name: String, _ body: Script, _ io: Descriptors
    ) async throws -> Int32 {
        var status: Int32 = 0
        state.loopDepth += 1
        defer { state.loopDepth -= 1 }
        for item in items {
            try assign(name, item)
            guard try await turn({ status = try await run(body, io) }) else {
                return state.lastStatus
            }
        }
        return status
    }

    private func loop(
        while condition: Script, _ body: Script, isUntil: Bool, _ io: Descriptors
    ) async throws -> Int32 {
        var status: Int32 = 0
        state.loopDepth += 1
        defer { state.loopDepth -= 1 }
        var turns = 0
        while true {
            try await spin(after: &turns) { $0.isConstant(condition) && $0.isSilent(body) }
            var isOver = false
            let goesOn = try await turn {
                if try await holds(condition, io) == isUntil {
                    isOver = true
                } else {
                    status = try await run(body, io)
                }
            }
            if isOver { return status }
            if !goesOn { return state.lastStatus }
        }
    }

    private func loop(
        from start: Word, _ condition: Word, _ step: Word, _ body: Script, _ io: Descriptors
    ) async throws -> Int32 {
        func holds(_ word: Word) async throws -> Bool {
            let expression = try await singleText(word, io)
            return try expression.allSatisfy(\.isWhitespace) || arithmetic(expression) != 0
        }
        state.loopDepth += 1
        defer { state.loopDepth -= 1 }
        _ = try await holds(start)
        state.lastStatus = 0
        var turns = 0
        while try await holds(condition), try await turn({ try await run(body, io) }) {
            _ = try await holds(step)
            try await spin(after: &turns) {
                BusyLoop.isConstant(condition) && $0.isSilent(counting: step) && $0.isSilent(body)
            }
        }
        return state.lastStatus
    }

    /// Counts an iteration, and periodically calls `isBusy`. If the loop is busy, spins until a signal arrives.
    private func spin(after turns: inout Int, if isBusy: (BusyLoop) -> Bool) async throws {
        turns += 1
        guard turns.isMultiple(of: ShellLimits.turnsBeforeSpin), let loop = BusyLoop(state),
            isBusy(loop)
        else { return }
        do {
            try await process.work.spinAsBusyLoop { () async throws(CancellationError) in
                while pendingSignals.value.isEmpty { try await changes.wait() }
            }
        } catch { throw Unwind.cancelled }
    }

    /// Runs one iteration of a loop. Returns false if the loop must end.
    private func turn(_ body: () async throws -> Void) async throws -> Bool {
        try await pause(ShellLimits.builtin)
        do { try await body() } catch let unwind as Unwind {
            switch unwind {
            case .leaveLoop(let levels):
                state.lastStatus = 0
                if levels > 1, state.loopDepth > 1 { throw Unwind.leaveLoop(levels: levels - 1) }
                return false
            case .nextTurn(let levels):
                state.lastStatus = 0
                if levels > 1, state.loopDepth > 1 { throw Unwind.nextTurn(levels: levels - 1) }
            default: throw unwind
            }
        }
        return true
    }

    private func choose(_ subject: Word, _ clauses: [Clause], _ io: Descriptors) async throws
        -> Int32
    {
        let value = try await reporting(io) { try await singleText(subject, io) }
        var status = Int32(0)
        var isChosen = false
        for clause in clauses {
            for word in clause.patterns where !isChosen {
                isChosen = try await reporting(io) { try await glob(word, io) }.matches(value)
            }
            guard isChosen else { continue }
            status = clause.body.items.isEmpty ? 0 : try await run(clause.body, io)
            if clause.ending == .stop { break }
            isChosen = clause.ending == .fallThrough
        }
        return status
    }
}
