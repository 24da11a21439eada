package import Simulation

/// Persistent storage for the store's state.
///
/// A disk receives all writes in order, and returns them when the store starts. Once `commit` has
/// returned, the data survives a crash of the process.
protocol Disk: Sendable {
    /// Everything that was committed.
    ///
    /// - Throws: `.disk` if the data is damaged. Damaged data is never served.
    func load() throws(EtcdError) -> DiskContents
    /// Writes all of `batch`, or nothing of it.
    func commit(_ batch: DiskBatch) throws(EtcdError)
    /// The allocated size and the size in use, in bytes.
    func size() -> (total: Int64, inUse: Int64)
    /// Returns the space of deleted data to the file system.
    func defragment() throws(EtcdError)
    func close()
}

/// The state of a store, as a disk keeps it.
struct DiskContents: Sendable {
    /// The records that survived the last compaction, followed by all later records, in revision order.
    var records: [Record] = []
    var leases: [Int64: Int64] = [:]
    var settings = StateSettings()
    var header = DiskHeader()
    /// Nil if no origin was ever stored.
    var origin: DiskOrigin?

    init(records: [Record] = []) { self.records = records }

    init(_ machine: EtcdStateMachine) {
        records = machine.store.log.records
        for lease in machine.store.lessor.all { leases[lease.id] = lease.grantedSeconds }
        settings = machine.settings
        header.revision = machine.store.revision
        header.compactRevision = machine.store.compactRevision
    }

    /// Raises the revision by `amount`, and marks all earlier revisions as compacted.
    ///
    /// Upstream: etcd etcdutl/snapshot/v3_snapshot.go `modifyLatestRevision`.
    mutating func bumpRevision(by amount: Int64) {
        let main = header.revision + amount
        let mark = KeyValue(
            key: Key("bumped_rev_key"), value: BytesPayload([]), createRevision: 0,
            modRevision: main, version: 0)
        records.append(Record(revision: Revision(main: main), isTombstone: true, keyValue: mark))
        header.revision = main
        header.compactRevision = main
    }
}

/// The seed and start time of the simulation that created the data. They are used to recreate the same cluster.
package struct DiskOrigin: Sendable, Hashable {
    package var seed: UInt64
    package var start: SimulatedInstant

    package init(seed: UInt64, start: SimulatedInstant) {
        self.seed = seed
        self.start = start
    }
}

/// The counters and the time that are stored with each commit.
struct DiskHeader: Sendable, Hashable {
    var revision: Int64 = 1
    var compactRevision: Int64 = 0
    var raftTerm: Int64 = 1
    /// The number of the commit, which increases with every commit.
    var raftIndex: Int64 = 3
    /// When the commit was made, by the cluster's clock.
    var instant = SimulatedInstant(nanosecondsSinceEpoch: 0)
}

/// The changes that one commit writes to disk.
struct DiskBatch: Sendable {
    var change = StateChange()
    /// The new settings; nil if they did not change.
    var settings: StateSettings?
    var header = DiskHeader()

    mutating func append(_ next: DiskBatch) {
        change.append(next.change)
        settings = next.settings ?? settings
        header = next.header
    }
}

extension DiskBatch {
    /// The batch that writes `contents` to an empty disk.
    init(_ contents: DiskContents) {
        self.init(settings: contents.settings, header: contents.header)
        change.records = contents.records
        change.granted = contents.leases.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }
}

/// An in-memory disk that lasts as long as the simulation, and so survives simulated etcd crashes.
final class MemoryDisk: Disk {
    private let contents: Confined<DiskContents>
    /// How many more commits succeed. Tests use it to simulate a failing disk.
    private let commitsLeft: Confined<Int>

    init(_ simulation: Simulation, commitsUntilFull: Int = .max) {
        contents = Confined(simulation, DiskContents())
        commitsLeft = Confined(simulation, commitsUntilFull)
    }

    /// Lets `commits` more commits succeed.
    func makeSpace(commits: Int) { commitsLeft.value = commits }

    func load() -> DiskContents { contents.value }

    func commit(_ batch: DiskBatch) throws(EtcdError) {
        guard commitsLeft.value > 0 else { throw .noSpace }
        commitsLeft.value -= 1
        let dropped = Set(batch.change.dropped)
        if !dropped.isEmpty { contents.value.records.removeAll { dropped.contains($0.revision) } }
        contents.value.records += batch.change.records.filter { !dropped.contains($0.revision) }
        for lease in batch.change.granted { contents.value.leases[lease.id] = lease.seconds }
        for id in batch.change.revoked { contents.value.leases[id] = nil }
        if let settings = batch.settings { contents.value.settings = settings }
        contents.value.header = batch.header
    }

    func size() -> (total: Int64, inUse: Int64) {
        let bytes = contents.value.records.reduce(0) { $0 + $1.byteCount }
        return (Int64(bytes), Int64(bytes))
    }

    func defragment() {}

    func close() {}
}
