/// One entry of the log: a change to the cluster's state, and the user that requested it.
///
/// Upstream: etcd api/etcdserverpb/raft_internal.proto `InternalRaftRequest`.
struct EtcdCommand: Sendable {
    var author: Author
    var action: Action

    init(_ action: Action, by author: Author = .nobody) {
        self.action = action
        self.author = author
    }

    enum Action: Sendable {
        case transaction(TransactionRequest)
        case compact(to: Int64)
        /// The member that proposes the command has already chosen the lease ID.
        case grantLease(id: Int64, seconds: Int64)
        case revokeLease(Int64)
        case alarm(AlarmRequest)
        /// Any password in the change has already been hashed.
        case auth(AuthChange)
        /// The password was verified. The token is the prefix, a dot, and the index of this entry.
        case authenticate(user: String, tokenPrefix: String)
        /// This entry also changes the Raft membership.
        case addMember(StoreMember)
        case promoteMember(UInt64)
        case removeMember(UInt64)
        case updateMember(UInt64, peerURLs: [String])
        /// A member has started and announces its name and client URLs.
        case publish(UInt64, name: String, clientURLs: [String])
    }
}

/// The result that is returned to the proposer of a command.
enum EtcdAnswer: Sendable {
    case done
    case transaction(TransactionResponse)
    case lease(id: Int64, seconds: Int64)
    case alarms([Alarm])
    case token(String)
    case member(StoreMember?)
}

/// What an entry did: the answer, and what changed.
struct EtcdOutcome: Sendable {
    var answer: Result<EtcdAnswer, EtcdError>
    var change = StateChange()
}
