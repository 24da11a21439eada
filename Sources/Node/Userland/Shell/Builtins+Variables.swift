import Simulation

/// Builtins about variables, options and positional parameters.
extension Builtins {
    static let variables: [String: Builtin] = [
        "export": declare, "readonly": declare, "local": declare, "declare": declare,
        "typeset": declare, "unset": unset, "shift": shift,
        "mapfile": mapFile, "readarray": mapFile, "getopts": getopts,
        "let": { shell, arguments, _ in
            try arguments.dropFirst().map { try shell.arithmetic($0, in: "let") }.last ?? 0 != 0
                ? 0 : 1
        },
    ]

    private static let declare: Builtin = { shell, arguments, io in
        let command = arguments[0]
        let isBash = shell.state.dialect.isBash
        let removed = arguments.filter { $0.hasPrefix("+") }.joined()
        let options = try options(
            arguments.filter { !$0.hasPrefix("+") }, "a A g i l n p r u x F", missing: "ftI")
        var added =
            options.given.map(\.name).joined() + (["export": "x", "readonly": "r"][command] ?? "")
        if options.has("F") { return try await listFunctions(options.operands, shell, io) }
        if options.operands.isEmpty || options.has("p") {
            return try await show(
                options.operands, with: added.filter { $0 != "p" }, command, shell, io)
        }
        guard !shell.state.hidden.isEmpty || command != "local" else {
            throw ShellFailure(
                isBash ? "local: can only be used in a function" : "local: not in a function",
                status: isBash ? 1 : 2, isFatal: !isBash)
        }
        let unexports = command == "export" && options.has("n") || removed.contains("x")
        if command == "export" { added.removeAll { $0 == "n" } }
        for word in options.operands {
            let (target, given): (String, String?) = word.halves(at: "=") ?? (word, nil)
            let name = String(target.prefix { $0 != "+" && $0 != "[" })
            try checkName(name, word, command, shell)
            if let depth = shell.state.hidden.indices.last, command != "export",
                command != "readonly", !added.contains("g"), shell.state.hidden[depth][name] == nil
            {
                try shell.checkWritable(name)
                let before = shell.state.variables.updateValue(
                    ShellState.Variable(
                        isExported: shell.state.variables[name]?.isExported == true), forKey: name)
                shell.state.hidden[depth].updateValue(before, forKey: name)
            }
            shell.state.variables[name, default: .init()].attributes.formUnion(
                added.filter("ilu".contains))
            shell.state.variables[name]?.attributes.subtract(removed + added.filter { $0 == "n" })
            if added.contains("A"), !shell.array(name).isAssociative {
                try shell.assign(name, array: ShellArray(isAssociative: true))
            }
            if added.contains("a") { try shell.assign(name, array: shell.array(name)) }
            if let given {
                let reference = target.replacingSuffix("+", with: "")
                try shell.assign(
                    reference, target.hasSuffix("+") ? shell.appending(given, to: reference) : given
                )
            }
            if added.contains("n") { shell.state.variables[name]?.attributes.insert("n") }
            if added.contains("x") || unexports {
                shell.state.variables[name]?.isExported = !unexports
                shell.noteRead(of: name)
                if shell.state.isInteractive { TypedWork.report(.change(.shell)) }
            }
            if added.contains("r") { shell.state.variables[name]?.isReadOnly = true }
        }
        return 0
    }

    private static func listFunctions(_ names: [String], _ shell: Interpreter, _ io: Descriptors)
        async throws -> Int32
    {
        let found =
            names.isEmpty
            ? shell.state.functions.keys.sorted().map { "declare -f " + $0 }
            : names.filter { shell.state.functions[$0] != nil }
        try await io.output.write(found.map { $0 + "\n" }.joined())
        return found.count < names.count ? 1 : 0
    }

    /// Prints commands that recreate variables. If `names` is empty, selects variables with the attributes `wanted`.
    private static func show(
        _ names: [String], with wanted: String, _ command: String, _ shell: Interpreter,
        _ io: Descriptors
    ) async throws -> Int32 {
        for name in names.isEmpty ? shell.state.variables.keys.sorted() : names {
            guard let variable = shell.state.variables[name] else {
                throw ShellFailure("\(command): \(name): not found", status: 1, isFatal: false)
            }
            let flags: [(Character, Bool)] = [
                ("a", variable.array?.isAssociative == false),
                ("A", variable.array?.isAssociative == true), ("r", variable.isReadOnly),
                ("x", variable.isExported),
            ]
            let letters = "aAinrxlu".filter { letter in
                variable.attributes.contains(letter) || flags.contains { $0 == (letter, true) }
            }
            guard !names.isEmpty || wanted.allSatisfy(letters.contains) else { continue }
            shell.noteRead(of: name)
            let items = variable.array.map { array in
                "("
                    + array.keys.map { "[\($0)]=\(Quoting.double(array[$0] ?? ""))" }.joined(
                        separator: " ") + (array.isAssociative ? " )" : ")")
            }
            let value =
                items
                ?? variable.value.map(shell.state.dialect.isBash ? Quoting.double : Quoting.single)
            try await io.output.write(
                "\(shell.state.dialect.isBash ? "declare -" + (letters.isEmpty ? "-" : letters) : command) \(name)\(value.map { "=" + $0 } ?? "")\n"
            )
        }
        return 0
    }

