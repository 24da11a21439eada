import CSQLite
import Encoding
import SQLite
import UserFiles

/// `machines.db` in a data folder: the rows in which `KeptDisks` stores files and images.
///
/// ```
/// record(store, name, part, value, checksum)
///   "files of server4-master"   /root/a.txt    0      kind, mode, owner, time, size
///   "files of server4-master"   /root/a.txt    1...   the content, in blocks
///   "images of the registry"    shop:v1        0      configuration, base image, number of its layer
///   "layer 1"                   /app/run.sh    0...   as a machine's files
///   "logs of server4-master"    3fa4...        0...   lines of the container with this id
///   "emptyDir volumes on NODE of UID"   /volumes/cache/a   0...   as a machine's files
/// ```
/// etcd's lock on the folder keeps other processes out.
///
/// **Invariants**
/// 1. After a kill or a power cut, a commit is either complete or absent (SQLite's journal).
/// 2. A file that is rejected as damaged or too new is not modified.
final class DiskFile: Sendable {
    /// One row, without its store.
    struct Row {
        var name: String
        var part: Int
        var value: [UInt8]
    }

    /// One change of the rows.
    enum Edit {
        case set(store: String, Row)
        /// Deletes the rows of `name` whose part number is `from` or higher.
        case drop(store: String, name: String, from: Int = 0)
        /// Deletes the rows of a path and of everything below it.
        case dropTree(store: String, path: String)
    }

    private static let name = "machines.db"
    /// The version of the data folder (docs/reference/releases.md).
    private static let version = 2
    /// The ASCII letters `kdsk`, read as a number.
    private static let applicationID = 1_801_745_259

    private let path: String
    private let database: SQLiteDatabase

    /// Opens the file in `directory`, and makes it if it is missing.
    init(directory: String) throws(ClusterError) {
        path = "\(directory)/\(Self.name)"
        do {
            if !RealFile(path).exists {
                // The file is created atomically, so an empty file always means damage.
                try PrivateFolder(directory).write(try Self.emptyDatabase(), to: Self.name)
            }
            database = try SQLiteDatabase(path: path)
        } catch { throw Self.refusal(of: path, error) }
    }

    private static func emptyDatabase() throws -> [UInt8] {
        try SQLiteDatabase(path: ":memory:").withConnection { connection in
            try connection.run(
                script: """
                    PRAGMA auto_vacuum = FULL;
                    PRAGMA application_id = \(applicationID);
                    PRAGMA user_version = \(version);
                    CREATE TABLE record (
                        store TEXT NOT NULL, name BLOB NOT NULL, part INTEGER NOT NULL,
                        value BLOB NOT NULL, checksum INTEGER NOT NULL,
                        PRIMARY KEY (store, name, part));
                    """)
            return try connection.serialized()
        }
    }

    /// Passes all rows to `body`, grouped by store and sorted by name and part.
    ///
    /// - Throws: If the file is damaged or from a newer release, or if `body` throws.
    func load(_ body: ([String: [Row]]) throws -> Void) throws(ClusterError) {
        do {
            try body(
                database.withConnection { connection in
                    try check(connection)
                    return try Self.rows(in: connection)
                })
        } catch { throw Self.refusal(of: path, error) }
    }

    private func check(_ connection: SQLiteConnection) throws {
        guard try connection.pragma("application_id") == Self.applicationID else {
            throw Damage("it is not a file of Kubarium")
        }
        let version = try connection.pragma("user_version")
        guard version <= Self.version else {
            throw ClusterError(
                "\(path) was written by a newer release of Kubarium (data folder version "
                    + "\(version)); use that release")
        }
        guard try connection.firstDamage() == nil else {
            throw Damage("SQLite's check of it fails")
        }
    }

    private static func rows(in connection: SQLiteConnection) throws -> [String: [Row]] {
        var stores: [String: [Row]] = [:]
        for columns in try connection.run("SELECT * FROM record ORDER BY store, name, part") {
            let store = columns.text("store")
            let row = Row(
                name: String(decoding: columns.blob("name"), as: UTF8.self),
                part: Int(columns.integer("part")), value: columns.blob("value"))
            guard columns.integer("checksum") == checksum(store, row)
            else { throw Damage("\(GoText.quoted(row.name)) has a wrong checksum") }
            stores[store, default: []].append(row)
        }
        return stores
    }

    /// Applies all edits in one transaction.
    ///
    /// - Throws: If writing fails. The message names the file.
    func commit(_ edits: [Edit]) throws(ClusterError) {
        guard !edits.isEmpty else { return }
        do {
            try database.transaction { connection in
                for edit in edits { try Self.apply(edit, to: connection) }
            }
        } catch { throw ClusterError("cannot write \(path): \(Self.reason(error))") }
    }

    private static func apply(_ edit: Edit, to connection: SQLiteConnection) throws {
        func blob(_ name: String) -> SQLiteValue { .blob(Array(name.utf8)) }
        switch edit {
        case .set(let store, let row):
            try connection.run(
                "INSERT OR REPLACE INTO record VALUES (?, ?, ?, ?, ?)",
                [
                    .text(store), blob(row.name), .integer(Int64(row.part)), .blob(row.value),
                    .integer(checksum(store, row)),
                ])
        case .drop(let store, let name, let part):
            try connection.run(
                "DELETE FROM record WHERE store = ? AND name = ? AND part >= ?",
                [.text(store), blob(name), .integer(Int64(part))])
        case .dropTree(let store, let path):
            try apply(.drop(store: store, name: path), to: connection)
            // "0" follows "/" in ASCII, so it marks the end of the range of paths below `path`.
            let stem = path == "/" ? "" : path
            try connection.run(
                "DELETE FROM record WHERE store = ? AND name > ? AND name < ?",
                [.text(store), blob("\(stem)/"), blob("\(stem)0")])
        }
    }

    func close() { database.close() }

    /// Computes a row's checksum, because SQLite does not detect a corrupted value.
    private static func checksum(_ store: String, _ row: Row) -> Int64 {
        var hash = FNV1a64()
        hash.combine(number: UInt64(truncatingIfNeeded: row.part))
        for bytes in [Array(store.utf8), Array(row.name.utf8), row.value] {
            hash.combine(number: UInt64(bytes.count))
            hash.combine(bytes)
        }
        return Int64(bitPattern: hash.value)
    }

    // MARK: - Saying what is wrong

    /// An error for rows whose content is invalid.
    struct Damage: Error, CustomStringConvertible {
        let description: String

        init(_ description: String) { self.description = description }
    }

    private static func refusal(of path: String, _ error: any Error) -> ClusterError {
        if let error = error as? ClusterError { return error }
        let damage = [SQLITE_CORRUPT, SQLITE_NOTADB, SQLITE_ERROR]
        let isDamage =
            (error as? SQLiteError).map { damage.contains($0.code) }
            ?? !(error is FileProblem)
        guard isDamage else { return ClusterError("cannot use \(path): \(reason(error))") }
        return ClusterError(
            "\(path) is damaged: \(reason(error)); move it away to start without the "
                + "machines' files, volumes and images")
    }

    private static func reason(_ error: any Error) -> String {
        (error as? SQLiteError)?.message ?? "\(error)"
    }
}
