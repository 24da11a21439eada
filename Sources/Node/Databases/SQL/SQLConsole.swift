import API
import Encoding
import PodNetwork
import Userland

/// What `mysql` and `psql` share: gathering lines into statements, and dumping a database.
final class SQLConsole {
    private let connection: Connection
    private let dialect: SQLDialect
    private(set) var database: String
    /// The start of a statement whose `;` has not come yet.
    private(set) var pending = ""

    init(_ connection: Connection, _ dialect: SQLDialect, database: String) {
        (self.connection, self.dialect, self.database) = (connection, dialect, database)
    }

    func run(_ sql: String) async throws -> SQLResult {
        let answer = try await connection.ask(["sql": .string(sql)])
        database = answer.text("database")
        return SQLResult(answer)
    }

    /// The statements that `line` completes.
    func statements(after line: String) -> [SQLStatement] {
        guard pending.isEmpty || line.contains(";") else {
            pending += line + "\n"
            return []
        }
        let parts = SQLStatement.split(pending + line + "\n", dialect)
        pending = parts.rest
        return parts.statements
    }

    /// Prints the statements that recreate the current database's tables.
    func dump(_ call: Call) async throws {
        for table in try await run("SELECT name, sql FROM sqlite_master WHERE type = 'table'")
            .cells(null: "") where table.count == 2
        {
            let name = SQLStatement.Token(text: table[0], quote: dialect == .mySQL ? "`" : "\"").sql
            try await call.print(["DROP TABLE IF EXISTS\(name);", table[1] + ";"])
            for row in try await run("SELECT * FROM" + name).rows {
                try await call.print(
                    "INSERT INTO\(name) VALUES (\(row.map(literal).joined(separator: ",")));")
            }
        }
    }

    private func literal(_ value: Value) -> String {
        guard let text = value.string else { return value.isNull ? "NULL" : GoText.plain(value) }
        return SQLStatement.Token(
            text: dialect == .mySQL ? text.replacing("\\", with: "\\\\") : text, quote: "'",
            followsSpace: false
        ).sql
    }
}
