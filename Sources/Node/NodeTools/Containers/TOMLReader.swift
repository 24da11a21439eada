import Encoding

/// Checks the syntax of a TOML text, and collects its assignments.
///
/// Source: TOML 1.0, https://toml.io/en/v1.0.0.
struct TOMLReader {
    /// The first mistake in the text.
    struct ParseError: Error {
        let line: Int
        let reason: String
    }

    /// The deepest nesting of arrays and inline tables.
    private static let mostLevels = 32

    private var cursor: TextCursor
    /// The keys of the current table, beginning with the outermost key.
    private var table: [String] = []
    /// The full names of the tables and values so far.
    private var defined: Set<[String]> = []

    private init(_ text: String) { cursor = TextCursor(text) }

    /// Returns the unparsed values, keyed by the last part of their keys. Table names are ignored.
    static func assignments(in text: String) throws(ParseError) -> [String: String] {
        var reader = TOMLReader(text)
        return try reader.lines()
    }

    private mutating func lines() throws(ParseError) -> [String: String] {
        var assignments: [String: String] = [:]
        skipComments()
        while !cursor.isAtEnd {
            if cursor.take("[") {
                try header()
            } else {
                let name = try key(before: "=")
                try define(table + name)
                assignments[name[name.count - 1]] = try value(level: 0)
            }
            skipBlanks()
            guard cursor.isAtEnd || cursor.sees("#") || cursor.peek().isNewline else {
                throw mistake("expected the end of the line")
            }
            skipComments()
        }
        return assignments
    }

    private mutating func header() throws(ParseError) {
        let isArray = cursor.take("[")
        let name = try key(before: isArray ? "]]" : "]")
        // Each element of an array of tables has keys of its own.
        if isArray { defined = defined.filter { !$0.starts(with: name) } }
        try define(name)
        table = name
    }

    private mutating func define(_ name: [String]) throws(ParseError) {
        guard defined.insert(name).inserted else {
            throw mistake("\(name.joined(separator: ".")) is already defined")
        }
    }

    /// Reads a key such as `plugins."io.containerd.grpc.v1.cri".cni`, and then the delimiter `sign`.
    private mutating func key(before sign: String) throws(ParseError) -> [String] {
        var parts: [String] = []
        repeat {
            skipBlanks()
            let part =
                try string() ?? cursor.take { $0.isLetter || $0.isNumber || "_-".contains($0) }
            guard !part.isEmpty else { throw mistake("expected a key") }
            parts.append(part)
            skipBlanks()
        } while cursor.take(".")
        guard cursor.take(sign) else { throw mistake("expected \(sign) after the key") }
        return parts
    }

    private mutating func value(level: Int) throws(ParseError) -> String {
        guard level < Self.mostLevels else { throw mistake("the value is nested too deeply") }
        skipBlanks()
        let start = cursor.position
        if cursor.take("[") {
            try elements(until: "]", haveKeys: false, level: level)
        } else if cursor.take("{") {
            try elements(until: "}", haveKeys: true, level: level)
        } else if try string() == nil {
            let word = cursor.take { $0.isLetter || $0.isNumber || "_+-.:".contains($0) }
            let isNumber = Double(word.filter { $0 != "_" }) != nil || word.hasPrefix("0o")
            guard isNumber || word == "true" || word == "false" else {
                throw mistake("expected a value; a text needs quotes")
            }
        }
        return cursor.text(from: start)
    }

    private mutating func elements(until end: String, haveKeys: Bool, level: Int) throws(ParseError)
    {
        skipComments()
        while !cursor.take(end) {
            if haveKeys { _ = try key(before: "=") }
            _ = try value(level: level + 1)
            skipComments()
            guard cursor.take(",") || cursor.sees(end) else {
                throw mistake("expected , or \(end)")
            }
            skipComments()
        }
    }

    /// Reads a string in any kind of quotes. Returns nil if no quote comes next.
    private mutating func string() throws(ParseError) -> String? {
        let unfinished = mistake("the string does not end")
        for quotes in ["\"\"\"", "'''"] where cursor.take(quotes) {
            let text = cursor.take(upTo: quotes)
            guard cursor.take(quotes) else { throw unfinished }
            return text
        }
        guard cursor.sees("\"") || cursor.sees("'") else { return nil }
        guard let text = cursor.quoted(hasEscapes: cursor.sees("\"")),
            cursor.line == unfinished.line
        else { throw unfinished }
        return text
    }

    private mutating func skipBlanks() { cursor.take { $0 == " " || $0 == "\t" } }

    /// Skips comments, blanks and line ends.
    private mutating func skipComments() {
        cursor.skipSpace()
        while cursor.take("#") {
            cursor.take(upTo: "\n")
            cursor.skipSpace()
        }
    }

    private func mistake(_ reason: String) -> ParseError {
        ParseError(line: cursor.line, reason: reason)
    }
}
