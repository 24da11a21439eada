import Simulation

/// The client's timeouts and intervals, with upstream's names.
enum Defaults {
    /// Unit: seconds. How long candidates wait after the leader stops renewing.
    static let leaseDurationSeconds = 15
    /// How long a leader tries to renew before it gives up.
    static let renewDeadline: Duration = .seconds(10)
    static let retryPeriod: Duration = .seconds(2)
    /// How often a leader renews its Lease. Upstream renews every `retryPeriod`; here that would be
    /// 70% of an idle cluster's writes.
    static let renewPeriod: Duration = .seconds(5)
    /// The maximum jitter that candidates add to `retryPeriod`, so that they do not all retry at
    /// once. Upstream: `JitterFactor`.
    static let retryJitter = 1.2

    /// The parameters of `ReconcileCost`.
    static let freeObjects = 200
    static let timePerObject: Duration = .milliseconds(2)
    static let reconcilePauseMax: Duration = .seconds(30)
}