    private static func checkName(
        _ name: String, _ word: String, _ command: String, _ shell: Interpreter
    ) throws {
        guard !name.isShellName else { return }
        if shell.state.dialect.isBash {
            throw ShellFailure(
                "\(command): `\(word)': not a valid identifier", status: 1, isFatal: false)
        }
        throw ShellFailure("\(command): \(name): bad variable name")
    }

    private static let unset: Builtin = { shell, arguments, io in
        let options = try options(arguments, "f v n")
        for name in options.operands.map({ options.has("n") ? $0 : shell.state.resolved($0) }) {
            if shell.state.variables[name]?.isReadOnly == true {
                let isBash = shell.state.dialect.isBash
                throw ShellFailure(
                    "unset: \(name): \(isBash ? "cannot unset: readonly variable" : "is read only")",
                    status: isBash ? 1 : 2, isFatal: false)
            }
            if let (array, key) = try shell.element(await shell.expandingIndex(of: name, io)) {
                try shell.assign(array, key: key, nil)
            } else if options.has("f")
                || shell.state.variables.removeValue(forKey: name) == nil && !options.has("v")
            {
                shell.state.functions[name] = nil
            }
        }
        return 0
    }

    private static let shift: Builtin = { shell, arguments, _ in
        let word = arguments.count > 1 ? arguments[1] : "1"
        guard let count = Int(word), count >= 0 else {
            throw ShellFailure("shift: Illegal number: \(word)")
        }
        guard count <= shell.state.positional.count else { return 1 }
        shell.state.positional.removeFirst(count)
        return 0
    }

    private static let mapFile: Builtin = { shell, arguments, io in
        let options = try options(arguments, "t d= n= s=", missing: "OuCc")
        let end = options["d"].map { $0.utf8.first ?? 0 } ?? .newline
        let limit = Int(options["n"] ?? "").flatMap { $0 > 0 ? $0 : nil } ?? .max
        var bytes: [UInt8] = []
        while bytes.count < ShellLimits.expansionBytes,
            let more = try await io.input.read(upTo: .max)
        { bytes += more }
        let lines = bytes.lines(endingIn: end).dropFirst(max(0, Int(options["s"] ?? "") ?? 0))
            .prefix(limit)
        try shell.assign(
            options.operands.first ?? "MAPFILE",
            array: ShellArray(
                lines.map {
                    text(
                        bytes[$0.startIndex...].prefix(
                            $0.count + (options.has("t") || end == 0 ? 0 : 1)))
                }))
        return 0
    }

    private static let getopts: Builtin = { shell, arguments, io in
        guard arguments.count >= 3 else {
            throw ShellFailure("getopts: usage: getopts optstring var [arg]")
        }
        let specification = arguments[1].bytes
        let words = arguments.count > 3 ? Array(arguments[3...]) : shell.state.positional
        var index = max(1, Int(shell.state.value("OPTIND") ?? "1") ?? 1)
        var offset = shell.state.getoptsOffset
        func finish(_ letter: String, _ status: Int32) throws -> Int32 {
            try shell.assign("OPTIND", String(index))
            shell.state.getoptsOffset = offset
            try shell.assign(arguments[2], letter)
            return status
        }
        guard index <= words.count, words[index - 1].hasPrefix("-"), words[index - 1] != "-" else {
            return try finish("?", 1)
        }
        let word = words[index - 1].bytes
        if word == "--".bytes {
            index += 1
            return try finish("?", 1)
        }
        guard offset < word.count else { return try finish("?", 1) }
        let letter = word[offset]
        offset += 1
        func nextWord() {
            index += 1
            offset = 1
        }
        guard letter != UInt8(ascii: ":"), let place = specification.firstIndex(of: letter) else {
            if offset >= word.count { nextWord() }
            if specification.first == UInt8(ascii: ":") {
                try shell.assign("OPTARG", text([letter]))
            } else {
                shell.state.variables["OPTARG"] = nil
                await io.complain(
                    shell.state.dialect.isBash
                        ? "\(shell.state.name): illegal option -- \(text([letter]))\n"
                        : "Illegal option -\(text([letter]))\n")
            }
            return try finish("?", 0)
        }
        let takesValue =
            place + 1 < specification.count
            && specification[place + 1] == UInt8(ascii: ":")
        if takesValue {
            if offset < word.count {
                try shell.assign("OPTARG", text(word[offset...]))
                nextWord()
            } else if index < words.count {
                try shell.assign("OPTARG", words[index])
                index += 1
                nextWord()
            } else {
                nextWord()
                if specification.first == UInt8(ascii: ":") {
                    try shell.assign("OPTARG", text([letter]))
                    return try finish(":", 0)
                }
                await io.complain(
                    shell.state.dialect.isBash
                        ? "\(shell.state.name): option requires an argument -- \(text([letter]))\n"
                        : "No arg for -\(text([letter])) option\n")
                return try finish("?", 0)
            }
        } else {
            shell.state.variables["OPTARG"] = nil
            if offset >= word.count { nextWord() }
        }
        return try finish(text([letter]), 0)
    }
}
