import CSQLite

/// Runs SQL statements. A connection is valid only inside the closure that receives it from `SQLiteDatabase`.
package struct SQLiteConnection {
    let handle: OpaquePointer

    /// Runs one or several statements that have no arguments, and ignores their rows.
    package func run(script: String) throws(SQLiteError) {
        try check(sqlite3_exec(handle, script, nil, nil, nil))
    }

    /// Runs one statement and returns its rows. Each `?` in the statement takes the next value of `arguments`.
    @discardableResult
    package func run(_ sql: String, _ arguments: [SQLiteValue] = []) throws(SQLiteError)
        -> [SQLiteRow]
    {
        var statement: OpaquePointer?
        defer { sqlite3_finalize(statement) }
        try check(sqlite3_prepare_v2(handle, sql, -1, &statement, nil))
        precondition(
            sqlite3_bind_parameter_count(statement) == arguments.count, "one argument for each ?")
        for (position, argument) in zip(Int32(1)..., arguments) {
            try check(argument.bind(to: statement, at: position))
        }
        let columns = 0..<sqlite3_column_count(statement)
        let names = columns.map { String(cString: sqlite3_column_name(statement, $0)) }
        var rows: [SQLiteRow] = []
        while sqlite3_step(statement) == SQLITE_ROW {
            let values = columns.map { SQLiteValue(column: $0, of: statement) }
            rows.append(SQLiteRow(names: names, values: values))
        }
        try check(sqlite3_errcode(handle), is: SQLITE_DONE)
        return rows
    }

    /// The value of a pragma that is a number, such as `user_version`.
    package func pragma(_ name: String) throws(SQLiteError) -> Int64 {
        try run("PRAGMA \(name)").first?.integer(name) ?? 0
    }

    /// Runs SQLite's check of the whole file, and returns the first problem; nil if there is none.
    package func firstDamage() throws(SQLiteError) -> String? {
        let verdict = try run("PRAGMA quick_check(1)").first?.text("quick_check") ?? ""
        return verdict == "ok" ? nil : verdict
    }

    /// The database as the bytes of a file.
    package func serialized() throws(SQLiteError) -> [UInt8] {
        var size: Int64 = 0
        guard let start = sqlite3_serialize(handle, "main", &size, 0) else {
            throw SQLiteError(code: SQLITE_NOMEM, message: "out of memory")
        }
        defer { sqlite3_free(start) }
        return Array(UnsafeBufferPointer(start: start, count: Int(size)))
    }

    /// Chooses whether closing keeps the write-ahead log, or merges the log into the database.
    package func setKeepsLogOnClose(_ keepsLog: Bool) {
        csqlite_keep_log_on_close(handle, keepsLog ? 1 : 0)
    }

    private func check(_ code: Int32, is expected: Int32 = SQLITE_OK) throws(SQLiteError) {
        guard code == expected else { throw SQLiteError(lastOf: handle) }
    }
}

/// An argument of a statement, or a cell of a row.
package enum SQLiteValue {
    case integer(Int64)
    case text(String)
    case blob([UInt8])

    /// Stores an unsigned 64-bit number as SQLite's signed integer. `SQLiteRow.unsigned` reads it back.
    package static func unsigned(_ number: UInt64) -> Self { .integer(Int64(bitPattern: number)) }

    fileprivate init(column: Int32, of statement: OpaquePointer?) {
        let type = sqlite3_column_type(statement, column)
        guard type != SQLITE_INTEGER else {
            self = .integer(sqlite3_column_int64(statement, column))
            return
        }
        let bytes = UnsafeRawBufferPointer(
            start: sqlite3_column_blob(statement, column),
            count: Int(sqlite3_column_bytes(statement, column)))
        self =
            type == SQLITE_TEXT
            ? .text(String(decoding: bytes, as: UTF8.self)) : .blob(Array(bytes))
    }

    /// Returns SQLite's result code.
    fileprivate func bind(to statement: OpaquePointer?, at position: Int32) -> Int32 {
        // This is SQLITE_TRANSIENT: SQLite copies the argument.
        let copy = unsafeBitCast(-1, to: sqlite3_destructor_type.self)
        return switch self {
        case .integer(let number): sqlite3_bind_int64(statement, position, number)
        case .text(let text):
            sqlite3_bind_text(statement, position, text, Int32(text.utf8.count), copy)
        // An empty array may have no address, which SQLite would store as NULL.
        case .blob([]): sqlite3_bind_zeroblob(statement, position, 0)
        case .blob(let bytes):
            sqlite3_bind_blob64(statement, position, bytes, UInt64(bytes.count), copy)
        }
    }
}

/// One row of a result.
///
/// A column that is missing or has another type reads as zero or empty. To notice a damaged value,
/// store a checksum in the row.
package struct SQLiteRow {
    fileprivate let names: [String]
    fileprivate let values: [SQLiteValue]

    private subscript(column: String) -> SQLiteValue? {
        names.firstIndex(of: column).map { values[$0] }
    }

    package func integer(_ column: String) -> Int64 {
        if case .integer(let number) = self[column] { number } else { 0 }
    }

    package func unsigned(_ column: String) -> UInt64 { UInt64(bitPattern: integer(column)) }

    package func text(_ column: String) -> String {
        if case .text(let text) = self[column] { text } else { "" }
    }

    package func blob(_ column: String) -> [UInt8] {
        if case .blob(let bytes) = self[column] { bytes } else { [] }
    }
}
