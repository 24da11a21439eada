import Machine
import Simulation

/// The commands that a shell runs itself, because they change the shell or are cheap.
enum Builtins {
    /// Runs one builtin. The first of `arguments` is the builtin's name.
    typealias Builtin =
        @Sendable (_ shell: Interpreter, _ arguments: [String], _ io: Descriptors) async throws ->
        Int32

    static let table: [String: Builtin] = {
        var table: [String: Builtin] = [:]
        for part in [basic, variables, settings, directories, control, jobs, past, refused] {
            table.merge(part) { first, _ in first }
        }
        return table
    }()

    /// POSIX's special builtins.
    static let special: Set<String> = [
        ":", ".", "break", "continue", "eval", "exec", "exit", "export", "readonly", "return",
        "set",
        "shift", "trap", "unset",
    ]

    static let basic: [String: Builtin] = [
        ":": { _, _, _ in 0 },
        "true": { _, _, _ in 0 },
        "false": { _, _, _ in 1 },
        "echo": { shell, arguments, io in
            let words = Array(arguments.dropFirst())
            // `echo` behaves differently in dash only if its arguments have an option or a backslash.
            let isDash =
                !shell.state.dialect.isBash
                && (words.first?.hasPrefix("-") == true || words.contains { $0.contains("\\") })
                && shell.process.machine.isContainer && shell.process.hasGNUTools
            try await io.output.write(
                isDash ? EchoText.renderAsDash(words) : EchoText.render(words))
            return 0
        },
        "printf": printf,
        "test": test,
        "[": test,
        "read": read,
        "alias": alias,
        "unalias": { shell, arguments, _ in
            for name in arguments.dropFirst() {
                if name == "-a" {
                    shell.state.aliases = [:]
                } else {
                    shell.state.aliases[name] = nil
                }
            }
            return 0
        },
        "type": type,
        "command": command,
        "builtin": { shell, arguments, io in
            guard arguments.count > 1 else { return 0 }
            guard let builtin = table[arguments[1]] else {
                throw ShellFailure(
                    "builtin: \(arguments[1]): not a shell builtin", status: 1, isFatal: false)
            }
            return try await builtin(shell, Array(arguments.dropFirst()), io)
        },
        // `complete` does nothing. The prompt already completes words, even after an alias, so the setup that courses
        // describe is not needed.
        "complete": { _, _, _ in 0 },

    ]

    /// Builtins of real shells that are not supported.
    static let refused: [String: Builtin] = Dictionary(
        uniqueKeysWithValues: [
            "times", "fc", "ulimit", "bind", "suspend", "enable", "caller", "compgen", "compopt",
        ].map { name in
            (name, { _, _, _ in throw ShellFailure.unsupported(name) } as Builtin)
        })

    /// Parses a builtin's options. `missing` lists bash's option letters that are not supported.
    static func options(_ arguments: [String], _ table: String, missing: String = "") throws
        -> Options
    {
        do { return try Options(arguments.dropFirst(), table: table, stopsAtOperand: true) } catch {
            let (word, lacksValue) = error.option ?? (error.message, false)
            if !lacksValue, word == "--help" || missing.contains(word.dropFirst()) {
                throw ShellFailure.unsupported("\(arguments[0]): the option \(word)")
            }
            throw ShellFailure(
                "\(arguments[0]): \(word): \(lacksValue ? "option requires an argument" : "invalid option")",
                isFatal: false)
        }
    }

    private static let printf: Builtin = { shell, arguments, io in
        let given = shell.state.dialect.isBash ? try options(arguments, "v=") : nil
        let words =
            given?.operands
            ?? Array(arguments.dropFirst(arguments.dropFirst().first == "--" ? 2 : 1))
        guard let format = words.first else {
            let usage = "usage: printf FORMAT [ARGUMENT...]"
            let prefix = shell.state.dialect.isBash ? "printf: " : ""
            await shell.complainAsProgram(prefix + usage, io)
            return 2
        }
        let printed = PrintfFormat(
            format, Array(words.dropFirst()), knowsQuoting: shell.state.dialect.isBash,
            now: shell.state.dialect.isBash
                ? CivilTime(
                    shell.process.simulation.now, secondsFromUTC: shell.process.secondsFromUTC)
                : nil)
        let prefix = shell.state.dialect.isBash ? "printf: " : ""
        for error in printed.errors { await shell.complainAsProgram(prefix + error, io) }
        if let name = given?["v"] {
            try shell.assign(name, text(printed.output))
        } else {
            try await io.output.write(printed.output)
        }
        return printed.errors.isEmpty ? 0 : 1
    }

    private static let test: Builtin = { shell, arguments, io in
        var words = Array(arguments.dropFirst())
        let isBash = shell.state.dialect.isBash
        let prefix = isBash ? "\(arguments[0]): " : ""
        if arguments[0] == "[" {
            guard words.popLast() == "]" else {
                await shell.complainAsProgram(isBash ? "[: missing `]'" : "missing ]", io)
                return 2
            }
        }
        do throws(TestExpression.Failure) {
            return try TestExpression.evaluate(words, shell.process, in: shell) ? 0 : 1
        } catch {
            var message = error.text
            if isBash {
                message = message.replacingSuffix(
                    ": bad number", with: ": integer expression expected"
                ).replacingSuffix(": unknown operand", with: ": unary operator expected")
            }
            await shell.complainAsProgram(prefix + message, io)
            return 2
        }
    }

