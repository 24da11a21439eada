import API

/// SQLite has no dates. It would take `2023-03-05` for the number 2023, so arithmetic on dates is refused.
extension SQLSession {
    /// Functions that return a date or a time.
    private static let dateWords: Set = [
        "NOW", "CURDATE", "CURRENT_DATE", "CURRENT_TIME", "CURRENT_TIMESTAMP",
    ]
    private static let dateTypes: Set = ["DATE", "TIME", "TIMESTAMP", "TIMESTAMPTZ", "INTERVAL"]

    /// **Throws** if `statement` has an interval, or a date right beside `+` or `-`.
    mutating func refuseDateArithmetic(_ statement: SQLStatement, in database: String?) throws {
        // Of `now()` only the name stays.
        let tokens = statement.tokens.applying(["( )": ""]).filter { !$0.text.isEmpty }
        let hasInterval = zip(tokens, tokens.dropFirst()).contains {
            $0.keyword == "INTERVAL" && ($1.quote == "'" || Int($1.text) != nil)
        }
        let operands = tokens.indices.filter { ["+", "-"].contains(tokens[$0].keyword) }
            .flatMap { [$0 - 1, $0 + 1] }.filter { tokens.indices.contains($0) && $0 > 0 }
        let columns = operands.isEmpty ? [] : try dateColumns(of: statement, in: database)
        let hasDate = operands.contains { index in
            let token = tokens[index]
            return Self.dateWords.contains(token.keyword)
                || Self.dateTypes.contains(token.keyword) && tokens[index - 1].keyword == "::"
                || token.quote != "'" && columns.contains(token.text.lowercased())
        }
        if hasInterval || hasDate { throw dialect.unsupported("date arithmetic") }
    }

    /// The columns with a date or a time, of the tables that `statement` names. The names are in lower case.
    private mutating func dateColumns(of statement: SQLStatement, in database: String?) throws
        -> [String]
    {
        let named = Set(statement.tokens.map { $0.text.lowercased() })
        let found = try query(
            """
            SELECT lower(t.name), lower(c.name) FROM sqlite_master t, pragma_table_info(t.name) c
            WHERE t.type = 'table' AND lower(substr(c.type, 1, 4)) IN ('date', 'time')
            """, in: database)
        return found.rows.filter { named.contains($0[0].string ?? "") }.compactMap { $0[1].string }
    }
}
