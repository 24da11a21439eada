/// A key press in a full-screen program.
package enum Key: Hashable, Sendable {
    case character(Character)
    /// Ctrl and a letter: `.control("x")`.
    case control(Character)
    case enter, tab, backspace, delete, escape
    case up, down, left, right, home, end, pageUp, pageDown
    /// The lines of a text that the terminal has marked as pasted.
    case paste([[Character]])

    /// Removes and returns the key at the start of `bytes`.
    ///
    /// Returns nil if the key's sequence is incomplete. `isWhole` means that no more bytes follow,
    /// so that a lone escape byte is the key Esc.
    package static func take(from bytes: inout [UInt8], isWhole: Bool) -> Key? {
        guard let first = bytes.first else { return nil }
        switch first {
        case 27: return takeSequence(from: &bytes, isWhole: isWhole)
        case 13, 10:
            bytes.removeFirst()
            return .enter
        case 9:
            bytes.removeFirst()
            return .tab
        case 8, 127:
            bytes.removeFirst()
            return .backspace
        case 0..<32:
            bytes.removeFirst()
            // Ctrl-A to Ctrl-Z are 1 to 26. The other codes are Ctrl plus a symbol, such as Ctrl-].
            return .control(Character(Unicode.Scalar(first + (first < 27 && first > 0 ? 96 : 64))))
        default: return takeCharacter(from: &bytes, isWhole: isWhole)
        }
    }

    /// Converts text from a pipe or a register to keys. In such text, Esc never starts an escape sequence.
    package static func all(in text: String) -> [Key] {
        text.compactMap { character in
            var bytes = [character.asciiValue ?? 0]
            return character.isASCII ? take(from: &bytes, isWhole: true) : .character(character)
        }
    }

    /// The character that the key types; nil if it types none.
    package var character: Character? {
        if case .character(let character) = self { character } else { nil }
    }

    private static func takeCharacter(from bytes: inout [UInt8], isWhole: Bool) -> Key? {
        let first = bytes[0]
        let length = first < 0xc0 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4
        guard bytes.count >= length || isWhole else { return nil }
        let text = String(decoding: bytes.prefix(length), as: UTF8.self)
        bytes.removeFirst(min(length, bytes.count))
        return .character(text.first ?? " ")
    }

    /// Escape sequences of the usual terminals. Source: xterm's control sequences, "PC-Style Function
    /// Keys" and "VT220-Style Function Keys".
    private static let sequences: [String: Key] = [
        "[A": .up, "[B": .down, "[C": .right, "[D": .left, "[H": .home, "[F": .end,
        "OA": .up, "OB": .down, "OC": .right, "OD": .left, "OH": .home, "OF": .end,
        "[1~": .home, "[3~": .delete, "[4~": .end, "[5~": .pageUp, "[6~": .pageDown,
        "[7~": .home, "[8~": .end,
    ]

    private static func takePaste(from bytes: inout [UInt8], isWhole: Bool) -> Key? {
        let mark = Array("\u{1b}[201~".utf8)
        guard let end = bytes.firstRange(of: mark) ?? (isWhole ? bytes.count..<bytes.count : nil)
        else { return nil }
        let text = String(decoding: bytes[mark.count..<end.lowerBound], as: UTF8.self)
        bytes.removeSubrange(..<end.upperBound)
        return .paste(
            text.split(omittingEmptySubsequences: false) { ["\r", "\n", "\r\n"].contains($0) }.map(
                Array.init))
    }

    private static func takeSequence(from bytes: inout [UInt8], isWhole: Bool) -> Key? {
        guard bytes.count > 1 else {
            guard isWhole else { return nil }
            bytes = []
            return .escape
        }
        guard bytes[1] == UInt8(ascii: "[") || bytes[1] == UInt8(ascii: "O") else {
            bytes.removeFirst()
            return .escape
        }
        guard let end = bytes.indices.dropFirst(2).first(where: { (64...126).contains(bytes[$0]) })
        else {
            guard isWhole else { return nil }
            bytes = []
            return .escape
        }
        let name = String(decoding: bytes[1...end], as: UTF8.self)
        if name == "[200~" { return takePaste(from: &bytes, isWhole: isWhole) }
        bytes.removeSubrange(...end)
        // Treat an unknown key as Esc, which does nothing.
        return sequences[name] ?? .escape
    }
}
