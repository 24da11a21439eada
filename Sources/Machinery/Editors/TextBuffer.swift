/// A position in a text: the line and the character offset within it, both from 0.
package struct Position: Comparable, Sendable {
    package var row: Int
    package var column: Int

    package init(_ row: Int, _ column: Int) {
        self.row = row
        self.column = column
    }

    package static func < (left: Position, right: Position) -> Bool {
        (left.row, left.column) < (right.row, right.column)
    }
}

/// A text being edited: its lines, the cursor, and the earlier states for undo.
///
/// The buffer always has at least one line. If all lines of a file end in CR LF, saving keeps those line endings.
package struct TextBuffer {
    package typealias Line = [Character]

    private struct State {
        var lines: [Line]
        /// Whether the file has no lines. The buffer then holds one empty line.
        var isEmpty: Bool
        var version = 0
        var cursor = Position(0, 0)
    }

    private static let undoLevels = 1000

    private var state: State
    private var earlier = [State]()
    private var later = [State]()
    private var lastVersion = 0
    private var savedVersion = 0
    /// Whether the next change belongs to the same undo step as the previous change.
    private var isInStep = false
    package var cursor = Position(0, 0)
    package var isFromWindows: Bool
    /// Whether the file has invalid UTF-8 bytes, which saving would change.
    package let isLossy: Bool

    package init(_ contents: [UInt8]) {
        var parts = contents.split(separator: 10, omittingEmptySubsequences: false)
        let isFromWindows = parts.count > 1 && parts.dropLast().allSatisfy { $0.last == 13 }
        if parts.count > 1, parts.last?.isEmpty == true { parts.removeLast() }
        state = State(
            lines: parts.map {
                Array(
                    String(
                        decoding: $0.dropLast(isFromWindows && $0.last == 13 ? 1 : 0), as: UTF8.self
                    ))
            }, isEmpty: contents.isEmpty)
        self.isFromWindows = isFromWindows
        isLossy = String(validating: contents, as: UTF8.self) == nil
    }

    package var lines: [Line] { state.lines }
    /// The cursor's line.
    package var line: Line { state.lines[cursor.row] }
    package var isModified: Bool { state.version != savedVersion }
    var isEmpty: Bool { state.isEmpty }
    /// A number that changes whenever the text is edited.
    var version: Int { state.version }

    /// The text as it is saved. The last line always ends with a newline.
    package var contents: [UInt8] {
        state.isEmpty ? [] : lines.flatMap { String($0).utf8 + (isFromWindows ? [13, 10] : [10]) }
    }

    package mutating func saved() { savedVersion = state.version }

    // MARK: - Changing

    /// Makes the next change start a new undo step.
    package mutating func endStep() { isInStep = false }

    package mutating func replace(rows: Range<Int>, with new: [Line]) {
        if !exchange(&isInStep, with: true) {
            state.cursor = cursor
            earlier = earlier.suffix(Self.undoLevels) + [state]
            later = []
        }
        state.lines.replaceSubrange(rows, with: new)
        lastVersion += 1
        state.isEmpty = state.lines.isEmpty
        state.version = lastVersion
        if state.isEmpty { state.lines = [[]] }
        cursor.row = min(cursor.row, lines.count - 1)
    }

    /// The lines of the text from `start` up to `end`.
    package func text(from start: Position, to end: Position) -> [Line] {
        (start.row...end.row).map {
            Array(
                lines[$0].prefix($0 == end.row ? end.column : .max).dropFirst(
                    $0 == start.row ? start.column : 0))
        }
    }

    /// Replaces a range with `new`, which has at least one line. Returns the end of the new text.
    @discardableResult
    package mutating func replace(from start: Position, to end: Position, with new: [Line])
        -> Position
    {
        let (joined, last) = splicing(from: start, to: end, with: new)
        replace(rows: start.row..<end.row + 1, with: joined)
        return last
    }

    /// The full lines that result from a `replace`, and the end of the new text.
    func splicing(from start: Position, to end: Position, with new: [Line]) -> ([Line], Position) {
        var joined = new
        joined[0] = lines[start.row].prefix(start.column) + joined[0]
        let last = Position(start.row + joined.count - 1, joined[joined.count - 1].count)
        joined[joined.count - 1] += lines[end.row].dropFirst(end.column)
        return (joined, last)
    }

    /// Undoes or redoes one step, and moves the cursor to its start. Returns false if there is no step.
    package mutating func undo(isForward: Bool = false) -> Bool {
        guard let other = isForward ? later.popLast() : earlier.popLast() else { return false }
        state.cursor = other.cursor
        if isForward { earlier.append(state) } else { later.append(state) }
        state = other
        isInStep = false
        cursor.row = min(other.cursor.row, lines.count - 1)
        cursor.column = min(other.cursor.column, line.count)
        return true
    }
}