    private static let alias: Builtin = { shell, arguments, io in
        var status: Int32 = 0
        let quote = { (name: String, value: String) in
            let prefix = shell.state.dialect.isBash ? "alias " : ""
            return "\(prefix)\(name)=\(Quoting.single(value))\n"
        }
        if arguments.count == 1 {
            let names = shell.state.aliases.keys.sorted()
            let lines = names.map { quote($0, shell.state.aliases[$0] ?? "") }
            try await io.output.write(lines.joined())
        }
        for word in arguments.dropFirst() {
            if let sign = word.firstIndex(of: "="), sign != word.startIndex {
                shell.state.aliases[String(word[..<sign])] = String(
                    word[word.index(after: sign)...])
            } else if let value = shell.state.aliases[word] {
                try await io.output.write(quote(word, value))
            } else {
                if shell.state.dialect.isBash {
                    await shell.complain("alias: \(word): not found", io)
                } else {
                    await io.complain("alias: \(word) not found\n")
                }
                status = 1
            }
        }
        return status
    }

    static let reserved: Set<String> = [
        "if", "then", "elif", "else", "fi", "for", "while", "until", "do", "done", "case", "esac",
        "in", "{", "}", "!", "[[", "]]", "function", "time",
    ]

    /// The meanings of the command `name`, in the shell's lookup order.
    private static func meanings(of name: String, _ shell: Interpreter) -> [(
        kind: String, sentence: String, word: String
    )] {
        var found: [(String, String, String)] = []
        if let alias = shell.state.activeAliases[name] {
            found.append(
                (
                    "alias",
                    shell.state.dialect.isBash ? "aliased to `\(alias)'" : "an alias for \(alias)",
                    "alias \(name)=\(Quoting.single(alias))"
                ))
        }
        if reserved.contains(name) { found.append(("keyword", "a shell keyword", name)) }
        if shell.state.functions[name] != nil { found.append(("function", "a function", name)) }
        if table[name] != nil, refused[name] == nil {
            found.append(("builtin", "a shell builtin", name))
        }
        found += shell.process.programs(named: name, path: shell.state.value("PATH") ?? "").map {
            ("file", $0, $0)
        }
        if found.isEmpty { shell.process.machine.noteMissing(name) }
        return found
    }

    private static let type: Builtin = { shell, arguments, io in
        let options = try options(arguments, "a t p P", missing: "f")
        var status: Int32 = 0
        for name in options.operands {
            let found = meanings(of: name, shell).filter { !options.has("P") || $0.kind == "file" }
                .prefix(options.has("a") ? .max : 1)
            for (kind, sentence, word) in found where kind == "file" || !options.has("p") {
                try await io.output.write(
                    (options.has("t")
                        ? kind
                        : options.last(of: "p", "P") != nil ? word : "\(name) is \(sentence)")
                        + "\n")
            }
            guard found.isEmpty else { continue }
            status = shell.state.dialect.isBash ? 1 : 127
            guard options.last(of: "t", "p", "P") == nil else { continue }
            if shell.state.dialect.isBash {
                await shell.complain("\(arguments[0]): \(name): not found", io)
            } else {
                try await io.output.write("\(name): not found\n")
            }
        }
        return status
    }

    private static let command: Builtin = { shell, arguments, io in
        let options = try options(arguments, "p v V")
        let words = options.operands
        if options.has("V") { return try await type(shell, ["command"] + words, io) }
        if options.has("v") {
            let found = words.compactMap { meanings(of: $0, shell).first }
            try await io.output.write(found.map { $0.word + "\n" }.joined())
            return !found.isEmpty ? 0 : shell.state.dialect.isBash ? 1 : 127
        }
        guard let name = words.first else { return 0 }
        if let builtin = table[name] { return try await builtin(shell, words, io) }
        return try await shell.runProgram(
            words, environment: shell.state.environment, io, isTail: false)
    }
}

extension String {
    func replacingSuffix(_ suffix: String, with other: String) -> String {
        hasSuffix(suffix) ? dropLast(suffix.count) + other : self
    }
}

/// What `echo` prints.
enum EchoText {
    /// The `echo` of dash, Debian's `sh`: it always decodes escapes, and accepts only a single `-n`.
    static func renderAsDash(_ arguments: [String]) -> [UInt8] {
        let endsLine = arguments.first != "-n"
        let text = arguments.dropFirst(endsLine ? 0 : 1).joined(separator: " ")
        let (bytes, stops) = Escapes.decode(text.bytes, style: .echo)
        return endsLine && !stops ? bytes + [.newline] : bytes
    }

    static func render(_ arguments: [String]) -> [UInt8] {
        var words = arguments[...]
        var endsLine = true
        var decodes = false
        while let word = words.first, word.hasPrefix("-"), word.utf8.count > 1,
            word.utf8.dropFirst().allSatisfy({ "neE".utf8.contains($0) })
        {
            for letter in word.utf8.dropFirst() {
                switch letter {
                case UInt8(ascii: "n"): endsLine = false
                case UInt8(ascii: "e"): decodes = true
                default: decodes = false
                }
            }
            words.removeFirst()
        }
        var bytes = words.joined(separator: " ").bytes
        if decodes {
            let (decoded, stops) = Escapes.decode(bytes, style: .echo)
            bytes = decoded
            if stops { return bytes }
        }
        return endsLine ? bytes + [.newline] : bytes
    }
}
