import Encoding
import Transcript

extension String {
    /// The text as a screen would show it: without colours, and without erased or overwritten text.
    ///
    /// Copied screens contain terminal control codes. A recording made by `script` contains every
    /// keystroke, such as `kubectl exxc`, some backspaces, and then `ec`.
    package var withoutTerminalCodes: String {
        guard utf8.contains(where: { $0 == 27 || $0 == 13 || $0 == 8 || $0 == 7 }) else {
            return self
        }
        var screen = ScreenLine()
        var text = ""
        var scalars = unicodeScalars[...]
        while let scalar = scalars.popFirst() {
            if scalar == "\n" {
                text += screen.take() + "\n"
            } else if scalar == "\u{1b}" {
                screen.obey(Self.takeSequence(&scalars))
            } else {
                screen.put(scalar)
            }
        }
        return text + screen.take()
    }

    /// Consumes an escape sequence. Returns its final letter and first number if it is a CSI sequence.
    private static func takeSequence(
        _ scalars: inout Substring.UnicodeScalarView
    ) -> (letter: Unicode.Scalar, number: Int?)? {
        guard let kind = scalars.popFirst() else { return nil }
        switch kind {
        case "[":
            var digits = ""
            while let scalar = scalars.popFirst() {
                if (0x40...0x7e).contains(scalar.value) {
                    return (scalar, Int(digits.prefix { $0.isNumber }))
                }
                digits.unicodeScalars.append(scalar)
            }
        case "]":
            // Skip a window title, which ends with a bell or an escape sequence.
            while let scalar = scalars.popFirst(), scalar != "\u{7}" {
                if scalar == "\u{1b}" {
                    scalars = scalars.dropFirst()
                    break
                }
            }
        case "(", ")": scalars = scalars.dropFirst()
        default: break
        }
        return nil
    }
}

/// One line of a screen while it is written.
private struct ScreenLine {
    /// A wide character is followed by an empty cell.
    private var cells: [String] = []
    private var cursor = 0
    /// The limit for a cursor movement, in columns. A larger number in an escape sequence is reduced to this limit.
    private static let mostColumns = 10_000

    mutating func put(_ scalar: Unicode.Scalar) {
        switch scalar.value {
        case 8: cursor = max(0, cursor - 1)
        case 13: cursor = 0
        case 0..<9, 10..<32, 127: break
        default: write(scalar)
        }
    }

    private mutating func write(_ scalar: Unicode.Scalar) {
        let text = String(Character(scalar))
        let isJoined = scalar.properties.generalCategory == .nonspacingMark || scalar == "\u{200d}"
        if isJoined, cursor > 0, cursor <= cells.count {
            cells[cursor - 1] += text
            return
        }
        let width = max(1, text.first?.columns ?? 1)
        while cells.count < cursor + width { cells.append(" ") }
        cells[cursor] = text
        if width == 2 { cells[cursor + 1] = "" }
        cursor += width
    }

    mutating func obey(_ sequence: (letter: Unicode.Scalar, number: Int?)?) {
        guard let (letter, number) = sequence else { return }
        let count = min(max(1, number ?? 1), Self.mostColumns)
        switch letter {
        case "K":
            if number == 1 || number == 2 {
                for index in cells.indices.prefix(number == 2 ? cells.count : cursor + 1) {
                    cells[index] = " "
                }
            }
            if number != 1, cursor < cells.count { cells.removeSubrange(cursor...) }
        case "P":
            if cursor < cells.count {
                cells.removeSubrange(cursor..<min(cells.count, cursor + count))
            }
        case "@":
            if cursor < cells.count {
                cells.insert(contentsOf: Array(repeating: " ", count: count), at: cursor)
            }
        case "C": cursor += count
        case "D": cursor = max(0, cursor - count)
        case "G": cursor = count - 1
        default: break
        }
    }

    /// Returns the current line, and starts a new one.
    mutating func take() -> String {
        defer {
            cells = []
            cursor = 0
        }
        return cells.joined()
    }
}
