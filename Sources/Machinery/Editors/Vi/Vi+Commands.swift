import Encoding

/// The command line: `:w`, `:s`, `:set` and the others.
extension Vi {
    /// Each command with its shortest abbreviation.
    private static let commands: KeyValuePairs = [
        "write": "w", "wq": "wq", "wall": "wa", "wqall": "wqa", "xit": "x", "xall": "xa",
        "quit": "q", "qall": "qa", "cquit": "cq", "update": "up", "edit": "e", "read": "r",
        "substitute": "s", "delete": "d", "yank": "y", "put": "pu", "move": "m", "copy": "co",
        "t": "t", "join": "j", "print": "p", "global": "g", "vglobal": "v",
        "normal": "norm", "sort": "sor", "retab": "ret", "set": "se", "setlocal": "setl",
        "nohlsearch": "noh", "undo": "u", "redo": "red", ">": ">", "<": "<", "&": "&",
    ]

    func type(_ key: Key, after typed: String) throws(Failure) {
        switch key {
        case .enter:
            mode = .normal
            history = history.suffix(200).filter { $0 != typed } + [typed]
            try execute(typed)
        case .escape, .control("c"): mode = .normal
        case .backspace: mode = typed.count > 1 ? .commandLine(String(typed.dropLast())) : .normal
        case .control("u"): mode = .commandLine(":")
        case .control("w"):
            mode = .commandLine(":" + typed.dropFirst().replacing(/(\w+|\W) *$/, with: ""))
        case .up: mode = .commandLine(history.prefix { $0 != typed }.last ?? typed)
        case .down: mode = .commandLine(history.drop { $0 != typed }.dropFirst().first ?? ":")
        default:
            mode = .commandLine(typed + (key == .tab ? "\t" : key.character.map(String.init) ?? ""))
        }
    }

    func execute(_ text: String) throws(Failure) {
        var rest = text.drop { $0 == ":" || $0.isBlank }
        if rest.first == "\"" { return }
        let range = try range(&rest)
        rest = rest.drop(while: \.isBlank)
        wantedColumn = nil
        guard let first = rest.first else {
            if let range { cursor = firstNonBlank(max(0, min(range.upperBound, lastRow))) }
            return
        }
        guard range?.upperBound ?? 0 <= lastRow else { throw .error("E16: Invalid range") }
        let word = first.isLetter ? rest.prefix(while: \.isLetter) : rest.prefix(1)
        guard
            let name = Self.commands.first(where: {
                $0.key.hasPrefix(word) && word.hasPrefix($0.value)
            })?.key
        else {
            // Vim's own commands begin with a lowercase letter or a symbol.
            throw first.isUppercase
                ? .error("E492: Not an editor command: \(rest)")
                : .unsupported("The command :\(word)")
        }
        rest.removeFirst(word.count)
        let isForced = name != "substitute" && rest.first == "!"
        var argument = rest.dropFirst(isForced ? 1 : 0).drop(while: \.isBlank)
        var next: Substring?
        if !["global", "vglobal", "normal"].contains(name),
            let bar = Self.bar(in: argument, skipping: name == "substitute" ? 3 : 0)
        {
            next = argument[bar...].dropFirst()
            argument = argument[..<bar]
        }
        if try !onFile(name, argument.trimmed, isForced, range) {
            try onLines(name, argument, isForced, range)
        }
        if let next, exitCode == nil {
            replayDepth += 1
            defer { replayDepth -= 1 }
            guard replayDepth < 100 else { throw .error("E169: Command too recursive") }
            try execute(String(next))
        }
    }

    /// Finds the `|` before the next command. `delimiters` is the number of pattern delimiters to skip first.
    private static func bar(in argument: Substring, skipping delimiters: Int) -> Substring.Index? {
        var rest = argument
        if delimiters > 0, let delimiter = rest.first {
            for _ in 0..<delimiters { _ = delimited(&rest, by: delimiter) }
        }
        return rest.firstIndex(of: "|")
    }

    /// Parses a line range. Rows count from 0, and -1 is before the first line.
    private func range(_ rest: inout Substring) throws(Failure) -> ClosedRange<Int>? {
        if rest.first == "%" {
            rest.removeFirst()
            return 0...lastRow
        }
        let first = try address(&rest, from: cursor.row)
        guard let separator = rest.first, ",;".contains(separator) else {
            return first.map { $0...$0 }
        }
        rest.removeFirst()
        let start = first ?? cursor.row
        let end =
            try address(&rest, from: separator == ";" ? max(0, min(start, lastRow)) : cursor.row)
            ?? cursor.row
        return min(start, end)...max(start, end)
    }

