import API
import Encoding

/// Statements that SQLite lacks, but that appear in dumps from the real `mysqldump` and `pg_dump`.
///
/// Differs: of an SQL session's settings only the checking of foreign keys has an effect: text is always
/// UTF-8 and time UTC. A sequence goes on from its column's largest value; another start, step or limit is refused.
extension SQLSession {
    private typealias Token = SQLStatement.Token

    /// The settings that are accepted but have no effect.
    private static let idleSettings = Set(
        """
        NAMES CHARACTER CHARACTER_SET_CLIENT CHARACTER_SET_RESULTS COLLATION_CONNECTION TIME_ZONE TIME \
        TIMEZONE SQL_MODE SQL_NOTES SQL_LOG_BIN UNIQUE_CHECKS DEFAULT_STORAGE_ENGINE STATEMENT_TIMEOUT LOCK_TIMEOUT \
        TRANSACTION_TIMEOUT IDLE_IN_TRANSACTION_SESSION_TIMEOUT CLIENT_ENCODING CLIENT_MIN_MESSAGES \
        STANDARD_CONFORMING_STRINGS CHECK_FUNCTION_BODIES XMLOPTION ROW_SECURITY SEARCH_PATH \
        DEFAULT_TABLESPACE DEFAULT_TABLE_ACCESS_METHOD DEFAULT_WITH_OIDS
        """.split(separator: " ").map(String.init))

    mutating func set(_ statement: SQLStatement) throws {
        let tokens = Array(statement.tokens.dropFirst())
        for assignment in dialect == .mySQL ? tokens.commaSeparated : [tokens] {
            let words = assignment.map { $0.text.uppercased() }.drop {
                ["@@", "SESSION", "LOCAL", "."].contains($0)
            }
            switch words.first ?? "" {
            case "FOREIGN_KEY_CHECKS": checksForeignKeys = !["0", "OFF"].contains(words.last)
            case "SESSION_REPLICATION_ROLE": checksForeignKeys = words.last != "REPLICA"
            // A dump saves a setting with `@old = @@NAME`, and restores the setting at the end.
            case "@" where words.contains("@@"): break
            case "TRANSACTION_TIMEOUT" where words.last != "0",
                "IDLE_IN_TRANSACTION_SESSION_TIMEOUT" where words.last != "0":
                throw dialect.unsupported("a time limit for transactions")
            case let name where Self.idleSettings.contains(name): break
            case let name: throw dialect.unsupported("SET " + name)
            }
        }
    }

    /// Accepts a CREATE SEQUENCE or an ALTER SEQUENCE if the sequence starts at 1 and has a step of 1. Dumps use such
    /// sequences for `SERIAL` columns.
    func checkSequence(_ statement: SQLStatement) throws {
        let words = statement.keywords
        let hasOtherNumber = words.contains { $0 == "-" || Int($0).map { $0 != 1 } == true }
        if hasOtherNumber || words.contains("RESTART") {
            throw dialect.unsupported("a sequence with another start, step or limit")
        }
    }

    /// Runs `COPY TABLE (COLUMNS) FROM stdin`. The data has one line per row, with tabs between the values.
    mutating func copy(_ statement: SQLStatement, in database: String) throws -> SQLResult {
        guard statement.isCopy, statement.tokens.count > 3 else {
            throw dialect.unsupported("COPY other than FROM stdin without options")
        }
        guard !statement.copiedLines.isEmpty else { return SQLResult() }
        let target = Array(statement.tokens.dropFirst().dropLast(2))
        let table = try query(
            "SELECT name, lower(type) FROM pragma_table_info(\(Token.string(target[0].text).sql))",
            in: database
        ).cells(null: "")
        let named = target.dropFirst(2).dropLast().filter { $0.keyword != "," }.map(\.text)
        let isBoolean = (named.isEmpty ? table.map { $0[0] } : named).map { name in
            table.contains { $0[0] == name && $0[1].hasPrefix("bool") }
        }
        let rows = statement.copiedLines.map { line in
            line.split(separator: "\t", omittingEmptySubsequences: false).enumerated().map {
                Self.literal(String($1), isBoolean: isBoolean.dropFirst($0).first == true)
            }.joined(separator: ",")
        }
        return try query(
            "INSERT INTO\(target.sql) VALUES (\(rows.joined(separator: "),(")))", in: database)
    }

