/// The header of every etcd response.
package struct ResponseHeader: Sendable, Hashable {
    package var clusterID: UInt64
    /// The member that answered.
    package var memberID: UInt64
    /// The store's revision when it answered.
    package var revision: Int64
    package var raftTerm: UInt64

    /// Creates a header. For a response nested in a transaction's response, only the revision is set.
    package init(
        clusterID: UInt64 = 0, memberID: UInt64 = 0, revision: Int64, raftTerm: UInt64 = 0
    ) {
        self.clusterID = clusterID
        self.memberID = memberID
        self.revision = revision
        self.raftTerm = raftTerm
    }
}
