import CSQLite
import SQLite
import UserFiles

/// A directory that holds one SQLite database and a mark file that records the last acknowledged commit.
///
/// | file | what it is |
/// | --- | --- |
/// | `etcd.db` | the database |
/// | `etcd.db-wal` | SQLite's write-ahead log: the commits that are not in `etcd.db` yet |
/// | `etcd.mark` | the lock, and the number of the last commit that was acknowledged |
///
/// The journal is a write-ahead log with `synchronous = FULL`: a commit is flushed to disk before
/// it is acknowledged, so neither a killed process nor a power cut loses one.
///
/// SQLite silently drops an unreadable end of its log. `CommitMark` detects that, and also locks
/// other processes out of the directory while this process runs.
///
/// **Invariants**
/// 1. Opening a directory without writing to it changes no bytes, so that a damaged directory can still be examined or
///    repaired. In particular, SQLite keeps its log.
/// 2. The files are readable only by their owner.
final class DataDirectory: Sendable {
    /// The database schema and the size limit for one kind of data directory.
    struct Kind {
        var schema: String
        /// The version of this layout. A database with a different version is rejected.
        var version: Int
        var maximumPages: Int?
    }
    private static let fileNames = ["etcd.db", "etcd.db-wal", "etcd.mark"]

    let path: String
    private let database: SQLiteDatabase
    private let mark: CommitMark

    /// Opens the directory, creating it if need be; `fill` writes the first rows.
    ///
    /// - Throws: `.disk` with a message for the user.
    init(
        _ path: String, _ kind: Kind, fill: (SQLiteConnection) throws -> Void
    ) throws(EtcdError) {
        self.path = path
        try makeDirectories(path)
        mark = try CommitMark(directory: path)
        let file = path + "/etcd.db"
        do {
            if let size = sizeOfFile(file) {
                guard size > 0 else { throw EtcdError.disk("etcd.db is empty") }
                try SQLiteHeader(of: file)?.check(kind.version)
            } else if try mark.read() != nil {
                throw EtcdError.disk("no etcd.db")
            } else {
                try Self.create(file, kind, fill)
            }
            database = try Self.openWithLog(file, maximumPages: kind.maximumPages)
        } catch {
            mark.withdrawIfUnused()
            throw describe(error, in: path).naming(path)
        }
    }

    /// Checks the database's integrity, then reads it with `body`, which also returns the newest
    /// commit number.
    ///
    /// - Throws: `.disk` if the database is damaged or lacks acknowledged commits.
    func load<Contents>(
        _ body: (SQLiteConnection) throws -> (contents: Contents, commit: Int64)
    ) throws(EtcdError) -> Contents {
        do {
            let (contents, found) = try database.withConnection { connection in
                if let damage = try connection.firstDamage() {
                    throw EtcdError.disk("etcd.db: \(damage)")
                }
                return try body(connection)
            }
            let acknowledged = try mark.read() ?? 0
            guard found >= acknowledged else {
                throw EtcdError.disk(
                    "the last acknowledged writes are missing (commit \(found) of "
                        + "\(acknowledged)); delete etcd.mark to go on without them")
            }
            restrictFiles()
            return contents
        } catch {
            throw describe(error, in: path)
        }
    }

    /// Restricts the files to their owner, because SQLite creates them readable by everyone.
    private func restrictFiles() {
        for name in Self.fileNames {
            ThisComputer.current.setMode(of: "\(path)/\(name)", to: 0o600)
        }
    }

    /// Runs `body` atomically as the commit `number`, and records that number in the mark.
    ///
    /// - Throws: `.noSpace`, `.disk`.
    func commit(_ number: Int64, _ body: (SQLiteConnection) throws -> Void) throws(EtcdError) {
        do {
            try database.transaction { connection in
                connection.setKeepsLogOnClose(false)
                try body(connection)
            }
            try mark.write(number)
        } catch let error as SQLiteError where error.code == SQLITE_FULL {
            throw .noSpace
        } catch {
            throw describe(error, in: path)
        }
    }

    func size() -> (total: Int64, inUse: Int64) {
        let pages = try? database.withConnection {
            try ($0.pragma("page_count"), $0.pragma("freelist_count"))
        }
        guard let (all, free) = pages else { return (0, 0) }
        return (all * Defaults.pageBytes, (all - free) * Defaults.pageBytes)
    }

    func defragment() throws(EtcdError) {
        do {
            try database.withConnection { connection in
                connection.setKeepsLogOnClose(false)
                try connection.run(script: "VACUUM")
            }
        } catch { throw describe(error, in: path) }
    }

    func close() {
        database.close()
        mark.withdrawIfUnused()
        mark.lock.unlock()
    }

    /// Opens `file` in WAL mode. An existing log is kept on close, so that reading changes nothing
    /// on disk (invariant 1). After a commit, the log is no longer kept on close.
    private static func openWithLog(_ file: String, maximumPages: Int?) throws -> SQLiteDatabase {
        let hasLog = sizeOfFile(file + "-wal") != nil
        let database = try SQLiteDatabase(path: file)
        try database.withConnection { connection in
            connection.setKeepsLogOnClose(hasLog)
            try connection.run(
                script: """
                    PRAGMA locking_mode = EXCLUSIVE;
                    PRAGMA journal_mode = WAL;
                    PRAGMA synchronous = FULL
                    """)
            if let maximumPages { try connection.run("PRAGMA max_page_count = \(maximumPages)") }
        }
        return database
    }

    /// Builds the database under a temporary name and renames it when it is complete. An empty
    /// `etcd.db` therefore always indicates damage.
    private static func create(
        _ file: String, _ kind: Kind,
        _ fill: (SQLiteConnection) throws -> Void
    ) throws {
        let draft = file + ".new"
        func removeDraft() { remove(["", "-wal", "-journal"].map { draft + $0 }) }
        removeDraft()
        defer { removeDraft() }
        // SQLite treats an empty file as a new database, and creates the log with that file's permissions.
        try ThisComputer.current.write([], to: RealFile(draft), as: .new, mode: 0o600)
        let database = try SQLiteDatabase(path: draft)
        try database.transaction { connection in
            try connection.run("PRAGMA application_id = \(SQLiteHeader.applicationID)")
            try connection.run("PRAGMA user_version = \(kind.version)")
            try connection.run(script: kind.schema)
            try fill(connection)
        }
        // Enable the log last. All earlier writes are then in the main file, so opening the
        // database changes nothing.
        try database.withConnection { try $0.run(script: "PRAGMA journal_mode = WAL") }
        database.close()
        try ThisComputer.current.move(draft, to: file, isDurable: true)
    }

    /// Removes the files that a failed start created.
    static func removeFiles(in directory: String) {
        remove(fileNames.map { "\(directory)/\($0)" })
    }

    private static func remove(_ paths: [String]) {
        for path in paths { try? ThisComputer.current.remove(RealFile(path), as: .file) }
    }
}
