/// The store itself: every key at every revision since the last compaction.
///
/// A write never replaces anything: it appends to the `RevisionLog` and notes the revision in the
/// index. So a reader can read old revisions, and a watcher can start from one.
///
/// ```
///            TreeIndex                                RevisionLog
///   /registry/pods/default/web  {2.0 5.0}  ──────▶  2.0  web, version 1
///   /registry/pods/default/db   {3.0 4.0(t)} {}     3.0  db, version 1
///                                                   4.0  db deleted
///                                                   5.0  web, version 2
/// ```
///
/// **Invariants**
/// 1. `revision` changes only with a transaction that writes, and then grows by one; the empty store is at 1, so the
///    first write has revision 2.
/// 2. Every revision that the index names is in the log.
/// 3. `compactRevision` ≤ `revision`; reads at or after it are exact.
///
/// The store is pure: it uses no clock or disk and never waits. `EtcdStateMachine` holds it with the users and alarms.
///
/// Upstream: etcd server/storage/mvcc/kvstore.go.
struct MVCCStore: Sendable {
    var revision: Int64 = 1
    var compactRevision: Int64 = 0
    var index = TreeIndex()
    var log = RevisionLog()
    var lessor = Lessor()

    func keyValue(_ key: Key, at main: Int64) -> KeyValue? {
        index[key]?.revision(at: main).flatMap(log.keyValue(at:))
    }

    func current(_ key: Key) -> KeyValue? { index.current(key).flatMap(log.keyValue(at:)) }

    /// Drops the revisions that a reader at `main` cannot see, and returns them.
    ///
    /// - Throws: `.compacted` if `main` is already compacted, `.futureRevision`.
    mutating func compact(to main: Int64) throws(EtcdError) -> [Revision] {
        guard main > compactRevision else { throw .compacted(compactRevision: compactRevision) }
        guard main <= revision else { throw .futureRevision }
        compactRevision = main
        let dropped = index.compact(to: main)
        log.drop(dropped)
        return dropped
    }
}
