import Simulation

/// The defaults of kube-proxy, with upstream's names.
enum Defaults {
    /// How often all rules are written even without a change. Upstream: `FullSyncPeriod`.
    static let fullSyncPeriod: Duration = .hours(1)
    /// How often kube-proxy checks whether its rules were flushed. Upstream: `syncPeriod`.
    static let syncPeriod: Duration = .seconds(30)
    /// The minimum time between two syncs. Upstream: `minSyncPeriod`.
    static let minSyncPeriod: Duration = .seconds(1)
    /// How long a sync takes. It is an estimate for `iptables-restore` with a few Services.
    static let syncTime: Duration = .milliseconds(50)
    /// Marks packets that are to be masqueraded. Upstream: `masqueradeBit` 14.
    static let masqueradeMark: UInt32 = 0x4000
    /// The port that serves `/proxyMode` on the loopback address. Upstream: `metricsBindAddress`.
    static let metricsPort = 10_249
    /// How many endpoints the userspace mode tries for one connection.
    static let userspaceAttempts = 4
}
