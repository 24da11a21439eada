import Encoding
import SQLite
import Simulation

/// The data directory of a single-member etcd.
///
/// ```
/// revision(main, sub, kind, key, value, createRevision, version, lease, checksum)
/// lease(id, seconds)
/// header(revision, compactRevision, raftTerm, raftIndex, instant)      one row
/// setting(value, checksum)                                             one row
/// origin(seed, start)                                                  one row
/// ```
///
/// A single-member etcd keeps its data in one SQLite file; upstream keeps a write-ahead
/// log of Raft entries and a bbolt file.
final class SQLiteDisk: Disk {
    let directory: String
    private let files: DataDirectory

    /// Opens the directory, creating it if need be.
    ///
    /// - Throws: `.disk` with a message for the user.
    init(
        directory: String, origin: DiskOrigin? = nil, maximumPages: Int? = nil
    ) throws(EtcdError) {
        self.directory = directory
        if !MemberFile.members(below: directory).isEmpty {
            throw .disk("etcd: \(directory) holds an etcd of several members: say --etcd-members")
        }
        let kind = DataDirectory.Kind(
            schema: Self.schema, version: 3, maximumPages: maximumPages)
        files = try DataDirectory(directory, kind) { connection in
            try Self.insertHeader(DiskHeader(), into: connection)
            if let origin { try origin.insert(into: connection) }
        }
    }

    func load() throws(EtcdError) -> DiskContents {
        try files.load { connection in
            let contents = try readContents(connection)
            return (contents, contents.header.raftIndex)
        }
    }

    func commit(_ batch: DiskBatch) throws(EtcdError) {
        try files.commit(batch.header.raftIndex) { try Self.write(batch, to: $0) }
    }

    /// Drops all keys and leases, and writes `batch`, in one commit.
    func replace(by batch: DiskBatch) throws(EtcdError) {
        try files.commit(batch.header.raftIndex) { connection in
            try connection.run(script: "DELETE FROM revision; DELETE FROM lease")
            try Self.write(batch, to: connection)
        }
    }

    func size() -> (total: Int64, inUse: Int64) { files.size() }

    func defragment() throws(EtcdError) { try files.defragment() }

    func close() { files.close() }

    private static let schema = """
        CREATE TABLE revision (
            main INTEGER NOT NULL, sub INTEGER NOT NULL, isTombstone INTEGER NOT NULL,
            key BLOB NOT NULL, value BLOB NOT NULL, createRevision INTEGER NOT NULL,
            version INTEGER NOT NULL, lease INTEGER NOT NULL, checksum INTEGER NOT NULL,
            PRIMARY KEY (main, sub)) WITHOUT ROWID;
        CREATE TABLE lease (id INTEGER PRIMARY KEY, seconds INTEGER NOT NULL);
        CREATE TABLE header (
            id INTEGER PRIMARY KEY, revision INTEGER NOT NULL, compactRevision INTEGER NOT NULL,
            raftTerm INTEGER NOT NULL, raftIndex INTEGER NOT NULL, instant INTEGER NOT NULL);
        CREATE TABLE setting (
            id INTEGER PRIMARY KEY, value BLOB NOT NULL, checksum INTEGER NOT NULL);
        \(DiskOrigin.schema)
        """

    // MARK: - Writing

    private static func write(_ batch: DiskBatch, to connection: SQLiteConnection) throws {
        for record in batch.change.records {
            try connection.run(
                "INSERT INTO revision VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)", DiskRow(record).arguments
            )
        }
        for revision in batch.change.dropped {
            try connection.run(
                "DELETE FROM revision WHERE main = ? AND sub = ?",
                [.integer(revision.main), .integer(revision.sub)])
        }
        for lease in batch.change.granted {
            try connection.run(
                "INSERT OR REPLACE INTO lease VALUES (?, ?)",
                [.integer(lease.id), .integer(lease.seconds)])
        }
        for id in batch.change.revoked {
            try connection.run("DELETE FROM lease WHERE id = ?", [.integer(id)])
        }
        if let settings = batch.settings { try insertSettings(settings, into: connection) }
        try insertHeader(batch.header, into: connection)
    }

    /// Writes the users, roles, alarms and members. They are small, so any change rewrites all of them.
    private static func insertSettings(_ settings: StateSettings, into connection: SQLiteConnection)
        throws
    {
        let value = settings.wireBytes
        try connection.run(
            "INSERT OR REPLACE INTO setting VALUES (1, ?, ?)",
            [.blob(value), .integer(checksum(of: value))])
    }

