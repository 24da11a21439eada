import NIOCore

/// Limits of the gRPC service and client, with their sources.
enum Defaults {
    /// The largest message to the server: etcd's request limit plus 512 KiB of overhead. Unit: bytes.
    ///
    /// Upstream: etcd server/etcdserver/api/v3rpc/grpc.go `grpcOverheadBytes`.
    static let requestBytesMax = 1_572_864 + 524_288
    /// The largest message to a client, which reads snapshots and long ranges. Unit: bytes.
    ///
    /// Upstream: etcd client/v3/options.go `defaultMaxCallRecvMsgSize`.
    static let responseBytesMax = Int(Int32.max)
    /// The size of the pieces in which a snapshot is sent. Unit: bytes.
    ///
    /// Upstream: etcd server/etcdserver/api/v3rpc/maintenance.go `snapshotSendBufferSize`.
    static let snapshotPieceBytes = 32 * 1024
    /// How long a client may take for its part of TLS.
    static let handshakeMax: TimeAmount = .seconds(10)
    /// Requests and streams at a time on one connection. Source: kube-apiserver's own limit.
    static let streamsMax = 2000
    /// Messages that wait on a watch stream for a slow client before its watches wait too.
    static let watchQueueMax = 128
    /// How long a request of the API server to a real etcd may take.
    ///
    /// Upstream: kubernetes apiserver/pkg/endpoints/handlers/rest.go `requestTimeoutUpperBound`.
    static let requestTimeout = Duration.seconds(34)
    /// How long TLS with a real etcd may take: a busy machine needs seconds for it.
    ///
    /// Upstream: kubernetes apiserver/pkg/storage/storagebackend/factory/etcd3.go `dialTimeout`.
    static let dialTimeout = Duration.seconds(20)
    /// After how much silence a keepalive ping is sent, and how long its answer may take.
    ///
    /// Upstream: the same file, `keepaliveTime` and `keepaliveTimeout`.
    static let keepaliveTime = Duration.seconds(30)
    static let keepaliveTimeout = Duration.seconds(10)
    /// etcd closes a connection that pings too often. Upstream: grpc-go `KeepaliveMinPingTime`.
    static let keepaliveTimeMin = Duration.seconds(10)
    /// With several members, how long one may take to connect or to answer a read before the next
    /// is tried.
    static let memberTimeoutMax = Duration.seconds(5)
    /// The pause between two attempts to reach a member.
    static let retryPause = Duration.milliseconds(100)
    /// How long the cluster's clock waits for a watch to deliver the cluster's own write.
    static let ownWriteMax = Duration.seconds(2)
    /// Responses of a watch that wait in the cluster for a slow reader.
    static let remoteWatchQueueMax = 256
    /// How long a watch of the API server waits for a member before it fails and the caches relist.
    static let watchResumeMax = Duration.seconds(60)
    /// Unit: seconds; how long the lock on an etcd outlives a process that has crashed.
    ///
    /// The lease must survive an etcd pause of ten seconds, during which it cannot be renewed.
    static let lockSeconds: Int64 = 20
    /// How often the lock is renewed. Renewals show a waiting process that the holder is alive.
    static let lockRenewal = Duration.seconds(2)
    /// How often a process that waits for the lock looks at it.
    static let lockPoll = Duration.milliseconds(250)
    /// How long an exiting program waits for the release of the lock.
    static let lockReleaseMax = Duration.seconds(1)
}
