import Userland
import API
import CSQLite
import Encoding
import Simulation

/// An SQLite database in memory, opened from bytes for one statement.
///
/// **Invariants**
/// 1. No statement reaches a file: attaching is off, and temporary data stays in memory.
/// 2. No result depends on the real clock or on real randomness: those functions are replaced.
/// 3. A statement is stopped after a fixed number of steps.
final class SQLite {
    /// SQLite's own message.
    struct Failure: Error { let message: String }

    /// Takes its arguments as text; returns nil if it is not supported.
    typealias Function = ([String?]) -> Value?

    private final class Box {
        let name: String
        let function: Function

        init(_ name: String, _ function: @escaping Function) {
            (self.name, self.function) = (name, function)
        }
    }

    private var handle: OpaquePointer?
    private var boxes: [Box] = []

    init(_ image: [UInt8], functions: [String: Function]) throws {
        guard sqlite3_open(":memory:", &handle) == SQLITE_OK,
            let copy = sqlite3_malloc64(UInt64(image.count + 1))
        else { throw failure }
        copy.copyMemory(from: image, byteCount: image.count)
        let (size, flags) = (
            Int64(image.count),
            UInt32(SQLITE_DESERIALIZE_FREEONCLOSE | SQLITE_DESERIALIZE_RESIZEABLE)
        )
        sqlite3_deserialize(
            handle, "main", copy.assumingMemoryBound(to: UInt8.self), size, size, flags)
        sqlite3_exec(
            handle,
            "PRAGMA temp_store=MEMORY; PRAGMA foreign_keys=ON; PRAGMA max_page_count=\(DataServer.limit / 4096)",
            nil, nil, nil)
        sqlite3_limit(handle, SQLITE_LIMIT_ATTACHED, 0)
        sqlite3_limit(handle, SQLITE_LIMIT_LENGTH, 1 << 16)
        sqlite3_progress_handler(handle, 2_000_000, { _ in 1 }, nil)
        let unsafe =
            "date time datetime julianday strftime unixepoch timediff current_date current_time current_timestamp random randomblob zeroblob load_extension fts3_tokenizer sqlite_version"
        for name in unsafe.split(separator: " ") { define(String(name)) { _ in nil } }
        for (name, function) in functions { define(name, function) }
    }

    deinit { sqlite3_close(handle) }

    /// The database as the bytes of its file.
    var image: [UInt8] {
        var size: Int64 = 0
        guard let start = sqlite3_serialize(handle, "main", &size, UInt32(SQLITE_SERIALIZE_NOCOPY))
        else { return [] }
        return Array(UnsafeBufferPointer(start: start, count: Int(size)))
    }

    /// Runs the first statement of `sql`.
    func run(_ sql: String) throws -> SQLResult {
        var statement: OpaquePointer?
        defer { sqlite3_finalize(statement) }
        guard sqlite3_prepare_v2(handle, sql, -1, &statement, nil) == SQLITE_OK else {
            throw failure
        }
        let columns = 0..<sqlite3_column_count(statement)
        var (result, size) = (
            SQLResult(columns: columns.map { String(cString: sqlite3_column_name(statement, $0)) }),
            0
        )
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
            guard size < DataServer.limit else { throw Failure(message: "interrupted") }
        }
        guard sqlite3_errcode(handle) == SQLITE_DONE else { throw failure }
        result.changes = Int(sqlite3_changes(handle))
        return result
    }

    private var failure: Failure { Failure(message: String(cString: sqlite3_errmsg(handle))) }

    private func define(_ name: String, _ function: @escaping Function) {
        let box = Box(name, function)
        boxes.append(box)
        sqlite3_create_function(
            handle, name, -1, SQLITE_UTF8, Unmanaged.passUnretained(box).toOpaque(),
            { context, count, values in
                let box = Unmanaged<Box>.fromOpaque(sqlite3_user_data(context))
                    .takeUnretainedValue()
                switch box.function(
                    (0..<Int(count)).map {
                        sqlite3_value_text(values?[$0]).map { String(cString: $0) }
                    })
                {
                case nil: sqlite3_result_error(context, "no such function: \(box.name)", -1)
                case .string(let text):
                    sqlite3_result_text(
                        context, text, -1, unsafeBitCast(-1, to: sqlite3_destructor_type.self))
                case .double(let number): sqlite3_result_double(context, number)
                default: sqlite3_result_null(context)
                }
            }, nil, nil)
    }
}

/// The answer to one statement.
struct SQLResult {
    var columns: [String] = []
    var rows: [[Value]] = []
    /// The rows that it inserted, updated or deleted.
    var changes = 0

    var value: Value {
        [
            "columns": Value(texts: columns), "rows": .array(rows.map(Value.array)),
            "changes": Value(count: changes),
        ]
    }

    /// The rows as text.
    func cells(null: String) -> [[String]] {
        rows.map { $0.map { $0.isNull ? null : GoText.plain($0) } }
    }

    /// The rows as text of equal width in each column; numbers stand at the right.
    func aligned(null: String) -> (widths: [Int], cells: [[String]]) {
        let cells = cells(null: null)
        let widths = cells.reduce(columns.map(\.count)) { zip($0, $1).map { max($0, $1.count) } }
        return (
            widths,
            zip(rows, cells).map { row, texts in
                widths.indices.map {
                    row[$0].real == nil
                        ? texts[$0].leftAligned(widths[$0]) : texts[$0].rightAligned(widths[$0])
                }
            }
        )
    }
}

extension SQLResult {
    init(_ value: Value) {
        self.init(
            columns: value.texts("columns"), rows: value.list("rows").compactMap(\.array),
            changes: value["changes"].int ?? 0)
    }
    init(_ title: String, _ names: [String]) {
        self.init(columns: [title], rows: names.map { [.string($0)] })
    }
}
