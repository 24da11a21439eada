import Simulation

/// A client's lock on a table, from MySQL's `LOCK TABLES ... WRITE` or from `SELECT ... FOR UPDATE`.
struct SQLLock {
    /// The `SQLSession.client` that holds the lock.
    let client: String
    let database: String
    /// The table name in lower case.
    let table: String
    /// Whether the lock is from `FOR UPDATE`. Such a lock allows reads, and lasts until the transaction ends.
    let isForUpdate: Bool
}

/// Differs: an SQL statement that would wait for another client's lock is refused by name. `FOR UPDATE` locks its
/// whole table. Of the statements `LOCK`, only MySQL's `LOCK TABLES ... WRITE` is supported.
extension SQLSession {
    /// - Throws: If `statement` would have to wait for another client's lock on a table.
    func refuseWaiting(_ statement: SQLStatement, in database: String) throws {
        let onlyReads = statement.begins("SELECT") && !statement.isForUpdate
        let names = statement.tokens.filter { $0.quote != "'" }.map { $0.text.lowercased() }
        for lock in locks.value where lock.client != client && lock.database == database {
            if lock.isForUpdate, onlyReads { continue }
            guard names.contains(lock.table) else { continue }
            throw dialect.unsupported("waiting for another client's lock on \(lock.table)")
        }
    }

    /// Takes and releases the locks of this client, after `statement` has run.
    func updateLocks(after statement: SQLStatement, in database: String) {
        // Each of these statements releases the locks taken by the last `LOCK TABLES`.
        if ["LOCK", "UNLOCK", "BEGIN", "START"].contains(where: statement.begins) {
            locks.value.removeAll { $0.client == client && !$0.isForUpdate }
        }
        var tables: [SQLStatement.Token] = []
        if statement.begins("LOCK") {
            tables = Array(statement.tokens.dropFirst(2)).commaSeparated.compactMap(\.first)
        } else if statement.isForUpdate, transaction != nil {
            tables = zip(statement.keywords, statement.tokens.dropFirst())
                .compactMap { keyword, next in ["FROM", "JOIN"].contains(keyword) ? next : nil }
        }
        locks.value += tables.map {
            SQLLock(
                client: client, database: database, table: $0.text.lowercased(),
                isForUpdate: statement.isForUpdate)
        }
    }
}

extension SQLStatement {
    fileprivate var isForUpdate: Bool { keywords.contains(["FOR", "UPDATE"]) }
}
