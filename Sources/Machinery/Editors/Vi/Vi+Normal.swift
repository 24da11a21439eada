/// The commands of normal and visual mode.
extension Vi {
    /// Keys that stand for an operator and a motion.
    private static let shortcuts = [
        "x": "dl", "X": "dh", "D": "d$", "C": "c$", "s": "cl", "S": "cc", "Y": "yy",
    ]

    /// Runs the command in `keys`. Nothing is changed before the last of its keys has been read.
    func command(_ keys: inout KeyQueue) throws(Failure) {
        var count = keys.count()
        var register = Character?.none
        if keys.peek == .character("\"") {
            _ = try keys.next()
            register = try keys.character()
            guard let name = register, name.isASCII,
                name.isLetter || name.isNumber || "\"_-".contains(name)
            else { throw .unsupported("The register \(register ?? " ")") }
            count = Self.product(count, keys.count())
        }
        let first = keys.position
        let version = buffer.version
        let key = try keys.name()
        if let motion = try motion(key, count, &keys) {
            cursor = motion.target
            wantedColumn = motion.wanted
            return
        }
        if try switchMode(key, count) || scroll(key, count) { return }
        var change = Change(count: count, register: register, keys: Array(keys.all[first...]))
        if case .visual(let shape) = mode {
            let region = selection(shape)
            let columns =
                region.rows.count > 1 && shape == .characters
                ? max(anchor, cursor).column : abs(screenColumn(cursor) - screenColumn(anchor))
            change.selection = (
                shape, abs(cursor.row - anchor.row), wantedColumn == .max ? .max : columns
            )
            try select(key, count ?? 1, register, shape, &keys)
        } else if let shortcut = Self.shortcuts[key] {
            var motion = KeyQueue(Key.all(in: String(shortcut.suffix(1))))
            try operate(String(shortcut.prefix(1)), count, register, &motion)
        } else if Self.operators.contains(key) {
            let before = keys.position
            change.count = Self.product(count, keys.count())
            change.keys = Array(keys.all[first..<before] + keys.all[keys.position...])
            try operate(key, change.count, register, &keys)
        } else if try !edit(key, count ?? 1, register, &keys) {
            return try recall(key, count, &keys)
        }
        wantedColumn = nil
        let isInserting = if case .insert = mode { true } else { false }
        if isInserting || buffer.version != version { lastChange = change }
    }

    private static func product(_ first: Int?, _ second: Int?) -> Int? {
        first ?? second == nil ? nil : min((first ?? 1) * (second ?? 1), linesMax)
    }

    private func operate(
        _ operation: String, _ count: Int?, _ register: Character?, _ keys: inout KeyQueue
    ) throws(Failure) {
        let key = try keys.name()
        let region: Region
        if key == operation || key == operation.suffix(1) {
            region = Region(
                operation == "y" ? cursor : firstNonBlank(cursor.row),
                Position(try row((count ?? 1) - 1), 0), .lines)
        } else if key == "i" || key == "a" {
            region = try textObject(keys.character(), isInner: key == "i", count ?? 1)
        } else if let motion = try motion(key, count, &keys, for: operation) {
            region = self.region(of: motion, for: operation)
        } else {
            throw ["v", "V", "(", ")", "[", "]", "gn"].contains(key)
                ? .unsupported("The motion \(key)") : .impossible
        }
        try apply(operation, to: region, register: register)
    }

