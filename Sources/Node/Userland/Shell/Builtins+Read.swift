import Machine
import Simulation

/// `read`: one line of input into variables.
extension Builtins {
    static let read: Builtin = { shell, arguments, io in
        let options = try options(arguments, "r s e a= d= n= N= p= t= u=", missing: "i")
        let names = options.all("a") + options.operands
        for name in names where !name.isShellName {
            throw ShellFailure("read: '\(name)': bad variable name", status: 1, isFatal: false)
        }
        var source = io
        if let word = options["u"], !source.duplicate(Int(word) ?? -1, as: 0) {
            throw ShellFailure(
                "read: \(word): invalid file descriptor: Bad file descriptor", status: 1,
                isFatal: false)
        }
        let silenced = options.has("s") ? source.terminal : nil
        silenced?.setEcho(false)
        defer { silenced?.setEcho(true) }
        if io.terminal != nil, !options.has("u") { await io.complain(options["p"] ?? "") }
        let input = source
        let isRaw = options.has("r")
        let limit = Int(options["N"] ?? options["n"] ?? "")
        let delimiter = options.has("N") ? nil : options["d"].map { $0.utf8.first ?? 0 } ?? .newline
        let next: @Sendable () async throws -> InputLine = {
            try await readLine(input, isRaw: isRaw, delimiter: delimiter, limit: limit)
        }
        let found: InputLine?
        if let word = options["t"] {
            guard let seconds = Double(word), seconds > 0, seconds < 1e9 else {
                throw ShellFailure.unsupported("read: the timeout \(word)")
            }
            found = try await TimeLimit.run(shell.process.simulation, .seconds(seconds), next)
        } else {
            found = try await next()
        }
        let line = found ?? InputLine()
        if options.has("a") {
            var builder = FieldBuilder(splits: true, separators: shell.state.separators)
            builder.appendSplitting(line.characters.map(\.byte))
            try shell.assign(names[0], array: ShellArray(builder.finish().map { text($0.text) }))
        } else if names.isEmpty || options.has("N") {
            try shell.assign(names.first ?? "REPLY", text(line.characters.map(\.byte)))
        } else {
            try assign(line.characters, to: names, shell)
        }
        return found == nil ? 142 : line.isComplete ? 0 : 1
    }

    /// The characters of a line, each marked if a backslash escaped it.
    struct InputLine {
        var characters: [(byte: UInt8, isQuoted: Bool)] = []
        var isComplete = false
    }

    /// Reads byte by byte, so that the input after the line is left for the next reader.
    private static func readLine(
        _ io: Descriptors, isRaw: Bool, delimiter: UInt8?, limit: Int?
    ) async throws -> InputLine {
        var line = InputLine()
        var isEscaped = false
        while let bytes = try await io.input.read(upTo: 1), let byte = bytes.first {
            if isEscaped {
                isEscaped = false
                if byte != .newline { line.characters.append((byte, true)) }
                continue
            }
            if byte == .backslash, !isRaw {
                isEscaped = true
                continue
            }
            if byte == delimiter {
                line.isComplete = true
                return line
            }
            line.characters.append((byte, false))
            if let limit, line.characters.count >= limit {
                // A real terminal needs no Enter here, but the learner had to press it. Discard the rest of the line.
                (io.input as? TerminalSource)?.discardRestOfLine()
                line.isComplete = true
                return line
            }
            if line.characters.count > ShellLimits.expansionBytes { return line }
        }
        return line
    }

    private static func assign(
        _ characters: [(byte: UInt8, isQuoted: Bool)], to names: [String], _ shell: Interpreter
    ) throws {
        let separators = shell.state.separators
        func isSeparator(_ index: Int) -> Bool {
            !characters[index].isQuoted && separators.contains(characters[index].byte)
        }
        func isBlank(_ index: Int) -> Bool { isSeparator(index) && characters[index].byte.isSpace }
        var index = 0
        var end = characters.count
        while index < end, isBlank(index) { index += 1 }
        while end > index, isBlank(end - 1) { end -= 1 }
        for (position, name) in names.enumerated() {
            if position == names.count - 1 {
                // Drop a trailing separator if it is the only separator in the rest of the line.
                if index < end, (index..<end).first(where: isSeparator) == end - 1 { end -= 1 }
                try shell.assign(name, text(characters[index..<end].map(\.byte)))
                return
            }
            var stop = index
            while stop < end, !isSeparator(stop) { stop += 1 }
            try shell.assign(name, text(characters[index..<stop].map(\.byte)))
            index = stop
            var sawOther = false
            while index < end, isSeparator(index) {
                if !isBlank(index) {
                    if sawOther { break }
                    sawOther = true
                }
                index += 1
            }
        }
    }
}
