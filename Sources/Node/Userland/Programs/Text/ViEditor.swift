import Encoding

/// vi's normal and insert modes on a text.
///
/// Differs: from a pipe `vi` knows the keys `h j k l 0 ^ $ w f gg G / n i a I A o O x r D C dd dw dG cc
/// cw yy p P u ZZ`, counts, and the commands `:w :q :x :s :d :g`; another key is refused by name.
struct ViEditor {
    private var lines: [[Character]] = []
    private(set) var row = 0
    private var column = 0
    private var keys: ArraySlice<Character>
    private var yanked: [[Character]] = []
    private var undone: [[Character]]?
    private var pattern = ""

    init(_ text: String, keys: String) {
        self.keys = keys.prefix(1 << 20).map { $0.isNewline ? "\n" : $0 }[...]
        self.text = text
    }

    var text: String {
        get { lines.map { String($0) + "\n" }.joined() }
        set {
            lines = SavedText.lines(newValue).map(Array.init)
            settle()
        }
    }

    private var line: [Character] { lines[row] }
    private var indent: Int { line.prefix(while: \.isWhitespace).count }

    mutating func go(toLine number: Int) {
        row = max(1, min(number, lines.count)) - 1
        column = indent
    }

    /// Takes keys up to the next `:` command, and returns that; nil when the keys end.
    mutating func runToCommand() throws -> String? {
        while !keys.isEmpty {
            let count = keys.first == "0" ? nil : Int(String(take(while: \.isNumber).prefix(5)))
            let key = String(keys.prefix("dcygZfr".contains(keys.first ?? " ") ? 2 : 1))
            keys = keys.dropFirst(key.count)
            if key == ":" { return String(take(upTo: "\n").drop { $0 == ":" }).trimmed }
            if key == "ZZ" { return "x" }
            if try !move(key, count) { try change(key, count) }
            guard lines.count <= 100_000 else {
                throw AppletFailure("a file has at most 100,000 lines")
            }
            settle()
        }
        return nil
    }

    private mutating func settle() {
        if lines.isEmpty { lines = [[]] }
        row = max(0, min(row, lines.count - 1))
        column = max(0, min(column, line.count - 1))
    }

    private mutating func take(while isPart: (Character) -> Bool) -> ArraySlice<Character> {
        let part = keys.prefix(while: isPart)
        keys = keys.dropFirst(part.count)
        return part
    }

    private mutating func take(upTo end: Character) -> ArraySlice<Character> {
        defer { keys = keys.dropFirst() }
        return take { $0 != end }
    }

    private func wordEnd(withBlanks: Bool) -> Int {
        func kind(_ character: Character) -> Int {
            character.isWhitespace
                ? 0 : character.isLetter || character.isNumber || character == "_" ? 1 : 2
        }
        return line[column...].drop { kind($0) == kind(line[column]) }.drop {
            withBlanks && $0.isWhitespace
        }.startIndex
    }

    private mutating func move(_ key: String, _ count: Int?) throws -> Bool {
        let steps = count ?? 1
        switch key {
        case "", "\u{1B}": break
        case "h", "l": column += key == "l" ? steps : -steps
        case "j", "k": row += key == "j" ? steps : -steps
        case "0", "^": column = key == "0" ? 0 : indent
        case "$": column = line.count
        case "w": for _ in 0..<steps { column = wordEnd(withBlanks: true) }
        case "\n": go(toLine: row + 1 + steps)
        case "gg", "G": go(toLine: count ?? (key == "G" ? .max : 1))
        case "yy": yanked = Array(lines[row...].prefix(steps))
        case "/", "n":
            if key == "/" { pattern = String(take(upTo: "\n")) }
            try search()
        case _ where key.hasPrefix("f"):
            column = line.dropFirst(column + 1).firstIndex { $0 == key.last } ?? column
        default: return false
        }
        return true
    }

    private mutating func search() throws {
        let expression = try? RegularExpression(pattern, syntax: .basic)
        for offset in 0...lines.count {
            let (next, skipped) = ((row + offset) % lines.count, offset == 0 ? column + 1 : 0)
            let rest = String(lines[next].dropFirst(skipped)).bytes
            guard let match = try? expression?.firstMatch(in: rest) else { continue }
            (row, column) = (
                next, skipped + Userland.text(rest.prefix(match.range.lowerBound)).count
            )
            return
        }
        throw AppletFailure("E486: Pattern not found: \(pattern)")
    }

    private mutating func change(_ key: String, _ given: Int?) throws {
        let (before, count) = (lines, given ?? 1)
        defer { undone = before }
        switch key {
        case "i": insert(at: column)
        case "a": insert(at: min(column + 1, line.count))
        case "I", "A": insert(at: key == "I" ? indent : line.count)
        case "o", "O", "p", "P":
            if key == key.lowercased() { row += 1 }
            lines.insert(contentsOf: key.lowercased() == "o" ? [[]] : yanked, at: row)
            if key.lowercased() == "o" { insert(at: 0) }
        case "x": lines[row].removeSubrange(column..<min(column + count, line.count))
        case "D", "d$": lines[row].removeSubrange(column...)
        case "dw": lines[row].removeSubrange(column..<wordEnd(withBlanks: true))
        case "C", "c$", "cc": insert(at: key == "cc" ? 0 : column, upTo: line.count)
        case "cw": insert(at: column, upTo: wordEnd(withBlanks: false))
        case "dd":
            yanked = Array(lines[row...].prefix(count))
            lines.removeSubrange(row..<row + yanked.count)
        case "dG":
            let other = max(1, min(given ?? .max, lines.count)) - 1
            let range = min(row, other)...max(row, other)
            (yanked, row) = (Array(lines[range]), range.lowerBound)
            lines.removeSubrange(range)
        case "u": lines = undone ?? lines
        case _ where key.hasPrefix("r"):
            lines[row].replaceSubrange(column..<min(column + 1, line.count), with: key.dropFirst())
        default: throw AppletFailure.unsupported("the key \(GoText.quoted(key))")
        }
    }

    /// Types the keys up to Esc in place of the columns from `start` to `end`.
    private mutating func insert(at start: Int, upTo end: Int? = nil) {
        let (head, tail) = (line[..<start], line[(end ?? start)...])
        let new = (head + take(upTo: "\u{1B}") + tail).split(
            separator: "\n" as Character, omittingEmptySubsequences: false)
        lines.replaceSubrange(row...row, with: new.map(Array.init))
        row += new.count - 1
        column = line.count - tail.count - 1
    }
}
