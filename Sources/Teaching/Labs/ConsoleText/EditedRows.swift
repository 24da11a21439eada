import Encoding

/// Reconstructs the rows that are on the screen after readline has edited a long line.
///
/// Readline moves between rows with terminal codes, whose effect depends on the window's width.
struct EditedRows {
    private let width: Int
    /// The cells of each row. A double-width character takes two cells, and the second cell is nil.
    private var rows: [[Character?]] = [[]]
    /// The cursor's row.
    private var row = 0
    /// The cursor's column. After the last character of a full row, it is `width` until the next
    /// character wraps.
    private var column = 0
    /// The number of cells that may still be filled. This limit bounds memory use, because a short
    /// terminal code can fill a whole row.
    private var spareCells: Int

    /// Replays the terminal output `recorded`, starting at the left edge of a window that has
    /// `width` columns.
    init(_ recorded: Substring, width: Int) {
        self.width = width
        spareCells = 8 * recorded.utf8.count
        var rest = recorded
        while spareCells > 0, let character = rest.popFirst() {
            switch character {
            case "\r": column = 0
            case "\n", "\r\n": beginRow()
            case "\u{8}": apply("D", count: 1)
            case "\u{1b}": applyCode(&rest)
            case "\t": apply("C", count: 8 - column % 8)
            case " "...: put(character)
            default: break
            }
        }
    }

    /// The text on the screen. The rows of a line that the window has wrapped are joined.
    var text: String {
        var text = ""
        for (cells, next) in zip(rows, rows.dropFirst().map(Optional.some) + [nil]) {
            // Treat a row that is one cell short as wrapped if the next row begins with a
            // double-width character, which did not fit into the last column.
            let beginsWide = next?.dropFirst().first == .some(nil)
            let isBroken = cells.count >= width - (beginsWide ? 1 : 0)
            text += String(cells.compactMap(\.self)) + (next == nil || isBroken ? "" : "\n")
        }
        return text
    }

    private mutating func beginRow() {
        row += 1
        column = 0
        if row == rows.count { rows.append([]) }
    }

    private mutating func put(_ character: Character) {
        let cells = character.columns == 2 ? [character, nil] : [character]
        if column + cells.count > width { beginRow() }
        rows[row] += blanks(max(0, column + cells.count - rows[row].count))
        rows[row].replaceSubrange(column..<column + cells.count, with: cells)
        column += cells.count
    }

    private mutating func blanks(_ count: Int) -> [Character?] {
        spareCells -= count
        return Array(repeating: " ", count: count)
    }

    /// Removes and applies the terminal code at the start of `rest`. `rest` begins just after an Esc.
    private mutating func applyCode(_ rest: inout Substring) {
        let kind = rest.popFirst()
        if kind == "M" { apply("A", count: 1) }
        guard kind == "[" else { return }
        let parameters = rest.prefix { ("0"..."?").contains($0) }
        rest = rest[parameters.endIndex...]
        if let code = rest.popFirst() { apply(code, count: min(Int(parameters) ?? 1, width)) }
    }

    /// Applies the CSI sequence that ends with `code`. Sequences for colours and modes are ignored.
    ///
    /// Source: console_codes(4).
    private mutating func apply(_ code: Character, count: Int) {
        let before = rows[row].prefix(column)
        let behind = rows[row].dropFirst(column)
        switch code {
        case "A": row = max(0, row - count)
        case "C": column = min(width - 1, column + count)
        case "D": column = max(0, min(width - 1, column) - count)
        case "K": rows[row] = Array(before)
        case "P": rows[row] = Array(before + behind.dropFirst(count))
        case "@":
            rows[row] = Array([Array(before), blanks(count), Array(behind)].joined().prefix(width))
        // Start again with an empty row, because after Ctrl-L, readline draws the whole line again.
        case "H":
            rows = [[]]
            row = 0
            column = 0
        default: break
        }
    }
}
