import Simulation

/// The limits and defaults of the API server.
enum APIServerDefaults {
    /// Unit: bytes; a larger body is answered with 413. Source: apiserver `MaxRequestBodyBytes`.
    static let maxRequestBodyBytes = 3 * 1024 * 1024
    /// The number of concurrent requests that the priority levels share. Source:
    /// `--max-requests-inflight` and `--max-mutating-requests-inflight` together.
    static let requestsInFlightMax = 600.0
    /// How long a request waits in the queue of its priority level. Source: a quarter of `--request-timeout`.
    static let seatWaitMax = Duration.seconds(15)
    /// The minimum time for which a request holds its seat. Computing takes no simulated time, so
    /// without this, requests that are sent together would never overlap.
    static let seatTime = Duration.milliseconds(5)
    /// A watcher with more unread events than this is disconnected and must start again. Unit: events.
    static let watcherBacklogMax = 4096
    /// The minimum that a resource's event window keeps, regardless of age. Unit: events.
    static let eventWindowMin = 100
    /// The maximum that a resource's event window keeps. Unit: events.
    static let eventWindowMax = 10_240
    /// How long an event is kept beyond `eventWindowMin`. Source: watch cache `eventFreshDuration`.
    static let eventFreshDuration: Duration = .seconds(75)
    /// The interval between two bookmarks of a watch.
    static let bookmarkPeriod: Duration = .seconds(60)
    /// How long a read waits for the cache to reach the revision that it asks for.
    static let cacheWaitMax: Duration = .seconds(3)
    /// How long a read on a shared etcd waits for an event before the server triggers one.
    static let progressPause: Duration = .milliseconds(20)
    /// How long etcd keeps superseded revisions. Source: `--etcd-compaction-interval`.
    static let compactionInterval: Duration = .minutes(5)
    /// Unit: seconds; how long an event is kept. Source: `--event-ttl`.
    static let eventTimeToLive: Int64 = 3600
    /// The most Events per lease, since etcd deletes them all at once when it expires. Unit: events.
    ///
    /// Upstream: kubernetes apiserver/pkg/storage/etcd3/lease_manager.go `defaultLeaseMaxObjectCount`.
    static let eventLeaseObjectsMax = 1000
    /// How often an API server renews its identity Lease, lengthened by up to
    /// `identityRenewJitter`.
    /// Source: controlplane `IdentityLeaseRenewIntervalPeriod`.
    static let identityRenewInterval: Duration = .seconds(10)
    static let identityRenewJitter = 0.04
    /// Unit: seconds; how long an identity Lease stays valid without renewal.
    static let identityLeaseSeconds = 3600
    /// How often expired identity Leases are collected.
    static let identityCollectionPeriod: Duration = .hours(1)
    /// How long a conversion webhook may take. Source: apiextensions webhook_converter.go.
    static let conversionTimeout: Duration = .seconds(30)
    /// The maximum number of attempts for an update that has no resourceVersion precondition.
    static let updateAttemptsMax = 100
    /// Unit: seconds; the shortest and longest life of a token. Source: token_request limits.
    static let tokenExpirationMin = 600
    static let tokenExpirationMax = 1 << 32
    static let tokenExpirationDefault = 3600
    /// Unit: seconds; a year. Source: pkg/serviceaccount ExpirationExtensionSeconds.
    static let tokenExpirationExtended = 365 * 24 * 3600
    /// How long a token outlives the `deletionTimestamp` of its objects. Source: jwt.DefaultLeeway.
    static let tokenDeletionLeeway = Duration.seconds(60)
}
