import API
import CSQLite
import Encoding
import Simulation
import Userland

/// Runs a learner's SQL statement on an in-memory SQLite database that is loaded from a byte array.
///
/// **Invariants**
/// 1. No statement reaches a file: attaching is off, and the connection cannot open files.
/// 2. No result depends on the real clock or on real randomness: those functions are replaced.
///    The largest row id is refused, because SQLite would choose the next one at random.
/// 3. A statement is stopped after a fixed number of steps. `SQLTextSearch` bounds the functions
///    that can do much work in one step.
/// 4. Temporary data is bounded for each connection. SQLite moves a temporary table to a file when
///    it outgrows its cache (2 MB; 8 MB for sorting), and that fails because no file can be opened.
final class SQLSandbox {
    /// SQLite's own message.
    struct Failure: Error {
        let message: String

        /// SQLite's error for a statement that was stopped because it reached a limit.
        static let tooLarge = Failure(message: "interrupted")
    }

    /// An SQL function. It receives its arguments as text, and returns nil for an unsupported call.
    typealias Function = ([String?]) throws -> Value?

    private final class Box {
        let name: String
        let function: Function

        init(_ name: String, _ function: @escaping Function) {
            self.name = name
            self.function = function
        }
    }

    /// The name of an SQLite virtual file system that cannot open files. Only sandboxes use it.
    private static let noFiles: String = {
        let name: StaticString = "kubarium-no-files"
        guard var system = sqlite3_vfs_find(nil)?.pointee else { return "\(name)" }
        system.zName = UnsafeRawPointer(name.utf8Start).assumingMemoryBound(to: CChar.self)
        system.xOpen = { _, _, file, _, _ in
            file?.pointee.pMethods = nil
            return SQLITE_CANTOPEN
        }
        let lasting = UnsafeMutablePointer<sqlite3_vfs>.allocate(capacity: 1)
        lasting.initialize(to: system)
        sqlite3_vfs_register(lasting, 0)
        return "\(name)"
    }()

    /// The maximum number of temporary tables and sorts in one statement.
    private static let temporaryTables = 32

    private var handle: OpaquePointer?
    private var boxes: [Box] = []
    private var hasLargestRowID = false
    /// For each table, the row ids that statements have inserted or updated.
    private(set) var writtenRows: [String: Set<Int>] = [:]
    /// The table accesses that SQLite reports while `tableUses` compiles a statement.
    private var reportedUses: [(use: TableUse, view: String?)] = []
    /// The last number that `nextval` returned, by table and column.
    private var counters: [[String?]: Int] = [:]

    init(_ image: [UInt8], _ dialect: SQLDialect, functions: [String: Function]) throws {
        guard
            sqlite3_open_v2(":memory:", &handle, SQLITE_OPEN_READWRITE, Self.noFiles) == SQLITE_OK,
            let copy = sqlite3_malloc64(UInt64(image.count + 1))
        else { throw failure }
        copy.copyMemory(from: image, byteCount: image.count)
        let size = Int64(image.count)
        let flags = UInt32(SQLITE_DESERIALIZE_FREEONCLOSE | SQLITE_DESERIALIZE_RESIZEABLE)
        sqlite3_deserialize(
            handle, "main", copy.assumingMemoryBound(to: UInt8.self), size, size, flags)
        sqlite3_exec(
            handle,
            "PRAGMA temp_store=FILE; PRAGMA cache_size=-\(DataServer.limit / 1024); PRAGMA max_page_count=\(DataServer.limit / 4096)",
            nil, nil, nil)
        sqlite3_limit(handle, SQLITE_LIMIT_ATTACHED, 0)
        sqlite3_limit(handle, SQLITE_LIMIT_LENGTH, 1 << 16)
        sqlite3_progress_handler(handle, 2_000_000, { _ in 1 }, nil)
        sqlite3_update_hook(
            handle,
            { owner, operation, _, table, rowID in
                guard let owner, let table, operation != SQLITE_DELETE else { return }
                Unmanaged<SQLSandbox>.fromOpaque(owner).takeUnretainedValue()
                    .noteWrite(of: rowID, in: String(cString: table))
            }, Unmanaged.passUnretained(self).toOpaque())
        let unsafe =
            "date time datetime julianday strftime unixepoch timediff current_date current_time current_timestamp random randomblob zeroblob load_extension fts3_tokenizer sqlite_version printf format glob"
        for name in unsafe.split(separator: " ") { define(String(name)) { _ in nil } }
        for (name, function) in functions { define(name, function) }
        for (name, count, function) in SQLTextSearch().functions(dialect) {
            define(name, count: count, function)
        }
        define("nextval") { [unowned self] in try nextValue($0) }
    }

