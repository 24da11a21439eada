package import Simulation

/// One etcd process: its state machine, its watchers and its disk.
///
/// ```
///          ┌────────────────────────── EtcdProcess ───────────────────────────┐
/// write ──▶│ propose ──▶ EtcdStateMachine ──▶ CommitQueue ──▶ Disk ──▶ publish ─┼─▶ answer
/// read  ──▶│ settle  ──▶ EtcdStateMachine ──────────────────────────────────────┼─▶ answer
/// watch ──▶│ WatchableStore ◀─────────────────────────────────────────┘        │
///          └────────────────────────────────────────────────────────────────────┘
/// ```
///
/// **Invariants**
/// 1. A write is answered, shown to readers and sent to watchers only once it is on the disk.
/// 2. A write that the disk refuses leaves no trace; reads go on.
///
/// Extensions implement the services for keys, leases, maintenance, members and users.
///
/// A single member is a majority by itself: it applies a command at once, and treats each start as an election that it
/// won. A member of a group first proposes the command to the other members (`GroupLog`).
package final class EtcdProcess: ProcessBacked {
    package let configuration: EtcdConfiguration
    let simulation: Simulation
    let watchable: WatchableStore
    let commits: CommitQueue
    /// The log that is shared with other members; nil for a member that is alone.
    let group: GroupLog?
    /// The member's persistent copy of the group's log.
    let memberDisk: MemberDisk?
    /// The cluster ID and the member ID are hashes, and appear in every response header.
    private let clusterID: UInt64
    private let memberID: UInt64

    /// Starts etcd with the state in `dataDirectory`. If there is no directory, the state is kept in memory.
    ///
    /// - Throws: `.disk` if the directory cannot be used or is damaged.
    package static func open(
        simulation: Simulation, dataDirectory: String? = nil,
        configuration: EtcdConfiguration = EtcdConfiguration()
    ) throws(EtcdError) -> EtcdProcess {
        guard let dataDirectory else {
            return try EtcdProcess(simulation, configuration, disk: nil)
        }
        let disk = try SQLiteDisk(
            directory: dataDirectory,
            origin: DiskOrigin(seed: simulation.seed, start: simulation.now))
        let contents = try disk.validContents(now: simulation.now)
        return try EtcdProcess(simulation, configuration, disk: disk, contents: contents)
    }

    init(
        _ simulation: Simulation, _ configuration: EtcdConfiguration, disk: (any Disk)?,
        contents: DiskContents? = nil
    ) throws(EtcdError) {
        self.simulation = simulation
        self.configuration = configuration
        clusterID = configuration.clusterID
        memberID = configuration.memberID
        var found = contents
        if found == nil, let disk { found = try disk.load() }
        var contents = found ?? DiskContents()
        // A single member treats each start as an election that it has won.
        contents.header.raftTerm += 1
        contents.header.raftIndex += 1
        // The data is new, or was written by a member with a different address.
        if contents.settings.members[memberID] == nil {
            contents.settings.members = MemberTable([configuration.member])
        }
        contents.settings.members.publish(configuration.member)
        let machine = try EtcdStateMachine(restoring: contents, now: simulation.now)
        watchable = WatchableStore(simulation, machine)
        commits = CommitQueue(watchable, disk: disk, header: contents.header)
        group = nil
        memberDisk = nil
        for lease in machine.store.lessor.all { expireInTime(lease.id) }
    }

    /// Starts one member of a Raft group from the contents of its disk.
    init(
        _ simulation: Simulation, _ configuration: EtcdConfiguration,
        group others: [EtcdConfiguration], disk: MemberDisk, transport: any PeerTransport,
        onNews: @escaping @Sendable (MemberNews) -> Void
    ) throws(EtcdError) {
        self.simulation = simulation
        self.configuration = configuration
        try disk.begin()
        clusterID = EtcdConfiguration.clusterID(of: others.map(\.memberID))
        memberID = configuration.memberID
        let machine = try EtcdStateMachine(restoring: disk.now.state, now: simulation.now)
        watchable = WatchableStore(simulation, machine)
        commits = CommitQueue(watchable, disk: nil, header: DiskHeader())
        memberDisk = disk
        let group = GroupLog(
            configuration, group: others, watchable: watchable, disk: disk, transport: transport,
            onNews: onNews)
        self.group = group
        group.run(configuration.member)
    }

    func call<Response>(
        _ body: (EtcdProcess) async throws(EtcdError) -> Response
    ) async throws(EtcdError) -> Response {
        try await body(self)
    }

    /// Ends etcd as a kill would, and releases the disk.
    package func stop() {
        halt()
        commits.close()
    }

    /// Ends etcd as a kill would: open watches end, requests fail, the disk stays as it is.
    func halt() {
        watchable.fail(.unavailable)
        commits.abandon()
        group?.progress.wakeAll()
    }

    /// Everything that a disk would hold now.
    var contents: DiskContents {
        let machine = machine
        if let group { return group.contents }
        var contents = DiskContents(machine)
        contents.header = commits.header
        return contents
    }

    // MARK: - What the services stand on

    var machine: EtcdStateMachine { watchable.machine.value }

    func author(_ caller: EtcdCaller) throws(EtcdError) -> Author {
        try watchable.machine.value.author(caller, now: simulation.now)
    }

    /// Proposes `action`; returns once it is applied and durable.
    func propose(
        _ action: EtcdCommand.Action, by author: Author
    ) async throws(EtcdError) -> EtcdAnswer {
        simulation.noteWrite(.commit)
        if let group {
            try checkServing()
            return try await group.carryOut(EtcdCommand(action, by: author))
        }
        try checkWritable()
        let index = UInt64(commits.header.raftIndex) + 1
        let outcome = watchable.machine.value.apply(
            EtcdCommand(action, by: author), index: index, now: simulation.now)
        if outcome.change.isEmpty {
            try await commits.settle()
        } else {
            try await commits.commit(outcome.change)
        }
        return try outcome.answer.get()
    }

    /// Waits until all writes that were acknowledged before this call are visible to reads.
    func settle() async throws(EtcdError) {
        guard let group else { return try await commits.settle() }
        try checkServing()
        try await group.settle()
    }

    /// Like `settle`, but for a serializable read, which does not involve other members.
    func settleHere() async throws(EtcdError) {
        if group == nil { try await commits.settle() }
        try checkServing()
    }

    /// `header` with the cluster ID, the member ID and the Raft term added.
    func completed(_ header: ResponseHeader) -> ResponseHeader {
        ResponseHeader(
            clusterID: clusterID, memberID: memberID,
            revision: header.revision,
            raftTerm: group?.standing.term ?? UInt64(commits.header.raftTerm))
    }

    /// A response header with the current revision, for requests that do not read or write keys.
    var header: ResponseHeader {
        completed(ResponseHeader(revision: watchable.machine.value.store.revision))
    }

    func checkServing() throws(EtcdError) {
        if let failure = watchable.failure { throw failure }
    }

    private func checkWritable() throws(EtcdError) {
        try checkServing()
        try commits.checkWritable()
    }
}

extension Result where Failure == EtcdError {
    func get() throws(EtcdError) -> Success {
        switch self {
        case .success(let value): return value
        case .failure(let error): throw error
        }
    }
}
