import Machine
import Simulation

/// Expands words in POSIX order: tilde, parameters, commands, arithmetic, field splitting, globbing, quote removal.
extension Interpreter {
    /// The fields that `words` become.
    func fields(_ words: [Word], _ io: Descriptors) async throws -> [String] {
        var result: [String] = []
        for word in state.dialect.isBash && state.options.contains(.braceexpand)
            ? try words.flatMap({ try $0.expandingBraces() }) : words
        {
            if let plain = word.plainText, isPlain(plain) {
                result.append(plain)
                continue
            }
            var builder = FieldBuilder(splits: true, separators: state.separators)
            try await expand(word.parts, into: &builder, isQuoted: false, io)
            for field in builder.finish() { result += try paths(field) }
        }
        return result
    }

    /// Whether no expansion can change `text`. This is true for most words.
    private func isPlain(_ text: String) -> Bool {
        !text.isEmpty && text.utf8.allSatisfy { !"~*?[\\(".utf8.contains($0) }
    }

    private func paths(_ field: FieldBuilder.Field) throws -> [String] {
        let plain = text(field.text)
        guard field.hasUnquotedText, !state.options.contains(.noglob),
            Glob(text(field.pattern)).hasWildcards
        else {
            return [plain]
        }
        let found = process.paths(matching: text(field.pattern), state.options)
        if found.isEmpty, state.options.contains(.failglob) {
            throw ShellFailure("no match: \(plain)", status: 1)
        }
        return found.isEmpty && !state.options.contains(.nullglob) ? [plain] : found
    }

    /// Expands a word to a single string, without field splitting.
    func singleText(_ word: Word, _ io: Descriptors) async throws -> String {
        text(try await single(word, io).text)
    }

    /// Expands a word to a pattern, in which quoted characters match literally.
    func pattern(_ word: Word, _ io: Descriptors) async throws -> String {
        text(try await single(word, io).pattern)
    }

    private func single(_ word: Word, _ io: Descriptors) async throws -> FieldBuilder.Field {
        var builder = FieldBuilder(splits: false, separators: state.separators)
        try await expand(word.parts, into: &builder, isQuoted: false, io)
        return builder.finish().first ?? FieldBuilder.Field()
    }

    private func expand(
        _ parts: [WordPart], into builder: inout FieldBuilder, isQuoted: Bool,
        splitsText: Bool = false, _ io: Descriptors
    ) async throws {
        for (index, part) in parts.enumerated() {
            switch part {
            case .literal(let literal):
                let shown = index == 0 && !isQuoted ? tilde(literal) : literal
                if splitsText {
                    add(shown, to: &builder, isQuoted: isQuoted)
                } else {
                    builder.append(shown.bytes, isQuoted: isQuoted)
                }
            case .quoted(let quoted): builder.append(quoted.bytes, isQuoted: true)
            case .doubleQuoted(let inner):
                if !isOnlyAllParameters(inner) || state.positional.isEmpty && inner.isEmpty {
                    builder.append([], isQuoted: true)
                }
                try await expand(inner, into: &builder, isQuoted: true, io)
            case .parameter(let parameter):
                try await expand(parameter, into: &builder, isQuoted: isQuoted, io)
            case .command(let script):
                let output = try await substitute(script, io)
                if isQuoted {
                    builder.append(output, isQuoted: true)
                } else {
                    builder.appendSplitting(output)
                }
            case .processOutput(let script):
                let file = try makeHeldFile(try await output(of: script, io))
                state.held.append(.file(file))
                builder.append(file.bytes, isQuoted: true)
            case .processInput(let script):
                let file = try makeHeldFile([])
                state.held.append(.feed(file, script, io))
                builder.append(file.bytes, isQuoted: true)
            case .list: throw ShellFailure(state.dialect.message(.unexpected("(", expecting: nil)))
            case .arithmetic(let word):
                let value = try arithmetic(try await singleText(word, io))
                builder.append(String(value).bytes, isQuoted: isQuoted)
            }
            if builder.byteCount > ShellLimits.expansionBytes {
                throw Self.tooLong
            }
        }
    }

    private static let tooLong = ShellFailure(
        "word too long: more than \(ShellLimits.expansionBytes >> 20) MB; "
            + "read it line by line with: COMMAND | while read line",
        status: 1)

