import Etcd
import Simulation

/// A place in the queue for a lock or an election: the oldest key under the name wins.
///
/// ```
/// lock/7d7ba204e18fda54   created at 12   has the lock
/// lock/7d7ba204e18fda59   created at 15   waits for the deletion of the one before
/// lock/7d7ba204e18fda60   created at 16   waits for that of 7d7ba204e18fda59
/// ```
/// The key is attached to a lease, so a client that dies loses its place when the lease expires.
///
/// Upstream: etcd client/v3/concurrency/mutex.go, election.go, session.go.
struct LockWaiter: Sendable {
    let store: any EtcdService
    let lease: Int64
    let key: Key
    private let prefix: Key
    /// The revision at which this client's key was created.
    let revision: Int64

    /// Takes a place in the queue.
    init(
        _ name: String, value: String, timeToLive: Int64, store: any EtcdService
    ) async throws(EtcdError) {
        self.store = store
        lease = try await store.grantLease(timeToLive: timeToLive, id: 0).id
        prefix = Key(name + "/")
        key = Key(name + "/" + String(lease, radix: 16))
        let put = PutRequest(key, BytesPayload(Array(value.utf8)), lease: lease)
        revision = try await store.put(put).header.revision
    }

    /// Waits until all earlier keys are gone. Retries while etcd is briefly unavailable.
    func waitUntilFirst(_ session: Session) async throws(Exit) {
        while true {
            do throws(EtcdError) {
                var request = RangeRequest(.prefix(prefix))
                request.createRevisions.max = revision - 1
                request.sortTarget = .create
                request.sortOrder = .descend
                request.limit = 1
                let found = try await store.range(request)
                guard let before = found.keyValues.first else { return }
                try await waitForEnd(of: before.key, from: found.revision + 1)
            } catch {
                if error == .cancelled { throw Exit(.cancelled, lines: "") }
                guard error.isRetryable else { throw Exit(.error, error.description) }
                try await session.sleep(retryConnWait)
            }
        }
    }

    private func waitForEnd(of key: Key, from revision: Int64) async throws(EtcdError) {
        var request = WatchRequest(.key(key))
        request.startRevision = revision
        request.excluded = [.put]
        let watch = try await store.watch(request)
        defer { watch.cancel() }
        _ = try await watch.next()
    }

    /// Leaves the queue, which releases the lock if it is held. Also works in a cancelled task.
    func leave(_ simulation: Simulation) async {
        let store = store
        let lease = lease
        await simulation.spawn("etcdctl leaves") { _ = try? await store.revokeLease(lease) }.value
    }
}

/// How long etcdctl waits before it retries an unavailable etcd.
///
/// Upstream: etcd client/v3/lease.go `retryConnWait`.
let retryConnWait = Duration.milliseconds(500)

extension EtcdError {
    /// Whether etcd was unavailable, so that a retry may succeed.
    var isRetryable: Bool { [.unavailable, .deadlineExceeded].contains(grpcCode) }
}
