import API
import Encoding
import Etcd
import Simulation

/// Fills all watch caches from a single etcd watch.
///
/// ```
///   etcd ──(each revision once)──▶ CacheFeed ──▶ WatchCache of pods
///                                      │     └──▶ WatchCache of services ...
///                                      └─ revision: how far all of them are
/// ```
/// `revision` is the revision that all caches have reached. A consistent read asks etcd for the
/// current revision, and waits until the feed has reached it.
///
/// With the cluster's own etcd, the feed watches all keys and so sees every revision. With a shared
/// etcd, it watches only `/registry/` and misses revisions of other keys. A waiting reader then
/// writes `progressKey`: once the feed receives that event, it has also received all earlier ones.
///
/// All watch caches share one etcd watch; upstream keeps one per resource and requests progress
/// notifications. Before etcd 3.4.25 and 3.5.8, such a notification can arrive before the events
/// that it covers.
final class CacheFeed: Sendable {
    private let simulation: Simulation
    private let store: any KeyValueStore
    let encryption: StorageEncryption
    private struct State {
        var revision: Int64 = 0
        var oldestListed: Int64 = 0
        var isRunning = false
        /// The caches, keyed by their etcd key prefix, such as `/registry/pods/`.
        var caches = NameTable<WatchCache>()
        var order: [WatchCache] = []
        /// Whether `progressKey` is being written for some reader.
        var isMarking = false
    }
    private static let registry = Key("/registry/")
    /// A key under `/registry/` that belongs to no resource.
    static let progressKey = Key("/registry/kubarium.progress")
    private let state: Confined<State>
    private let progress: WaitQueue

    init(_ simulation: Simulation, store: any KeyValueStore, encryption: StorageEncryption) {
        self.simulation = simulation
        self.store = store
        self.encryption = encryption
        state = Confined(simulation, State())
        progress = WaitQueue(simulation)
    }

    var revision: Int64 { state.value.revision }

    /// The oldest revision that can be listed. Older revisions are rejected, even if the caches could serve them.
    ///
    /// Upstream: kubernetes apiserver/pkg/storage/cacher/compactor.go.
    var oldestListed: Int64 { state.value.oldestListed }

    /// Records that this server has compacted etcd up to `revision`.
    func forget(before revision: Int64) {
        state.value.oldestListed = max(state.value.oldestListed, revision)
    }

    /// Whether the caches are currently receiving updates from the store.
    var isRunning: Bool { state.value.isRunning }

    /// Whether the store would answer now. `isRunning` is not enough: a blocked connection leaves the watch open.
    var isStoreHealthy: Bool { isRunning && store.isReachable }

    /// All caches, in the order in which they were added.
    var caches: [WatchCache] { state.value.order }

    /// The cache for `resource`, created if necessary. All versions of a resource share one cache.
    func cache(for resource: ServedResource) -> WatchCache {
        if let cache = state.value.caches[resource.keyPrefix] { return cache }
        let cache = WatchCache(simulation, resource: resource)
        cache.reset([], revision: state.value.revision)
        state.value.caches[resource.keyPrefix] = cache
        state.value.order.append(cache)
        return cache
    }

    /// Removes the cache of a resource that is no longer served, and ends its watches.
    func dropCache(for resource: ServedResource) {
        guard let cache = state.value.caches[resource.keyPrefix].take() else { return }
        state.value.order.removeAll { $0 === cache }
        cache.endWatches()
    }

    /// Loads everything and then follows the store; begins again whenever the watch is lost.
    ///
    /// Returns when the calling task is cancelled.
    func run() async {
        while !Task.isCancelled {
            do throws(EtcdError) {
                try await follow()
            } catch {
                state.value.isRunning = false
                guard error != .cancelled else { break }
                do { try await simulation.sleep(for: .seconds(1)) } catch { break }
            }
        }
        state.value.isRunning = false
        for cache in state.value.order { cache.endWatches() }
    }

    private func follow() async throws(EtcdError) {
        let listed = try await store.range(RangeRequest(.prefix(Self.registry)))
        if listed.revision < revision { expireWatches() }
        load(listed.keyValues, revision: listed.revision)
        var request = WatchRequest(store.isShared ? .prefix(Self.registry) : .all)
        request.startRevision = listed.revision + 1
        request.requiresLeader = true
        let watch = try await store.watch(request)
        defer { watch.cancel() }
        state.value.isRunning = true
        while let events = try await watch.next() { apply(events) }
        throw .unavailable
    }

    /// Makes all watching clients list again. After etcd is restored, the clients' resource versions are higher than
    /// etcd's revision, so a resumed watch would get no events.
    func expireWatches() {
        for cache in state.value.order { cache.expireWatches() }
    }

    private func load(_ keyValues: [KeyValue], revision: Int64) {
        var filled: Set<String> = []
        // Loading definitions adds caches for custom resources, which are filled in a second round.
        while true {
            let caches = state.value.order.filter { !filled.contains($0.resource.keyPrefix) }
            if caches.isEmpty { break }
            filled.formUnion(caches.map(\.resource.keyPrefix))
            let loaded = contents(keyValues, of: Set(caches.map(\.resource.keyPrefix)))
            for cache in caches {
                let own = loaded[cache.resource.keyPrefix] ?? Contents()
                cache.reset(own.entries, unreadable: own.unreadable, revision: revision)
            }
        }
        reach(revision)
    }

