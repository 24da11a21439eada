import Encoding

/// An SQL statement as a list of tokens, and its translation for SQLite.
///
/// Differs: MySQL and PostgreSQL run their statements on SQLite. A column rejects values of another type, size or range,
/// and rounds a number to its scale. A cast and a `DECIMAL UNSIGNED` without a size do not round, a constraint
/// sees a number before it is rounded, and a number is shown without trailing zeros.
/// MySQL ignores case only for ASCII letters, and takes a collation only from a column or a table. A statement can use only one database, and there are no procedures, triggers or date arithmetic.
struct SQLStatement {
    struct Token {
        /// The token's text without quotes.
        var text: String
        var quote: Character?
        var followsSpace = true

        /// The text in upper case; empty for a quoted token.
        var keyword: String { quote == nil ? text.uppercased() : "" }

        static func string(_ text: String) -> Token { Token(text: text, quote: "'") }

        var sql: String {
            (followsSpace ? " " : "")
                + (quote.map { "\($0)\(text.replacing("\($0)", with: "\($0)\($0)"))\($0)" } ?? text)
        }
    }

    var tokens: [Token] = []
    /// The statement as it was typed, without the `;`.
    var source = ""
    /// Whether the statement ended with MySQL's `\G`, which prints each column on its own line.
    var isVertical = false
    /// The lines of data after `COPY ... FROM stdin`.
    var copiedLines: [Substring] = []

    var isCopy: Bool { begins("COPY") && tokens.suffix(2).map(\.keyword) == ["FROM", "STDIN"] }

    /// Whether SQLite can run this kind of statement after translation.
    var runsInSQLite: Bool {
        [
            "SELECT", "INSERT", "UPDATE", "DELETE", "REPLACE", "WITH", "TRUNCATE", "CREATE TABLE",
            "CREATE INDEX", "CREATE UNIQUE", "CREATE VIEW", "DROP TABLE", "DROP INDEX", "DROP VIEW",
        ].contains(where: begins)
    }

    var keywords: [String] { tokens.map(\.keyword) }

    /// Splits `text` into complete statements, which end with `;`, and any unfinished text that follows them.
    ///
    /// `isCopying` is true if the unfinished text is a COPY statement whose data has not ended yet.
    static func split(_ text: String, _ dialect: SQLDialect) -> (
        statements: [SQLStatement], rest: String, isCopying: Bool
    ) {
        var cursor = TextCursor(text)
        var statements = [SQLStatement]()
        var tokens = [Token]()
        var start = 0
        var end = 0
        // `pg_dump` writes `\restrict` and `\unrestrict` around a dump; treat them as comments.
        let lineComments = dialect == .mySQL ? ["--", "#"] : ["--", "\\restrict", "\\unrestrict"]
        while true {
            cursor.skipSpace()
            if cursor.isAtEnd {
                return (statements, tokens.isEmpty ? "" : cursor.text(from: start), false)
            }
            if lineComments.contains(where: cursor.sees) {
                cursor.take(upTo: "\n")
            } else if cursor.take("/*") {
                let comment = cursor.take(upTo: "*/")
                if !cursor.take("*/") { return (statements, cursor.text(from: start), false) }
                if dialect == .mySQL { tokens += code(inComment: comment) }
            } else if cursor.sees(";") || dialect == .mySQL && cursor.sees("\\G") {
                var statement = SQLStatement(
                    tokens: tokens, source: cursor.text(from: start), isVertical: !cursor.sees(";"))
                cursor.advance(statement.isVertical ? 2 : 1)
                if dialect == .postgres, statement.isCopy {
                    let data = cursor.take(upTo: "\n\\.")
                    if !cursor.take("\n\\.") { return (statements, cursor.text(from: start), true) }
                    statement.copiedLines = Array(TextFile.lines(data + "\n").dropFirst())
                    statement.source = cursor.text(from: start)
                }
                if !tokens.isEmpty { statements.append(statement) }
                tokens = []
                start = cursor.position
            } else {
                let followsSpace = cursor.position > end
                tokens.append(token(&cursor, dialect))
                tokens[tokens.count - 1].followsSpace = followsSpace
                end = cursor.position
            }
        }
    }

