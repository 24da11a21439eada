import API
import Encoding
import PodNetwork
import Userland

/// The code that `mysql` and `psql` share: it joins lines into statements, and dumps a database.
final class SQLConsole {
    private let connection: Connection
    private let dialect: SQLDialect
    private(set) var database: String
    private(set) var isInTransaction = false
    /// The beginning of a statement whose `;` has not been read yet.
    private(set) var pending = ""
    /// Whether the next line is data for a COPY statement.
    private(set) var isCopying = false

    init(_ connection: Connection, _ dialect: SQLDialect, database: String) {
        self.connection = connection
        self.dialect = dialect
        self.database = database
    }

    func run(_ sql: String) async throws -> SQLResult {
        let answer = try await connection.ask(["sql": .string(sql)])
        database = answer.text("database")
        isInTransaction = answer["isInTransaction"] == true
        return SQLResult(answer)
    }

    func statements(after line: String) -> [SQLStatement] {
        let mayEnd = isCopying ? line == "\\." : line.contains(";") || line.contains("\\G")
        guard pending.isEmpty || mayEnd else {
            pending += line + "\n"
            return []
        }
        let parts = SQLStatement.split(pending + line + "\n", dialect)
        pending = parts.rest
        isCopying = parts.isCopying
        return parts.statements
    }

    /// Ends the input.
    ///
    /// - Throws: The server's error if a string, a comment or a COPY is still open.
    func finish() async throws { if !pending.isEmpty { _ = try await run(pending) } }

    /// Prints the statements that recreate the `chosen` tables of the current database, or all
    /// tables if `chosen` is empty.
    func dump(_ call: Call, tables chosen: [String] = []) async throws {
        let tables = try await run("SELECT name, sql FROM sqlite_master WHERE type = 'table'")
            .cells(null: "").filter { $0.count == 2 }
        if let missing = chosen.first(where: { !tables.map(\.first).contains($0) }) {
            throw DataError("\(call.name): Couldn't find table: \"\(missing)\"")
        }
        // Turn off foreign key checks, because a table may refer to one that comes later in the dump.
        try await call.print(
            dialect == .mySQL
                ? "SET FOREIGN_KEY_CHECKS = 0;" : "SET session_replication_role = replica;")
        for table in tables where chosen.isEmpty || chosen.contains(table[0]) {
            let name = SQLStatement.Token(text: table[0], quote: dialect == .mySQL ? "`" : "\"").sql
            try await call.print(["DROP TABLE IF EXISTS\(name);", table[1] + ";"])
            for row in try await run("SELECT * FROM" + name).rows {
                try await call.print(
                    "INSERT INTO\(name) VALUES (\(row.map(literal).joined(separator: ",")));")
            }
        }
        try await call.print(
            dialect == .mySQL
                ? "SET FOREIGN_KEY_CHECKS = 1;" : "SET session_replication_role = origin;")
    }

    private func literal(_ value: Value) -> String {
        guard let text = value.string else { return value.isNull ? "NULL" : GoText.plain(value) }
        return SQLStatement.Token(
            text: dialect == .mySQL ? text.replacing("\\", with: "\\\\") : text, quote: "'",
            followsSpace: false
        ).sql
    }
}
