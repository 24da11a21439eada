/// The limits and defaults of Raft, each with its unit and where it comes from.
package enum Defaults {
    /// Unit: ticks. The minimum election timeout; the randomized one is up to twice as long.
    ///
    /// Upstream: etcd server/embed/config.go, 1000 ms at 100 ms a tick.
    package static let electionTicks = 10
    /// Unit: ticks between two heartbeats. Upstream: the same file, 100 ms.
    package static let heartbeatTicks = 1
    /// The limit on unacknowledged appends to one member. Unit: messages.
    ///
    /// Upstream: etcd server/etcdserver/bootstrap.go `maxInflightMsgs`.
    package static let maxInflightMessages = 512
    /// Unit: bytes of entries in one message. Upstream: the same file, `maxSizePerMsg`.
    package static let maxMessageBytes = 1 << 20
    /// Unit: ticks until a snapshot that nobody acknowledged is sent again.
    package static let snapshotRetryTicks = 50
}

/// The settings of one member; all members of a group should use the same.
package struct RaftSettings: Sendable {
    package var electionTicks = Defaults.electionTicks
    package var heartbeatTicks = Defaults.heartbeatTicks
    package var maxInflightMessages = Defaults.maxInflightMessages
    package var maxMessageBytes = Defaults.maxMessageBytes
    package var snapshotRetryTicks = Defaults.snapshotRetryTicks
    /// A deliberate bug, to test that the checkers catch it: entries of earlier terms are also
    /// committed by counting replicas (Raft §5.4.2, figure 8).
    package var commitsEarlierTerms = false

    package init() {}
}
