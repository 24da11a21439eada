/// A position in a text, for hand-written parsers of small languages.
package struct TextCursor {
    private let bytes: [UInt8]
    /// The offset in bytes from the start of the text.
    package private(set) var position = 0
    /// The line of `position`, from 1.
    package private(set) var line = 1

    /// A cursor at the start of `text`.
    package init(_ text: String) { bytes = Array(text.utf8) }

    /// Whether all of the text is read.
    package var isAtEnd: Bool { position >= bytes.count }

    /// The byte `offset` positions ahead, as a character. Returns NUL past the end, and `_` for a non-ASCII byte.
    package func peek(_ offset: Int = 0) -> Character {
        guard position + offset < bytes.count else { return "\0" }
        return bytes[position + offset] < 128
            ? Character(Unicode.Scalar(bytes[position + offset])) : "_"
    }

    /// Whether `text` comes next.
    package func sees(_ text: String) -> Bool { bytes[position...].starts(with: text.utf8) }

    /// Advances by `count` bytes, but not past the end.
    package mutating func advance(_ count: Int = 1) {
        for _ in 0..<min(count, bytes.count - position) {
            if bytes[position] == 10 { line += 1 }
            position += 1
        }
    }

    /// Reads `text` if it comes next.
    package mutating func take(_ text: String) -> Bool {
        guard sees(text) else { return false }
        advance(text.utf8.count)
        return true
    }

    /// Reads characters as long as `isPart` holds.
    @discardableResult
    package mutating func take(while isPart: (Character) -> Bool) -> String {
        let start = position
        while !isAtEnd, isPart(peek()) { advance() }
        return text(from: start)
    }

    /// Reads up to the next `end`, without consuming `end`. If `end` does not occur, reads the rest of the text.
    @discardableResult
    package mutating func take(upTo end: String) -> String {
        let start = position
        while !isAtEnd, !sees(end) { advance() }
        return text(from: start)
    }

    /// Reads letters, digits and underscores.
    package mutating func name() -> String { take { $0.isLetter || $0.isNumber || $0 == "_" } }

    /// Reads `word` if it comes next as a whole name.
    package mutating func take(word: String) -> Bool {
        var ahead = self
        return ahead.name() == word && take(word)
    }

    /// Reads blanks and line ends.
    package mutating func skipSpace() { take(while: \.isWhitespace) }

    /// Reads the quoted string that starts here; nil if it is not terminated.
    package mutating func quoted(hasEscapes: Bool = true) -> String? {
        var text = ""
        let quote = peek()
        advance()
        while !isAtEnd {
            text += take { $0 != quote && !(hasEscapes && $0 == "\\") }
            if take(String(quote)) { return text }
            text += escape()
        }
        return nil
    }

    /// Reads a backslash and what it escapes, such as `\n` or `\u00e9`.
    package mutating func escape() -> String {
        advance()
        let letter = peek()
        let start = position
        advance(letter == "u" ? 5 : 1)
        if letter == "u" {
            return UInt32(text(from: start + 1), radix: 16).flatMap(Unicode.Scalar.init).map(
                String.init) ?? "\u{FFFD}"
        }
        return ["n": "\n", "t": "\t", "r": "\r"][letter] ?? text(from: start)
    }

    /// The text that was read since the position `start`.
    package func text(from start: Int) -> String {
        String(decoding: bytes[start..<position], as: UTF8.self)
    }
}
