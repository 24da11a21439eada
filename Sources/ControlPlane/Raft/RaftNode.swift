/// One member of a Raft group, as a pure value: events go in, work for the driver comes out.
///
/// ```
///             ┌──────────────────── driver ─────────────────────┐
///   clock ────┤ tick()                                          │
///   peers ────┤ step(message)        takeReady() ──▶ 1. write hard state, entries, snapshot
///   clients ──┤ propose(commands)                    2. send messages
///             │ readIndex(id)                        3. apply committed entries, answer reads
///             │                      advance(ready) ◀── all of it is done
///             └─────────────────────────────────────────────────┘
///
///              election timeout             a majority would vote
///   follower ──────────────────▶ preCandidate ──────────▶ candidate ──────▶ leader
///      ▲                              │                      │   a majority    │
///      └──────────────────────────────┴──────────────────────┴── has voted ────┘
///                discovers a leader or a later term
/// ```
/// It has no clock, disk or network, and its only randomness comes from a seed: the same inputs in
/// the same order give the same outputs. Read it beside D. Ongaro and J. Ousterhout, "In Search of
/// an Understandable Consensus Algorithm" (cited as *Raft*), and Ongaro's dissertation.
///
/// **Invariants** (Raft figure 3), which `RaftSimulation` checks at every step
/// 1. Election Safety: at most one leader in a term.
/// 2. Leader Append-Only: a leader never overwrites or deletes its entries.
/// 3. Log Matching: logs that share a position share everything before it.
/// 4. Leader Completeness: a leader has every entry that was committed in earlier terms.
/// 5. State Machine Safety: no two members apply different entries at the same index.
///
/// **Rules for the driver**
/// - One `Ready` at a time: between `takeReady()` and `advance(_:)` anything else may be called.
/// - Send the messages of a `Ready` only after its hard state and entries are safe on the disk.
/// - Call `apply(_:)` when applying a committed `configuration` entry.
///
/// Upstream: etcd raft raft.go, which has the same interface (Step, Tick, Ready, Advance).
package struct RaftNode<Command: RaftCommand>: Sendable {
    package let id: NodeID
    let settings: RaftSettings

    // Persistent state: survives a crash.
    package internal(set) var term: Term
    package internal(set) var vote: NodeID?
    package internal(set) var log: RaftLog<Command>
    package internal(set) var membership: Membership

    // Volatile state: lost in a crash.
    package internal(set) var role = Role.follower
    /// The leader of the current term, if this member knows it.
    package internal(set) var leader: NodeID?
    /// The responses to this member's vote requests.
    package internal(set) var votes: [NodeID: Bool] = [:]
    /// What only a leader has to know.
    package internal(set) var leadership = Leadership()

    /// The number of ticks since the leader's last message or, if this member leads, since its last quorum check.
    var electionElapsed = 0
    var heartbeatElapsed = 0
    /// The election timeout in ticks, chosen at random for each term.
    var randomizedElectionTimeout: Int
    private var timeouts: ElectionTimeouts

    // What the next Ready will carry.
    var messages: [Message<Command>] = []
    var readStates: [ReadState] = []
    var restored: SnapshotMetadata?
    var events: [RaftEvent] = []
    /// The last hard state that was passed to the driver.
    var knownHardState: HardState
    var isReadyTaken = false

    /// The part that a member plays in its term.
    package enum Role: String, Sendable {
        case follower, preCandidate, candidate, leader
    }

    /// The state that only a leader keeps; reset with each term.
    package struct Leadership: Sendable {
        /// The progress of each member, including the leader itself.
        package internal(set) var progress: [NodeID: Progress] = [:]
        /// The target of a leadership transfer in progress.
        package internal(set) var transferee: NodeID?
        /// No other membership change is proposed before this index is applied.
        var pendingChange: LogIndex = 0
        var reads = PendingReads()
    }

    /// Restores a member from its disk. A new member has an empty log or `RaftLog.bootstrap`.
    ///
    /// `membership` is the group as of `log.appliedIndex`.
    package init(
        id: NodeID, log: RaftLog<Command>, hardState: HardState = HardState(),
        membership: Membership, seed: UInt64, settings: RaftSettings = RaftSettings()
    ) {
        self.id = id
        self.log = log
        self.membership = membership
        self.settings = settings
        // The log of a new group begins in term 1, before anybody has voted.
        term = max(hardState.term, log.last.term)
        vote = hardState.term == term ? hardState.vote : nil
        knownHardState = hardState
        timeouts = ElectionTimeouts(seed: seed)
        randomizedElectionTimeout = timeouts.draw(settings.electionTicks)
        events.append(.becameFollower(term))
    }

    package var hardState: HardState {
        HardState(term: term, vote: vote, commitIndex: log.commitIndex)
    }

    /// The elapsed part of the election timeout, in percent.
    package var electionProgress: Int { 100 * electionElapsed / randomizedElectionTimeout }

    // MARK: - Time

    /// Notes that one tick of time has passed.
    package mutating func tick() {
        electionElapsed += 1
        if role == .leader {
            tickAsLeader()
        } else if electionElapsed >= randomizedElectionTimeout, canCampaign {
            electionElapsed = 0
            campaign(isPreVote: true)
        }
    }

    private mutating func tickAsLeader() {
        if electionElapsed >= settings.electionTicks {
            electionElapsed = 0
            checkQuorum()
            if role != .leader { return }
            abortTransfer()
        }
        heartbeatElapsed += 1
        guard heartbeatElapsed >= settings.heartbeatTicks else { return }
        heartbeatElapsed = 0
        retrySnapshots()
        broadcastHeartbeat()
    }

    // MARK: - Messages

    /// Handles a message from another member; stale or invalid messages are ignored.
    package mutating func step(_ message: Message<Command>) {
        if message.term > term {
            guard acceptLaterTerm(message) else { return }
        } else if message.term < term {
            answerFromLaterTerm(message)
            return
        }
        switch message.body {
        case .requestVote(let last, let isPreVote, _):
            answerVoteRequest(message, last: last, isPreVote: isPreVote)
        case .voteResponse(let isGranted, let isPreVote):
            count(isGranted, from: message.from, isPreVote: isPreVote)
        case .timeoutNow: takeOver()
        case .append, .heartbeat, .installSnapshot: follow(message)
        case .appendAccepted, .appendRejected, .heartbeatResponse: lead(message)
        case .propose, .readIndex, .readIndexResponse, .transferLeadership: serve(message)
        }
    }

    /// Rules for Servers (Raft figure 2): a member that sees a later term becomes a follower.
    ///
    /// Returns false if the message must not make this member a follower.
    private mutating func acceptLaterTerm(_ message: Message<Command>) -> Bool {
        if case .requestVote(_, _, isTransfer: false) = message.body, isLeaderAlive {
            // A partitioned or removed member must not depose a leader that still has a quorum
            // (Raft §6, dissertation §4.2.3).
            events.append(.ignoredVoteRequest(from: message.from, message.term))
            return false
        }
        if !message.isAboutFutureTerm {
            becomeFollower(
                term: message.term, leader: message.isFromLeader ? message.from : nil)
        }
        return true
    }

    /// Answers a message from an older term, but only if the answer is useful to the sender.
    private mutating func answerFromLaterTerm(_ message: Message<Command>) {
        switch message.body {
        case .append, .heartbeat, .installSnapshot:
            // With pre-vote, the other members reject this member's requests as long as they hear from
            // their leader, so they would never learn this member's later term. This response makes that
            // leader step down, so that this member can take part in the next election (dissertation §9.6).
            send(.heartbeatResponse(round: 0), to: message.from)
        case .requestVote(_, isPreVote: true, _):
            send(.voteResponse(isGranted: false, isPreVote: true), to: message.from)
        default: break
        }
    }

    mutating func send(_ body: Message<Command>.Body, to peer: NodeID, term: Term? = nil) {
        messages.append(Message(from: id, to: peer, term: term ?? self.term, body: body))
    }

    // MARK: - Roles

    mutating func becomeFollower(term: Term, leader: NodeID?) {
        enter(term, .follower)
        setLeader(leader)
    }

    /// Switches to `role` and resets the volatile state. A new term also clears the vote.
    mutating func enter(_ term: Term, _ role: Role) {
        let isNews = term != self.term || role != self.role
        if term != self.term {
            self.term = term
            vote = nil
        }
        self.role = role
        votes = [:]
        leadership = Leadership()
        electionElapsed = 0
        heartbeatElapsed = 0
        randomizedElectionTimeout = timeouts.draw(settings.electionTicks)
        guard isNews else { return }
        switch role {
        case .follower: events.append(.becameFollower(term))
        case .preCandidate: events.append(.becamePreCandidate(term))
        case .candidate: events.append(.becameCandidate(term))
        case .leader: events.append(.becameLeader(term))
        }
    }

    mutating func setLeader(_ new: NodeID?) {
        guard new != leader else { return }
        if let leader, new == nil { events.append(.lostLeader(leader, term)) }
        if let new { events.append(.electedLeader(new, term)) }
        leader = new
    }
}