    /// `"$@"` without parameters expands to zero fields.
    private func isOnlyAllParameters(_ parts: [WordPart]) -> Bool {
        guard parts.count == 1, case .parameter(let parameter) = parts[0] else { return false }
        if case .fallback = parameter.modifier { return false }
        return parameter.allSign == "@"
    }

    /// Expands the value of an assignment. A tilde after a colon is expanded too, as in PATH.
    func assignedText(_ word: Word, _ io: Descriptors) async throws -> String {
        var word = word
        for (index, part) in word.parts.enumerated() {
            guard case .literal(let literal) = part, literal.contains(":~") else { continue }
            let pieces = literal.split(separator: ":", omittingEmptySubsequences: false)
            let shown = pieces.enumerated().map {
                $0.offset == 0 ? String($0.element) : tilde(String($0.element))
            }
            word.parts[index] = .literal(shown.joined(separator: ":"))
        }
        return try await singleText(word, io)
    }

    private func tilde(_ literal: String) -> String {
        guard literal.hasPrefix("~") else { return literal }
        let name = literal.dropFirst().prefix { $0 != "/" }
        let rest = literal.dropFirst().dropFirst(name.count)
        if name.isEmpty { return (state.value("HOME") ?? process.machine.user.home) + rest }
        if name == "+" { return process.workingDirectory + rest }
        if name == "-", let previous = state.previousDirectory { return previous + rest }
        if name == process.machine.user.name { return process.machine.user.home + rest }
        return name == "root" ? "/root" + rest : literal
    }

    // MARK: - Commands and arithmetic

    /// What a command prints, without the newlines at its end.
    private func substitute(_ script: Script, _ io: Descriptors) async throws -> [UInt8] {
        var bytes = try await output(of: script, io)
        while bytes.last == .newline { bytes.removeLast() }
        bytes.removeAll { $0 == 0 }
        return bytes
    }

    private func output(of script: Script, _ io: Descriptors) async throws -> [UInt8] {
        let sink = BoundedSink(process.simulation, ShellLimits.expansionBytes)
        var inner = io
        inner.set(1, to: sink)
        let jobs = Confined(process.simulation, [RunningProcess]())
        inner.outputJobs = jobs
        let child = try startSubshell(inner, text: "$()") { shell, io in
            shell.state.substitutionDepth += shell.state.dialect.isBash ? 1 : 0
            if shell.state.dialect.isBash, !shell.state.options.contains(.inheritErrexit) {
                shell.state.options.remove(.errexit)
            }
            return try await shell.run(script.readingAsCat, io, isTail: true)
        }
        state.substitutionStatus = try await wait(for: child)
        while let job = jobs.value.popLast() { _ = try await wait(for: job) }
        if sink.isFull { throw Self.tooLong }
        return sink.bytes
    }

    /// Evaluates an expression and performs its assignments. If `command` is set, an error ends only that command.
    func arithmetic(_ expression: String, in command: String? = nil) throws -> Int {
        var evaluator = Arithmetic(expression) { [self] in try? value(at: $0) }
        do {
            let value = try evaluator.evaluate()
            if let name = evaluator.unsetName, state.dialect.isBash,
                state.options.contains(.nounset),
                state.variables[name]?.array == nil
            {
                throw missing("\(name): unbound variable")
            }
            for (name, value) in evaluator.assignments { try assign(name, String(value)) }
            return value
        } catch let failure as Arithmetic.Failure {
            var bash = "syntax error: operand expected (error token is \"\(expression)\")"
            var ash = "arithmetic syntax error"
            if case .divisionByZero = failure {
                bash = "division by 0 (error token is \"0\")"
                ash = "divide by zero"
            }
            guard state.dialect.isBash else { throw ShellFailure(ash, status: 2) }
            throw ShellFailure(
                (command.map { $0 + ": " } ?? "") + "\(expression): \(bash)", status: 1,
                isFatal: command == nil)
        }
    }

    // MARK: - Parameters

    /// The value of a parameter: nil if it is not set.
    func value(_ name: String) -> String? {
        let value = lookUp(name)
        // A function's arguments already have the `Origin` of the command that called it.
        let isArgument = Int(name) != nil || name == "@" || name == "*"
        if value != nil, !isArgument {
            TypedWork.current?.learn(from: state.variables[name]?.origin ?? .world)
            noteRead(of: name)
        }
        return value
    }

