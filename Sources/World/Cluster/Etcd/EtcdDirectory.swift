import Encoding
import Etcd
import Machine
import Simulation

/// A data directory of etcd on a simulated machine.
///
/// ```
///   member/snap/db has bytes       a snapshot: restored, copied, or left by another start
///   member/wal/… alone             live: its data are those of `Cluster.store`
///   neither                        empty
/// ```
/// The cluster has only one store. Before the store loads other data, its current data is written
/// to the live directories as a snapshot.
///
/// The file `member/snap/db` of a running etcd shows the size 0. Reading it gives a snapshot.
struct EtcdDirectory {
    let files: FileSystem
    let path: String

    private static let log = "/member/wal/0000000000000000-0000000000000000.wal"
    /// Directories that `live(in:)` skips: they hold no etcd data, or are generated when read.
    private static let unsearched: Set = ["/dev", "/proc", "/run", "/sys", "/var/log/pods"]
    private var database: String { path + "/member/snap/db" }

    /// Whether etcd has never used this directory.
    var isEmpty: Bool { !hasSnapshot && !files.exists(path + Self.log) }
    var isLive: Bool { !hasSnapshot && !isEmpty }
    private var hasSnapshot: Bool { ((try? files.stat(database))?.size ?? 0) > 0 }

    /// The snapshot in this directory; nil if the directory is empty or live.
    func snapshot() throws(FileError) -> [UInt8]? { hasSnapshot ? try files.read(database) : nil }

    /// Stores `snapshot` as the data of this directory.
    func write(_ snapshot: [UInt8]) throws(FileError) {
        try markAsLive()
        try files.write(database, snapshot, mode: 0o600)
    }

    /// Marks this directory as live: its data is that of `Cluster.store`.
    func markAsLive() throws(FileError) {
        try files.makeDirectory(path + "/member/snap", withParents: true, mode: 0o700)
        if files.exists(database) { try files.remove(database) }
        if !files.exists(path + Self.log) { try files.put(path + Self.log, "", mode: 0o600) }
    }

    /// Marks this directory as live, and makes reading `member/snap/db` return a snapshot of `store`.
    func show(_ store: EtcdMember) throws(FileError) {
        try markAsLive()
        try files.addGenerated(database, mode: 0o600) { (try? store.snapshotFile()) ?? [] }
    }

    /// The number of the `StackedEtcd` disk that this directory refers to.
    var disk: Int? { files.text(path + Self.log).flatMap { Int($0) } }

    func setDisk(_ number: Int) throws(FileError) {
        try files.put(path + Self.log, "\(number)", mode: 0o600)
    }

    /// Records the members that the snapshot was restored with, in the format of `--initial-cluster`.
    func setRestoredMembers(_ list: String) throws(FileError) {
        try files.put(path + Self.log, list, mode: 0o600)
    }

    /// Returns the members that the snapshot was restored with. If `own` is not among those members, returns `[own]`.
    /// Returns nil if the directory has no snapshot.
    func restoredMembers(like own: EtcdConfiguration) -> [EtcdConfiguration]? {
        guard hasSnapshot else { return nil }
        let members = own.members(in: files.text(path + Self.log) ?? "")
        return members.contains { $0.memberID == own.memberID } ? members : [own]
    }

    /// Returns the live data directories on a machine, including directories that have been moved.
    static func live(in files: FileSystem) -> [EtcdDirectory] {
        var found = [EtcdDirectory]()
        var waiting = [""]
        while let path = waiting.popLast() {
            let directory = EtcdDirectory(files: files, path: path)
            if directory.isLive { found.append(directory) }
            waiting += ((try? files.list(path + "/")) ?? []).map { "\(path)/\($0)" }.filter {
                !unsearched.contains($0) && (try? files.linkStat($0))?.kind == .directory
            }
        }
        return found
    }
}

extension EtcdConfiguration {
    /// Parses a value of `--initial-cluster`. The resulting members belong to this member's cluster.
    func members(in list: String) -> [EtcdConfiguration] {
        list.parts(between: ",").compactMap { $0.splitOnce("=") }.map { name, url in
            EtcdConfiguration(
                name: name, peerURL: url, clientURL: url.replacing(":2380", with: ":2379"),
                clusterToken: clusterToken)
        }
    }
}
