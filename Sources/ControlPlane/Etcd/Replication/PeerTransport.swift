import Raft

/// A message between two members of a group; opaque to the transport.
package struct PeerMessage: Sendable {
    enum Body: Sendable {
        /// A step of Raft, and the state that a snapshot stands for.
        case raft(Message<LoggedCommand>, state: DiskContents?)
        /// A follower's client keeps a lease alive: only the leader knows when leases end.
        case renewLease(Int64, request: UInt64)
        case renewed(request: UInt64, seconds: Int64?)
    }

    package var from: UInt64
    package var to: UInt64
    var body: Body
}

/// The network between the members: it may lose, delay, duplicate and reorder messages.
package protocol PeerTransport: Sendable {
    func send(_ message: PeerMessage)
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

/// A member's log lines about Raft events, worded as in etcd, and its status at that time.
package struct MemberNews: Sendable {
    package var texts: [String]
    package var standing: MemberStanding
}
