import Machine
import Simulation

/// Simple commands: assignments, then a function, a builtin or a program.
extension Interpreter {
    func runSimple(
        _ command: Command, _ assignments: [Assignment], _ words: [Word], _ io: Descriptors,
        isTail: Bool
    ) async throws -> Int32 {
        try await TypedWork.simpleCommand {
            try await expandAndRun(command, assignments, words, io, isTail: isTail)
        }
    }

    private func expandAndRun(
        _ command: Command, _ assignments: [Assignment], _ words: [Word], _ io: Descriptors,
        isTail: Bool
    ) async throws -> Int32 {
        state.line = command.line
        state.substitutionStatus = 0

        var inner = io
        do {
            let fields = try await commandFields(words, io)
            guard let name = fields.first else {
                inner = try await redirect(command.redirections, io)
                return try await assignOnly(assignments, inner)
            }
            var values: [(String, String)] = []
            for assignment in assignments {
                values.append((assignment.name, try await value(of: assignment, io)))
            }
            for (name, value) in values { await trace([value], prefix: name + "=", io) }
            await trace(fields, io)
            defer { state.lastArgument = fields[fields.count - 1] }
            do { inner = try await redirect(command.redirections, io) } catch var failure
                as ShellFailure
            {
                failure.isFatal = name == "exec" && failure.isFatal
                throw failure
            }
            let status = try await run(fields, named: name, values, inner, isTail: isTail)
            if status == 0, Self.declarations.contains(name) {
                // The builtin has declared the variables; now assign their array values.
                for assignment in words.compactMap(Assignment.init) {
                    let isReadOnly = state.variables[assignment.name]?.isReadOnly == true
                    state.variables[assignment.name]?.isReadOnly = false
                    defer { state.variables[assignment.name]?.isReadOnly = isReadOnly }
                    try await assignList(assignment, io)
                }
            }
            return status
        } catch let failure as ShellFailure {
            await complain(failure, inner)
            if failure.isFatal { throw unwind(failure) }
            return failure.status
        } catch let error as WriteError {
            return try await writeFailed(error, words, inner)
        } catch is CancellationError {
            throw Unwind.cancelled
        }
    }

    /// Runs the named command, which is a function, a builtin, or else a program.
    private func run(
        _ fields: [String], named name: String, _ values: [(String, String)], _ io: Descriptors,
        isTail: Bool
    ) async throws -> Int32 {
        if let body = state.functions[name] {
            return try await withAssignments(values) { try await call(body, fields, io) }
        }
        if let builtin = Builtins.table[name] {
            try await pause(ShellLimits.builtin)
            if name == "exec", fields.count == 1 {
                state.permanent = io
                state.heldForever += exchange(&state.held, with: [])
                return 0
            }
            if !state.dialect.isBash, Builtins.special.contains(name), name != "exec" {
                // In POSIX, assignments before a special builtin persist. `exec` passes them to its program instead.
                for (name, value) in values { try assign(name, value) }
                return try await call(builtin, fields, io)
            }
            return try await withAssignments(values) { try await call(builtin, fields, io) }
        }
        var environment = state.environment
        for (name, value) in values { environment[name] = value }
        do {
            // The lookup uses the PATH that is assigned for this command, if any.
            return try await withAssignments(values.filter { $0.0 == "PATH" }) {
                try await runProgram(fields, environment: environment, io, isTail: isTail)
            }
        } catch let failure as ShellFailure {
            // The error message repeats the typed command, so it has that command's `Origin`.
            let origin = await TypedWork.running(
                name, .text, arguments: fields, on: process.machine.place,
                hasFailed: { _ in true }
            ) { TypedWork.origin }
            TypedWork.current?.learn(from: origin)
            TypedWork.current?.learn(from: .world)
            throw failure
        }
    }

    /// Calls a builtin. In a script, ash adds the line number to the builtin's errors.
    func call(
        _ builtin: Builtins.Builtin, _ fields: [String], _ io: Descriptors
    ) async throws -> Int32 {
        do {
            return try await TypedWork.running(
                fields[0], Builtins.kinds[fields[0]] ?? .acts, arguments: fields,
                on: process.machine.place
            ) { try await builtin(self, fields, io) }
        } catch var failure as ShellFailure {
            let prefix = "\(fields[0]): "
            if !state.dialect.isBash, !state.isInteractive, fields[0] != "read",
                failure.message.hasPrefix(prefix)
            {
                let line = state.dialect.showsLines ? state.line : 0
                failure.message =
                    prefix + "line \(line): " + failure.message.dropFirst(prefix.count)
                failure.namesLine = true
            }
            throw failure
        }
    }

    private func writeFailed(
        _ error: WriteError, _ words: [Word], _ io: Descriptors
    ) async throws -> Int32 {
        switch error {
        case .cancelled: throw Unwind.cancelled
        case .broken where state.subshellDepth > 0: throw Unwind.exit(141)
        case .broken, .noSpace:
            let reason = error == .noSpace ? "No space left on device" : "Broken pipe"
            await complain("\(words.first?.plainText ?? "echo"): write error: \(reason)", io)
            return 1
        }
    }

    private static let declarations = ["export", "readonly", "local", "declare", "typeset"]

