import Encoding

/// Measures how many screen columns a text occupies.
package enum TextWidth {
    package static func columns(_ text: some StringProtocol) -> Int {
        text.reduce(0) { $0 + columns($1) }
    }

    package static func columns(_ character: Character) -> Int { character.columns }

    /// Returns the width of each column of a table. A column is as wide as its widest cell.
    package static func widths(of rows: [[String]]) -> [Int] {
        var widths: [Int] = []
        for row in rows {
            for (column, cell) in row.enumerated() {
                if column == widths.count { widths.append(0) }
                widths[column] = max(widths[column], columns(cell))
            }
        }
        return widths
    }

    /// `text`, truncated with `...` if it is wider than `width`.
    package static func shortened(_ text: String, to width: Int) -> String {
        columns(text) <= width ? text : wrap(text, to: width - 3)[0] + "..."
    }

    /// Formats a table row, and wraps its last cell to `width`. If little room is left, that cell
    /// starts on the next line.
    package static func row(_ head: String, _ cell: String, width: Int) -> String {
        let room = width - columns(head)
        if columns(cell) <= room { return head + cell }
        let isBelow = room < width / 3
        let indent = isBelow ? 4 : columns(head)
        let lineBreak = "\n" + String(repeating: " ", count: indent)
        return (isBelow ? head.trimmingEnd + lineBreak : head)
            + wrapWords(cell, to: width - indent).joined(separator: lineBreak)
    }

    /// Rewraps paragraphs of prose to `width`; indented lines and list items stay unchanged.
    package static func fill(_ text: String, to width: Int) -> [String] {
        paragraphs(text).flatMap { isNoProse($0) ? [$0] : wrapWords($0, to: width) }
    }

    /// Whether a line is indented, a heading or a list item, and so not prose.
    private static func isNoProse(_ line: some StringProtocol) -> Bool {
        let number = line.prefix { $0.isNumber }
        return line.isEmpty || !number.isEmpty && line.dropFirst(number.count).hasPrefix(". ")
            || ["  ", "- ", "* ", "|", "#", "```"].contains { line.hasPrefix($0) }
    }

    /// Joins the lines of each paragraph into one line. Indented lines and list items stay unchanged.
    package static func paragraphs(_ text: String) -> [String] {
        var lines: [String] = []
        var isOpen = false
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
            let stays = isNoProse(line)
            if isOpen, !stays {
                lines[lines.count - 1] = joined(lines[lines.count - 1], String(line))
            } else {
                lines.append(String(line))
            }
            isOpen = !stays
        }
        return lines
    }

    /// Joins two lines of a paragraph. Chinese text is joined without a space.
    package static func joined(_ first: String, _ second: String) -> String {
        first + (first.last.map { columns($0) == 2 } ?? true ? "" : " ") + second
    }

    /// `line` in parts of at most `width` columns, broken at blanks and between Chinese characters.
    ///
    /// With `keepsCode`, text in backticks stays on one line even if that is too wide, so that it
    /// can be copied.
    package static func wrapWords(_ line: String, to width: Int, keepsCode: Bool = false)
        -> [String]
    {
        let keepsCode = keepsCode && line.count { $0 == "`" }.isMultiple(of: 2)
        var lines: [String] = []
        var current = ""
        for piece in pieces(of: line, keepsCode: keepsCode) {
            let isFull = columns(current) + columns(piece.trimmingEnd) > max(2, width)
            if isFull, !current.isEmpty {
                lines.append(current.trimmingEnd)
                current = piece == " " ? "" : piece
            } else {
                current += piece
            }
            if keepsCode, piece.contains("`") { continue }
            while columns(current.trimmingEnd) > max(2, width) {
                let parts = wrap(current, to: width)
                lines.append(parts[0])
                current = String(current.dropFirst(parts[0].count))
            }
        }
        return lines + [current.trimmingEnd]
    }

    /// Splits `line` at the points where it may be wrapped. Each piece is a word with its trailing
    /// spaces, or a Chinese character with any following punctuation that must not begin a line.
    private static func pieces(of line: String, keepsCode: Bool) -> [String] {
        var pieces: [String] = []
        var mayBreak = true
        var isInCode = false
        for character in line {
            let isWide = columns(character) == 2
            let closes = "，。；：、！？）」』”’".contains(character)
            if pieces.isEmpty || !isInCode && !closes && (mayBreak && character != " " || isWide) {
                pieces.append(String(character))
            } else {
                pieces[pieces.count - 1].append(character)
            }
            if keepsCode, character == "`" { isInCode.toggle() }
            mayBreak = character == " " || isWide && !"（「『“‘".contains(character)
        }
        return pieces
    }

    /// `text` cut into pieces that are each at most `width` columns wide; at least one piece.
    package static func wrap(_ text: String, to width: Int) -> [String] {
        var lines: [String] = []
        var line = ""
        var used = 0
        for character in text {
            let columns = columns(character)
            if used + columns > max(2, width) {
                lines.append(line)
                line = ""
                used = 0
            }
            line.append(character)
            used += columns
        }
        return lines + [line]
    }
}

extension String {
    fileprivate var trimmingEnd: String {
        var text = self[...]
        while text.last == " " { text = text.dropLast() }
        return String(text)
    }
}
