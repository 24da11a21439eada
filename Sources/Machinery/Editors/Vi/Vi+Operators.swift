/// What operators do to a part of the text.
extension Vi {
    /// `end` is the position after the last character. In a block, the columns are screen columns.
    struct Region {
        var start: Position
        var end: Position
        var shape = Shape.characters

        init(_ start: Position, _ end: Position, _ shape: Shape = .characters) {
            self.start = start
            self.end = end
            self.shape = shape
        }

        init(rows: ClosedRange<Int>) {
            self.init(Position(rows.lowerBound, 0), Position(rows.upperBound, 0), .lines)
        }

        var rows: Range<Int> { start.row..<end.row + 1 }
    }

    static let operators = ["d", "c", "y", ">", "<", "g~", "gu", "gU"]

    /// What lies between the cursor and the end of `motion`. Source: Vim's `:help exclusive` and `:help d-special`.
    func region(of motion: Motion, for operation: String) -> Region {
        var region = Region(
            min(cursor, motion.target), max(cursor, motion.target),
            motion.kind == .lines ? .lines : .characters)
        guard motion.kind != .lines else { return region }
        let beginsLine = region.start.column <= lines[region.start.row].indent.count
        if motion.kind == .inclusive {
            region.end.column = min(region.end.column + 1, lines[region.end.row].count)
        } else if region.end.column == 0, region.rows.count > 1 {
            region.end = Position(region.end.row - 1, lines[region.end.row - 1].count)
            if beginsLine { region.shape = .lines }
        }
        if operation == "d", region.rows.count > 1, beginsLine,
            lines[region.end.row].dropFirst(region.end.column).allSatisfy(\.isBlank)
        {
            region.shape = .lines
        }
        return region
    }

    func selection(_ shape: Shape) -> Region {
        let start = min(anchor, cursor)
        let last = max(anchor, cursor)
        guard shape == .block else {
            return Region(
                start, shape == .lines ? last : neighbor(of: last, isForward: true) ?? last, shape)
        }
        let ends = [anchor, cursor].map {
            max(screenColumn(Position($0.row, $0.column + 1)), screenColumn($0) + 1)
        }
        return Region(
            Position(start.row, min(screenColumn(anchor), screenColumn(cursor))),
            Position(last.row, wantedColumn == .max ? .max : max(ends[0], ends[1])), .block)
    }

    /// The characters of `row` that belong to `region`.
    func columns(of region: Region, in row: Int) -> Range<Int> {
        let count = lines[row].count
        switch region.shape {
        case .lines: return 0..<count
        case .characters:
            return
                (row == region.start.row ? min(region.start.column, count) : 0)..<(row
                == region.end.row ? min(region.end.column, count) : count)
        case .block:
            return position(row, atScreenColumn: region.start.column)
                .column..<min(
                    count, position(row, atScreenColumn: region.end.column - 1).column + 1)
        }
    }

    func corner(of region: Region) -> Position {
        region.shape == .block
            ? position(region.start.row, atScreenColumn: region.start.column) : region.start
    }

    func apply(_ operation: String, to region: Region, register: Character?, times: Int = 1)
        throws(Failure)
    {
        cursor = corner(of: region)
        switch operation {
        case "y": store(region, in: register, isYank: true)
        case "d": try delete(region, register: register)
        case "c" where region.shape == .lines:
            store(region, in: register, isYank: false)
            try replace(
                rows: region.rows, with: [settings.indentsAutomatically ? Array(line.indent) : []])
            startInsert(at: Position(region.start.row, line.count), hasIndent: !line.isEmpty)
        case "c":
            try delete(region, register: register)
            startInsert(
                at: cursor,
                block: region.shape == .block ? (region.rows, region.start.column, false) : nil)
        case ">", "<": try shift(region, by: operation == ">" ? times : -times)
        default:
            try change(region) {
                operation == "gU" || operation == "g~" && $0.isLowercase
                    ? $0.uppercased() : $0.lowercased()
            }
        }
    }

    /// Replaces each character of `region`.
    func change(_ region: Region, _ new: (Character) -> String) throws(Failure) {
        let changed = region.rows.map { row in
            let range = columns(of: region, in: row)
            return Array(
                lines[row][..<range.lowerBound] + lines[row][range].flatMap(new)
                    + lines[row][range.upperBound...])
        }
        try replace(rows: region.rows, with: changed)
    }

    func store(_ region: Region, in name: Character?, isYank: Bool) {
        var new = Register(
            lines: region.rows.map { Array(lines[$0][columns(of: region, in: $0)]) },
            shape: region.shape)
        guard name != "_", new.shape == .lines || new.lines != [[]] else { return }
        if let name, let key = name.lowercased().first {
            if name.isUppercase, let old = registers[key] {
                let areLines = old.shape == .lines || new.shape == .lines
                new = Register(
                    lines: areLines
                        ? old.lines + new.lines
                        : old.lines.dropLast() + [old.lines[old.lines.count - 1] + new.lines[0]]
                            + new.lines.dropFirst(), shape: areLines ? .lines : old.shape)
            }
            registers[key] = new
        } else if isYank || new.shape != .lines && new.lines.count == 1 {
            registers[isYank ? "0" : "-"] = new
        }
        if !isYank, region.shape == .lines || region.rows.count > 1 {
            for (older, newer) in zip("98765432", "87654321") {
                registers[older] = registers[newer]
            }
            registers["1"] = new
        }
        registers["\""] = new
    }

