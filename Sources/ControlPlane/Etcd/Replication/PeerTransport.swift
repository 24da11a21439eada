import Raft

/// A message between two members of a group; opaque to the transport.
package struct PeerMessage: Sendable {
    enum Body: Sendable {
        /// A Raft message. A snapshot message also carries the store's state.
        case raft(Message<LoggedCommand>, state: DiskContents?)
        /// A follower forwards a client's lease renewal, because only the leader tracks lease expiry.
        case renewLease(Int64, request: UInt64)
        case renewed(request: UInt64, seconds: Int64?)
    }

    package var from: UInt64
    package var to: UInt64
    var body: Body

    /// What a message means for elections and for the log.
    package enum Purpose: Hashable, Sendable {
        case voteRequest(isPreVote: Bool)
        case vote(isPreVote: Bool)
        case heartbeat
        case entries([LogLine])
        /// The follower has the leader's log up to this index.
        case accepted(UInt64)
        case snapshot
        /// The leader asks the receiver to take over.
        case handOver
    }

    /// The message's purpose and the sender's term. Nil for rejections, and for messages about
    /// reads, proposals and leases.
    package var purpose: (purpose: Purpose, term: UInt64)? {
        guard case .raft(let message, _) = body else { return nil }
        let purpose: Purpose? =
            switch message.body {
            case .requestVote(_, let isPreVote, _): .voteRequest(isPreVote: isPreVote)
            case .voteResponse(true, let isPreVote): .vote(isPreVote: isPreVote)
            case .heartbeat: .heartbeat
            case .append(_, let entries, _): .entries(entries.map(LogLine.init))
            case .appendAccepted(let matched): .accepted(matched.rawValue)
            case .installSnapshot: .snapshot
            case .timeoutNow: .handOver
            default: nil
            }
        return purpose.map { ($0, message.term.rawValue) }
    }
}

/// The network between the members: it may lose, delay, duplicate and reorder messages.
package protocol PeerTransport: Sendable {
    func send(_ message: PeerMessage)
    /// Whether the member `other` is running and the member `one` has a connection to it.
    func connects(_ one: UInt64, _ other: UInt64) -> Bool
    /// The link to use for a skipped heartbeat in `term`. Nil if the heartbeat or its response
    /// would be lost, or if either message is being observed.
    func idleLink(from leader: UInt64, to follower: UInt64, term: UInt64) -> PeerLink?
}

extension PeerTransport {
    package func connects(_ one: UInt64, _ other: UInt64) -> Bool { true }

    package func idleLink(from leader: UInt64, to follower: UInt64, term: UInt64) -> PeerLink? {
        nil
    }
}

/// A working two-way connection to another member.
package struct PeerLink: Sendable {
    let member: EtcdMember
    /// The one-way delay of a message.
    let latency: Duration

    /// A link to `member`.
    package init(to member: EtcdMember, latency: Duration) {
        self.member = member
        self.latency = latency
    }
}

/// The Raft status of a member, reported whenever it changes.
package struct MemberStanding: Sendable, Hashable {
    package enum Role: Sendable { case follower, candidate, leader }
    package var role: Role
    package var term: UInt64
    /// The leader according to this member; 0 if it knows of no leader.
    package var leader: UInt64
    package var lastIndex: UInt64
    package var commitIndex: UInt64
    package var appliedIndex: UInt64
}

/// A member's status with the details that a visualization needs.
package struct MemberDetails: Sendable {
    package let standing: MemberStanding
    /// The term of the last entry in its log.
    package let lastTerm: UInt64
    /// The elapsed part of the member's election timeout, in percent.
    package let electionProgress: Int
}

/// The lines that a member logs about Raft events, in etcd's wording, plus the member's status at that time.
package struct MemberNews: Sendable {
    package var texts: [String]
    package var standing: MemberStanding
}
