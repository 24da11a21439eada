/// Insert and replace mode.
extension Vi {
    struct Insertion {
        var start = Position(0, 0)
        var keys: [Key] = []
        var count = 1
        var overwrites = false
        /// The characters that `R` overwrote in this line, which Backspace restores. An entry is nil if `R` appended.
        var overwritten: [Character?] = []
        /// Whether the insertion began with `o` or `O`, in which case a count repeats the whole line.
        var opensLines = false
        /// Whether the line has only the blanks that `autoindent` inserted. They are removed if nothing is typed.
        var hasIndent = false
        /// The other rows and the screen column of a block insert. With `pads`, short rows are extended.
        var block: (rows: Range<Int>, column: Int, pads: Bool)?
        /// The key Ctrl-R or Ctrl-V, if the editor is waiting for the key that follows it.
        var prefix: Character?
    }

    func startInsert(
        at place: Position, count: Int = 1, overwrites: Bool = false, hasIndent: Bool = false,
        block: (rows: Range<Int>, column: Int, pads: Bool)? = nil
    ) {
        mode = .insert
        cursor = place
        message = ""
        insertion = Insertion(
            start: place, count: count, overwrites: overwrites, hasIndent: hasIndent, block: block)
    }

    /// Fills `row` with blanks up to a screen column.
    func pad(_ row: Int, to column: Int) throws(Failure) {
        guard column < .max, column > width(lines[row]) else { return }
        try replace(
            rows: row..<row + 1,
            with: [lines[row] + repeatElement(" ", count: column - width(lines[row]))])
    }

    func insert(_ key: Key) throws(Failure) {
        message = ""
        if insertion.prefix == nil, key == .escape || key == .control("c") {
            return try endInsert()
        }
        guard [.up, .down, .left, .right, .home, .end, .pageUp, .pageDown].contains(key) else {
            insertion.keys.append(key)
            lastChange?.keys.append(key)
            return try type(key)
        }
        // Text that is typed after a cursor move is a separate change.
        let rows = [Key.up: -1, .down: 1, .pageUp: 2 - size.rows, .pageDown: size.rows - 2][key]
        var place =
            rows.map {
                position(
                    max(0, min(cursor.row + $0, lastRow)), atScreenColumn: screenColumn(cursor))
            } ?? cursor
        place.column = max(
            0,
            min(
                [.left: place.column - 1, .right: place.column + 1, .home: 0, .end: .max][key]
                    ?? place.column, lines[place.row].count))
        buffer.endStep()
        lastChange = Change(keys: [.character(insertion.overwrites ? "R" : "i")])
        startInsert(at: place, overwrites: insertion.overwrites)
    }

    private func type(_ key: Key) throws(Failure) {
        if let prefix = insertion.prefix.take() {
            guard prefix == "r" else {
                return try write([
                    [key == .tab ? "\t" : key == .enter ? "\r" : key.character ?? "\u{1b}"]
                ])
            }
            let register = try register(key.character)
            return try write(register.lines + (register.shape == .lines ? [[]] : []))
        }
        let column = key.character == nil ? screenColumn(cursor) : 0
        let softTab = settings.softTabStop
        switch key {
        case .character(let character): try write([[character]])
        case .paste(let lines): try write(lines)
        case .enter, .control("j"): try breakLine()
        case .tab:
            let stop = softTab > 0 ? softTab : settings.tabStop
            guard softTab > 0 || settings.expandsTabs else { return try write([["\t"]]) }
            try fillBlanks(to: column + stop - column % stop)
        case .backspace where softTab > 0 && line[..<cursor.column].last?.isBlank == true:
            try fillBlanks(to: (column - 1) / softTab * softTab)
        case .backspace where insertion.overwrites:
            guard cursor.column > 0 else { return }
            cursor.column -= 1
            if let old = insertion.overwritten.popLast() {
                try replace(
                    from: cursor, to: Position(cursor.row, cursor.column + 1),
                    with: [old.map { [$0] } ?? []])
            }
        case .backspace, .control("w"), .control("u"): try erase(key)
        case .delete:
            if let next = neighbor(of: cursor, isForward: true) {
                try replace(from: cursor, to: next, with: [[]])
            }
        case .control("t"), .control("d"):
            let old = line.indent
            let new = blanks(
                to: (key == .control("t")
                    ? width(old) / settings.shift + 1
                    : (width(old) + settings.shift - 1) / settings.shift - 1) * settings.shift)
            try replace(
                from: Position(cursor.row, 0), to: Position(cursor.row, old.count), with: [new])
            cursor.column = max(0, cursor.column + new.count - old.count)
        case .control("r"), .control("v"): insertion.prefix = key == .control("r") ? "r" : "v"
        default:
            var keys = KeyQueue([key])
            throw .unsupported("The key \(try keys.name()) in insert mode")
        }
    }

