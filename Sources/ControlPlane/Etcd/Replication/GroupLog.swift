import Raft
import Simulation

/// The replicated log of one group member. It drives the member's `RaftNode`.
///
/// ```
///   requests ──▶ propose, readIndex ─┐                   ┌─▶ 1. MemberDisk
///   clock    ──▶ tick ───────────────┼─▶ RaftNode ─Ready─┼─▶ 2. PeerTransport
///   peers    ──▶ step ───────────────┘                   └─▶ 3. EtcdStateMachine ──▶ answers, watchers
/// ```
/// **Invariants**
/// 1. A member sends a message or a response only after the state that it reports is on disk.
/// 2. Entries are applied in the order of the log, each once per run of the process.
///
/// Upstream: etcd server/etcdserver/raft.go, server.go.
final class GroupLog: Sendable {
    struct State {
        var node: RaftNode<LoggedCommand>
        /// The last request number. It starts from the clock, so that request numbers do not repeat after a restart.
        var lastRequest: UInt64
        /// The pending requests of this member. A result is nil until the request's entry is applied.
        var answers: [UInt64: Result<EtcdAnswer, EtcdError>?] = [:]
        /// The pending reads. An index is nil until the leader has provided it.
        var reads: [UInt64: LogIndex?] = [:]
        /// The pending lease renewals. Each result is the time to live in seconds, or -1 for an
        /// unknown lease.
        var renewals: [UInt64: Int64?] = [:]
        /// The store contents of each snapshot that has been received but not yet installed.
        var arrived: [LogIndex: DiskContents] = [:]
        /// On a follower, the last time that the leader found the group idle.
        var lastFoundAtRest = SimulatedInstant.distantPast
        /// On a follower, the arrival time of the latest message or skipped heartbeat.
        var lastHeard = SimulatedInstant.distantPast
        /// How many ticks this member has been without a known leader.
        var leaderlessTicks = 0
        /// Leases that this leader has proposed to revoke.
        var expiring: Set<Int64> = []
        /// The most recent entries in this member's log that a later leader overwrote.
        var replaced: [LogLine] = []
    }

    private static let replacedMax = 500

    let id: UInt64
    private let snapshotCount: Int
    let simulation: Simulation
    let watchable: WatchableStore
    let state: Confined<State>
    /// Woken when a result, a read index or a leader may have become available.
    let progress: WaitQueue
    private let disk: MemberDisk
    let transport: any PeerTransport
    private let onNews: @Sendable (MemberNews) -> Void

    /// Restores the member from its disk. Call `run()` to start it.
    init(
        _ member: EtcdConfiguration, group: [EtcdConfiguration], watchable: WatchableStore,
        disk: MemberDisk, transport: any PeerTransport,
        onNews: @escaping @Sendable (MemberNews) -> Void
    ) {
        id = member.memberID
        simulation = watchable.simulation
        snapshotCount = member.snapshotCount
        self.watchable = watchable
        self.disk = disk
        self.transport = transport
        self.onNews = onNews
        progress = WaitQueue(simulation)
        let found = disk.now
        var log = RaftLog(
            base: found.base.position, entries: found.entries,
            commitIndex: found.hardState.commitIndex)
        if found.entries.isEmpty, found.base.position == Position(), member.addedID == nil {
            // In a new group, every member starts with the same member list.
            let members = group.map(\.member).sorted { $0.id < $1.id }
            log = RaftLog.bootstrap(
                members.map { member in
                    let command = EtcdCommand(.addMember(member))
                    return (
                        NodeID(member.id),
                        LoggedCommand(origin: 0, request: 0, command: command)
                    )
                })
        }
        let seed = simulation.random("etcd raft \(member.name)").int(in: 0..<Int.max)
        state = Confined(
            simulation,
            State(
                node: RaftNode(
                    id: NodeID(id), log: log, hardState: found.hardState,
                    membership: found.base.membership, seed: UInt64(seed)),
                lastRequest: UInt64(max(0, simulation.now.nanosecondsSinceEpoch))))
    }

    var standing: MemberStanding {
        let node = state.value.node
        let role: MemberStanding.Role =
            switch node.role {
            case .leader: .leader
            case .follower: .follower
            case .candidate, .preCandidate: .candidate
            }
        return MemberStanding(
            role: role, term: node.term.rawValue, leader: node.leader?.rawValue ?? 0,
            lastIndex: node.log.lastIndex.rawValue, commitIndex: node.log.commitIndex.rawValue,
            appliedIndex: node.log.appliedIndex.rawValue)
    }

