/// The keys that move the cursor, alone or after an operator.
extension Vi {
    struct Motion {
        enum Kind { case exclusive, inclusive, lines }

        var target: Position
        var kind = Kind.exclusive
        /// The new `wantedColumn`.
        var wanted: Int?
    }

    /// The motion that `key` begins, if any. `operation` is the operator before it.
    func motion(_ key: String, _ given: Int?, _ keys: inout KeyQueue, for operation: String? = nil)
        throws(Failure) -> Motion?
    {
        let count = given ?? 1
        switch key {
        case "h":
            guard cursor.column > 0 || operation != nil else { throw .impossible }
            return Motion(target: Position(cursor.row, max(0, cursor.column - count)))
        case "l":
            let isSelecting = if case .visual = mode { true } else { false }
            guard operation != nil || cursor.column < line.count - (isSelecting ? 0 : 1) else {
                throw .impossible
            }
            return Motion(target: Position(cursor.row, min(line.count, cursor.column + count)))
        case " ", "Backspace": return Motion(target: stepping(key == " " ? count : -count))
        case "j", "k", "Ctrl-N", "Ctrl-P", "Ctrl-J":
            let wanted =
                wantedColumn
                ?? (line.dropFirst(cursor.column).first == "\t"
                    ? screenColumn(Position(cursor.row, cursor.column + 1)) - 1
                    : screenColumn(cursor))
            return Motion(
                target: position(
                    try row(["k", "Ctrl-P"].contains(key) ? -count : count), atScreenColumn: wanted),
                kind: .lines, wanted: wanted)
        case "+", "-", "_":
            return Motion(
                target: firstNonBlank(
                    try row(key == "-" ? -count : key == "+" ? count : count - 1)), kind: .lines)
        case "0": return Motion(target: Position(cursor.row, 0))
        case "^": return Motion(target: firstNonBlank(cursor.row))
        case "|":
            return Motion(
                target: position(cursor.row, atScreenColumn: count - 1), wanted: count - 1)
        case "$":
            let row = try row(count - 1)
            return Motion(
                target: Position(
                    row, lines[row].count - (operation == nil || lines[row].isEmpty ? 0 : 1)),
                kind: .inclusive, wanted: .max)
        case "g_":
            let row = try row(count - 1)
            return Motion(
                target: Position(row, lines[row].lastIndex { !$0.isBlank } ?? 0), kind: .inclusive)
        case "gg", "G":
            return jump(
                to: firstNonBlank(min(given.map { $0 - 1 } ?? (key == "G" ? lastRow : 0), lastRow)),
                .lines)
        case "H", "M", "L":
            let bottom = min(lastRow, top + size.rows - 2)
            return jump(
                to: firstNonBlank(
                    min(
                        lastRow,
                        key == "H"
                            ? top + count - 1
                            : key == "M" ? (top + bottom) / 2 : max(0, bottom - count + 1))), .lines
            )
        case "w", "W", "e", "E", "b", "B", "ge", "gE":
            return try wordMotion(key, count, for: operation)
        case "f", "F", "t", "T":
            lastFind = (Character(key), try keys.character())
            return try find(count, isReversed: false, isAgain: false)
        case ";", ",": return try find(count, isReversed: key == ",", isAgain: true)
        case "{", "}": return try paragraph(count, isForward: key == "}")
        case "%" where given != nil:
            return jump(to: firstNonBlank((min(count, 100) * lines.count + 99) / 100 - 1), .lines)
        case "%": return jump(to: try partner(), .inclusive)
        case "'", "`":
            let name = try keys.character()
            let mark = try mark(name == "`" ? "'" : name)
            return key == "'"
                ? jump(to: firstNonBlank(mark.row), .lines) : jump(to: mark, .exclusive)
        case "/", "?", "n", "N", "*", "#":
            return jump(to: try search(key, count, &keys), .exclusive)
        default: return nil
        }
    }

    func mark(_ name: Character) throws(Failure) -> Position {
        guard let mark = marks[name], mark.row <= lastRow else { throw .error("E20: Mark not set") }
        return Position(mark.row, min(mark.column, lines[mark.row].count))
    }

    private func jump(to target: Position, _ kind: Motion.Kind) -> Motion {
        marks["'"] = cursor
        return Motion(target: target, kind: kind)
    }

    /// The row `offset` lines below the cursor, within the text. Throws if it cannot move.
    func row(_ offset: Int) throws(Failure) -> Int {
        let row = max(0, min(cursor.row + offset, lastRow))
        guard offset == 0 || row != cursor.row else { throw .impossible }
        return row
    }