    private func address(_ rest: inout Substring, from current: Int) throws(Failure) -> Int? {
        func number() -> Int? {
            let digits = rest.prefix { $0.isASCII && $0.isNumber }
            rest.removeFirst(digits.count)
            return Int(digits.prefix(9))
        }
        rest = rest.drop(while: \.isBlank)
        var row = number().map { $0 - 1 }
        if row == nil, let sign = rest.first, ".$'/?".contains(sign) {
            rest.removeFirst()
            switch sign {
            case ".", "$": row = sign == "." ? current : lastRow
            case "'": row = try mark(rest.popFirst() ?? " ").row
            default:
                row = try next(
                    remember(Self.delimited(&rest, by: sign)),
                    from: Position(current, sign == "/" ? lines[current].count : 0),
                    isForward: sign == "/"
                ).row
            }
        }
        while let sign = rest.first, "+-".contains(sign) {
            rest.removeFirst()
            row = (row ?? current) + (number() ?? 1) * (sign == "+" ? 1 : -1)
        }
        guard row ?? 0 >= -1 else { throw .error("E16: Invalid range") }
        return row
    }

    /// Runs a command about files or settings. Returns false for any other command.
    private func onFile(
        _ command: String, _ argument: String, _ isForced: Bool, _ range: ClosedRange<Int>?
    ) throws(Failure) -> Bool {
        let unsaved = Failure.error("E37: No write since last change (add ! to override)")
        switch command {
        case "write", "wq", "wall", "wqall", "xit", "xall", "update":
            if range != nil || argument.hasPrefix("!") || argument.hasPrefix(">") {
                throw .unsupported("Writing a part, appending or writing to a command")
            }
            if command.hasPrefix("w") || buffer.isModified {
                try write(to: argument.isEmpty ? name : argument, isForced)
            }
            if command.hasPrefix("wq") || command.hasPrefix("x") { exitCode = 0 }
        case "quit", "qall":
            guard isForced || !buffer.isModified else { throw unsaved }
            exitCode = 0
        case "cquit": exitCode = 1
        case "edit":
            guard argument.isEmpty else { throw .unsupported("A second file") }
            guard isForced || !buffer.isModified else { throw unsaved }
            try replace(
                rows: lines.indices, with: files.read(name).map { TextBuffer($0).lines } ?? [])
            buffer.saved()
        case "read":
            if isForced || argument.hasPrefix("!") { throw .unsupported("Running a command in vi") }
            guard let contents = files.read(argument) else {
                throw .error("E484: Can't open file \(argument)")
            }
            let row = (range?.upperBound ?? cursor.row) + 1
            try replace(rows: row..<row, with: contents.isEmpty ? [] : TextBuffer(contents).lines)
            cursor = firstNonBlank(min(row, lastRow))
        case "set", "setlocal":
            try set(argument.prefix { $0 != "\"" }.split(whereSeparator: \.isBlank))
        case "nohlsearch": showsMatches = false
        case "undo", "redo": _ = buffer.undo(isForward: command == "redo")
        default: return false
        }
        return true
    }

    /// Applies all known options, even if another option is refused.
    private func set(_ words: [Substring]) throws(Failure) {
        var failure: Failure?
        for word in words {
            if let format = word.wholeMatch(of: /(?:ff|fileformat)(?:=(unix|dos)|\??)/) {
                guard let new = format.1 else {
                    message = "  fileformat=" + (buffer.isFromWindows ? "dos" : "unix"); continue
                }
                buffer.isFromWindows = new == "dos"
                try replace(rows: 0..<0, with: [])
            } else if ["ro", "readonly", "noro", "noreadonly"].contains(word) {
                isReadOnly = word.hasPrefix("r")
            } else {
                do { message = try settings.apply(word) ?? message } catch {
                    failure = failure ?? error
                }
            }
        }
        if let failure { throw failure }
    }

    private func write(to target: String, _ isForced: Bool) throws(Failure) {
        guard !target.isEmpty else { throw .error("E32: No file name") }
        guard isForced || !isReadOnly || target != name else {
            throw .error("E45: 'readonly' option is set (add ! to override)")
        }
        guard isForced || target == name || files.read(target) == nil else {
            throw .error("E13: File exists (add ! to override)")
        }
        if let failure = files.write(target, buffer.contents) { throw .error(failure) }
        if name.isEmpty { name = target }
        if target == name { buffer.saved() }
        message = summary(target, buffer.contents) + " written"
    }