    /// The fields of a command. Assignments among the arguments of `export` are not split.
    private func commandFields(_ words: [Word], _ io: Descriptors) async throws -> [String] {
        guard let name = words.first?.plainText,
            Self.declarations.contains(name)
        else { return try await fields(words, io) }
        var result = [name]
        for word in words.dropFirst() {
            if let assignment = Assignment(word), assignment.list != nil {
                try checkWritable(assignment.name)
                result.append(assignment.name)
            } else if let assignment = Assignment(word) {
                let sign = assignment.isAppending ? "+=" : "="
                result.append(
                    assignment.name + sign + (try await assignedText(assignment.value, io)))
            } else {
                result += try await fields([word], io)
            }
        }
        return result
    }

    private func assignOnly(_ assignments: [Assignment], _ io: Descriptors) async throws -> Int32 {
        for assignment in assignments {
            if try await assignList(assignment, io) { continue }
            let value = try await value(of: assignment, io)
            await trace([value], prefix: assignment.name + "=", io)
            let name = try await reference(assignment.name, assignment.index, io)
            try await TypedWork.running(
                "=", .text, arguments: ["\(name)=\(value)"], on: process.machine.place
            ) {
                try assign(name, value)
                // If the variable is already exported, its new value goes into the environment.
                noteRead(of: name)
            }
        }
        return state.substitutionStatus
    }

    private func value(of assignment: Assignment, _ io: Descriptors) async throws -> String {
        let new = try await assignedText(assignment.value, io)
        guard assignment.isAppending else { return new }
        return try appending(new, to: await reference(assignment.name, assignment.index, io))
    }

    /// The value after `+=`: the concatenation, or the sum for an integer variable.
    func appending(_ new: String, to reference: String) throws -> String {
        let old = try value(at: reference) ?? ""
        return state.variables[state.resolved(reference)]?.attributes.contains("i") == true
            ? "\(old)+(\(new))" : old + new
    }

    func checkWritable(_ name: String) throws {
        if state.variables[name]?.isReadOnly == true {
            let text = state.dialect.isBash ? "readonly variable" : "is read only"
            throw ShellFailure("\(name): \(text)", status: state.dialect.isBash ? 1 : 2)
        }
    }

    /// Sets a variable, or the element `name[index]`.
    func assign(_ name: String, _ value: String) throws {
        let name = state.resolved(name)
        let attributes = state.variables[String(name.prefix { $0 != "[" })]?.attributes ?? []
        let value =
            attributes.contains("i")
            ? String(try arithmetic(value))
            : attributes.contains("l")
                ? value.lowercased() : attributes.contains("u") ? value.uppercased() : value
        if let (array, key) = try element(name) { return try assign(array, key: key, value) }
        if state.variables[name]?.array != nil { return try assign(name, key: "0", value) }
        try checkWritable(name)
        if name == "OPTIND" { state.getoptsOffset = 1 }
        if name == "SECONDS" {
            state.secondsStart = process.simulation.now.advanced(
                by: .seconds(-Int(Int32(value) ?? 0)))
        }
        state.variables[name, default: ShellState.Variable()].value = value
        if state.options.contains(.allexport) { state.variables[name]?.isExported = true }
        state.variables[name]?.origin = TypedWork.current?.known ?? .world
        if state.isInteractive { TypedWork.report(.change(.shell)) }
    }

    /// Runs `body` with temporary values for some variables.
    private func withAssignments(
        _ values: [(String, String)], _ body: () async throws -> Int32
    ) async throws -> Int32 {
        guard !values.isEmpty else { return try await body() }
        var before: [(String, ShellState.Variable?)] = []
        for (name, value) in values {
            before.append((name, state.variables[name]))
            try assign(name, value)
            state.variables[name]?.isExported = true
        }
        defer { for (name, variable) in before.reversed() { state.variables[name] = variable } }
        return try await body()
    }

    func call(
        _ body: Command, _ fields: [String], _ io: Descriptors
    ) async throws -> Int32 {
        guard state.callDepth < ShellLimits.callDepth else {
            throw ShellFailure(
                "\(fields[0]): maximum function nesting level exceeded (\(ShellLimits.callDepth))",
                status: 1)
        }
        let positional = state.positional
        let loopDepth = state.loopDepth
        state.positional = Array(fields.dropFirst())
        state.callDepth += 1
        state.loopDepth = 0
        state.hidden.append([:])
        state.functionNames.append(fields[0])
        defer {
            state.functionNames.removeLast()
            state.positional = positional
            state.loopDepth = loopDepth
            state.callDepth -= 1
            for (name, variable) in state.hidden.popLast() ?? [:] {
                state.variables[name] = variable
            }
        }
        try await pause(ShellLimits.builtin)
        do { return try await run(body, io) } catch Unwind.leaveFunction(let status) {
            return status
        }
    }

    /// Prints a command for `set -x`.
    private func trace(_ words: [String], prefix: String = "", _ io: Descriptors) async {
        guard state.options.contains(.xtrace) else { return }
        let shown =
            words == [""] && !prefix.isEmpty
            ? ""
            : words.map { $0 == "[" && !state.dialect.isBash ? $0 : Quoting.ifNeeded($0) }.joined(
                separator: " ")
        let mark = state.value("PS4") ?? "+ "
        await io.complain(
            String(repeating: mark.prefix(1).description, count: state.substitutionDepth) + mark
                + prefix + shown + "\n")
    }
}
