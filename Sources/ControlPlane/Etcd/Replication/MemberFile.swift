import Encoding
import Raft
import SQLite
import Simulation

/// The data directory of one member of a group: its hard state, latest snapshot and log.
///
/// ```
/// header(number, starts, instant, members, term, vote, commitIndex, checksum)   one row
/// snapshot(term, position, membership, state, checksum)                         one row at most
/// entry(position, term, kind, member, command, checksum)                        from there on
/// origin(seed, start)                                                           one row
/// ```
/// Once `commit` has returned, the data survives a kill or a power cut (`DataDirectory`).
///
/// A member of an etcd group rebuilds its keys at each start from its snapshot and the
/// later log entries; upstream also keeps the keys in a bbolt file.
final class MemberFile: Sendable {
    /// The counters and hard state that are stored with the log.
    struct Header {
        /// Grows with each commit.
        var number: Int64 = 0
        var starts: Int64 = 0
        /// When the newest commit was made, by the cluster's clock.
        var instant = SimulatedInstant(nanosecondsSinceEpoch: 0)
        /// How many members the group began with.
        var members: Int64 = 0
        var hardState = HardState()
    }

    /// Everything that a directory holds.
    struct Found {
        var header = Header()
        var contents = MemberDisk.Contents()
        var origin: DiskOrigin?
    }

    /// What one commit writes, besides the header.
    struct Change {
        /// A snapshot that replaces all entries up to its position.
        var base: (metadata: SnapshotMetadata, state: DiskContents)?
        /// Whether the entries after the snapshot are also dropped, as for a snapshot from the leader.
        var dropsLog = false
        /// Entries that replace the end of the log, starting at the first entry's index.
        var entries: [Entry<LoggedCommand>] = []
    }

    private let files: DataDirectory

    /// Opens the directory, creating it if need be.
    ///
    /// - Throws: `.disk` with a message for the user.
    init(_ directory: String, members: Int, origin: DiskOrigin) throws(EtcdError) {
        let kind = DataDirectory.Kind(schema: Self.schema, version: Self.version)
        files = try DataDirectory(directory, kind) { connection in
            var header = Header()
            header.members = Int64(members)
            try header.write(to: connection)
            try origin.insert(into: connection)
        }
    }

    /// The names of the subdirectories of `directory` that belong to group members.
    static func members(below directory: String) -> [String] {
        (1...Defaults.groupMembersMax).map { "etcd\($0)" }.filter { name in
            sizeOfFile("\(directory)/\(name)/etcd.db") != nil
        }
    }

    /// Everything that was committed.
    ///
    /// - Throws: `.disk` if the file is damaged. The file is then closed, and its log is never
    ///   used.
    func load() throws(EtcdError) -> Found {
        do {
            return try files.load { connection in
                let found = try Found(from: connection)
                return (found, found.header.number)
            }
        } catch {
            close()
            throw error.naming(files.path)
        }
    }

    func commit(_ header: Header, _ change: Change) throws(EtcdError) {
        try files.commit(header.number) { connection in
            try header.write(to: connection)
            if let base = change.base {
                try MemberFile.replace(base.metadata, base.state, in: connection)
                if change.dropsLog { try connection.run(script: "DELETE FROM entry") }
            }
            guard let first = change.entries.first else { return }
            try connection.run(
                "DELETE FROM entry WHERE position >= ?", [.unsigned(first.index.rawValue)])
            for entry in change.entries {
                try connection.run(
                    "INSERT INTO entry VALUES (?, ?, ?, ?, ?, ?)", EntryRow(entry).arguments)
            }
        }
    }

    func size() -> (total: Int64, inUse: Int64) { files.size() }

    func defragment() throws(EtcdError) { try files.defragment() }

    func close() { files.close() }

    private static let version = 4
    private static let schema = """
        CREATE TABLE header (
            id INTEGER PRIMARY KEY, number INTEGER NOT NULL, starts INTEGER NOT NULL,
            instant INTEGER NOT NULL, members INTEGER NOT NULL, term INTEGER NOT NULL,
            vote INTEGER NOT NULL, commitIndex INTEGER NOT NULL, checksum INTEGER NOT NULL);
        CREATE TABLE snapshot (
            id INTEGER PRIMARY KEY, term INTEGER NOT NULL, position INTEGER NOT NULL,
            membership BLOB NOT NULL, state BLOB NOT NULL, checksum INTEGER NOT NULL);
        CREATE TABLE entry (
            position INTEGER PRIMARY KEY, term INTEGER NOT NULL, kind INTEGER NOT NULL,
            member INTEGER NOT NULL, command BLOB NOT NULL, checksum INTEGER NOT NULL);
        \(DiskOrigin.schema)
        """

    private static func replace(
        _ base: SnapshotMetadata, _ state: DiskContents, in connection: SQLiteConnection
    ) throws {
        let membership = MembershipMessage(base.membership).wireBytes
        let bytes = state.wireBytes
        let term = base.position.term.rawValue
        let position = base.position.index.rawValue
        try connection.run(
            "INSERT OR REPLACE INTO snapshot VALUES (1, ?, ?, ?, ?, ?)",
            [
                .unsigned(term), .unsigned(position), .blob(membership), .blob(bytes),
                .integer(checksum(of: [term, position], membership + bytes)),
            ])
        try connection.run("DELETE FROM entry WHERE position <= ?", [.unsigned(position)])
    }
}
