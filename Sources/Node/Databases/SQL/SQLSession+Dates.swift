import API

/// SQLite has no date type and would treat `2023-03-05` as the number 2023, so date arithmetic is rejected.
extension SQLSession {
    /// Functions that return a date or a time.
    private static let dateWords: Set = [
        "NOW", "CURDATE", "CURRENT_DATE", "CURRENT_TIME", "CURRENT_TIMESTAMP",
    ]
    /// Functions that return a date if their argument is a date.
    private static let keepers: Set = ["MAX", "MIN", "COALESCE", "IFNULL", "DATE"]
    private static let dateTypes: Set = ["DATE", "TIME", "TIMESTAMP", "TIMESTAMPTZ", "INTERVAL"]

    /// - Throws: If `statement` has an interval, or a date as an operand of `+` or `-`.
    mutating func refuseDateArithmetic(_ statement: SQLStatement, in database: String?) throws {
        // Remove empty parentheses, so that `now()` becomes `now`.
        let tokens = statement.tokens.applying(["( )": ""]).filter { !$0.text.isEmpty }
        let hasInterval = zip(tokens, tokens.dropFirst()).contains {
            $0.keyword == "INTERVAL" && ($1.quote == "'" || Int($1.text) != nil)
        }
        let words = tokens.map(\.keyword)
        let operands = tokens.indices.filter { ["+", "-"].contains(tokens[$0].keyword) }
            .flatMap { Self.operands(ofSign: $0, in: words) }.filter {
                tokens.indices.contains($0) && $0 > 0
            }
        let columns = operands.isEmpty ? [] : try dateColumns(of: statement, in: database)
        let hasDate = operands.contains { index in
            let token = tokens[index]
            return Self.dateWords.contains(token.keyword)
                || Self.dateTypes.contains(token.keyword) && tokens[index - 1].keyword == "::"
                || token.quote != "'" && columns.contains(token.text.lowercased())
        }
        if hasInterval || hasDate { throw dialect.unsupported("date arithmetic") }
    }

    /// The positions of the operands of the operator at `place`. In `max(t.day) + 1`, the operands
    /// are `day` and `1`.
    private static func operands(ofSign place: Int, in words: [String]) -> [Int] {
        var left = place - 1
        var right = place + 1
        if left > 0, words[left] == ")", let open = words[..<left].lastIndex(of: "("), open > 0,
            keepers.contains(words[open - 1])
        {
            left -= 1
        }
        while right + 2 < words.count,
            words[right + 1] == "." || words[right + 1] == "(" && keepers.contains(words[right])
        {
            right += 2
        }
        return [left, right]
    }

    /// The lower-case names of the date and time columns in the tables that `statement` mentions.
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
