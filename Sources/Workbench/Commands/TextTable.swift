import Phrases
import Labs
import Session

/// Rows of cells in columns, for the lists that commands print.
enum TextTable {
    /// One line for each row. Control characters in a cell become `?`.
    static func text(_ rows: [[String]]) -> String {
        let rows = rows.map { $0.map(\.withoutControlCharacters) }
        let widths = TextWidth.widths(of: rows)
        return rows.map { row in
            let cells = zip(row, widths).map { cell, width in
                cell + String(repeating: " ", count: width - TextWidth.columns(cell) + 3)
            }
            return cells.joined()[...].trimmedEnd + "\n"
        }.joined()
    }
}