    var details: MemberDetails {
        MemberDetails(
            standing: standing, lastTerm: state.value.node.log.last.term.rawValue,
            electionProgress: state.value.node.electionProgress)
    }

    func lastEntries(_ count: Int) -> [LogLine] {
        state.value.node.log.entries.suffix(count).map(LogLine.init)
    }

    var voters: [UInt64] { state.value.node.membership.voters.map(\.rawValue) }

    // MARK: - What comes in

    /// Starts the member's clock, and publishes its client URLs to the other members.
    func run(_ member: StoreMember) {
        pump()
        every(Defaults.raftTick, as: .check, named: "etcd raft clock") { [self] in tick() }
        every(Defaults.leaseCheckPeriod, as: .poll, named: "etcd leases") { [self] in
            expireLeases()
        }
        simulation.spawn("etcd publish") { [self] in
            let publication = EtcdCommand(
                .publish(id, name: member.name, clientURLs: member.clientURLs))
            while watchable.failure == nil {
                if (try? await carryOut(publication)) != nil { return }
            }
        }
    }

    /// Runs `pass` once in each `period`, until the member fails.
    private func every(
        _ period: Duration, as kind: Routine.Kind, named name: String,
        _ pass: @escaping @Sendable () -> Routine.Outcome
    ) {
        simulation.spawn(name) { [self] in
            let routine = Routine(simulation, kind, every: period)
            while (try? await routine.awaitPass()) != nil, watchable.failure == nil {
                await routine.runPass(pass)
            }
        }
    }

    private func tick() -> Routine.Outcome {
        let isAtRest = prepareToSkipTicks()
        state.value.node.tick()
        pump()
        endOrphanedWatches()
        return isAtRest ? .repeats : .undecided
    }

    /// If this member has been without a leader for too long, ends the watches that require one.
    /// Their clients can then try another member.
    ///
    /// Upstream: etcd server/etcdserver/api/v3rpc/interceptor.go `monitorLeader`.
    private func endOrphanedWatches() {
        guard state.value.node.leader == nil else {
            state.value.leaderlessTicks = 0
            return
        }
        state.value.leaderlessTicks += 1
        if state.value.leaderlessTicks == Defaults.watchLeaderlessTicks { watchable.endOrphans() }
    }

    func receive(_ message: PeerMessage) {
        guard watchable.failure == nil else { return }
        switch message.body {
        case .raft(let step, let contents):
            if case .installSnapshot(let snapshot) = step.body, let contents {
                state.value.arrived[snapshot.position.index] = contents
            }
            state.value.lastHeard = simulation.now
            take(step)
            pump()
        case .renewLease(let lease, let request):
            let seconds =
                state.value.node.role == .leader
                ? try? watchable.machine.value.store.lessor.renew(lease, now: simulation.now) : nil
            transport.send(
                PeerMessage(
                    from: id, to: message.from,
                    body: .renewed(request: request, seconds: seconds)))
        case .renewed(let request, let seconds):
            if state.value.renewals[request] != nil {
                state.value.renewals[request] = .some(seconds ?? -1)
            }
            progress.wakeAll()
        }
    }

    private func take(_ message: Message<LoggedCommand>) {
        var open: [Entry<LoggedCommand>] = []
        if case .append = message.body,
            state.value.node.log.entries.last?.term ?? message.term < message.term
        {
            let log = state.value.node.log
            open = log.entries.filter { $0.index > log.commitIndex }
        }
        state.value.node.step(message)
        let lost = open.filter { state.value.node.log.term(at: $0.index) != $0.term }.map(
            LogLine.init)
        if !lost.isEmpty {
            state.value.replaced = (state.value.replaced + lost).suffix(Self.replacedMax)
        }
    }

    func send(_ body: PeerMessage.Body, to peer: UInt64) {
        transport.send(PeerMessage(from: id, to: peer, body: body))
    }

    // MARK: - Write, send, apply