    deinit { sqlite3_close(handle) }

    /// The database as the bytes of its file.
    var image: [UInt8] {
        var size: Int64 = 0
        guard let start = sqlite3_serialize(handle, "main", &size, UInt32(SQLITE_SERIALIZE_NOCOPY))
        else { return [] }
        return Array(UnsafeBufferPointer(start: start, count: Int(size)))
    }

    func run(_ sql: String) throws -> SQLResult {
        guard countTemporaryTables(sql) <= Self.temporaryTables else { throw Failure.tooLarge }
        let result = Result { try rows(sql) }
        if hasLargestRowID { throw Failure(message: "the key \(Int64.max) is out of range") }
        return try result.get()
    }

    private func noteWrite(of rowID: Int64, in table: String) {
        if rowID == .max { hasLargestRowID = true }
        writtenRows[table, default: []].insert(Int(rowID))
    }

    /// What a statement does to one table.
    struct TableUse {
        /// MySQL's name for the privilege that the access needs.
        let privilege: String
        let table: String

        /// The privilege for each action code of SQLite's authorizer.
        fileprivate static let privileges = [
            SQLITE_READ: "SELECT", SQLITE_INSERT: "INSERT", SQLITE_UPDATE: "UPDATE",
            SQLITE_DELETE: "DELETE", SQLITE_CREATE_TABLE: "CREATE",
            SQLITE_CREATE_VIEW: "CREATE VIEW",
            SQLITE_DROP_TABLE: "DROP", SQLITE_DROP_VIEW: "DROP", SQLITE_CREATE_INDEX: "INDEX",
            SQLITE_DROP_INDEX: "INDEX",
        ]
    }

    /// Finds the tables that `sql` would use, without running it. Omits tables that only a view or
    /// a foreign key check reads, because those reads need no privilege.
    func tableUses(of sql: String) throws -> [TableUse] {
        _ = try run("PRAGMA foreign_keys=OFF")
        let views = try run("SELECT lower(name) FROM sqlite_master WHERE type = 'view'")
            .cells(null: "").map { $0[0] }
        sqlite3_set_authorizer(
            handle,
            { owner, action, first, second, _, view in
                guard let owner, let privilege = TableUse.privileges[action],
                    let table = privilege == "INDEX" ? second : first
                else { return SQLITE_OK }
                let use = TableUse(privilege: privilege, table: String(cString: table))
                Unmanaged<SQLSandbox>.fromOpaque(owner).takeUnretainedValue().reportedUses
                    .append((use, view.map { String(cString: $0).lowercased() }))
                return SQLITE_OK
            }, Unmanaged.passUnretained(self).toOpaque())
        var statement: OpaquePointer?
        sqlite3_prepare_v2(handle, sql, -1, &statement, nil)
        sqlite3_finalize(statement)
        sqlite3_set_authorizer(handle, nil, nil)
        let uses = reportedUses.filter { !views.contains($0.view ?? "") }.map(\.use).filter {
            !$0.table.hasPrefix("sqlite_") && !$0.table.hasPrefix("pragma_")
        }
        // For a statement that defines a table, SQLite also reports its own row operations on that table.
        let ofRows = ["SELECT", "INSERT", "UPDATE", "DELETE"]
        guard let definition = uses.first(where: { !ofRows.contains($0.privilege) }) else {
            return uses.filter { $0.privilege != "SELECT" }
                + uses.filter { $0.privilege == "SELECT" }
        }
        return [definition] + uses.filter { $0.table != definition.table }
    }

