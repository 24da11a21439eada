/// Splits an awk program into tokens.
///
/// The previous token decides whether `/` divides or begins a pattern.
struct AwkLexer {
    enum Token: Hashable, Sendable {
        case number(Double)
        case string(String)
        case pattern(String)
        case name(String)
        /// A name directly followed by `(`: a function call.
        case function(String)
        case keyword(String)
        case symbol(String)
        case newline
        case end
    }

    static let keywords: Set<String> = [
        "BEGIN", "END", "if", "else", "while", "for", "do", "in", "print", "printf", "next",
        "exit", "break", "continue", "delete", "getline", "function", "func", "return", "nextfile",
        "switch", "BEGINFILE", "ENDFILE",
    ]
    private static let symbols = [
        "**=", "&&", "||", "==", "!=", "<=", ">=", ">>", "++", "--", "+=", "-=", "*=", "/=", "%=",
        "^=", "**", "!~", "{", "}", "(", ")", "[", "]", ";", ",", "+", "-", "*", "/", "%", "^", "!",
        ">", "<", "|", "?", ":", "~", "$", "=",
    ]

    private let bytes: [UInt8]
    private var index = 0
    private var tokens: [Token] = []

    static func tokens(of program: String) throws(AppletFailure) -> [Token] {
        var lexer = AwkLexer(bytes: program.bytes)
        while try lexer.next() {}
        return lexer.tokens + [.end]
    }

    private init(bytes: [UInt8]) { self.bytes = bytes }

    private mutating func next() throws(AppletFailure) -> Bool {
        while index < bytes.count, bytes[index].isBlank || bytes[index] == .carriageReturn {
            index += 1
        }
        guard index < bytes.count else { return false }
        let byte = bytes[index]
        switch byte {
        case .newline:
            tokens.append(.newline)
            index += 1
        case .backslash where index + 1 < bytes.count && bytes[index + 1] == .newline: index += 2
        case UInt8(ascii: "#"): while index < bytes.count, bytes[index] != .newline { index += 1 }
        case .doubleQuote: tokens.append(.string(try quoted(until: .doubleQuote, isString: true)))
        case UInt8(ascii: "/") where beginsPattern:
            tokens.append(.pattern(try quoted(until: byte, isString: false)))
        case _ where byte.isDigit || (byte == UInt8(ascii: ".") && isDigit(index + 1)): number()
        case _ where byte.isNameStart: word()
        default: try symbol()
        }
        return true
    }

    private func isDigit(_ place: Int) -> Bool { place < bytes.count && bytes[place].isDigit }

    /// Whether `letter` is at `place`, ignoring case. In most cases, this saves the cost of compiling a `Regex`.
    private func isLetter(_ letter: Unicode.Scalar, at place: Int) -> Bool {
        place < bytes.count && bytes[place] | 32 == UInt8(ascii: letter)
    }

    /// Whether a slash begins a pattern here. After a value, it is the division operator.
    private var beginsPattern: Bool {
        switch tokens.last {
        case .number, .string, .name, .pattern: false
        case .symbol(let text): ![")", "]", "$", "++", "--"].contains(text)
        default: true
        }
    }

    private mutating func number() {
        let start = index
        if isLetter("x", at: index + 1),
            let hex = text(bytes[index...].prefix(18)).prefixMatch(of: /0[xX][0-9a-fA-F]+/)
        {
            index += hex.0.count
        }
        while index < bytes.count, bytes[index].isDigit || bytes[index] == UInt8(ascii: ".") {
            index += 1
        }
        if isLetter("e", at: index) {
            index +=
                text(bytes[index...].prefix(6)).prefixMatch(of: /[eE][-+]?[0-9]+/)?.0.count ?? 0
        }
        let digits = text(bytes[start..<index])
        // In program text, gawk reads a number with a leading zero as octal.
        tokens.append(
            .number(
                (digits.hasPrefix("0") ? Int(digits, radix: 8).map(Double.init) : nil) ?? Double(
                    digits) ?? 0))
    }

    private mutating func word() {
        let start = index
        while index < bytes.count, bytes[index].isNamePart { index += 1 }
        let name = text(bytes[start..<index])
        if Self.keywords.contains(name) {
            tokens.append(.keyword(name))
        } else if index < bytes.count, bytes[index] == UInt8(ascii: "(") {
            tokens.append(.function(name))
        } else {
            tokens.append(.name(name))
        }
    }

    private mutating func symbol() throws(AppletFailure) {
        for symbol in Self.symbols
        where symbol.utf8.first == bytes[index] && bytes[index...].starts(with: symbol.utf8) {
            index += symbol.utf8.count
            tokens.append(.symbol(symbol))
            return
        }
        throw bytes[index] == UInt8(ascii: "@")
            ? .unsupported("@ in a program") : AppletFailure("cmd. line:1: Unexpected token")
    }

    /// Reads a quoted string or a pattern between slashes, and returns it without the delimiters.
    private mutating func quoted(
        until end: UInt8, isString: Bool
    ) throws(AppletFailure) -> String {
        index += 1
        let start = index
        while index < bytes.count, bytes[index] != end, bytes[index] != .newline {
            let members =
                isString || bytes[index] != UInt8(ascii: "[")
                ? nil
                : text(bytes[index...].prefix(500)).prefixMatch(
                    of: /\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\n])*\]/)
            index += members?.0.utf8.count ?? (bytes[index] == .backslash ? 2 : 1)
        }
        guard index < bytes.count, bytes[index] == end else {
            throw AppletFailure("cmd. line:1: Unexpected end of string")
        }
        index += 1
        return isString
            ? Self.unescaped(text(bytes[start..<index - 1])) : text(bytes[start..<index - 1])
    }

    /// Decodes the escapes of a string. An unknown escape loses its backslash, as in gawk.
    static func unescaped(_ source: String) -> String {
        guard source.utf8.contains(.backslash) else { return source }
        return text(
            Escapes.decode(
                source.replacing(/\\(.)/) { "\\\"abfnrtvx01234567".contains($0.1) ? $0.0 : $0.1 }
                    .bytes, style: .ansi
            ).bytes)
    }
}
