/// Raft's limits and defaults, each documented with its unit and source.
package enum Defaults {
    /// The minimum election timeout in ticks. The randomized timeout is up to twice as long.
    ///
    /// Upstream: etcd server/embed/config.go, 1000 ms at 100 ms a tick.
    package static let electionTicks = 10
    /// The number of ticks between two heartbeats. Upstream: etcd server/embed/config.go, 100 ms.
    package static let heartbeatTicks = 1
    /// The maximum number of unacknowledged append messages to one member.
    ///
    /// Upstream: etcd server/etcdserver/bootstrap.go `maxInflightMsgs`.
    package static let maxInflightMessages = 512
    /// The maximum size in bytes of a message's entries. Upstream: etcd server/etcdserver/bootstrap.go `maxSizePerMsg`.
    package static let maxMessageBytes = 1 << 20
    /// The number of ticks after which an unacknowledged snapshot is sent again.
    package static let snapshotRetryTicks = 50
}

/// The settings of one member. All members of a group should use the same settings.
package struct RaftSettings: Sendable {
    package var electionTicks = Defaults.electionTicks
    package var heartbeatTicks = Defaults.heartbeatTicks
    package var maxInflightMessages = Defaults.maxInflightMessages
    package var maxMessageBytes = Defaults.maxMessageBytes
    package var snapshotRetryTicks = Defaults.snapshotRetryTicks
    /// Enables a deliberate bug, to test that the checkers catch it: the leader also commits
    /// entries of earlier terms by counting replicas (Raft §5.4.2, figure 8).
    package var commitsEarlierTerms = false

    package init() {}
}
