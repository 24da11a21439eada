import NIOCore

/// Limits of the gRPC service and client, with their sources.
enum Defaults {
    /// The largest message to the server, in bytes: etcd's request limit plus 512 KiB of overhead.
    ///
    /// Upstream: etcd server/etcdserver/api/v3rpc/grpc.go `grpcOverheadBytes`.
    static let requestBytesMax = 1_572_864 + 524_288
    /// The largest message to a client, in bytes. Clients read snapshots and long ranges.
    ///
    /// Upstream: etcd client/v3/options.go `defaultMaxCallRecvMsgSize`.
    static let responseBytesMax = Int(Int32.max)
    /// The size of the pieces in which a snapshot is sent, in bytes.
    ///
    /// Upstream: etcd server/etcdserver/api/v3rpc/maintenance.go `snapshotSendBufferSize`.
    static let snapshotPieceBytes = 32 * 1024
    /// How long a client may take to complete the TLS handshake.
    static let handshakeMax: TimeAmount = .seconds(10)
    /// The most concurrent requests and streams on one connection. Source: kube-apiserver's own limit.
    static let streamsMax = 2000
    /// A stream's watches are paused when this many messages are queued for a slow client.
    static let watchQueueMax = 128
    /// How long the API server waits for a real etcd to answer a request.
    ///
    /// Upstream: kubernetes apiserver/pkg/endpoints/handlers/rest.go `requestTimeoutUpperBound`.
    static let requestTimeout = Duration.seconds(34)
    /// How long the TLS handshake with a real etcd may take. On a busy machine, it takes seconds.
    ///
    /// Upstream: kubernetes apiserver/pkg/storage/storagebackend/factory/etcd3.go `dialTimeout`.
    static let dialTimeout = Duration.seconds(20)
    /// How long a connection may be idle before a keepalive ping, and how long the ping's reply may take.
    ///
    /// Upstream: the same file, `keepaliveTime` and `keepaliveTimeout`.
    static let keepaliveTime = Duration.seconds(30)
    static let keepaliveTimeout = Duration.seconds(10)
    /// The minimum ping interval. etcd drops clients that ping more often. Upstream: grpc-go `KeepaliveMinPingTime`.
    static let keepaliveTimeMin = Duration.seconds(10)
    /// How long the client waits for a member to connect or to answer a read, if another member can be tried.
    static let memberTimeoutMax = Duration.seconds(5)
    /// The pause between two attempts to reach a member.
    static let retryPause = Duration.milliseconds(100)
    /// How long the cluster's clock waits for a watch to deliver the cluster's own write.
    static let ownWriteMax = Duration.seconds(2)
    /// How many responses a watch queues inside the cluster for a slow reader.
    static let remoteWatchQueueMax = 256
    /// How long the API server's watch waits for a reachable member. The watch then fails, and the caches relist.
    static let watchResumeMax = Duration.seconds(60)
    /// How many seconds the lock on an etcd stays held after its holder has crashed.
    ///
    /// The lease must survive an etcd pause of ten seconds, during which it cannot be renewed.
    static let lockSeconds: Int64 = 20
    /// How often the lock is renewed. Renewals show a waiting process that the holder is alive.
    static let lockRenewal = Duration.seconds(2)
    /// How often a waiting process checks the lock.
    static let lockPoll = Duration.milliseconds(250)
    /// How long an exiting program waits for the release of the lock.
    static let lockReleaseMax = Duration.seconds(1)
}
