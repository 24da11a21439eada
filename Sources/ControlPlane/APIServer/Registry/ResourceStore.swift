import API
import Etcd
import Kinds
import Simulation

/// Creates, reads, updates and deletes the objects of one resource, the same way for all kinds.
///
/// Kind-specific rules come from the `Strategy`. Each verb is in a file of its own: `+Read`,
/// `+Create`, `+Update`, `+Delete`; `+Storage` talks to etcd.
///
/// **Invariants**
/// 1. An object is written only if it has not changed since it was read (etcd compares its modRevision).
/// 2. A write that would change nothing is not carried out.
/// 3. etcd holds objects in the storage version without resourceVersion; callers receive and pass
///    them in the version that `resource` serves.
///
/// Upstream: kubernetes apiserver/pkg/registry/generic/registry/store.go.
final class ResourceStore: Sendable {
    let resource: ServedResource
    let strategy: any Strategy
    let cache: WatchCache
    let feed: CacheFeed
    let store: any KeyValueStore
    let eventLease: EventLease
    let admission: AdmissionChain
    let simulation: Simulation
    let metrics: ServerMetrics
    /// The source of random numbers for uids and generated names.
    let random: RandomStream
    let conversion: VersionConversion
    /// The last created object. Consecutive objects, such as the pods of a ReplicaSet, are usually similar.
    let lastCreated: Confined<Value>
    let createdFields: Confined<CreatedFields>

    init(
        resource: ServedResource, strategy: any Strategy, feed: CacheFeed,
        store: any KeyValueStore, eventLease: EventLease, admission: AdmissionChain,
        simulation: Simulation, metrics: ServerMetrics
    ) {
        self.resource = resource
        self.strategy = strategy
        self.feed = feed
        self.store = store
        self.eventLease = eventLease
        self.admission = admission
        self.simulation = simulation
        self.metrics = metrics
        cache = feed.cache(for: resource)
        random = simulation.random("objects of \(resource.groupResource)")
        conversion = VersionConversion(resource)
        lastCreated = Confined(simulation, .null)
        createdFields = Confined(simulation, CreatedFields())
    }

    /// An object as it is now, in the served version, and the revision that it was read at.
    struct Current: Sendable {
        var object: Value
        var revision: Int64
        /// Whether the object comes from the cache and may therefore be stale.
        var mayBeStale: Bool
        /// Whether the object is stored in a version that is no longer the storage version.
        var isOutdated = false
    }

    func context(_ options: WriteOptions, subresource: String = "") -> StrategyContext {
        var context = StrategyContext(
            now: simulation.now, user: options.user, resource: resource.resource,
            subresource: subresource, random: random)
        context.warnings = options.warnings
        return context
    }

    /// The current time in the format of object timestamps.
    var timestamp: String { CivilTime(simulation.now).rfc3339 }

    func notFound(_ name: String) -> Status { .notFound(resource.groupResource, name) }

    /// The Conflict error for an update with an outdated resourceVersion.
    func modified(_ name: String) -> Status { .objectModified(resource.groupResource, name) }

    /// The object with its fields in the order in which upstream declares them.
    ///
    /// The stages of a request add and remove fields in any order. The fields are sorted once
    /// before the object is stored, so that clients see the same order as from a real server.
    /// `known` is an already ordered object that `object` was derived from.
    func arranged(_ object: Value, like known: Value? = nil) -> Value {
        if resource.custom != nil { return object.sortedThroughout }
        let kind = resource.groupVersionKind
        if let decoded = try? Schema.shared.decode(object, as: kind, like: known) {
            return MetadataOrder.arranged(decoded.value)
        }
        return MetadataOrder.arranged(object)
    }
}
