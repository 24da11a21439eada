/// Splits an awk program into tokens.
///
/// The previous token decides whether `/` divides or begins a pattern.
struct AwkLexer {
    enum Token: Hashable, Sendable {
        case number(Double)
        case string(String)
        case pattern(String)
        case name(String)
        /// A name right before `(`: a call.
        case function(String)
        case keyword(String)
        case symbol(String)
        case newline
        case end
    }

    static let keywords: Set<String> = [
        "BEGIN", "END", "if", "else", "while", "for", "do", "in", "print", "printf", "next",
        "exit", "break", "continue", "delete", "getline", "function", "func", "return",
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

    /// After a value a slash divides.
    private var beginsPattern: Bool {
        switch tokens.last {
        case .number, .string, .name, .pattern: false
        case .symbol(let text): ![")", "]", "$", "++", "--"].contains(text)
        default: true
        }
    }

    private mutating func number() {
        let start = index
        while index < bytes.count, bytes[index].isDigit || bytes[index] == UInt8(ascii: ".") {
            index += 1
        }
        if index < bytes.count, bytes[index].lowered == UInt8(ascii: "e"), isDigit(index + 1) {
            index += 1
            while isDigit(index) { index += 1 }
        }
        tokens.append(.number(Double(text(bytes[start..<index])) ?? 0))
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
        for symbol in Self.symbols where bytes[index...].starts(with: symbol.utf8) {
            index += symbol.utf8.count
            tokens.append(.symbol(symbol))
            return
        }
        throw AppletFailure("cmd. line:1: Unexpected token")
    }

    /// A text in quotation marks or a pattern between slashes, without these.
    private mutating func quoted(
        until end: UInt8, isString: Bool
    ) throws(AppletFailure) -> String {
        index += 1
        var result: [UInt8] = []
        while index < bytes.count, bytes[index] != end, bytes[index] != .newline {
            if bytes[index] == .backslash, index + 1 < bytes.count {
                index += 1
                let escaped = Self.escapes[bytes[index]]
                if bytes[index] == end {
                    result.append(end)
                } else if let escaped, isString || escaped != .backslash {
                    result.append(escaped)
                } else {
                    result += [.backslash, bytes[index]]
                }
            } else {
                result.append(bytes[index])
            }
            index += 1
        }
        guard index < bytes.count, bytes[index] == end else {
            throw AppletFailure("cmd. line:1: Unexpected end of string")
        }
        index += 1
        return text(result)
    }

    private static let escapes: [UInt8: UInt8] = [
        UInt8(ascii: "n"): .newline, UInt8(ascii: "t"): .tab, UInt8(ascii: "r"): .carriageReturn,
        .backslash: .backslash, UInt8(ascii: "/"): UInt8(ascii: "/"), .doubleQuote: .doubleQuote,
    ]
}