    /// Reports that the current command has read the variable `name`. Only exported variables are reported.
    func noteRead(of name: String) {
        guard let variable = state.variables[name], variable.isExported else { return }
        TypedWork.noteRead(.variable(name: name, value: variable.value ?? ""))
    }

    private func lookUp(_ name: String) -> String? {
        switch name {
        case "?": return String(state.lastStatus)
        case "$": return String(shellID)
        case "#": return String(state.positional.count)
        case "!": return state.lastBackground.map(String.init)
        case "-": return state.optionLetters
        case "0": return state.name
        case "@", "*":
            return state.positional.isEmpty ? nil : state.positional.joined(separator: " ")
        case "RANDOM" where state.variables[name] == nil:
            return String(process.simulation.random("shell").int(in: 0..<32_768))
        case "LINENO": return String(state.line)
        case "SECONDS" where state.dialect.isBash:
            return state.secondsStart.map {
                String($0.duration(to: process.simulation.now).components.seconds)
            }
        case "PPID": return String(process.parent)
        case "UID", "EUID":
            return state.dialect.isBash ? String(process.machine.user.id) : state.value(name)
        default:
            if let number = Int(name) {
                return number > 0 && number <= state.positional.count
                    ? state.positional[number - 1] : nil
            }
            return state.value(name) ?? (state.dialect.isBash ? bashVariable(name) : nil)
        }
    }

    private func bashVariable(_ name: String) -> String? {
        switch name {
        case "_": state.lastArgument
        case "BASH": "/bin/bash"
        case "BASH_VERSION": ShellDialect.bashVersion
        case "BASH_SUBSHELL": String(state.subshellDepth)
        case "BASHPID": String(process.id)
        case "EPOCHSECONDS": String(process.simulation.now.secondsSinceEpoch)
        case "HOSTNAME": process.machine.hostname
        case "OSTYPE": "linux-gnu"
        case "FUNCNAME", "PIPESTATUS", "BASH_VERSINFO": array(name)["0"]
        default: nil
        }
    }

    /// The failure of `set -u` and `${name?}`.
    private func missing(_ message: String) -> ShellFailure {
        var failure = ShellFailure(
            message,
            status: !state.dialect.isBash
                ? 2 : state.runsArgument && state.subshellDepth == 0 ? 127 : 1)
        failure.endsScript = true
        return failure
    }

    private func expand(
        _ parameter: Parameter, into builder: inout FieldBuilder, isQuoted: Bool,
        _ io: Descriptors
    ) async throws {
        if let items = try await items(of: parameter, io) {
            return expandAll(
                items, name: parameter.allSign ?? "@", into: &builder, isQuoted: isQuoted)
        }
        var name = try await reference(
            parameter.name, parameter.allSign == nil ? parameter.index : nil, io)
        if parameter.isIndirect { name = try value(at: name) ?? "" }
        if parameter.isIndirect, name.hasSuffix("[@]") || name.hasSuffix("[*]") {
            return expandAll(
                array(String(name.dropLast(3))).values, name: String(name.suffix(2).prefix(1)),
                into: &builder, isQuoted: isQuoted)
        }
        let isWholeArray = parameter.index != nil && parameter.allSign != nil
        let current =
            isWholeArray
            ? array(name).values.isEmpty ? nil : array(name).values.joined(separator: " ")
            : try value(at: name)
        if case .fallback(let sign, let coversEmpty, let word) = parameter.modifier {
            let isMissing = current == nil || (coversEmpty && current == "")
            switch sign {
            case "+":
                if !isMissing {
                    try await expand(
                        word.parts, into: &builder, isQuoted: isQuoted, splitsText: true, io)
                }
                return
            case "-" where isMissing:
                return try await expand(
                    word.parts, into: &builder, isQuoted: isQuoted, splitsText: true, io)
            case "=" where isMissing:
                let new = try await singleText(word, io)
                try assign(name, new)
                return add(new, to: &builder, isQuoted: isQuoted)
            case "?" where isMissing:
                let message = try await singleText(word, io)
                let standard =
                    !coversEmpty
                    ? "parameter not set"
                    : state.dialect.isBash
                        ? "parameter null or not set" : "parameter not set or null"
                throw missing("\(name): " + (message.isEmpty ? standard : message))
            default: return add(current ?? "", to: &builder, isQuoted: isQuoted)
            }
        }
        if current == nil, state.options.contains(.nounset), name != "@", name != "*" {
            let text = state.dialect.isBash ? "unbound variable" : "parameter not set"
            throw missing("\(state.dialect.isBash && Int(name) != nil ? "$" : "")\(name): \(text)")
        }
        if case .length = parameter.modifier {
            return add(
                String((current ?? "").unicodeScalars.count), to: &builder, isQuoted: isQuoted)
        }
        let items = try await modified([current ?? ""], parameter.modifier, io)
        add(items.first ?? "", to: &builder, isQuoted: isQuoted)
    }