    /// Runs an edit that needs no motion. Returns false if `key` is not such an edit.
    private func edit(_ key: String, _ count: Int, _ register: Character?, _ keys: inout KeyQueue)
        throws(Failure) -> Bool
    {
        let end = Position(cursor.row, min(cursor.column + count, line.count))
        switch key {
        case "i", "R": startInsert(at: cursor, count: count, overwrites: key == "R")
        case "a":
            startInsert(at: Position(cursor.row, min(cursor.column + 1, line.count)), count: count)
        case "I", "gI", "A":
            startInsert(
                at: Position(
                    cursor.row, key == "A" ? line.count : key == "I" ? line.indent.count : 0),
                count: count)
        case "o", "O":
            let row = cursor.row + (key == "o" ? 1 : 0)
            let indent = settings.indentsAutomatically ? blanks(to: width(line.indent)) : []
            try replace(rows: row..<row, with: [indent])
            startInsert(at: Position(row, indent.count), count: count, hasIndent: !indent.isEmpty)
            insertion.opensLines = true
        case "p", "P": try put(self.register(register), isAfter: key == "p", count)
        case "J", "gJ":
            try join(
                cursor.row..<min(cursor.row + max(count, 2), lines.count), addsBlanks: key == "J")
        case "Ctrl-A", "Ctrl-X": try add(key == "Ctrl-A" ? count : -count)
        case "~":
            guard !line.isEmpty else { throw .impossible }
            try apply("g~", to: Region(cursor, end), register: nil)
            cursor = end
        case "r":
            let new = try keys.character()
            guard cursor.column + count <= line.count else { throw .impossible }
            cursor = try replace(
                from: cursor, to: end,
                with: new == "\n" ? [[], []] : [Array(repeating: new, count: count)])
            cursor.column = max(0, cursor.column - 1)
        default: return false
        }
        return true
    }

    /// Handles the keys for undo, repetition, macros, marks and quitting.
    private func recall(_ key: String, _ count: Int?, _ keys: inout KeyQueue) throws(Failure) {
        switch key {
        case "u", "Ctrl-R":
            wantedColumn = nil
            for _ in 0..<(count ?? 1) where !buffer.undo(isForward: key != "u") {
                return message = "Already at \(key == "u" ? "oldest" : "newest") change"
            }
        case ".": try repeatChange(count)
        case "m": marks[try keys.character()] = cursor
        case "q":
            if let (name, typed) = recording.take() { return macros[name] = typed.dropLast() }
            let name = try keys.character()
            guard name.isLowercase || name.isNumber else { throw .unsupported("q\(name)") }
            recording = (name, [])
        case "@":
            let name = try keys.character()
            guard
                let macro = macros[name]
                    ?? registers[name].map({ Key.all(in: String($0.lines.joined(separator: "\n"))) }
                    )
            else { throw .impossible }
            macros["@"] = macro
            for _ in 0..<(count ?? 1) { try replay(macro) }
        case "&": try execute("s")
        case "ZZ", "ZQ": try execute(key == "ZZ" ? "x" : "q!")
        case "Ctrl-G":
            message =
                "\"\(name)\"\(buffer.isModified ? " [Modified]" : "") \(lines.count) lines --\((cursor.row + 1) * 100 / lines.count)%--"
        case "Ctrl-L": break
        default: throw .unsupported("The key \(key)")
        }
    }

    private func repeatChange(_ count: Int?) throws(Failure) {
        guard let change = lastChange else { throw .impossible }
        if let (shape, rows, columns) = change.selection {
            let row = min(cursor.row + rows, lastRow)
            mode = .visual(shape)
            anchor = cursor
            wantedColumn = columns == .max ? .max : nil
            cursor = position(
                row,
                atScreenColumn: columns == .max || rows > 0 && shape == .characters
                    ? columns : screenColumn(cursor) + columns)
        }
        let count = change.selection == nil ? count ?? change.count : change.count
        try replay(
            Key.all(in: (change.register.map { "\"\($0)" } ?? "") + (count.map(String.init) ?? ""))
                + change.keys)
    }

    private func switchMode(_ key: String, _ count: Int?) throws(Failure) -> Bool {
        let selected: Shape? = if case .visual(let shape) = mode { shape } else { nil }
        switch key {
        case "v", "V", "Ctrl-V", "Ctrl-Q":
            let shape: Shape = key == "v" ? .characters : key == "V" ? .lines : .block
            if selected == nil {
                anchor = cursor
                if shape == .lines {
                    cursor.row += (count ?? 1) - 1
                } else {
                    cursor.column += (count ?? 1) - 1
                }

            }
            if shape == selected { endSelection() } else { mode = .visual(shape) }
        case "gv":
            guard let last = lastSelection else { throw .impossible }
            mode = .visual(last.shape)
            anchor = last.anchor
            cursor = last.cursor
        case "Esc", "Ctrl-C":
            if selected == nil, key == "Ctrl-C" {
                message = "Type  :qa!  and press <Enter> to abandon all changes and exit Vim"
            }
            endSelection()
        case ":":
            endSelection()
            mode = .commandLine(
                ":"
                    + (selected != nil
                        ? "'<,'>" : count.map { $0 > 1 ? ".,.+\($0 - 1)" : "." } ?? ""))
        default: return false
        }
        return true
    }