    private func stepping(_ count: Int) -> Position {
        var place = cursor
        for _ in 0..<abs(count) {
            guard var next = neighbor(of: place, isForward: count > 0) else { break }
            if next.column > 0, next.column == lines[next.row].count {
                next = neighbor(of: next, isForward: count > 0) ?? next
            }
            place = next
        }
        return place
    }

    /// The next or previous position. The end of a line counts as a position.
    func neighbor(of place: Position, isForward: Bool) -> Position? {
        if isForward {
            return place.column < lines[place.row].count
                ? Position(place.row, place.column + 1)
                : place.row < lastRow ? Position(place.row + 1, 0) : nil
        }
        return place.column > 0
            ? Position(place.row, place.column - 1)
            : place.row > 0 ? Position(place.row - 1, lines[place.row - 1].count) : nil
    }

    func character(at place: Position) -> Character? {
        place.column < lines[place.row].count ? lines[place.row][place.column] : nil
    }

    // MARK: - Words

    /// A word is a run of characters of the same kind. Blanks and line ends have kind 0.
    func kind(at place: Position, isBig: Bool) -> Int {
        guard let character = character(at: place), !character.isBlank, character != "\u{3000}"
        else { return 0 }
        if isBig || !character.isLetter && !character.isNumber && character != "_" { return 1 }
        return character.unicodeScalars.allSatisfy { $0.value >= 0x3040 } ? 3 : 2
    }

    private func wordMotion(_ key: String, _ count: Int, for operation: String?) throws(Failure)
        -> Motion
    {
        let isBig = key.last?.isUppercase == true
        let isForward = "wWeE".contains(key)
        // `cw` keeps the blanks after the word.
        let changesWord =
            operation == "c" && key.lowercased() == "w" && kind(at: cursor, isBig: isBig) != 0
        let wantsEnd = changesWord || key.lowercased().hasSuffix("e")
        func isStop(_ place: Position) -> Bool {
            let own = kind(at: place, isBig: isBig)
            if lines[place.row].isEmpty { return !(wantsEnd && isForward) }
            let beside = Position(place.row, place.column + (wantsEnd ? 1 : -1))
            return own != 0 && (beside.column < 0 || kind(at: beside, isBig: isBig) != own)
        }
        var place = cursor
        for turn in (changesWord && isStop(cursor) ? 1 : 0)..<count {
            let start = place
            while let next = neighbor(of: place, isForward: isForward) {
                // When the motion follows an operator, its last word does not extend into the next line.
                if operation != nil, !wantsEnd, isForward, turn == count - 1, next.row > start.row,
                    !lines[start.row].isEmpty
                {
                    break
                }
                place = next
                if isStop(place) { break }
            }
            if place == start { break }
        }
        if wantsEnd, isForward {
            place.column = min(place.column, max(0, lines[place.row].count - 1))
        }
        let isStuck =
            place == cursor
            || isForward && place == Position(cursor.row, line.count)
                && cursor.column == line.count - 1
        guard !isStuck || operation != nil && isForward else { throw .impossible }
        return Motion(target: place, kind: wantsEnd ? .inclusive : .exclusive)
    }

    private func find(_ count: Int, isReversed: Bool, isAgain: Bool) throws(Failure) -> Motion {
        guard let (key, target) = lastFind else { throw .impossible }
        let step = key.isLowercase != isReversed ? 1 : -1
        let isShort = key == "t" || key == "T"
        let first = cursor.column + step * (isShort && isAgain && count == 1 ? 2 : 1)
        guard
            let column = stride(from: first, to: step > 0 ? line.count : -1, by: step).filter({
                line.indices.contains($0) && line[$0] == target
            }).dropFirst(count - 1).first
        else { throw .impossible }
        return Motion(
            target: Position(cursor.row, column - (isShort ? step : 0)),
            kind: step > 0 ? .inclusive : .exclusive)
    }

    private func paragraph(_ count: Int, isForward: Bool) throws(Failure) -> Motion {
        var row = cursor.row
        let (step, edge) = isForward ? (1, lastRow) : (-1, 0)
        for turn in 0..<count {
            guard row != edge || turn == count - 1 else { throw .impossible }
            while row != edge, lines[row].isEmpty { row += step }
            while row != edge, !lines[row].isEmpty { row += step }
        }
        let isAtEnd = isForward && !lines[row].isEmpty
        return jump(
            to: Position(row, isAtEnd ? lines[row].count - 1 : 0), isAtEnd ? .inclusive : .exclusive
        )
    }

    /// `%`: the bracket that matches the next bracket in the line.
    private func partner() throws(Failure) -> Position {
        let brackets = Array("()[]{}")
        guard let column = line.dropFirst(cursor.column).firstIndex(where: brackets.contains),
            let index = brackets.firstIndex(of: line[column])
        else { throw .impossible }
        return try unmatched(
            brackets[index ^ 1], against: brackets[index], from: Position(cursor.row, column),
            isForward: index % 2 == 0)
    }

