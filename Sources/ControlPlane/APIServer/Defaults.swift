import Simulation

/// The limits and defaults of the API server.
enum APIServerDefaults {
    /// The maximum size of a request body in bytes. A larger body gets 413. Source: apiserver `MaxRequestBodyBytes`.
    static let maxRequestBodyBytes = 3 * 1024 * 1024
    /// The number of concurrent requests that the priority levels share. Source:
    /// `--max-requests-inflight` and `--max-mutating-requests-inflight` together.
    static let requestsInFlightMax = 600.0
    /// How long a request waits in the queue of its priority level. Source: a quarter of `--request-timeout`.
    static let seatWaitMax = Duration.seconds(15)
    /// The minimum time for which a request holds its seat. Computation takes no simulated time, so without this
    /// minimum, concurrent requests would never overlap.
    static let seatTime = Duration.milliseconds(5)
    /// A watcher that has more unread events than this is disconnected and must start again.
    static let watcherBacklogMax = 4096
    /// The minimum number of events that a resource's event window keeps, regardless of their age.
    static let eventWindowMin = 100
    /// The maximum number of events that a resource's event window keeps.
    static let eventWindowMax = 10_240
    /// How long the window keeps events in excess of `eventWindowMin`. Source: watch cache `eventFreshDuration`.
    static let eventFreshDuration: Duration = .seconds(75)
    /// The interval between two bookmarks of a watch.
    static let bookmarkPeriod: Duration = .seconds(60)
    /// How long a read waits for the cache to reach the revision that it asks for.
    static let cacheWaitMax: Duration = .seconds(3)
    /// How long a read waits for a watch event from a shared etcd. The server then writes a key to cause an event.
    static let progressPause: Duration = .milliseconds(20)
    /// How long etcd keeps superseded revisions. Source: `--etcd-compaction-interval`.
    static let compactionInterval: Duration = .minutes(5)
    /// How many seconds an Event is kept. Source: `--event-ttl`.
    static let eventTimeToLive: Int64 = 3600
    /// The maximum number of Events per lease. The limit exists because etcd deletes all of a lease's Events at once.
    ///
    /// Upstream: kubernetes apiserver/pkg/storage/etcd3/lease_manager.go `defaultLeaseMaxObjectCount`.
    static let eventLeaseObjectsMax = 1000
    /// The interval at which an API server renews its identity Lease. A jitter of up to `identityRenewJitter` is added.
    /// Source: controlplane `IdentityLeaseRenewIntervalPeriod`.
    static let identityRenewInterval: Duration = .seconds(10)
    static let identityRenewJitter = 0.04
    /// How many seconds an identity Lease stays valid without renewal.
    static let identityLeaseSeconds = 3600
    /// How often expired identity Leases are collected.
    static let identityCollectionPeriod: Duration = .hours(1)
    /// How long a conversion webhook may take. Source: apiextensions webhook_converter.go.
    static let conversionTimeout: Duration = .seconds(30)
    /// The maximum number of attempts for an update that has no resourceVersion precondition.
    static let updateAttemptsMax = 100
    /// The minimum and maximum lifetime of a token, in seconds. Source: token_request limits.
    static let tokenExpirationMin = 600
    static let tokenExpirationMax = 1 << 32
    static let tokenExpirationDefault = 3600
    /// The extended lifetime of a token in seconds: one year. Source: pkg/serviceaccount ExpirationExtensionSeconds.
    static let tokenExpirationExtended = 365 * 24 * 3600
    /// How long a token stays valid after a bound object's `deletionTimestamp`. Source: jwt.DefaultLeeway.
    static let tokenDeletionLeeway = Duration.seconds(60)
}
