import API
import Encoding

/// Reads the tokens of queries and of scraped lines. Reading a token also skips the whitespace after it.
struct Scanner {
    private var rest: ArraySlice<UInt8>

    init(_ bytes: ArraySlice<UInt8>) {
        rest = bytes
        skip(0)
    }

    var isAtEnd: Bool { rest.isEmpty }
    var position: Int { rest.startIndex }
    var isAtNumber: Bool { rest.first.map { (48...57).contains($0) || $0 == 46 } == true }

    func failure(_ text: String, at position: Int? = nil) -> QueryError {
        QueryError("1:\((position ?? self.position) + 1): parse error: \(text)")
    }

    /// An error about the next token. `place` describes the context.
    func unexpected(_ place: String = "") -> QueryError {
        var ahead = self
        let word =
            ahead.name().map { "identifier \"\($0)\"" }
            ?? String(decoding: rest.prefix(4), as: UTF8.self).first.map {
                GoText.quoted(String($0))
            }
        return failure("unexpected \(word ?? "end of input")\(place.isEmpty ? "" : " ")\(place)")
    }

    private mutating func skip(_ count: Int) {
        rest = rest.dropFirst(count).drop { $0 <= 32 }
        while rest.first == UInt8(ascii: "#") { rest = rest.drop { $0 != 10 }.drop { $0 <= 32 } }
    }

    mutating func take(while isPart: (UInt8) -> Bool) -> String {
        let word = rest.prefix(while: isPart)
        skip(word.count)
        return String(decoding: word, as: UTF8.self)
    }

    /// Consumes a symbol, or a case-insensitive keyword that is not the start of a longer name.
    mutating func take(_ word: String) -> Bool {
        let isNext =
            word.first?.isLetter == true
            ? rest.prefix(while: Self.isInName).elementsEqual(word.utf8) { $0 | 32 == $1 | 32 }
            : rest.starts(with: word.utf8)
        if isNext { skip(word.count) }
        return isNext
    }

    mutating func take(oneOf words: [String]) -> String? { words.first { take($0) } }

    static func isInName(_ byte: UInt8) -> Bool {
        (97...122).contains(byte | 32) || (48...58).contains(byte) || byte == 95
    }

    mutating func name() -> String? {
        rest.first.map(Self.isInName) == true && !isAtNumber ? take(while: Self.isInName) : nil
    }

    /// A number or a duration, as it is written.
    mutating func numeral() -> String {
        var previous: UInt8 = 0
        return take { byte in
            defer { previous = byte }
            return Self.isInName(byte) && byte != UInt8(ascii: ":") || byte == UInt8(ascii: ".")
                || "+-".utf8.contains(byte) && "eE".utf8.contains(previous)
        }
    }

    mutating func string() throws(QueryError) -> String? {
        guard let quote = rest.first, "\"'`".utf8.contains(quote) else { return nil }
        var bytes = [UInt8]()
        var ahead = rest.dropFirst()
        while var byte = ahead.popFirst() {
            if byte == quote {
                skip(ahead.startIndex - position)
                return String(decoding: bytes, as: UTF8.self)
            }
            if byte == UInt8(ascii: "\\"), quote != UInt8(ascii: "`"), let next = ahead.popFirst() {
                byte = next == UInt8(ascii: "n") ? 10 : next
            }
            bytes.append(byte)
        }
        throw failure("unterminated quoted string")
    }

    /// Parses matchers such as `{job="web", code=~"5.."}`. The result is empty if no brace follows.
    mutating func matchers() throws(QueryError) -> [Matcher] {
        guard take("{") else { return [] }
        var matchers: [Matcher] = []
        while !take("}") {
            guard let name = name() else { throw unexpected("inside braces") }
            guard let symbol = take(oneOf: ["=~", "=", "!=", "!~"]) else {
                throw unexpected("in label matching, expected label matching operator")
            }
            guard let value = try string() else {
                throw unexpected("in label matching, expected string")
            }
            do {
                matchers.append(
                    Matcher(
                        name: name, value: value,
                        pattern: symbol.hasSuffix("~") ? try LinearPattern(whole: value) : nil,
                        isNegated: symbol.hasPrefix("!")))
            } catch { throw failure("\(error)") }
            guard take(",") || rest.first == UInt8(ascii: "}") else {
                throw unexpected("inside braces")
            }
        }
        return matchers
    }
}
