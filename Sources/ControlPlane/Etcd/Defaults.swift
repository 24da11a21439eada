/// The limits and defaults of the store, each with its unit and where it comes from.
package enum Defaults {
    /// Unit: operations in one branch of a transaction.
    ///
    /// Upstream: etcd server/embed/config.go `DefaultMaxTxnOps`.
    package static let maxTransactionOperations = 128
    /// Unit: bytes of keys and values in one request.
    ///
    /// Upstream: etcd server/embed/config.go `DefaultMaxRequestBytes` (1.5 MiB).
    package static let maxRequestBytes = 1_572_864
    /// Unit: seconds; a shorter lease is lengthened to this.
    ///
    /// Source: one and a half election timeouts of 1 s, rounded up to whole seconds.
    package static let minLeaseSeconds: Int64 = 2
    /// Unit: seconds. Upstream: etcd server/lease/lessor.go `MaxLeaseTTL`.
    package static let maxLeaseSeconds: Int64 = 9_000_000_000
    /// Unit: bytes; `etcdctl endpoint status` shows it.
    ///
    /// Upstream: etcd server/storage/quota.go `DefaultQuotaBytes` (2 GiB).
    package static let quotaBytes: Int64 = 2_147_483_648
    /// Unit: revisions that wait for one slow watcher before it has to catch up from history.
    ///
    /// Upstream: etcd server/storage/mvcc/watchable_store.go `chanBufLen` (128).
    package static let watcherBufferRevisions = 128
    /// Unit: past revisions that a watch delivers in one batch.
    ///
    /// Upstream: etcd server/storage/mvcc/watcher_group.go `watchBatchMaxRevs`.
    package static let watchBatchRevisions = 1000
    /// How long a watch is idle before it sends a progress notification, if it asked for them.
    ///
    /// Upstream: etcd server/etcdserver/api/v3rpc/watch.go `GetProgressReportInterval`.
    package static let progressInterval: Duration = .seconds(600)
    /// How long a token stays valid after it was last used.
    ///
    /// Upstream: etcd server/auth/simple_token.go `simpleTokenTTLDefault`.
    package static let tokenLifetime: Duration = .seconds(300)
    /// Unit: letters of a token. Upstream: etcd server/auth/simple_token.go.
    package static let tokenLetters = 16
    /// Unit: rounds of hashing for a password.
    package static let passwordRounds = 1024
    /// The maximum size of an index chunk: about the square root of a cluster's key count. Unit: keys.
    package static let indexChunkKeys = 256
    /// Unit: bytes of one page of the database file.
    package static let pageBytes: Int64 = 4096
    /// Unit: members; the largest group that etcd recommends, since each write waits for a
    /// majority.
    package static let groupMembersMax = 7
    /// One tick of a group's Raft clock. Upstream: etcd server/embed/config.go `TickMs`.
    package static let raftTick: Duration = .milliseconds(100)
    /// The time between two checks for expired leases.
    ///
    /// Upstream: etcd server/lease/lessor.go `expiredLeaseRetryInterval`.
    static let leaseCheckPeriod: Duration = .milliseconds(500)
    /// Unit: ticks without a leader after which a member's watches end; three election
    /// timeouts.
    ///
    /// Upstream: etcd server/etcdserver/api/v3rpc/interceptor.go `maxNoLeaderCnt`.
    package static let watchLeaderlessTicks = 30
    /// A group member's request timeout: five seconds, and time for two elections.
    ///
    /// Upstream: etcd server/config/config.go `ReqTimeout`.
    package static let requestTimeout: Duration = .seconds(7)
    /// The delay before an unanswered read index request is sent to the leader again.
    ///
    /// Upstream: etcd server/etcdserver/v3_server.go `readIndexRetryTime`.
    package static let readIndexRetry: Duration = .milliseconds(500)
    /// Unit: entries between two snapshots of a group's log.
    ///
    /// Upstream: etcd server/etcdserver/server.go `DefaultSnapshotCount`, and half of it
    /// `DefaultSnapshotCatchUpEntries`.
    package static let snapshotCount = 10_000
    /// How long a client tries to reach a member that does not answer.
    ///
    /// Upstream: etcd client/v3/options.go, a hundred attempts 25 ms apart.
    package static let clientRetryMax: Duration = .milliseconds(2500)
    /// The token that identifies a new cluster. Upstream: `--initial-cluster-token`.
    package static let clusterToken = "etcd-cluster"
    /// The etcd version that is simulated. Clients print it.
    package static let version = "3.6.8"
    package static let storageVersion = "3.6.0"
    package static let apiVersion = "3.6"
}