    private func add(_ text: String, to builder: inout FieldBuilder, isQuoted: Bool) {
        if isQuoted {
            builder.append(text.bytes, isQuoted: true)
        } else {
            builder.appendSplitting(text.bytes)
        }
    }

    private func expandAll(
        _ items: [String], name: String, into builder: inout FieldBuilder, isQuoted: Bool
    ) {
        if isQuoted ? name == "*" || !builder.splits : name == "*" && !builder.splits {
            let separator = name == "*" ? state.separators.prefix(1).map(\.self) : [.space]
            let joined = items.map(\.bytes).joined(separator: separator)
            return builder.append(Array(joined), isQuoted: isQuoted)
        }
        for (index, item) in items.enumerated() {
            if index > 0 {
                if builder.splits {
                    builder.endField()
                } else {
                    builder.append([.space], isQuoted: isQuoted)
                }
            }
            add(item, to: &builder, isQuoted: isQuoted)
        }
    }

    func modified(
        _ items: [String], _ modifier: Parameter.Modifier, _ io: Descriptors
    ) async throws -> [String] {
        switch modifier {
        case .none, .fallback, .length, .keys, .names: return items
        case .transform("Q"):
            return items.map {
                $0.utf8.contains { $0 < 32 } ? Quoting.escaped($0) : Quoting.single($0)
            }
        case .transform("E"):
            return items.map { text(Escapes.decode($0.bytes, style: .ansi).bytes) }
        case .transform(let letter):
            return try await modified(
                items, .changeCase(toUpper: letter != "L", all: letter != "u"), io)
        case .trim(let fromEnd, let longest, let word):
            let glob = Glob(try await pattern(word, io))
            return items.map { Trimming.trim($0, glob, fromEnd: fromEnd, longest: longest) }
        case .replace(let all, let anchor, let word, let with):
            let glob = Glob(try await pattern(word, io))
            let new = try await single(with, io)
            // In bash, an unquoted `&` in the replacement inserts the matched text.
            let hasFound = state.dialect.isBash && new.text.contains(UInt8(ascii: "&"))
            return items.map { item in
                Trimming.replace(item, glob, all: all, anchor: anchor) { found in
                    hasFound
                        ? text(new.pattern).replacing(/\\(.)|&/) { $0.1 ?? found[...] }
                        : text(new.text)
                }
            }
        case .substring(let offset, let length):
            let start = try arithmetic(try await singleText(offset, io))
            var count: Int?
            if let length { count = try arithmetic(try await singleText(length, io)) }
            return items.map { Trimming.substring($0, from: start, count: count) }
        case .changeCase(let toUpper, let all):
            return items.map { item in
                let head = all ? item[...] : item.prefix(1)
                let changed = toUpper ? head.uppercased() : head.lowercased()
                return changed + item.dropFirst(head.count)
            }
        }
    }
}

extension Script {
    /// `$(< FILE)` is `$(cat < FILE)`.
    fileprivate var readingAsCat: Script {
        guard items.count == 1, let command = items[0].list.first.commands.first,
            case .simple(let assignments, let words) = command.kind,
            assignments.isEmpty, words.isEmpty, case .read? = command.redirections.first?.kind
        else { return self }
        var script = self
        script.items[0].list.first.commands[0].kind = .simple(
            assignments: [], words: [Word(parts: [.literal("cat")])])
        return script
    }
}