    private func write(_ text: [TextBuffer.Line]) throws(Failure) {
        let old = insertion.overwrites ? character(at: cursor) : nil
        if insertion.overwrites { insertion.overwritten.append(old) }
        cursor = try replace(
            from: cursor, to: Position(cursor.row, cursor.column + (old == nil ? 0 : 1)), with: text
        )
        insertion.hasIndent = false
    }

    /// Adjusts the blanks before the cursor so that they end at the screen column `column`.
    private func fillBlanks(to column: Int) throws(Failure) {
        let start = Position(
            cursor.row,
            cursor.column - line[..<cursor.column].reversed().prefix(while: \.isBlank).count)
        cursor = try replace(
            from: start, to: cursor, with: [blanks(from: screenColumn(start), to: column)])
        insertion.hasIndent = false
    }

    private func breakLine() throws(Failure) {
        let indent =
            settings.indentsAutomatically
            ? blanks(to: width(line.indent.prefix(cursor.column))) : []
        let end = Position(
            cursor.row,
            cursor.column
                + line[cursor.column...].prefix { settings.indentsAutomatically && $0.isBlank }
                .count)
        cursor = try replace(
            from: insertion.hasIndent ? Position(cursor.row, 0) : cursor, to: end,
            with: [[], indent])
        insertion.hasIndent = !indent.isEmpty
        insertion.overwritten = []
    }

    private func erase(_ key: Key) throws(Failure) {
        guard var start = neighbor(of: cursor, isForward: false) else { throw .impossible }
        if key != .backspace, cursor.column > 0 {
            while start.column > 0, kind(at: start, isBig: false) == 0 { start.column -= 1 }
            let own = kind(at: start, isBig: false)
            while start.column > 0,
                kind(at: Position(start.row, start.column - 1), isBig: false) == own
            { start.column -= 1 }
            if key == .control("u") {
                start.column =
                    settings.indentsAutomatically && line.indent.count < cursor.column
                    ? line.indent.count : 0
            }
            // Ctrl-W and Ctrl-U stop once at the position where the insertion began.
            if start < insertion.start, insertion.start < cursor { start = insertion.start }
        }
        cursor = try replace(from: start, to: cursor, with: [[]])
        if cursor.column <= 1 { insertion.hasIndent = false }
        insertion.start = min(insertion.start, cursor)
    }

    private func endInsert() throws(Failure) {
        defer {
            mode = .normal
            cursor.column = max(0, cursor.column - 1)
            lastChange?.keys.append(.escape)
            settle()
        }
        guard
            insertion.count * (insertion.keys.count + 1) <= Self.linesMax / 10
                || insertion.count == 1
        else { throw .unsupported("a count of this size") }
        for key in repeatElement(
            (insertion.opensLines ? [.enter] : []) + insertion.keys, count: insertion.count - 1
        ).joined() { try type(key) }
        if insertion.hasIndent, line.allSatisfy(\.isBlank) {
            try replace(rows: cursor.row..<cursor.row + 1, with: [[]])
        }
        guard let (rows, column, pads) = insertion.block, cursor.row == insertion.start.row,
            cursor > insertion.start, rows.upperBound <= lines.count
        else { return }
        let text = buffer.text(from: insertion.start, to: cursor)
        for row in rows.dropFirst() where pads || width(lines[row]) >= column {
            try pad(row, to: column)
            let place = position(row, atScreenColumn: column)
            try replace(from: place, to: place, with: text)
        }
        if lastChange?.keys.first != .character("c"), let last = lastSelection {
            cursor.column = min(last.anchor.column, last.cursor.column) + 1
        }
    }
}
