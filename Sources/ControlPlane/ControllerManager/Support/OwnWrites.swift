import API
import Client
import Simulation

/// Makes a controller skip syncing an owner until the controller's last write for that owner has reached the caches.
///
/// ```
///   create a pod for web   the answer has version 12   the cache of pods is at 9
///   sync web               skipped, because 9 < 12
///   the pod's event        the cache is at 12          web is queued again
/// ```
/// Unlike an expectation, the wait does not expire. Deletions are not recorded, and neither is a
/// write whose answer is lost.
///
/// Upstream: kubernetes pkg/controller/util/consistency/consistency.go.
/// Source: KEP 5647.
/// Differs: a sync that is skipped for an old cache runs as soon as the cache has caught up; upstream
/// reports an error, and retries with back-off.
final class OwnWrites: Sendable {
    /// The version that one resource's cache has reached, and the writes that have not reached the cache yet.
    private struct Progress {
        var listVersion = 0
        /// For each namespace, the version of the last event since the last list request. During a race, the events of
        /// one namespace are held back, so events of other namespaces can overtake them.
        var eventVersions: [String: Int] = [:]
        /// The version of each owner's last write. An entry is removed when the cache reaches that version.
        var unseen: [NamespacedName: Int] = [:]
    }
    private let queue: WorkQueue<NamespacedName>
    private let history: History
    /// The progress of each cache, keyed by the resource's plural name.
    private let caches: Confined<[String: Progress]>
    private let skipped: Confined<Set<NamespacedName>>

    /// Skipped owners are added to `queue` again. Only the kinds that are passed to `follow` are checked.
    init(_ simulation: Simulation, queue: WorkQueue<NamespacedName>) {
        self.queue = queue
        history = simulation.history
        caches = Confined(simulation, [:])
        skipped = Confined(simulation, [])
        RaceActor.current?.remember { [self] in
            Set(caches.value.values.flatMap(\.unseen.keys)).sorted().compactMap(remark)
        }
    }

    /// Starts checking whether writes to objects of this kind have reached the cache of `informer`.
    func follow<Kind: APIObject>(_ informer: Informer<Kind>) {
        guard Safeguard.ownWrites.isInPlace else { return }
        let resource = Kind.resource.resource
        informer.onList { [self] in listed(resource, at: Int($0) ?? 0) }
        informer.observe { [self] in heard(of: $0.object.metadata, in: resource) }
    }

    /// Records `answer`, the object that the API server has returned for a write on behalf of `owner`.
    func note<Kind: APIObject>(_ answer: Kind, for owner: NamespacedName) {
        let resource = Kind.resource.resource
        guard let cache = caches.value[resource], let version = Int(answer.metadata.resourceVersion)
        else { return }
        // The watch event can arrive before the response to the write.
        let reached = max(cache.listVersion, cache.eventVersions[owner.namespace] ?? 0)
        guard version > max(reached, cache.unseen[owner] ?? 0) else { return }
        caches.value[resource]?.unseen[owner] = version
    }

    /// Whether `owner` may be synced now. If not, it is queued again when the caches have caught up.
    func admitsSync(of owner: NamespacedName) -> Bool {
        guard let behind = remark(on: owner) else { return true }
        skipped.value.insert(owner)
        history.waits(for: "the watch events of its own last writes")
        RaceActor.current?.report(behind)
        return false
    }

    /// Reports the caches that still lack the last writes for `owner`; nil if all caches are up to date.
    private func remark(on owner: NamespacedName) -> Remark? {
        let behind = caches.value.compactMap { $0.value.unseen[owner] == nil ? nil : $0.key }
        return behind.isEmpty ? nil : .cacheIsBehind(owner: owner.name, resources: behind.sorted())
    }

    private func heard(of object: ObjectMeta, in resource: String) {
        let namespace = object.namespace
        let version = Int(object.resourceVersion) ?? 0
        // The initial objects arrive in name order, not version order, so keep the highest version.
        guard version > caches.value[resource]?.eventVersions[namespace] ?? 0 else { return }
        caches.value[resource]?.eventVersions[namespace] = version
        guard let unseen = caches.value[resource]?.unseen, !unseen.isEmpty else { return }
        caches.value[resource]?.unseen = unseen.filter {
            $0.key.namespace != namespace || $0.value > version
        }
        queueSkippedOwners()
    }

    /// Ends all waits after a new list, because the list shows the current state. The written object may already be
    /// gone. Also, after an etcd restore, the list's version can be lower than the write's version.
    private func listed(_ resource: String, at version: Int) {
        caches.value[resource] = Progress(listVersion: version)
        queueSkippedOwners()
    }

    private func queueSkippedOwners() {
        for owner in skipped.value.sorted() where remark(on: owner) == nil {
            skipped.value.remove(owner)
            queue.add(owner)
        }
    }
}