    private func onLines(
        _ command: String, _ argument: Substring, _ isForced: Bool, _ range: ClosedRange<Int>?
    ) throws(Failure) {
        let given =
            range
            ?? (["global", "vglobal", "sort", "retab"].contains(command)
                ? 0...lastRow : cursor.row...cursor.row)
        var rows = max(0, given.lowerBound)..<max(0, given.upperBound) + 1
        let register =
            ["delete", "yank", "put"].contains(command)
            ? argument.first.flatMap { $0.isNumber ? nil : $0 } : nil
        if ["delete", "yank", "join", ">", "<"].contains(command),
            let count = Int(argument.filter(\.isNumber).prefix(9)), count > 0
        {
            rows = rows.upperBound - 1..<min(rows.upperBound - 1 + count, lines.count)
        }
        let region = Region(rows: rows.lowerBound...rows.upperBound - 1)
        switch command {
        case "substitute", "&": try substitute(rows, argument.drop { command == "&" && $0 == "&" })
        case "delete": try apply("d", to: region, register: register)
        case "yank": store(region, in: register, isYank: true)
        case "put":
            let new = try self.register(register).lines
            let row = max(0, given.upperBound + (isForced ? 0 : 1))
            try replace(rows: row..<row, with: new)
            cursor = firstNonBlank(row + new.count - 1)
        case ">", "<":
            try apply(
                command, to: region, register: nil,
                times: 1 + argument.count { String($0) == command })
            cursor = firstNonBlank(rows.upperBound - 1)
        case "join":
            try join(
                rows.lowerBound..<min(max(rows.upperBound, rows.lowerBound + 2), lines.count),
                addsBlanks: !isForced)
            cursor = firstNonBlank(rows.lowerBound)
        case "move", "copy", "t": try transfer(rows, to: argument, keeps: command != "move")
        case "print":
            message = String(lines[rows.upperBound - 1])
            cursor = firstNonBlank(rows.upperBound - 1)
        case "sort": try sort(rows, argument, isReversed: isForced)
        case "retab":
            guard argument.isEmpty else { throw .unsupported(":retab with a number") }
            try replace(rows: rows, with: lines[rows].map(retabbed))
        case "normal":
            for row in rows where row <= lastRow {
                if range != nil { cursor = Position(row, 0) }
                do { try replay(Key.all(in: String(argument))) } catch .impossible {}
                pending = []
                try replay([.escape])
            }
        default: try global(rows, argument, wantsMatch: command == "global" && !isForced)
        }
    }

    private func transfer(_ rows: Range<Int>, to argument: Substring, keeps: Bool) throws(Failure) {
        var rest = argument
        guard var target = try address(&rest, from: cursor.row).map({ $0 + 1 }),
            target <= lines.count
        else { throw .error("E16: Invalid range") }
        guard keeps || target <= rows.lowerBound || target >= rows.upperBound else {
            throw .error("E134: Cannot move a range of lines into itself")
        }
        try replace(rows: target..<target, with: Array(lines[rows]))
        if !keeps {
            let shift = target <= rows.lowerBound ? rows.count : 0
            try replace(rows: rows.lowerBound + shift..<rows.upperBound + shift, with: [])
            target -= rows.count - shift
        }
        cursor = firstNonBlank(target + rows.count - 1)
    }

    private func sort(_ rows: Range<Int>, _ flags: Substring, isReversed: Bool) throws(Failure) {
        guard flags.allSatisfy("inu ".contains) else { throw .unsupported(":sort \(flags)") }
        func key(_ line: TextBuffer.Line) -> (Int, String) {
            flags.contains("n")
                ? (String(line).firstMatch(of: /-?[0-9]+/).flatMap { Int($0.output) } ?? .min, "")
                : (0, flags.contains("i") ? String(line).lowercased() : String(line))
        }
        var sorted = lines[rows].map { (key($0), $0) }.sorted { $0.0 < $1.0 }.map(\.1)
        if isReversed { sorted.reverse() }
        var last: TextBuffer.Line?
        try replace(
            rows: rows,
            with: sorted.filter { !flags.contains("u") || exchange(&last, with: $0) != $0 })
        cursor = firstNonBlank(rows.lowerBound)
    }

    /// Returns `line` with its blanks rewritten to match the tab settings. Only runs that contain a tab change.
    private func retabbed(_ line: TextBuffer.Line) -> TextBuffer.Line {
        var result = TextBuffer.Line()
        var rest = line[...]
        while let first = rest.first {
            let run = rest.prefix { $0.isBlank == first.isBlank }
            result +=
                run.contains("\t")
                ? blanks(from: width(result), to: width(result + run)) : Array(run)
            rest.removeFirst(run.count)
        }
        return result
    }

    private func global(_ rows: Range<Int>, _ argument: Substring, wantsMatch: Bool) throws(Failure)
    {
        var rest = argument
        guard globalRows == nil else { throw .error("E147: Cannot do :global recursive") }
        guard let delimiter = rest.popFirst() else { throw .error("E476: Invalid command") }
        let pattern = try remember(Self.delimited(&rest, by: delimiter))
        let expression = try expression(pattern)
        var found: [Int] = []
        for row in rows.reversed()
        where try matches(expression, in: lines[row]).isEmpty != wantsMatch { found.append(row) }
        if found.isEmpty { message = "Pattern not found: \(pattern)" }
        globalRows = found
        defer { globalRows = nil }
        while let row = globalRows?.popLast(), row <= lastRow {
            cursor = Position(row, 0)
            try execute(rest.isEmpty ? "p" : String(rest))
        }
    }
}