    private static func literal(_ field: String, isBoolean: Bool) -> String {
        if field == "\\N" { return "NULL" }
        if isBoolean, let word = ["t": "TRUE", "f": "FALSE"][field] { return word }
        var cursor = TextCursor(field)
        var text = ""
        while !cursor.isAtEnd {
            text += cursor.sees("\\") ? cursor.escape() : cursor.take(upTo: "\\")
        }
        return Token.string(text).sql
    }

    /// Runs `ALTER TABLE`. SQLite cannot add a constraint or a default, so the table is rebuilt.
    mutating func alterTable(_ statement: SQLStatement, in database: String) throws -> SQLResult {
        let tokens = statement.tokens.dropFirst(statement.begins("ALTER TABLE ONLY") ? 3 : 2)
        let name = tokens.first?.text ?? ""
        let change = SQLStatement(tokens: Array(tokens.dropFirst()))
        let words = change.keywords
        if let word = words.dropFirst(2).first(where: SQLTable.counting.contains) {
            throw dialect.unsupported("ALTER TABLE with " + word)
        }
        if ["CONSTRAINT", "PRIMARY", "FOREIGN", "UNIQUE", "CHECK"].contains(where: {
            change.begins("ADD " + $0)
        }) {
            let constraint = SQLStatement(tokens: Array(change.tokens.dropFirst()))
            try rebuild(name, in: database) { [dialect] in
                $0.items.append([Token(text: constraint.translated(from: dialect))])
            }
        } else if change.begins("ALTER COLUMN"),
            words.dropFirst(3).starts(with: ["SET", "DEFAULT", "NEXTVAL"])
        {
            let column = change.tokens[2].text
            try rebuild(name, in: database) { table in
                guard let index = table.items.firstIndex(where: { $0.first?.text == column }) else {
                    throw SQLSandbox.Failure(message: "no such column: " + column)
                }
                table.items[index].append(table.counter(for: column))
            }
        } else {
            return try query(statement.translated(from: dialect), in: database)
        }
        return SQLResult()
    }

    private mutating func rebuild(
        _ name: String, in database: String, _ change: (inout SQLTable) throws -> Void
    ) throws {
        let dialect = dialect
        let old = Token(text: name, quote: "`").sql
        _ = try withDatabase(database) { sqlite in
            // The query returns the table's definition first, and then the definitions of its indexes.
            let definitions = try sqlite.run(
                "SELECT sql FROM sqlite_master WHERE tbl_name =\(Token.string(name).sql) COLLATE NOCASE AND sql NOT NULL ORDER BY type DESC"
            ).cells(null: "").map { $0[0] }
            guard
                let tokens = SQLStatement.split((definitions.first ?? "") + ";", dialect).statements
                    .first?.tokens, var table = SQLTable(tokens)
            else { throw SQLSandbox.Failure(message: "no such table: " + name) }
            try change(&table)
            table.head = [Token(text: "CREATE TABLE _rebuilt")]
            // The two PRAGMAs keep SQLite from changing the rows and views that refer to the table.
            let steps = [
                table.sql, "INSERT INTO _rebuilt SELECT * FROM" + old, "PRAGMA foreign_keys=OFF",
                "PRAGMA legacy_alter_table=ON", "DROP TABLE" + old,
                "ALTER TABLE _rebuilt RENAME TO" + old,
            ]
            for step in steps + definitions.dropFirst() { _ = try sqlite.run(step) }
            return SQLResult()
        }
    }
}