    private func unmatched(
        _ wanted: Character, against other: Character, from start: Position, isForward: Bool
    ) throws(Failure) -> Position {
        var place = start
        var depth = 0
        while let next = neighbor(of: place, isForward: isForward) {
            place = next
            depth += character(at: place) == other ? 1 : character(at: place) == wanted ? -1 : 0
            if depth < 0 { return place }
        }
        throw .impossible
    }

    // MARK: - Text objects

    /// Text objects such as `iw`, `a"` and `ip`.
    func textObject(_ key: Character, isInner: Bool, _ count: Int) throws(Failure) -> Region {
        if key == "w" || key == "W" || key == "p" {
            let isParagraph = key == "p"
            let kinds =
                isParagraph
                ? lines.map { $0.allSatisfy(\.isBlank) ? 0 : 1 }
                : line.indices.map { kind(at: Position(cursor.row, $0), isBig: key == "W") }
            let run = try Self.run(
                in: kinds, at: isParagraph ? cursor.row : cursor.column, isInner: isInner, count,
                keepsIndent: !isParagraph)
            return isParagraph
                ? Region(rows: run.lowerBound...run.upperBound - 1)
                : Region(Position(cursor.row, run.lowerBound), Position(cursor.row, run.upperBound))
        }
        if "\"'`".contains(key) { return try quoted(key, isInner: isInner) }
        guard
            let pair = ["()b", "{}B", "[]", "<>"].first(where: { $0.contains(key) }).map(Array.init)
        else { throw .unsupported("The text object \(key)") }
        var open = cursor
        if character(at: open) != pair[0] {
            // If the cursor is not inside a pair, Vim uses the next pair.
            do {
                open = try unmatched(pair[0], against: pair[1], from: cursor, isForward: false)
            } catch {
                open = try unmatched(pair[0], against: pair[1], from: cursor, isForward: true)
            }
        }
        for _ in 1..<count {
            open = try unmatched(pair[0], against: pair[1], from: open, isForward: false)
        }
        let close = try unmatched(pair[1], against: pair[0], from: open, isForward: true)
        guard isInner else { return Region(open, Position(close.row, close.column + 1)) }
        let start =
            open.column + 1 == lines[open.row].count
            ? Position(open.row + 1, 0) : Position(open.row, open.column + 1)
        guard close.row > start.row, lines[close.row].indent.count == close.column else {
            return Region(start, close)
        }
        return start.column == 0
            ? Region(rows: start.row...close.row - 1)
            : Region(start, Position(close.row - 1, lines[close.row - 1].count))
    }

    /// The range of `count` runs around `index`. A run is a sequence of equal `kinds`. If `isInner` is false, the range
    /// also includes the trailing blanks or, if there are none, the leading blanks.
    private static func run(
        in kinds: [Int], at index: Int, isInner: Bool, _ count: Int, keepsIndent: Bool
    ) throws(Failure) -> Range<Int> {
        guard index < kinds.count else { return 0..<0 }
        func end(from start: Int) -> Int {
            kinds[start...].firstIndex { $0 != kinds[start] } ?? kinds.count
        }
        func start(of index: Int) -> Int {
            kinds[...index].lastIndex { $0 != kinds[index] }.map { $0 + 1 } ?? 0
        }
        var last = index
        for _ in 0..<count {
            guard last < kinds.count else { throw .impossible }
            let beginsBlank = kinds[last] == 0
            last = end(from: last)
            if !isInner, last < kinds.count, beginsBlank || kinds[index] != 0 && kinds[last] == 0 {
                last = end(from: last)
            }
        }
        let first = start(of: index)
        guard !isInner, kinds[index] != 0, kinds[last - 1] != 0, first > 0, kinds[first - 1] == 0,
            start(of: first - 1) > 0 || !keepsIndent
        else { return first..<last }
        return start(of: first - 1)..<last
    }

    private func quoted(_ quote: Character, isInner: Bool) throws(Failure) -> Region {
        let marks = line.indices.filter { line[$0] == quote && ($0 == 0 || line[$0 - 1] != "\\") }
        let first =
            marks.firstIndex(of: cursor.column).map { $0 - $0 % 2 } ?? marks.lastIndex {
                $0 < cursor.column
            } ?? 0
        guard first + 1 < marks.count else { throw .impossible }
        var start = marks[first] + (isInner ? 1 : 0)
        var end = marks[first + 1] + (isInner ? 0 : 1)
        if !isInner {
            let behind = line[end...].prefix(while: \.isBlank).count
            if behind == 0 { start -= line[..<start].reversed().prefix(while: \.isBlank).count }
            end += behind
        }
        return Region(Position(cursor.row, start), Position(cursor.row, end))
    }
}
