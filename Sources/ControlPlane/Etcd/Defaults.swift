/// The store's limits and defaults, each documented with its unit and source.
package enum Defaults {
    /// The maximum number of operations in one branch of a transaction.
    ///
    /// Upstream: etcd server/embed/config.go `DefaultMaxTxnOps`.
    package static let maxTransactionOperations = 128
    /// The maximum total size of the keys and values in one request, in bytes.
    ///
    /// Upstream: etcd server/embed/config.go `DefaultMaxRequestBytes` (1.5 MiB).
    package static let maxRequestBytes = 1_572_864
    /// The minimum lease duration in seconds. A shorter lease is extended to this.
    ///
    /// Source: one and a half election timeouts of 1 s, rounded up to whole seconds.
    package static let minLeaseSeconds: Int64 = 2
    /// The maximum lease duration in seconds. Upstream: etcd server/lease/lessor.go `MaxLeaseTTL`.
    package static let maxLeaseSeconds: Int64 = 9_000_000_000
    /// The default limit on the database size in bytes, as `etcdctl endpoint status` shows it.
    ///
    /// Upstream: etcd server/storage/quota.go `DefaultQuotaBytes` (2 GiB).
    package static let quotaBytes: Int64 = 2_147_483_648
    /// How many revisions are buffered for a slow watcher before it must catch up from the history.
    ///
    /// Upstream: etcd server/storage/mvcc/watchable_store.go `chanBufLen` (128).
    package static let watcherBufferRevisions = 128
    /// The maximum number of past revisions that a watch delivers in one batch.
    ///
    /// Upstream: etcd server/storage/mvcc/watcher_group.go `watchBatchMaxRevs`.
    package static let watchBatchRevisions = 1000
    /// The idle time after which a watch sends a progress notification, if the client asked for notifications.
    ///
    /// Upstream: etcd server/etcdserver/api/v3rpc/watch.go `GetProgressReportInterval`.
    package static let progressInterval: Duration = .seconds(600)
    /// How long a token stays valid after it was last used.
    ///
    /// Upstream: etcd server/auth/simple_token.go `simpleTokenTTLDefault`.
    package static let tokenLifetime: Duration = .seconds(300)
    /// The number of letters in a token. Upstream: etcd server/auth/simple_token.go.
    package static let tokenLetters = 16
    /// The number of times that a password is hashed.
    package static let passwordRounds = 1024
    /// The maximum number of keys in an index chunk. It is about the square root of a cluster's key count.
    package static let indexChunkKeys = 256
    /// The size of one page of the database file, in bytes.
    package static let pageBytes: Int64 = 4096
    /// The maximum number of members. etcd recommends no larger group, because each write waits for a majority.
    package static let groupMembersMax = 7
    /// One tick of a group's Raft clock. Upstream: etcd server/embed/config.go `TickMs`.
    package static let raftTick: Duration = .milliseconds(100)
    /// The time between two checks for expired leases.
    ///
    /// Upstream: etcd server/lease/lessor.go `expiredLeaseRetryInterval`.
    static let leaseCheckPeriod: Duration = .milliseconds(500)
    /// A member ends its watches after this many ticks (three election timeouts) without a leader.
    ///
    /// Upstream: etcd server/etcdserver/api/v3rpc/interceptor.go `maxNoLeaderCnt`.
    package static let watchLeaderlessTicks = 30
    /// A group member's request timeout: five seconds plus the time for two elections.
    ///
    /// Upstream: etcd server/config/config.go `ReqTimeout`.
    package static let requestTimeout: Duration = .seconds(7)
    /// The delay before an unanswered read index request is sent to the leader again.
    ///
    /// Upstream: etcd server/etcdserver/v3_server.go `readIndexRetryTime`.
    package static let readIndexRetry: Duration = .milliseconds(500)
    /// The number of log entries between two snapshots.
    ///
    /// Upstream: etcd server/etcdserver/server.go `DefaultSnapshotCount`. `DefaultSnapshotCatchUpEntries` is half of
    /// that.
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