    /// Counts the temporary tables in SQLite's compiled program for `sql`, without running it.
    private func countTemporaryTables(_ sql: String) -> Int {
        var statement: OpaquePointer? = nil
        var count: Int = 0
        defer { sqlite3_finalize(statement) }
        sqlite3_prepare_v2(handle, "EXPLAIN " + sql, -1, &statement, nil)
        while sqlite3_step(statement) == SQLITE_ROW {
            let operation = sqlite3_column_text(statement, 1).map { String(cString: $0) }
            if ["OpenEphemeral", "OpenAutoindex", "SorterOpen"].contains(operation) { count += 1 }
        }
        return count
    }

    /// `nextval(TABLE, COLUMN)`: the default value of an auto-increment column that is not the primary key.
    private func nextValue(_ arguments: [String?]) throws -> Value? {
        guard arguments.count >= 2 else { return nil }
        let names = arguments.map { SQLStatement.Token(text: $0 ?? "", quote: "`").sql }
        let last =
            try counters[arguments] ?? rows("SELECT max(\(names[1])) FROM\(names[0])").rows.first?
            .first?.int ?? 0
        guard last < .max else { throw Failure(message: "the key \(last) is out of range") }
        counters[arguments] = last + 1
        return Value(count: last + 1)
    }

    private func rows(_ sql: String) throws -> SQLResult {
        var statement: OpaquePointer?
        defer { sqlite3_finalize(statement) }
        guard sqlite3_prepare_v2(handle, sql, -1, &statement, nil) == SQLITE_OK else {
            throw failure
        }
        let columns = 0..<sqlite3_column_count(statement)
        var result = SQLResult(
            columns: columns.map { String(cString: sqlite3_column_name(statement, $0)) })
        var size = 0
        while sqlite3_step(statement) == SQLITE_ROW {
            result.rows.append(
                columns.map { column in
                    switch sqlite3_column_type(statement, column) {
                    case SQLITE_INTEGER: .int(sqlite3_column_int64(statement, column))
                    case SQLITE_FLOAT: Value(real: sqlite3_column_double(statement, column))
                    default:
                        sqlite3_column_text(statement, column).map { .string(String(cString: $0)) }
                            ?? .null
                    }
                })
            size += columns.reduce(0) { $0 + 32 + Int(sqlite3_column_bytes(statement, $1)) }
            guard size < DataServer.limit else { throw Failure.tooLarge }
        }
        guard sqlite3_errcode(handle) == SQLITE_DONE else { throw failure }
        result.changes = Int(sqlite3_changes(handle))
        return result
    }

    private var failure: Failure { Failure(message: String(cString: sqlite3_errmsg(handle))) }

    /// Defines an SQL function that takes `count` arguments. A `count` of -1 allows any number.
    private func define(_ name: String, count: Int32 = -1, _ function: @escaping Function) {
        let box = Box(name, function)
        boxes.append(box)
        sqlite3_create_function(
            handle, name, count, SQLITE_UTF8, Unmanaged.passUnretained(box).toOpaque(),
            { context, count, values in
                let box = Unmanaged<Box>.fromOpaque(sqlite3_user_data(context))
                    .takeUnretainedValue()
                let arguments = (0..<Int(count)).map {
                    sqlite3_value_text(values?[$0]).map { String(cString: $0) }
                }
                let result: Value?
                do { result = try box.function(arguments) } catch {
                    return sqlite3_result_error(
                        context, (error as? Failure)?.message ?? "\(error)", -1)
                }
                switch result {
                case nil: sqlite3_result_error(context, "no such function: \(box.name)", -1)
                case .string(let text):
                    sqlite3_result_text(
                        context, text, -1, unsafeBitCast(-1, to: sqlite3_destructor_type.self))
                case .int(let number): sqlite3_result_int64(context, number)
                case .double(let number): sqlite3_result_double(context, number)
                default: sqlite3_result_null(context)
                }
            }, nil, nil)
    }
}
