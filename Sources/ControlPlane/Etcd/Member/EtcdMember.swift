package import Simulation

/// One machine's etcd: its stored data, and the process that serves the data while etcd is running.
///
/// ```
///   start() ──▶ EtcdProcess on the data ──▶ stop() (killed) ──▶ start() ...
///                     ▲
///   API server ───────┘ or, while none runs, "connection refused"
/// ```
/// This type behaves like etcd's client library: while no process is running, it retries for a
/// while and then fails with gRPC's error message.
///
/// **Invariants**
/// 1. Acknowledged writes survive a restart. The data is kept in a directory or, if there is none,
///    in memory that acts as the simulated machine's disk.
/// 2. A dead process answers nothing more, and its watches end.
package final class EtcdMember: ProcessBacked {
    package let configuration: EtcdConfiguration
    /// The seed and start time of the simulation that created the data.
    package let origin: DiskOrigin
    private let simulation: Simulation
    private let disk: SQLiteDisk?
    /// The extra state of a member of a Raft group; nil for a single member.
    private let group: Group?
    private struct Group {
        var members: [EtcdConfiguration]
        var disk: MemberDisk
        var transport: any PeerTransport
        var onNews: @Sendable (MemberNews) -> Void
    }
    private struct State {
        var process: EtcdProcess?
        /// The data while no process is running; nil if it must be read from the directory.
        var resting: DiskContents?
    }
    private let state: Confined<State>
    private let arrivals: WaitQueue

    /// Loads the data in `dataDirectory`, or starts with no data. Does not start a process.
    ///
    /// - Throws: `.disk` if the directory cannot be used or is damaged.
    package init(
        simulation: Simulation, dataDirectory: String? = nil,
        configuration: EtcdConfiguration = EtcdConfiguration()
    ) throws(EtcdError) {
        self.simulation = simulation
        self.configuration = configuration
        group = nil
        arrivals = WaitQueue(simulation)
        let here = DiskOrigin(seed: simulation.seed, start: simulation.now)
        guard let dataDirectory else {
            disk = nil
            origin = here
            state = Confined(simulation, State(resting: DiskContents()))
            return
        }
        let disk = try SQLiteDisk(directory: dataDirectory, origin: here)
        let contents = try disk.validContents(now: simulation.now)
        self.disk = disk
        origin = contents.origin ?? here
        state = Confined(simulation, State())
        state.value.resting = contents
    }

    /// Creates a member of a group, with its data in `dataDirectory` or in memory. Does not start a process.
    ///
    /// `group` lists the founding members. A member that was added later is not in that list, and gets its whole log
    /// from the leader. `onNews` receives the member's Raft events.
    ///
    /// - Throws: `.disk` if the directory cannot be used or is damaged.
    package init(
        simulation: Simulation, configuration: EtcdConfiguration, group: [EtcdConfiguration],
        dataDirectory: String? = nil, transport: any PeerTransport,
        onNews: @escaping @Sendable (MemberNews) -> Void
    ) throws(EtcdError) {
        self.simulation = simulation
        self.configuration = configuration
        let disk = try MemberDisk(simulation, directory: dataDirectory, members: group.count)
        self.group = Group(members: group, disk: disk, transport: transport, onNews: onNews)
        arrivals = WaitQueue(simulation)
        self.disk = nil
        origin = disk.origin
        state = Confined(simulation, State())
    }

    /// The Raft driver of the running process; nil for a single-member etcd.
    var groupLog: GroupLog? { state.value.process?.group }

    /// The member's Raft status; nil while it is down, or for a single member.
    package var standing: MemberStanding? { groupLog?.standing }

    /// The member's Raft status, including its election timer.
    package var details: MemberDetails? { groupLog?.details }

    /// The last `count` entries of the member's Raft log; empty while no process is running.
    package func lastEntries(_ count: Int) -> [LogLine] {
        groupLog?.lastEntries(count) ?? []
    }

    /// The most recent log entries of the running process that a later leader overwrote.
    package var replacedEntries: [LogLine] {
        groupLog?.state.value.replaced ?? []
    }

    /// The IDs of the voting members, as known to this member; empty while no process is running.
    package var voters: [UInt64] { groupLog?.voters ?? [] }

    /// The members that this member knows of; empty while no process is running.
    package var knownMembers: [StoreMember] { state.value.process?.machine.members.all ?? [] }

    /// Whether the running process knows that the member `id` has been removed.
    package func knowsAsRemoved(_ id: UInt64) -> Bool {
        state.value.process?.machine.members.removed.contains(id) ?? false
    }

    /// Delivers a message from a peer; it is dropped if no process is running.
    package func receive(_ message: PeerMessage) { groupLog?.receive(message) }

    /// Whether a process is running.
    package var isRunning: Bool { state.value.process != nil }

    /// Why the disk refuses writes; nil if it accepts them.
    package var refusal: EtcdError? { state.value.process?.commits.refusal }

    /// Reads the values of all keys under `prefix` in key order. Use it only while no process is running.
    package func restingValues(below prefix: String) -> [any StoredPayload] {
        var newest: [Key: any StoredPayload] = [:]
        let bytes = Array(prefix.utf8)
        for record in state.value.resting?.records ?? []
        where record.keyValue.key.bytes.starts(with: bytes) {
            newest[record.keyValue.key] = record.isTombstone ? nil : record.keyValue.value
        }
        return newest.sorted { $0.key < $1.key }.map(\.value)
    }

    // MARK: - Life

    /// Starts a process on the data, with the values of `--quota-backend-bytes`, `--name` and
    /// `--advertise-client-urls`.
    ///
    /// - Throws: `.disk` if the data has been damaged since the last run.
    package func start(quotaBytes: Int64? = nil, name: String? = nil, clientURL: String? = nil)
        throws(EtcdError)
    {
        guard state.value.process == nil else { return }
        var configuration = configuration
        if let quotaBytes { configuration.setQuota(quotaBytes) }
        configuration.name = name ?? configuration.name
        configuration.clientURL = clientURL ?? configuration.clientURL
        if let group {
            state.value.process = try EtcdProcess(
                simulation, configuration, group: group.members, disk: group.disk,
                transport: group.transport, onNews: group.onNews)
            arrivals.wakeAll()
            return
        }
        state.value.process = try EtcdProcess(
            simulation, configuration, disk: disk, contents: try contents())
        state.value.resting = nil
        arrivals.wakeAll()
    }

    /// Ends the process as a kill would. The data is kept.
    package func stop() {
        guard let process = state.value.process else { return }
        if disk == nil, group == nil { state.value.resting = process.contents }
        state.value.process = nil
        process.halt()
    }

    /// Ends the process and releases the directory, as when the program ends.
    package func close() {
        stop()
        disk?.close()
        group?.disk.close()
    }

    // MARK: - The data as a whole

    /// The member's data. It can be read from a stopped single-member etcd, but not from a stopped group member.
    private func contents() throws(EtcdError) -> DiskContents {
        if let known = state.value.process?.contents ?? state.value.resting { return known }
        return try disk?.validContents(now: simulation.now) ?? DiskContents()
    }

    /// The file that `etcdctl snapshot save` would write now.
    package func snapshotFile() throws(EtcdError) -> [UInt8] { SnapshotFile(try contents()).bytes }

    /// Replaces all data of a single member with a snapshot, or erases it if `snapshot` is nil.
    ///
    /// The store's revision is reset to the snapshot's revision.
    ///
    /// Call it only while no process is running.
    ///
    /// - Throws: `.disk`. The data is then unchanged.
    package func replaceData(by snapshot: [UInt8]?) throws(EtcdError) {
        var new = DiskContents()
        if let snapshot { new = try SnapshotFile(snapshot).contents }
        _ = try MVCCStore(restoring: new, now: simulation.now)
        let old = try contents().header
        // The commit number must never decrease, because it is used to detect lost commits.
        new.header.raftIndex = old.raftIndex + 1
        new.header.instant = simulation.now
        try disk?.replace(by: DiskBatch(new))
        state.value.resting = new
    }

    /// Initializes a founding member of a group with the data of a snapshot.
    ///
    /// Call it before the member's first start.
    ///
    /// - Throws: `.disk` with a message for the user.
    package func restore(_ snapshot: [UInt8]) throws(EtcdError) {
        guard let group else { return try replaceData(by: snapshot) }
        var contents = try SnapshotFile(snapshot).contents
        _ = try MVCCStore(restoring: contents, now: simulation.now)
        contents.settings.members = MemberTable(group.members.map(\.member))
        try group.disk.found(on: contents, voters: group.members.map(\.memberID))
    }

    /// The current revision; nil while no process is running.
    package var revision: Int64? { state.value.process?.header.revision }

    // MARK: - The client

    /// The running process. If there is none, waits a limited time for one to start.
    private func connection() async throws(EtcdError) -> EtcdProcess {
        let deadline = simulation.now.advanced(by: Defaults.clientRetryMax)
        while true {
            if let process = state.value.process { return process }
            let left = simulation.now.duration(to: deadline)
            guard left > .zero else { throw .unreachable(refused) }
            do { _ = try await arrivals.wait(for: left) } catch { throw .cancelled }
        }
    }

    func call<Response>(
        _ body: (EtcdProcess) async throws(EtcdError) -> Response
    ) async throws(EtcdError) -> Response {
        let process = try await connection()
        do { return try await body(process) } catch {
            // The process died during the request, so the client sees a closed connection.
            guard error == .unavailable, state.value.process !== process else { throw error }
            throw .unreachable(Self.endOfFile)
        }
    }

    /// The error for a refused connection. A single member runs on its client's machine, so its address is 127.0.0.1.
    ///
    /// Upstream: grpc-go's message, as an API server forwards it.
    private var refused: String {
        let address = configuration.clientURL.split(separator: "/").last ?? ""
        let port = address.split(separator: ":").last ?? ""
        return "rpc error: code = Unavailable desc = connection error: desc = \"transport: Error "
            + "while dialing: dial tcp \(group == nil ? "127.0.0.1:\(port)" : "\(address)"): "
            + "connect: connection refused\""
    }
    private static let endOfFile =
        "rpc error: code = Unavailable desc = error reading from server: EOF"
}
