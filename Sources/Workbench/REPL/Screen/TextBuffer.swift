/// A text being edited: its lines, the cursor, what was cut.
///
/// Lines are bytes split at newlines, so that what was not touched stays as it was. A file whose
/// lines end as on Windows keeps that.
struct TextBuffer {
    private(set) var lines: [[Character]]
    /// The cursor's line, and how many characters stand before it there.
    private(set) var row = 0
    private(set) var column = 0
    private(set) var isModified = false
    private let lineEnd: String
    /// The lines cut by the last keys, and whether the next cut adds to them.
    private var cutLines: [[Character]] = []
    private var isCutting = false

    init(_ contents: [UInt8]) {
        let parts = contents.split(separator: 10, omittingEmptySubsequences: false)
        let isFromWindows = parts.count > 1 && parts.dropLast().allSatisfy { $0.last == 13 }
        lineEnd = isFromWindows ? "\r\n" : "\n"
        lines = parts.map { part in
            let line = isFromWindows && part.last == 13 ? part.dropLast() : part
            return Array(String(decoding: line, as: UTF8.self))
        }
    }

    /// The text as a file holds it; a last line gets its newline, as manifests want it.
    var contents: [UInt8] {
        let text = lines.map { String($0) }.joined(separator: lineEnd)
        return Array((text + (lines.last == [] ? "" : lineEnd)).utf8)
    }

    /// The number of lines in the file, not counting the empty one after the last newline.
    var lineCount: Int { lines.count - (lines.last == [] ? 1 : 0) }

    mutating func saved() { isModified = false }

    // MARK: - Moving

    mutating func move(rows: Int) {
        isCutting = false
        row = max(0, min(row + rows, lines.count - 1))
        column = min(column, lines[row].count)
    }

    mutating func move(toColumn new: Int) {
        isCutting = false
        column = max(0, min(new, lines[row].count))
    }

    mutating func left() {
        if column > 0 { return move(toColumn: column - 1) }
        guard row > 0 else { return }
        move(rows: -1)
        column = lines[row].count
    }

    mutating func right() {
        if column < lines[row].count { return move(toColumn: column + 1) }
        guard row < lines.count - 1 else { return }
        move(rows: 1)
        column = 0
    }

    /// Goes to the next place of `text`, from the start again if need be; false if it is nowhere.
    mutating func find(_ text: String) -> Bool {
        for offset in 0...lines.count {
            let candidate = (row + offset) % lines.count
            let first = offset == 0 ? column + 1 : 0
            let line = lines[candidate].dropFirst(first)
            let rest = String(line)
            guard let range = rest.firstRange(of: text) else { continue }
            row = candidate
            column = first + rest.distance(from: rest.startIndex, to: range.lowerBound)
            isCutting = false
            return true
        }
        return false
    }

    // MARK: - Changing

    private mutating func change() { (isModified, isCutting) = (true, false) }

    mutating func insert(_ character: Character) {
        change()
        lines[row].insert(character, at: column)
        column += 1
    }

    /// Begins a new line with the blanks of this one if `indents`, as manifests need it.
    mutating func breakLine(indents: Bool) {
        change()
        let rest = Array(lines[row][column...])
        lines[row].removeSubrange(column...)
        let blanks = indents ? Array(lines[row].prefix { $0 == " " }) : []
        lines.insert(blanks + rest, at: row + 1)
        (row, column) = (row + 1, blanks.count)
    }

    /// Removes what stands before the cursor.
    mutating func deleteBackward() {
        guard row > 0 || column > 0 else { return }
        left()
        deleteForward()
    }

    mutating func deleteForward() {
        if column < lines[row].count {
            change()
            lines[row].remove(at: column)
        } else if row < lines.count - 1 {
            change()
            lines[row] += lines.remove(at: row + 1)
        }
    }

    /// Cuts the whole line; cuts in a row are kept together.
    mutating func cutLine() {
        guard lines != [[]] else { return }
        let wasCutting = isCutting
        change()
        cutLines = (wasCutting ? cutLines : []) + [lines.remove(at: row)]
        if lines.isEmpty { lines = [[]] }
        (row, column, isCutting) = (min(row, lines.count - 1), 0, true)
    }

    mutating func paste() {
        guard !cutLines.isEmpty else { return }
        change()
        lines.insert(contentsOf: cutLines, at: row)
        (row, column) = (row + cutLines.count, 0)
    }
}
