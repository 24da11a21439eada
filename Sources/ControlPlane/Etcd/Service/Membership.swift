/// One member of the etcd cluster, as `etcdctl member list` shows it.
package struct StoreMember: Sendable, Hashable {
    package var id: UInt64
    /// Empty until the member has started.
    package var name: String
    package var peerURLs: [String]
    package var clientURLs: [String]
    /// A learner gets the log, but has no vote.
    package var isLearner: Bool

    package init(
        id: UInt64, name: String, peerURLs: [String], clientURLs: [String],
        isLearner: Bool = false
    ) {
        self.id = id
        self.name = name
        self.isLearner = isLearner
        self.peerURLs = peerURLs
        self.clientURLs = clientURLs
    }
}

/// One change to the cluster's membership.
package enum MembershipChange: Sendable, Hashable {
    case add(peerURLs: [String], isLearner: Bool)
    case promote(UInt64)
    case remove(UInt64)
    case update(UInt64, peerURLs: [String])
}

package struct MemberList: Sendable, Hashable {
    package var header: ResponseHeader
    /// The members, sorted by ID.
    package var members: [StoreMember]
    /// The member that was added, promoted or updated.
    package var changed: StoreMember?

    package init(
        header: ResponseHeader, members: [StoreMember], changed: StoreMember? = nil
    ) {
        self.header = header
        self.members = members
        self.changed = changed
    }
}
