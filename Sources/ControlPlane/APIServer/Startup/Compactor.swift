import API
import Etcd
import Simulation

/// Discards etcd history that is more than five minutes old.
///
/// Every five minutes, it compacts up to the revision that was current five minutes earlier. A
/// watcher that was disconnected for less than five minutes can therefore still resume.
///
/// Upstream: kubernetes apiserver/pkg/storage/etcd3/compact.go.
struct Compactor: Sendable {
    let simulation: Simulation
    let store: any KeyValueStore
    /// Notified of each compaction, so that the caches also stop serving the compacted revisions.
    let feed: CacheFeed

    func run() async {
        var before: Int64 = 0
        await Routine(simulation, every: APIServerDefaults.compactionInterval).run {
            if before > 0 {
                await Routine.repeating(.commit) { _ = try? await store.compact(to: before) }
                feed.forget(before: before)
            }
            var request = RangeRequest(.key(Key("compact_rev_key")))
            request.countOnly = true
            guard let revision = try? await store.range(request).revision else { return .changed }
            before = revision
            return .repeats
        }
    }
}
