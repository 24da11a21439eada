import Digests
import Encoding

/// The name, URLs and settings of one member.
package struct EtcdConfiguration: Sendable, Hashable {
    package var name: String
    package var peerURL: String
    package var clientURL: String
    package var clusterToken: String
    /// The maximum size of the database in bytes; 0 for no limit.
    package var quotaBytes: Int64
    /// The number of log entries between two snapshots. After a snapshot, the log keeps half as
    /// many entries, for members that lag behind.
    package var snapshotCount = Defaults.snapshotCount
    /// The ID that `member add` assigned, for a member that joined an existing cluster.
    package var addedID: UInt64?

    /// Creates a configuration. The default values match an etcd that is started without flags.
    package init(
        name: String = "default", peerURL: String = "http://localhost:2380",
        clientURL: String = "http://localhost:2379", clusterToken: String = Defaults.clusterToken,
        quotaBytes: Int64 = Defaults.quotaBytes
    ) {
        self.name = name
        self.peerURL = peerURL
        self.quotaBytes = quotaBytes
        self.clientURL = clientURL
        self.clusterToken = clusterToken
    }

    /// Applies `--quota-backend-bytes`. Nil and 0 select etcd's default, and a negative value means no limit.
    ///
    /// Upstream: etcd server/storage/quota.go `NewBackendQuota`.
    package mutating func setQuota(_ bytes: Int64?) {
        let bytes = bytes ?? 0
        quotaBytes = bytes == 0 ? Defaults.quotaBytes : max(0, bytes)
    }

    package var memberID: UInt64 {
        addedID ?? Self.memberID(peerURLs: [peerURL], clusterToken: clusterToken)
    }

    /// The ID of a cluster that has only this member.
    ///
    /// Upstream: etcd server/etcdserver/api/membership/cluster.go `genID`.
    package var clusterID: UInt64 { Self.clusterID(of: [memberID]) }

    /// This member as clients see it.
    package var member: StoreMember {
        StoreMember(id: memberID, name: name, peerURLs: [peerURL], clientURLs: [clientURL])
    }

    /// Computes a member's ID from its peer URLs and the cluster token. If the member was added
    /// later, the time of the addition is also included.
    ///
    /// `seconds` is that time, in seconds since 1970.
    ///
    /// Upstream: etcd server/etcdserver/api/membership/member.go `computeMemberID`.
    package static func memberID(
        peerURLs: [String], clusterToken: String, seconds: Int64? = nil
    ) -> UInt64 {
        let text = peerURLs.sorted().joined() + clusterToken + (seconds.map { "\($0)" } ?? "")
        return firstEightBytes(of: Array(text.utf8))
    }

    /// Computes the cluster ID from the member IDs, which may be in any order.
    package static func clusterID(of members: [UInt64]) -> UInt64 {
        firstEightBytes(
            of: members.sorted().flatMap { id in
                (0..<8).map { UInt8(truncatingIfNeeded: id >> (56 - 8 * $0)) }
            })
    }

    private static func firstEightBytes(of message: [UInt8]) -> UInt64 {
        Digest.sha1.bytes(of: message).prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }
}