    /// Processes every pending `Ready`, then wakes the waiting requests.
    ///
    /// If there is no `Ready`, no request is woken. Otherwise, two requests that cannot propose would wake each other
    /// forever.
    func pump() {
        guard state.value.node.hasReady else { return }
        while state.value.node.hasReady {
            let ready = state.value.node.takeReady()
            do throws(EtcdError) {
                try write(ready)
            } catch {
                // A member that cannot write must stop sending, as if it had crashed.
                watchable.fail(error)
                return progress.wakeAll()
            }
            for message in ready.messages { send(message) }
            for entry in ready.committed { apply(entry) }
            for read in ready.reads where state.value.reads[read.id.rawValue] != nil {
                state.value.reads[read.id.rawValue] = .some(read.index)
            }
            state.value.node.advance(ready)
            if ready.events.contains(where: \.isPromotion) {
                watchable.machine.value.store.lessor.promote(now: simulation.now)
                state.value.expiring = []
            }
            // A member's health depends on its own role and on who its leader is.
            if !ready.events.isEmpty { simulation.noteChange() }
            let texts = ready.events.map { $0.text(of: NodeID(id)) }
            onNews(MemberNews(texts: texts, standing: standing))
        }
        do { try compactIfLong() } catch { watchable.fail(error) }
        progress.wakeAll()
    }

    private func send(_ message: Message<LoggedCommand>) {
        var contents: DiskContents?
        if case .installSnapshot = message.body { contents = self.contents }
        send(.raft(message, state: contents), to: message.to.rawValue)
    }

    /// Writes the `Ready` to disk, and installs its snapshot if it has one.
    private func write(_ ready: Ready<LoggedCommand>) throws(EtcdError) {
        guard let snapshot = ready.snapshot else { return try disk.write(ready, arrived: nil) }
        let arrived = state.value.arrived[snapshot.position.index]
        state.value.arrived = [:]
        try disk.write(ready, arrived: arrived)
        if let arrived { try watchable.replace(arrived) }
    }

    private func apply(_ entry: Entry<LoggedCommand>) {
        switch entry.payload {
        case .noOperation: break
        case .command(let logged): _ = carryOut(logged, entry.index)
        case .configuration(let change, let logged):
            let isDone = logged.map { carryOut($0, entry.index) } ?? true
            state.value.node.apply(isDone ? change : nil)
        }
    }

    /// Returns whether the command succeeded.
    private func carryOut(_ logged: LoggedCommand, _ index: LogIndex) -> Bool {
        let outcome = watchable.machine.value.apply(
            logged.command, index: index.rawValue, now: simulation.now)
        watchable.publish(outcome.change.records)
        if logged.origin == id, state.value.answers[logged.request] != nil {
            state.value.answers[logged.request] = .some(outcome.answer)
        }
        if case .failure = outcome.answer { return false }
        return true
    }

    /// The state as of the last entry that was applied.
    var contents: DiskContents {
        let machine = watchable.machine.value
        var contents = DiskContents(machine)
        contents.header.raftTerm = Int64(state.value.node.term.rawValue)
        contents.header.raftIndex = Int64(state.value.node.log.appliedIndex.rawValue)
        contents.header.instant = simulation.now
        return contents
    }

    /// Compacts a long log; followers that lag behind then get a snapshot.
    private func compactIfLong() throws(EtcdError) {
        let log = state.value.node.log
        let onDisk = disk.now.base.position.index
        guard log.appliedIndex - onDisk >= snapshotCount,
            let term = log.term(at: log.appliedIndex)
        else { return }
        let position = Position(term: term, index: log.appliedIndex)
        let membership = state.value.node.membership
        try disk.save(SnapshotMetadata(position: position, membership: membership), contents)
        let kept = LogIndex(
            log.appliedIndex.rawValue - UInt64(snapshotCount / 2))
        state.value.node.compact(to: kept)
    }

    // MARK: - Leases

    /// Revokes expired leases. Only the leader does this.
    private func expireLeases() -> Routine.Outcome {
        guard state.value.node.role == .leader else { return .repeats }
        let leases = watchable.machine.value.store.lessor.all
        for lease in leases.prefix(while: { $0.expiry <= simulation.now }) {
            guard state.value.expiring.insert(lease.id).inserted else { continue }
            if !lease.keys.isEmpty { simulation.noteChange() }
            let command = EtcdCommand(.revokeLease(lease.id), by: .leader)
            _ = state.value.node.propose([
                LoggedCommand(origin: 0, request: 0, command: command)
            ])
        }
        pump()
        // A lease granted after the cluster's last change belongs to a periodic renewal, which replaces the
        // lease before it expires. Only an older lease needs a pass at its expiry time.
        let next = leases.first { simulation.hasChanged(since: $0.start) }
        return .repeatsUntil(next?.expiry ?? .distantFuture)
    }
}

extension RaftEvent {
    fileprivate var isPromotion: Bool {
        if case .becameLeader = self { true } else { false }
    }
}