    func delete(_ region: Region, register: Character?) throws(Failure) {
        guard region.shape == .lines ? !buffer.isEmpty : region.start != region.end else { return }
        store(region, in: register, isYank: false)
        switch region.shape {
        case .characters: try replace(from: region.start, to: region.end, with: [[]])
        case .block: try change(region) { _ in "" }
        case .lines:
            try replace(rows: region.rows, with: [])
            cursor = firstNonBlank(min(region.start.row, lastRow))
        }
    }

    func shift(_ region: Region, by steps: Int) throws(Failure) {
        let shifted = region.rows.map { row in
            let start = region.shape == .block ? columns(of: region, in: row).lowerBound : 0
            guard start < lines[row].count else { return lines[row] }
            let end = start + lines[row][start...].prefix(while: \.isBlank).count
            let left = width(lines[row][..<start])
            let right = width(lines[row][..<end])
            let rounded =
                !settings.roundsShifts
                ? right
                : (right + (steps < 0 ? settings.shift - 1 : 0)) / settings.shift * settings.shift
            return Array(
                lines[row][..<start] + blanks(from: left, to: rounded + steps * settings.shift)
                    + lines[row][end...])
        }
        try replace(rows: region.rows, with: shifted)
        if region.shape != .block { cursor = firstNonBlank(region.start.row) }
    }

    func join(_ rows: Range<Int>, addsBlanks: Bool) throws(Failure) {
        guard rows.count > 1 else { throw .impossible }
        var joined = lines[rows.lowerBound]
        var column = 0
        for row in rows.dropFirst() {
            let next = lines[row].drop { addsBlanks && $0.isBlank }
            column = joined.count
            if addsBlanks, let last = joined.last, let first = next.first, first != ")",
                last != "\t"
            {
                // Vim's `joinspaces`: two blanks after a sentence.
                let endsSentence = ".!?".contains(
                    (last == " " ? joined.dropLast().last : last) ?? " ")
                joined += repeatElement(" ", count: (last == " " ? 0 : 1) + (endsSentence ? 1 : 0))
            }
            joined += next
        }
        try replace(rows: rows, with: [joined])
        cursor = Position(rows.lowerBound, column)
    }

    func register(_ name: Character?) throws(Failure) -> Register {
        guard let register = registers[name?.lowercased().first ?? "\""] else {
            throw .error("E353: Nothing in register \(name ?? "\"")")
        }
        return register
    }

    func put(_ register: Register, isAfter: Bool, _ count: Int) throws(Failure) {
        guard register.lines.reduce(0, { $0 + $1.count + 8 }) * count <= 8 * Self.lineLengthMax
        else { throw .unsupported("a text of this size") }
        let start = Position(cursor.row, min(cursor.column + (isAfter ? 1 : 0), line.count))
        switch register.shape {
        case .lines:
            let row = cursor.row + (isAfter ? 1 : 0)
            try replace(
                rows: row..<row, with: Array(repeatElement(register.lines, count: count).joined()))
            cursor = firstNonBlank(row)
        case .characters:
            let text = repeatElement(register.lines.joined(separator: "\n"), count: count).joined()
            let end = try replace(
                from: start, to: start,
                with: Array(text).split(
                    separator: "\n" as Character, omittingEmptySubsequences: false
                ).map(Array.init))
            cursor = register.lines.count == 1 ? Position(end.row, end.column - 1) : start
        case .block:
            let column = screenColumn(start)
            let widest = register.lines.map(width).max() ?? 0
            for (row, piece) in zip(start.row..., register.lines) {
                if row > lastRow { try replace(rows: row..<row, with: [[]]) }
                let place = position(row, atScreenColumn: column)
                let before = max(0, column - width(lines[row]))
                let fill = repeatElement(" " as Character, count: widest - width(piece))
                let text =
                    Array(repeatElement(" ", count: before))
                    + repeatElement(piece + fill, count: count).joined()
                try replace(
                    from: place, to: place,
                    with: [text.dropLast(place.column == lines[row].count ? fill.count : 0)])
            }
            cursor = start
        }
    }

    /// Adds `amount` to the decimal number at or after the cursor, for Ctrl-A and Ctrl-X.
    func add(_ amount: Int) throws(Failure) {
        func isDigit(_ character: Character) -> Bool { character.isASCII && character.isNumber }
        guard let found = line.dropFirst(cursor.column).firstIndex(where: isDigit) else {
            throw .impossible
        }
        let first = line[...found].lastIndex { !isDigit($0) }.map { $0 + 1 } ?? 0
        let digits = first..<(line[found...].firstIndex { !isDigit($0) } ?? line.count)
        let start = digits.lowerBound - (line[..<digits.lowerBound].last == "-" ? 1 : 0)
        guard let old = Int(String(line[start..<digits.upperBound])), abs(old / 2) < 1 << 60 else {
            throw .impossible
        }
        let new = String((old + amount).magnitude)
        let zeros =
            line[digits.lowerBound] == "0"
            ? String(repeating: "0", count: max(0, digits.count - new.count)) : ""
        cursor = try replace(
            from: Position(cursor.row, start), to: Position(cursor.row, digits.upperBound),
            with: [Array((old + amount < 0 ? "-" : "") + zeros + new)])
        cursor.column -= 1
    }
}
