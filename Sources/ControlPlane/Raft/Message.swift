/// A Raft message from one member to another.
///
/// Messages may be lost, duplicated, delayed or reordered; that affects speed, never safety.
package struct Message<Command: RaftCommand>: Sendable {
    package var from: NodeID
    package var to: NodeID
    /// The sender's term; for a pre-vote, the term that the candidate would begin.
    package var term: Term
    package var body: Body

    /// The kinds of messages, each request followed by its responses.
    package enum Body: Sendable {
        /// RequestVote (Raft §5.2). A pre-vote only asks whether the receiver would grant its vote (dissertation §9.6).
        /// `isTransfer` is true if the leader itself asked for this election (dissertation §3.10).
        case requestVote(last: Position, isPreVote: Bool, isTransfer: Bool)
        case voteResponse(isGranted: Bool, isPreVote: Bool)
        /// AppendEntries (Raft §5.3): the entries after `previous`, and the leader's commit index.
        case append(previous: Position, entries: [Entry<Command>], commitIndex: LogIndex)
        /// The follower's log matches the leader's up to `matched`.
        case appendAccepted(matched: LogIndex)
        /// The follower has no matching entry at `rejected`. `hint` is the last position where the
        /// two logs may match.
        case appendRejected(rejected: LogIndex, hint: Position)
        /// Asserts leadership; `round` ties the responses to pending reads (dissertation §6.4).
        case heartbeat(commitIndex: LogIndex, round: UInt64)
        case heartbeatResponse(round: UInt64)
        /// InstallSnapshot (Raft §7). The driver attaches the state and records the state's log
        /// position in the metadata.
        case installSnapshot(SnapshotMetadata)
        /// Tells the receiver to start an election now, to take over leadership (dissertation §3.10).
        case timeoutNow
        /// A follower forwards its clients' requests to the leader.
        case propose([Entry<Command>.Payload])
        case readIndex(ReadID)
        case readIndexResponse(ReadID, LogIndex)
        case transferLeadership(to: NodeID)
    }

    package init(from: NodeID, to: NodeID, term: Term, body: Body) {
        self.from = from
        self.to = to
        self.term = term
        self.body = body
    }

    /// Whether only a leader sends this kind of message. If so, the sender is the leader of the message's term.
    var isFromLeader: Bool {
        switch body {
        case .append, .heartbeat, .installSnapshot: true
        default: false
        }
    }

    /// Whether the message carries a term that has not begun yet. The receiver must not adopt such a term.
    var isAboutFutureTerm: Bool {
        switch body {
        case .requestVote(_, let isPreVote, _): isPreVote
        // A refused pre-vote carries the voter's actual term.
        case .voteResponse(let isGranted, let isPreVote): isPreVote && isGranted
        default: false
        }
    }
}

/// Identifies a ReadIndex request; assigned by the driver of the member that received the read.
package struct ReadID: Hashable, Sendable {
    package var rawValue: UInt64

    package init(_ rawValue: UInt64) { self.rawValue = rawValue }
}