    /// The content of etcd for one resource.
    private struct Contents {
        var entries: [CachedObjects.Entry] = []
        var unreadable: [String: KeyValue] = [:]
    }

    /// Groups the objects by key prefix. Only the resources in `prefixes` are included.
    private func contents(_ keyValues: [KeyValue], of prefixes: Set<String>) -> [String: Contents] {
        var found: [String: Contents] = [:]
        for keyValue in keyValues {
            let key = keyValue.key.description
            guard let resource = cache(of: key)?.resource, prefixes.contains(resource.keyPrefix)
            else { continue }
            guard let value = encryption.value(of: keyValue, resource) else {
                found[resource.keyPrefix, default: Contents()].unreadable[key] = keyValue
                continue
            }
            found[resource.keyPrefix, default: Contents()].entries.append(
                CachedObjects.Entry(
                    key: key, object: StoredObject.served(value, revision: keyValue.modRevision),
                    revision: keyValue.modRevision))
        }
        return found
    }

    private func apply(_ events: [KeyValueEvent]) {
        for event in events {
            let key = event.keyValue.key.description
            cache(of: key)?.apply(event, key: key, encryption)
        }
        if let last = events.last { reach(last.keyValue.modRevision) }
    }

    private func reach(_ revision: Int64) {
        state.value.revision = max(state.value.revision, revision)
        progress.wakeAll()
    }

    /// The cache that `key` belongs in; nil if its resource is not served.
    ///
    /// Tries a two-segment prefix such as `/registry/pods/`, then a longer one such as `/registry/services/specs/`.
    private func cache(of key: String) -> WatchCache? {
        key.withBytes { bytes in
            var slashes = 0
            for index in bytes.indices where bytes[index] == UInt8(ascii: "/") && slashes < 4 {
                slashes += 1
                guard slashes >= 3 else { continue }
                let prefix = String(
                    decoding: UnsafeBufferPointer(rebasing: bytes[...index]), as: UTF8.self)
                if let cache = state.value.caches[prefix] { return cache }
            }
            return nil
        }
    }

    // MARK: - Waiting

    /// Returns once the caches have reached `revision`.
    ///
    /// - Throws: 504 if that takes longer than `cacheWaitMax`.
    func wait(for revision: Int64) async throws(Status) {
        guard await reaches(revision) else {
            throw .tooLargeResourceVersion(
                UInt64(max(0, revision)), current: UInt64(max(0, self.revision)))
        }
    }

    private func reaches(_ revision: Int64) async -> Bool {
        let deadline = simulation.now.advanced(by: APIServerDefaults.cacheWaitMax)
        // Wait briefly before writing `progressKey`, because a pending event would arrive sooner.
        var mayMark = store.isShared
        while self.revision < revision {
            let left = simulation.now.duration(to: deadline)
            guard left > .zero else { return false }
            let pause = mayMark ? min(left, APIServerDefaults.progressPause) : left
            guard let isWoken = try? await progress.wait(for: pause) else { return false }
            guard !isWoken, mayMark, !state.value.isMarking else { continue }
            mayMark = false
            await markProgress()
        }
        return true
    }

    /// Writes `progressKey`, so that the watch delivers an event.
    private func markProgress() async {
        state.value.isMarking = true
        defer { state.value.isMarking = false }
        let mark = TransactionRequest.Operation.put(Self.progressKey, BytesPayload([]), lease: 0)
        // If this write fails, the reader waits until its timeout.
        _ = try? await store.transaction(TransactionRequest(success: [mark]))
    }

    /// Waits until the caches hold everything that was written before now.
    ///
    /// - Throws: 504 if that takes longer than `cacheWaitMax`.
    ///
    /// Upstream: kubernetes apiserver/pkg/storage/cacher, consistent reads from cache.
    func waitUntilFresh() async throws(Status) { try await wait(for: try await newest()) }

    /// Like `waitUntilFresh`, but returns false on timeout, for callers that can do without the
    /// caches.
    func becomesFresh() async throws(Status) -> Bool { await reaches(try await newest()) }

    /// The revision of etcd now.
    private func newest() async throws(Status) -> Int64 {
        var request = RangeRequest(.key(Key("/registry/health")))
        request.countOnly = true
        do { return try await store.range(request).revision } catch { throw Status(error) }
    }

    /// Sends bookmarks periodically until the server stops.
    func sendBookmarks() async {
        await Routine(simulation, every: APIServerDefaults.bookmarkPeriod).run {
            for cache in state.value.order {
                cache.sendBookmarks(bookmark(for: cache.resource))
            }
            return .repeats
        }
    }

    /// Builds a bookmark such as `{"kind":"Pod","apiVersion":"v1","metadata":{"resourceVersion":"426"}}`.
    func bookmark(for resource: ServedResource, isInitialEnd: Bool = false) -> WatchEvent {
        var metadata: Value = ["resourceVersion": .string(String(revision))]
        if isInitialEnd {
            metadata["annotations"] = ["k8s.io/initial-events-end": "true"]
        }
        return WatchEvent(
            type: .bookmark,
            object: [
                "kind": .string(resource.kind),
                "apiVersion": .string(resource.resource.groupVersion.description),
                "metadata": metadata,
            ])
    }
}
