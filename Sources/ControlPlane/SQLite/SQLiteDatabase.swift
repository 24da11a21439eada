import CSQLite
import Simulation

/// An open SQLite database. One thread at a time uses its connection.
package final class SQLiteDatabase: Sendable {
    /// The connection's address as an integer, because a pointer is not `Sendable`. Zero after `close()`.
    private let address: Locked<UInt>

    /// Opens the file at `path`, and creates the file if it is missing.
    package init(path: String) throws(SQLiteError) {
        var handle: OpaquePointer?
        let flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE
        guard sqlite3_open_v2(path, &handle, flags, nil) == SQLITE_OK else {
            defer { sqlite3_close(handle) }
            throw SQLiteError(lastOf: handle)
        }
        address = Locked(UInt(bitPattern: handle))
    }

    deinit { close() }

    /// Calls `body` with the connection. Each statement is a transaction of its own.
    package func withConnection<Output>(_ body: (SQLiteConnection) throws -> Output) throws
        -> Output
    {
        try address.withLock { address in
            Result {
                guard let handle = OpaquePointer(bitPattern: address) else {
                    throw SQLiteError(code: SQLITE_MISUSE, message: "the database is closed")
                }
                return try body(SQLiteConnection(handle: handle))
            }
        }.get()
    }

    /// Commits all changes of `body`, or none of them if `body` or the commit throws.
    package func transaction(_ body: (SQLiteConnection) throws -> Void) throws {
        try withConnection { connection in
            try connection.run(script: "BEGIN IMMEDIATE")
            do {
                try body(connection)
                try connection.run(script: "COMMIT")
            } catch {
                // After some errors, such as a full disk, SQLite has already rolled back.
                try? connection.run(script: "ROLLBACK")
                throw error
            }
        }
    }

    /// Closes the connection. Each later use throws.
    package func close() {
        address.withLock { address in
            sqlite3_close(OpaquePointer(bitPattern: address))
            address = 0
        }
    }
}

/// An error from a call to SQLite.
package struct SQLiteError: Error {
    /// The primary result code, such as `SQLITE_FULL`.
    package let code: Int32
    package let message: String
}

extension SQLiteError {
    init(lastOf handle: OpaquePointer?) {
        self.init(code: sqlite3_errcode(handle), message: String(cString: sqlite3_errmsg(handle)))
    }
}