    private static func insertHeader(_ header: DiskHeader, into connection: SQLiteConnection) throws
    {
        let numbers = [
            header.revision, header.compactRevision, header.raftTerm, header.raftIndex,
            header.instant.nanosecondsSinceEpoch,
        ]
        try connection.run(
            "INSERT OR REPLACE INTO header VALUES (1, ?, ?, ?, ?, ?)",
            numbers.map(SQLiteValue.integer))
    }
}

// MARK: - Reading

private func readContents(_ connection: SQLiteConnection) throws -> DiskContents {
    var contents = DiskContents()
    guard let row = try connection.run("SELECT * FROM header WHERE id = 1").first else {
        throw EtcdError.disk("its header is missing")
    }
    contents.header = DiskHeader(
        revision: row.integer("revision"), compactRevision: row.integer("compactRevision"),
        raftTerm: row.integer("raftTerm"), raftIndex: row.integer("raftIndex"),
        instant: SimulatedInstant(nanosecondsSinceEpoch: row.integer("instant")))
    contents.origin = try DiskOrigin(from: connection)
    if let row = try connection.run("SELECT * FROM setting WHERE id = 1").first {
        let value = row.blob("value")
        guard row.integer("checksum") == checksum(of: value),
            let settings = try? StateSettings(wireBytes: value)
        else { throw EtcdError.disk("the row of users, alarms and members is damaged") }
        contents.settings = settings
    }
    for row in try connection.run("SELECT id, seconds FROM lease ORDER BY id") {
        contents.leases[row.integer("id")] = row.integer("seconds")
    }
    for row in try connection.run("SELECT * FROM revision ORDER BY main, sub") {
        let found = DiskRow(row)
        guard found.checksum == found.computedChecksum else {
            throw EtcdError.disk("revision \(found.main) has a wrong checksum")
        }
        contents.records.append(found.record)
    }
    return contents
}

/// One row of the table `revision`.
private struct DiskRow {
    var main: Int64
    var sub: Int64
    var isTombstone: Bool
    var key: [UInt8]
    var value: [UInt8]
    var createRevision: Int64
    var version: Int64
    var lease: Int64
    var checksum: Int64 = 0

    init(_ record: Record) {
        let keyValue = record.keyValue
        main = record.revision.main
        sub = record.revision.sub
        isTombstone = record.isTombstone
        key = keyValue.key.bytes
        value = keyValue.value.bytes
        createRevision = keyValue.createRevision
        version = keyValue.version
        lease = keyValue.lease
        checksum = computedChecksum
    }

    init(_ row: SQLiteRow) {
        main = row.integer("main")
        sub = row.integer("sub")
        isTombstone = row.integer("isTombstone") != 0
        key = row.blob("key")
        value = row.blob("value")
        createRevision = row.integer("createRevision")
        version = row.integer("version")
        lease = row.integer("lease")
        checksum = row.integer("checksum")
    }

    var arguments: [SQLiteValue] {
        [
            .integer(main), .integer(sub), .integer(isTombstone ? 1 : 0), .blob(key), .blob(value),
            .integer(createRevision), .integer(version), .integer(lease), .integer(checksum),
        ]
    }

    var record: Record {
        Record(
            revision: Revision(main: main, sub: sub), isTombstone: isTombstone,
            keyValue: KeyValue(
                key: Key(key), value: BytesPayload(value), createRevision: createRevision,
                modRevision: main, version: version, lease: lease))
    }

    /// The FNV-1a hash of the whole row. It is needed because SQLite does not detect a changed byte in a value.
    var computedChecksum: Int64 {
        var hash = FNV1a64()
        for number in [main, sub, isTombstone ? 1 : 0, createRevision, version, lease] {
            hash.combine(number: UInt64(bitPattern: number))
        }
        for bytes in [key, value] {
            hash.combine(number: UInt64(bytes.count))
            hash.combine(bytes)
        }
        return Int64(bitPattern: hash.value)
    }
}

extension DiskOrigin {
    static let schema = """
        CREATE TABLE origin (
            id INTEGER PRIMARY KEY, seed INTEGER NOT NULL, start INTEGER NOT NULL);
        """

    func insert(into connection: SQLiteConnection) throws {
        try connection.run(
            "INSERT INTO origin VALUES (1, ?, ?)",
            [.unsigned(seed), .integer(start.nanosecondsSinceEpoch)])
    }

    init?(from connection: SQLiteConnection) throws {
        guard let row = try connection.run("SELECT * FROM origin WHERE id = 1").first
        else { return nil }
        self.init(
            seed: row.unsigned("seed"),
            start: SimulatedInstant(nanosecondsSinceEpoch: row.integer("start")))
    }
}