    func endSelection() {
        guard case .visual(let shape) = mode else { return }
        mode = .normal
        lastSelection = (shape, anchor, cursor)
        marks["<"] = min(anchor, cursor)
        marks[">"] = max(anchor, cursor)
    }

    /// Handles a key of visual mode that is not a motion.
    private func select(
        _ key: String, _ count: Int, _ register: Character?, _ shape: Shape, _ keys: inout KeyQueue
    ) throws(Failure) {
        if key == "o" || key == "O" { return (anchor, cursor) = (cursor, anchor) }
        if key == "i" || key == "a" {
            let object = try textObject(keys.character(), isInner: key == "i", count)
            cursor =
                object.shape == .lines
                ? object.end
                : max(object.start, neighbor(of: object.end, isForward: false) ?? object.end)
            mode = .visual(object.shape)
            anchor = object.start
            return
        }
        let operation =
            [
                "x": "d", "X": "d", "D": "d", "s": "c", "S": "c", "R": "c", "C": "c", "Y": "y",
                "~": "g~", "u": "gu", "U": "gU",
            ][key] ?? key
        guard
            Self.operators.contains(operation)
                || ["r", "J", "gJ", "p", "P", "I", "A"].contains(key)
        else { throw .unsupported("The key \(key) on a selection") }
        let new = key == "r" ? try keys.character() : " "
        let pasted = key.lowercased() == "p" ? try self.register(register) : nil
        var region = selection(
            shape != .block && "XDSRCY".contains(key) || "SR".contains(key)
                || shape == .characters && "><gJ".contains(key) ? .lines : shape)
        if shape == .block, "DC".contains(key) { region.end.column = .max }
        if shape == .lines, cursor.row >= anchor.row { region.start.column = 0 }
        let last = max(anchor, cursor)
        endSelection()
        switch key {
        case "r":
            cursor = corner(of: region)
            try change(region) { _ in String(new == "\n" ? "\r" : new) }
        case "J", "gJ":
            try join(
                region.start.row..<min(max(region.end.row, region.start.row + 1) + 1, lines.count),
                addsBlanks: key == "J")
        case "I", "A":
            guard shape == .block else {
                return startInsert(
                    at: key == "I"
                        ? Position(region.start.row, 0)
                        : Position(last.row, min(last.column + 1, lines[last.row].count)),
                    count: count)
            }
            let column = key == "I" ? region.start.column : region.end.column
            try pad(region.start.row, to: key == "A" ? column : 0)
            startInsert(
                at: position(region.start.row, atScreenColumn: column), count: count,
                block: (region.rows, column, key == "A"))
        case "p", "P":
            if let pasted { try paste(pasted, over: region, keepsRegister: key == "P", count) }
        default: try apply(operation, to: region, register: register, times: count)
        }
    }

    private func paste(_ register: Register, over region: Region, keepsRegister: Bool, _ count: Int)
        throws(Failure)
    {
        if !keepsRegister { store(region, in: nil, isYank: false) }
        cursor = corner(of: region)
        if region.shape == .lines || register.shape == .lines && region.shape == .characters {
            let new = Array(repeatElement(register.lines, count: min(count, 1000)).joined())
            if region.shape == .lines {
                try replace(rows: region.rows, with: new)
            } else {
                try replace(from: region.start, to: region.end, with: [[]] + new + [[]])
            }
            return cursor = firstNonBlank(region.start.row + (region.shape == .lines ? 0 : 1))
        }
        try delete(region, register: "_")
        let fillsBlock =
            region.shape == .block && register.shape == .characters && register.lines.count == 1
        try put(
            fillsBlock
                ? Register(lines: region.rows.map { _ in register.lines[0] }, shape: .block)
                : register, isAfter: false, count)
    }
}
