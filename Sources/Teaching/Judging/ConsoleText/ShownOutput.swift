import Encoding
import Labs
import Phrases
import Transcript

/// The output of one command, as it appears in the text that a learner has copied from a terminal.
struct ShownOutput {
    /// A line of a program's output, with its number in the file.
    struct Row {
        let number: Int
        let text: String
        /// Whether this row may be the rest of a long Kubarium message that wrapped at the end of the previous row.
        let mayContinueOwnLine: Bool
    }

    /// The command as it was typed.
    let input: String
    /// All lines below the command, except Kubarium's messages at the end. For an editor, this is the saved file.
    let lines: [String]
    /// The lines that programs have printed, without Kubarium's messages and without `^C`.
    let rows: [Row]
    /// The number of the line that follows `lines` in the file.
    let end: Int
    /// The number of rows that were shown before the learner pressed Ctrl-C; nil if the command ended by itself.
    let linesBeforeInterrupt: Int?

    init(of command: Transcript.Command) {
        var lines = command.output
        // The transcript parser reads a last line such as `[1]` as an exit code. In a learner's
        // text that line is ordinary output, so put it back.
        if let code = command.exitCode { lines.append("[\(code)]") }
        while let last = lines.last, last.allSatisfy(\.isWhitespace) || ConsoleText.isOwn(last) {
            lines.removeLast()
        }
        let top = command.line + command.input.count
        var rows = lines.indices.map { index in
            let above = index > 0 ? lines[index - 1] : ""
            return Row(
                number: top + index, text: Self.normalized(lines[index]),
                mayContinueOwnLine: ConsoleText.isOwn(above)
                    && TextWidth.columns(above) >= CopiedText.narrowestWindow)
        }.filter { Self.isCompared($0.text) }
        // Readline sometimes prints an empty line above `^C`.
        while rows.last?.text.isEmpty == true { rows.removeLast() }
        input = command.input.joined(separator: "\n")
        self.lines = lines
        self.rows = rows
        end = top + lines.count
        linesBeforeInterrupt = lines.last?.withoutBlankEnd == "^C" ? rows.count : nil
    }

    /// Cleans a replay's output in the same way as `rows`, so that the two can be compared.
    func comparable(_ output: [String]) -> [String] {
        Array(
            output.map(Self.normalized).filter(Self.isCompared).prefix(linesBeforeInterrupt ?? .max)
        ).droppingEmptyEnd
    }

    private static func isCompared(_ line: String) -> Bool {
        !ConsoleText.isOwn(line) && line != "^C"
    }

    /// Expands the tabs in `line`, and removes trailing spaces. Terminals do both when text is
    /// copied. No-break spaces count as spaces.
    private static func normalized(_ line: String) -> String {
        let line = line.withPlainSpaces
        guard line.utf8.contains(9) else { return line.withoutBlankEnd }
        var expanded = ""
        var column = 0
        for character in line {
            let width = character == "\t" ? 8 - column % 8 : character.columns
            expanded += character == "\t" ? String(repeating: " ", count: width) : String(character)
            column += width
        }
        return expanded.withoutBlankEnd
    }

    /// Returns `rows` after joining the rows that were wrapped by a window of `width` columns.
    ///
    /// A short row may have been wrapped too, because copying removes trailing spaces. Rows are
    /// therefore joined if the result is a line that a replay has printed.
    ///
    /// - Parameter widest: The width of the widest line that a replay has printed.
    /// - Parameter isExpected: Returns whether a replay has printed a line, ignoring its numbers.
    func rows(joinedAt width: Int, widest: Int, isExpected: (String) -> Bool) -> [Row] {
        // Allow 8 extra columns, because an age or a time may be wider in the learner's line than
        // in the replay's line.
        guard width >= CopiedText.narrowestWindow, widest + 8 > width else { return rows }
        var joined: [Row] = []
        var rest = rows[...]
        while let first = rest.first {
            let pieces = rest.prefix(widest / width + 2).map(\.text)
            // Count the leading rows that fill the window and so continue in the next row. An empty
            // row is never a continuation.
            let fullCount = zip(pieces, pieces.dropFirst()).prefix {
                TextWidth.columns($0) >= width - 1 && !$1.isEmpty
            }.count
            let count =
                (1...pieces.count).first { isExpected(Self.join(pieces.prefix($0), at: width)) }
                ?? (widest > width ? fullCount + 1 : 1)
            let longer =
                fullCount >= count ? Self.join(pieces.prefix(fullCount + 1), at: width) : nil
            let taken = longer.map(isExpected) == true ? fullCount + 1 : count
            joined.append(
                Row(
                    number: first.number, text: Self.join(pieces.prefix(taken), at: width),
                    mayContinueOwnLine: first.mayContinueOwnLine))
            rest = rest.dropFirst(taken)
        }
        return joined
    }

    private static func join(_ pieces: ArraySlice<String>, at width: Int) -> String {
        var line = pieces.first ?? ""
        for (above, piece) in zip(pieces, pieces.dropFirst()) {
            let gap = max(0, width - TextWidth.columns(above))
            // If the next character is two columns wide, it did not fit, so the last column was
            // empty rather than a space.
            let isUnfilled = gap == 1 && piece.first?.columns == 2
            line += String(repeating: " ", count: isUnfilled ? 0 : gap) + piece
        }
        return line
    }
}
