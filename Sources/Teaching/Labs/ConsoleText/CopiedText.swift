import Phrases
import Encoding
import Session
import Transcript

/// Reads text that was copied from a window, or recorded from a terminal by `script`.
package enum CopiedText {
    /// The smallest supported window width, in columns.
    package static let narrowestWindow = 40

    /// Returns the lines of `copied` as the screen showed them.
    package static func lines(of copied: String) -> [String] {
        // If the text has no line feeds, treat its carriage returns as line ends. Otherwise they
        // only move the cursor.
        let copied =
            copied.utf8.contains(10) ? copied : TextFile.lines(copied).joined(separator: "\n")
        let recorded = withoutWraps(withEditsApplied(withoutEditorScreens(copied)))
        return TextFile.lines(withoutErasedLines(recorded).withoutTerminalCodes).map(String.init)
    }

    /// Returns the terminal codes that erase the line above the cursor. `rows` is the number of rows in that line.
    package static func codesErasingLine(rows: Int) -> String { "\u{1b}[\(rows)A" + eraseBelow }

    private static let eraseBelow = "\u{1b}[0J"

    /// Removes each line that the prompt has erased with ``codesErasingLine(rows:)``.
    private static func withoutErasedLines(_ copied: String) -> String {
        var lines: [String] = []
        for line in copied.parts(between: "\n") {
            let erased = line.hasPart(eraseBelow) ? line.ranges(of: /\u{1b}\[\d+A\u{1b}\[0J/) : []
            lines.removeLast(min(erased.count, lines.count))
            lines.append(String(line[(erased.last?.upperBound ?? line.startIndex)...]))
        }
        return lines.joined(separator: "\n")
    }

    /// Removes the screen output of full-screen editors such as vi. An editor draws on the
    /// terminal's alternate screen, and `script` records that screen, too.
    private static func withoutEditorScreens(_ copied: String) -> String {
        guard copied.utf8.contains(27) else { return copied }
        let pieces = copied.split(separator: "\u{1b}[?1049h", omittingEmptySubsequences: false)
        let rest = pieces.dropFirst().map { piece in
            // Under tmux, the whole session is on the alternate screen. Therefore keep any part
            // that contains a shell prompt.
            guard let end = piece.firstRange(of: "\u{1b}[?1049l"),
                !piece[..<end.lowerBound].contains("[root@")
            else { return piece }
            return piece[end.upperBound...]
        }
        return (pieces.prefix(1) + rest).joined()
    }

    /// Applies the cursor movements in each command that the learner edited across several rows, so that only
    /// the final text remains. This works only if `script` has recorded the window's width.
    ///
    /// The learner may have resized the window later. All other lines are therefore left to
    /// `withoutWraps`, which does not need the width.
    private static func withEditsApplied(_ copied: String) -> String {
        guard let head = copied.prefix(1000).prefixMatch(of: /.*COLUMNS="([0-9]{2,3})"/),
            let width = Int(head.1), width >= narrowestWindow
        else { return copied }
        // Use the bracketed-paste codes to find the typed lines. Readline turns bracketed paste on
        // before each line, and off after the line.
        let begin = "\u{1b}[?2004h"
        let end = "\u{1b}[?2004l"
        return copied.parts(between: end).map { piece in
            guard let mark = piece.ranges(of: begin).last,
                ["\u{1b}[A", "\u{1b}M", "\u{1b}[H", "i-search)"].contains(where: {
                    piece[mark.upperBound...].contains($0)
                })
            else { return piece }
            let start =
                piece[..<mark.lowerBound].lastIndex(where: \.isNewline).map(piece.index(after:))
                ?? piece.startIndex
            return piece[..<start] + EditedRows(piece[start...], width: width).text
        }.joined(separator: end)
    }

    /// Removes the space and carriage return with which readline wraps a long command.
    private static func withoutWraps(_ copied: String) -> String {
        guard copied.utf8.contains(27) else { return copied }
        return copied.parts(between: "\n").map { line in
            let rows = line.parts(between: " \r")
            // Leave the line unchanged if a terminal code follows the carriage return. Readline
            // then erases the line, and does not wrap it.
            guard rows.count > 1, !rows[1].hasPrefix("\u{1b}") else { return line }
            let first = rows[0].withoutTerminalCodes
            let isTyped = Prompt.split(first) != nil || first.hasPrefix("> ")
            return isTyped && TextWidth.columns(first) >= narrowestWindow ? rows.joined() : line
        }.joined(separator: "\n")
    }
}

extension String {
    /// The text with each no-break space replaced by an ordinary space. Mail programs, word
    /// processors and web pages often turn spaces into no-break spaces.
    package var withPlainSpaces: String {
        // In UTF-8, each of the three no-break spaces below begins with one of these bytes.
        guard utf8.contains(where: { $0 == 0xC2 || $0 == 0xE2 }) else { return self }
        let noBreak: [Unicode.Scalar] = ["\u{A0}", "\u{2007}", "\u{202F}"]
        return String(UnicodeScalarView(unicodeScalars.map { noBreak.contains($0) ? " " : $0 }))
    }

    package var withoutBlankEnd: String {
        var text = self[...]
        while text.last == " " { text = text.dropLast() }
        return String(text)
    }
}