    /// The tokens in a `/*!VERSION ... */` comment, which MySQL executes. Returns tokens only if the comment contains
    /// `FOREIGN_KEY_CHECKS` or `IF NOT EXISTS`, which dumps need. Other such comments only tune the server.
    private static func code(inComment text: String) -> [Token] {
        guard text.hasPrefix("!"),
            ["FOREIGN_KEY_CHECKS", "IF NOT EXISTS"].contains(where: { text.contains($0) })
        else { return [] }
        return split(text.dropFirst().drop(while: \.isNumber) + ";", .mySQL).statements.flatMap(
            \.tokens)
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

    func begins(_ words: String) -> Bool {
        let words = words.split(separator: " ").map(String.init)
        return tokens.prefix(words.count).map(\.keyword) == words
    }

    /// The name that follows `keyword`, skipping `IF NOT EXISTS`.
    func name(after keyword: String) -> String? {
        tokens.drop { $0.keyword != keyword }.dropFirst().first {
            !["IF", "NOT", "EXISTS"].contains($0.keyword)
        }?.text
    }

    /// Removes the prefix `DATABASE.` from table names, for each of `databases`. Returns the
    /// database names that were found.
    mutating func removeQualifiers(_ databases: [String]) -> Set<String> {
        var found: Set<String> = []
        for index in tokens.indices.dropFirst().dropLast(2).reversed()
        where index + 2 < tokens.count && tokens[index + 1].text == "." {
            let before = [
                "FROM", "JOIN", "INTO", "UPDATE", "TABLE", "EXISTS", "DESCRIBE", "DESC",
                "REFERENCES", "TRUNCATE", "ONLY", "COPY", "VIEW",
            ]
            let isIndexed =
                tokens[index - 1].keyword == "ON"
                && (begins("CREATE INDEX") || begins("CREATE UNIQUE"))
            guard isIndexed || before.contains(tokens[index - 1].keyword),
                databases.contains(tokens[index].text)
            else { continue }
            found.insert(tokens[index].text)
            tokens.removeSubrange(index...index + 1)
            tokens[index].followsSpace = true
        }
        return found
    }

    func translated(from dialect: SQLDialect) -> String {
        let tokens = tokens.applying([
            "TRUNCATE TABLE": "DELETE FROM", "TRUNCATE": "DELETE FROM",
            "INSERT IGNORE": "INSERT OR IGNORE", "ILIKE": "MATCH", ":: CHARACTER VARYING": "",
            ":: ?": "", "FOR UPDATE": "",
            "FROM DUAL": "", "ON DUPLICATE KEY UPDATE": "ON CONFLICT DO UPDATE SET",
            "CURRENT_USER ( )": "user()", "CURRENT_USER": "user()", "@@ ?": "variable('?')",
            "PG_CATALOG .": "", "USING BTREE": "", "TABLE ONLY": "TABLE",
        ])
        if begins("CREATE TABLE"), let table = SQLTable(tokens) {
            return table.translated(from: dialect).sql
        }
        if !begins("CREATE"), !begins("ALTER") {
            return tokens.markingDivisors(after: dialect == .mySQL ? ["/"] : ["/", "%"]).sql
        }
        guard begins("ALTER TABLE") else { return tokens.sql }
        let addedColumn = tokens.drop { $0.keyword != "ADD" }.drop {
            ["ADD", "COLUMN"].contains($0.keyword)
        }
        let collation = SQLTable.collation(of: Array(addedColumn), dialect)
        return (SQLTable.translated(definition: tokens) + collation).sql
    }
}

extension [SQLStatement.Token] {
    var sql: String { map(\.sql).joined() }

    /// Splits the tokens at the commas that are outside brackets.
    var commaSeparated: [Self] {
        var parts: [Self] = [[]]
        var depth: Int = 0
        for token in self {
            depth += ["(": 1, ")": -1][token.keyword] ?? 0
            if depth == 0, token.keyword == "," {
                parts.append([])
            } else {
                parts[parts.count - 1].append(token)
            }
        }
        return parts
    }

    /// The positions of the first opening bracket and of the one that closes it.
    var brackets: (open: Int, close: Int)? {
        guard let open = firstIndex(where: { $0.keyword == "(" }) else { return nil }
        var depth = 0
        for index in open..<count {
            depth += ["(": 1, ")": -1][self[index].keyword] ?? 0
            if depth == 0 { return (open, index) }
        }
        return nil
    }

    /// Wraps the operand after each operator in `signs` in a call to `divisor`. This corrects two differences. A
    /// division by zero is NULL in SQLite, but an error in PostgreSQL. `7/2` is 3 in SQLite, but 3.5 in MySQL.
    func markingDivisors(after signs: [String]) -> Self {
        var tokens = self
        for sign in indices.dropLast().reversed()
        where signs.contains(self[sign].keyword) && self[sign + 1].keyword != "CASE" {
            func word(_ index: Int) -> String { index < tokens.count ? tokens[index].keyword : "" }
            var last = word(sign + 1) == "-" ? sign + 2 : sign + 1
            while word(last + 1) == "." { last += 2 }
            guard last < tokens.count else { continue }
            if word(last) == "(" || word(last + 1) == "(" {
                last += Array(tokens[last...]).brackets?.close ?? 0
            }
            tokens.insert(Element(text: ")", followsSpace: false), at: last + 1)
            tokens.insert(
                contentsOf: ["divisor", "("].map { Element(text: $0, followsSpace: false) },
                at: sign + 1)
        }
        return tokens
    }

    /// Replaces sequences of keywords. In a pattern, `'` matches any quoted token and `?` matches
    /// any token. In a replacement, `?` inserts the last keyword that was matched.
    func applying(_ rules: KeyValuePairs<String, String>) -> Self {
        let rules = rules.map { ($0.split(separator: " "), $1) }
        let words = map { $0.quote == nil ? $0.keyword : "'" }
        var result = Self()
        var index = 0
        while index < count {
            let rule = rules.first { words[index...].starts(with: $0.0) { $1 == "?" || $0 == $1 } }
            index += rule?.0.count ?? 1
            result.append(
                rule.map {
                    Element(text: $1.replacing("?", with: self[index - 1].keyword.lowercased()))
                }
                    ?? self[index - 1])
        }
        return result
    }
}
