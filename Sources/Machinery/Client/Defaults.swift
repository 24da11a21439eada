import Simulation

/// The client's timeouts and intervals, with upstream's names.
enum Defaults {
    /// How many seconds the other candidates wait after the leader stops renewing its Lease.
    static let leaseDurationSeconds = 15
    /// How long a leader tries to renew before it gives up.
    static let renewDeadline: Duration = .seconds(10)
    static let retryPeriod: Duration = .seconds(2)
    /// How often a leader renews its Lease. Upstream renews every `retryPeriod`. At that rate, renewals would make up
    /// 70% of an idle cluster's writes.
    static let renewPeriod: Duration = .seconds(5)
    /// The maximum jitter that candidates add to `retryPeriod`, as a multiple of that period. Jitter keeps the
    /// candidates from all retrying at once. Upstream: `JitterFactor`.
    static let retryJitter = 1.2

    /// The parameters of `ReconcileCost`.
    static let freeObjects = 200
    static let timePerObject: Duration = .milliseconds(2)
    static let reconcilePauseMax: Duration = .seconds(30)
}
