import Encoding

/// The size of a terminal, in characters.
package struct ScreenSize: Equatable, Sendable {
    package var columns: Int
    package var rows: Int

    package init(columns: Int = 80, rows: Int = 24) {
        self.columns = columns
        self.rows = rows
    }
}

/// The screen contents that a program wants drawn.
package struct Picture {
    /// The rows from the top, each at most as wide as the screen.
    package var rows: [String]
    /// The rows that are shown in reverse video.
    package var marked: Set<Int>
    package var cursor: (row: Int, column: Int)?

    package init(rows: [String], marked: Set<Int> = [], cursor: (row: Int, column: Int)? = nil) {
        self.rows = rows
        self.marked = marked
        self.cursor = cursor
    }
}

extension Character {
    /// How the character is shown at `column`: a tab as spaces, a control character as `^M`.
    package func shown(at column: Int, tabStop: Int = 8) -> String {
        if self == "\t" { return String(repeating: " ", count: tabStop - column % tabStop) }
        guard let code = unicodeScalars.first?.value, columns == 0 || (0x80..<0xa0).contains(code)
        else { return String(self) }
        return code < 128 ? "^\(Unicode.Scalar(UInt8(code) ^ 64))" : "<\(String(code, radix: 16))>"
    }
}

extension Sequence<Character> {
    /// The line as an editor shows it.
    package func shown(tabStop: Int = 8) -> String {
        var text = ""
        var column = 0
        for character in self {
            let piece = character.shown(at: column, tabStop: tabStop)
            text += piece
            column += piece.width
        }
        return text
    }
}

extension String {
    /// The width in screen columns.
    var width: Int { reduce(0) { $0 + $1.columns } }

    /// Truncated to `columns` screen columns, and padded with spaces if `isFilled`.
    package func fitted(to columns: Int, isFilled: Bool = false) -> String {
        var text = ""
        var used = 0
        for character in self {
            if used + character.columns > columns { break }
            text.append(character)
            used += character.columns
        }
        return isFilled ? text + String(repeating: " ", count: Swift.max(0, columns - used)) : text
    }
}
