import Encoding

/// One statement as words, strings and signs, and its translation for SQLite.
///
/// Differs: MySQL and PostgreSQL run their statements on SQLite, which does not enforce the types of
/// columns. A statement can use only one database, and there are no procedures, triggers or date arithmetic.
struct SQLStatement {
    struct Token {
        /// Without its quotes.
        var text: String
        var quote: Character?
        var followsSpace = true

        /// In capitals; empty for what was quoted.
        var keyword: String { quote == nil ? text.uppercased() : "" }

        var sql: String {
            (followsSpace ? " " : "")
                + (quote.map { "\($0)\(text.replacing("\($0)", with: "\($0)\($0)"))\($0)" } ?? text)
        }
    }

    var tokens: [Token] = []
    /// As it was typed, without the `;`.
    var source = ""

    var keywords: [String] { tokens.map(\.keyword) }

    /// The statements of `text` that end with `;`, and the unfinished rest.
    static func split(_ text: String, _ dialect: SQLDialect) -> (
        statements: [SQLStatement], rest: String
    ) {
        var (cursor, statements, tokens, start, end) = (
            TextCursor(text), [SQLStatement](), [Token](), 0, 0
        )
        while true {
            cursor.skipSpace()
            if cursor.isAtEnd {
                return (statements, tokens.isEmpty ? "" : cursor.text(from: start))
            }
            if cursor.take("--") || dialect == .mySQL && cursor.take("#") {
                cursor.take(upTo: "\n")
            } else if cursor.take("/*") {
                cursor.take(upTo: "*/")
                if !cursor.take("*/") { return (statements, cursor.text(from: start)) }
            } else if cursor.sees(";") {
                if !tokens.isEmpty {
                    statements.append(
                        SQLStatement(tokens: tokens, source: cursor.text(from: start)))
                }
                cursor.advance()
                (tokens, start) = ([], cursor.position)
            } else {
                let followsSpace = cursor.position > end
                tokens.append(token(&cursor, dialect))
                (tokens[tokens.count - 1].followsSpace, end) = (followsSpace, cursor.position)
            }
        }
    }

    private static func token(_ cursor: inout TextCursor, _ dialect: SQLDialect) -> Token {
        let first = cursor.peek()
        if "'\"`".contains(first) {
            var pieces: [String] = []
            while cursor.peek() == first {
                pieces.append(cursor.quoted(hasEscapes: dialect == .mySQL) ?? "")
            }
            return Token(
                text: pieces.joined(separator: String(first)),
                quote: dialect == .mySQL && first == "\"" ? "'" : first)
        }
        for sign in ["::", "@@"] where cursor.take(sign) { return Token(text: sign) }
        let name = cursor.name()
        if name.isEmpty { cursor.advance() }
        return Token(
            text: name.isEmpty ? String(first) : dialect == .postgres ? name.lowercased() : name)
    }

    /// Whether it begins with these keywords.
    func begins(_ words: String) -> Bool {
        let words = words.split(separator: " ").map(String.init)
        return tokens.prefix(words.count).map(\.keyword) == words
    }

    /// The name that follows `keyword`, past `IF NOT EXISTS`.
    func name(after keyword: String) -> String? {
        tokens.drop { $0.keyword != keyword }.dropFirst().first {
            !["IF", "NOT", "EXISTS"].contains($0.keyword)
        }?.text
    }

    /// Removes the `NAME.` before tables for each of `databases`, and returns the names that it found.
    mutating func removeQualifiers(_ databases: [String]) -> Set<String> {
        var found: Set<String> = []
        for index in tokens.indices.dropFirst().dropLast(2).reversed()
        where index + 2 < tokens.count && tokens[index + 1].text == "." {
            let before = [
                "FROM", "JOIN", "INTO", "UPDATE", "TABLE", "EXISTS", "DESCRIBE", "DESC",
                "REFERENCES", "TRUNCATE",
            ]
            guard before.contains(tokens[index - 1].keyword), databases.contains(tokens[index].text)
            else { continue }
            found.insert(tokens[index].text)
            tokens.removeSubrange(index...index + 1)
            tokens[index].followsSpace = true
        }
        return found
    }

    /// The same statement in SQLite's dialect.
    var translated: String {
        var statement = self
        statement.replace([
            "TRUNCATE TABLE": "DELETE FROM", "TRUNCATE": "DELETE FROM",
            "INSERT IGNORE": "INSERT OR IGNORE", "ILIKE": "LIKE", ":: ?": "", "FOR UPDATE": "",
            "FROM DUAL": "", "ON DUPLICATE KEY UPDATE": "ON CONFLICT DO UPDATE SET",
            "CURRENT_USER ( )": "user()", "CURRENT_USER": "user()", "@@ ?": "variable('?')",
        ])
        if begins("CREATE TABLE") || begins("ALTER TABLE") {
            // Only a primary key of the type INTEGER counts up by itself.
            statement.replace([
                "INT ( ? )": "integer", "INT": "integer", "BIGINT": "integer", "SERIAL": "integer",
                "BIGSERIAL": "integer", "UNSIGNED": "", "AUTO_INCREMENT = ?": "",
                "AUTO_INCREMENT": "", "GENERATED ALWAYS AS IDENTITY": "",
                "DEFAULT NOW ( )": "DEFAULT CURRENT_TIMESTAMP", "WITH TIME ZONE": "",
                "ON UPDATE CURRENT_TIMESTAMP": "", "ENGINE = ?": "", "DEFAULT CHARSET = ?": "",
                "COLLATE = ?": "", "UNIQUE KEY ? (": "UNIQUE (", ", KEY ? ( ? )": "",
                ", INDEX ? ( ? )": "",
            ])
        }
        return statement.tokens.map(\.sql).joined()
    }

    /// Replaces runs of keywords. `?` matches any token, and in a replacement is the run's last keyword.
    private mutating func replace(_ rules: KeyValuePairs<String, String>) {
        let (rules, words) = (rules.map { ($0.split(separator: " "), $1) }, keywords)
        var (result, index) = ([Token](), 0)
        while index < tokens.count {
            let rule = rules.first { words[index...].starts(with: $0.0) { $1 == "?" || $0 == $1 } }
            index += rule?.0.count ?? 1
            result.append(
                rule.map { Token(text: $1.replacing("?", with: words[index - 1].lowercased())) }
                    ?? tokens[index - 1])
        }
        tokens = result
    }
}
