import Raft
import Simulation

/// The state of a group member that survives a crash: its hard state, latest snapshot and log.
///
/// Without a file, it lasts as long as the simulation and acts as a simulated machine's disk. With
/// a `MemberFile`, it outlives the program, and every change is written to the file first.
final class MemberDisk: Sendable {
    struct Contents: Sendable {
        var hardState = HardState()
        /// The latest snapshot. The log entries continue from its position.
        var base = SnapshotMetadata(position: Position(), membership: Membership())
        /// The state as of `base`.
        var state = DiskContents()
        var entries: [Entry<LoggedCommand>] = []
    }
    private struct State {
        var contents = Contents()
        var header = MemberFile.Header()
    }
    private let simulation: Simulation
    private let file: MemberFile?
    private let state: Confined<State>
    /// The seed and start time of the simulation that created the data.
    let origin: DiskOrigin

    /// Opens the disk of a member in a group of size `members`. It is in memory if `directory` is nil.
    ///
    /// - Throws: `.disk` if the directory cannot be used, is damaged, or belongs to a group of
    ///   another size.
    init(_ simulation: Simulation, directory: String?, members: Int) throws(EtcdError) {
        self.simulation = simulation
        state = Confined(simulation, State())
        let here = DiskOrigin(seed: simulation.seed, start: simulation.now)
        guard let directory else {
            file = nil
            origin = here
            return
        }
        let file = try MemberFile(directory, members: members, origin: here)
        let found = try file.load()
        guard found.header.members == members else {
            file.close()
            throw .disk(
                "etcd: the data in \(directory) are of a group of \(found.header.members) members")
        }
        self.file = file
        origin = found.origin ?? here
        state.value = State(contents: found.contents, header: found.header)
    }

    var now: Contents { state.value.contents }

    /// Reloads the file for another start of the member.
    ///
    /// - Throws: `.disk` if the file has been damaged since the last run.
    func begin() throws(EtcdError) {
        guard let file else { return }
        let found = try file.load()
        state.value = State(contents: found.contents, header: found.header)
        state.value.header.starts += 1
        try commit(MemberFile.Change())
    }

    /// Writes the parts of `ready` that must be durable before its messages are sent. If `ready`
    /// has a snapshot, `arrived` is the store's state in that snapshot.
    ///
    /// - Throws: `.noSpace` or `.disk`; nothing has been written then.
    func write(_ ready: Ready<LoggedCommand>, arrived: DiskContents?) throws(EtcdError) {
        let before = state.value.header.hardState
        if let hardState = ready.hardState { state.value.header.hardState = hardState }
        var change = MemberFile.Change(entries: ready.entries)
        if let snapshot = ready.snapshot, let arrived {
            change.base = (snapshot, arrived)
            change.dropsLog = true
        }
        // If only the commit index changed, the write need not be durable, because the next leader resends the index.
        if ready.mustSync {
            do { try commit(change) } catch {
                state.value.header.hardState = before
                throw error
            }
        }
        state.value.contents.hardState = state.value.header.hardState
        if let base = change.base {
            state.value.contents.entries = []
            (state.value.contents.base, state.value.contents.state) = base
        }
        guard let first = ready.entries.first else { return }
        let kept = first.index - state.value.contents.base.position.index - 1
        let count = state.value.contents.entries.count
        state.value.contents.entries.removeSubrange(min(kept, count)...)
        state.value.contents.entries += ready.entries
    }

    /// Replaces the log up to the snapshot's position with the member's own snapshot.
    func save(_ base: SnapshotMetadata, _ contents: DiskContents) throws(EtcdError) {
        try commit(MemberFile.Change(base: (base, contents)))
        let dropped = base.position.index - state.value.contents.base.position.index
        let count = state.value.contents.entries.count
        state.value.contents.entries.removeFirst(min(dropped, count))
        state.value.contents.base = base
        state.value.contents.state = contents
    }

    /// Stores `contents` as the initial snapshot of a new group of `voters`.
    func found(on contents: DiskContents, voters: [UInt64]) throws(EtcdError) {
        let position = Position(term: 1, index: LogIndex(0) + voters.count)
        state.value.header.hardState = HardState(term: 1, commitIndex: position.index)
        state.value.contents.hardState = state.value.header.hardState
        let membership = Membership(voters: voters.map { NodeID($0) })
        try save(SnapshotMetadata(position: position, membership: membership), contents)
    }

    /// The size of the file in bytes; nil if the disk is in memory.
    var size: (total: Int64, inUse: Int64)? { file?.size() }

    func defragment() throws(EtcdError) { try file?.defragment() }

    func close() { file?.close() }

    private func commit(_ change: MemberFile.Change) throws(EtcdError) {
        guard let file else { return }
        state.value.header.number += 1
        state.value.header.instant = simulation.now
        try file.commit(state.value.header, change)
    }
}
