import API
import Etcd
import Simulation

/// Provides the etcd lease that Events are attached to.
///
/// Events written in the same minute share one lease, so that the server does not request a lease for each event. A
/// lease therefore lives one minute longer than the time to live of an event.
///
/// Upstream: kubernetes apiserver/pkg/storage/etcd3/lease_manager.go.
final class EventLease: Sendable {
    private struct Current {
        var id: Int64
        /// The minute that the lease is for, counted from 1970.
        var minute: Int64
        /// How many Events have been attached to the lease.
        var uses = 0
    }
    private static let reuseSeconds: Int64 = 60

    private let simulation: Simulation
    private let store: any KeyValueStore
    private let timeToLive: Int64
    private let current: Confined<Current?>

    /// `timeToLive` is `--event-ttl` in seconds.
    init(_ simulation: Simulation, store: any KeyValueStore, timeToLive: Int64) {
        self.timeToLive = timeToLive
        self.simulation = simulation
        self.store = store
        current = Confined(simulation, nil)
    }

    /// The id of the lease for an event written now.
    func next() async throws(Status) -> Int64 {
        // The ID is derived from the minute, so that every run uses the same IDs.
        let minute = simulation.now.secondsSinceEpoch / Self.reuseSeconds
        var id = minute << 8 | 0x65
        if let known = current.value, known.minute == minute {
            if known.uses < APIServerDefaults.eventLeaseObjectsMax {
                current.value?.uses += 1
                return known.id
            }
            id = known.id + 1
        }
        try await grant(id)
        // A concurrent request may have set up the same lease already.
        if current.value?.id != id { current.value = Current(id: id, minute: minute) }
        current.value?.uses += 1
        return id
    }

    /// Records that the lease `id` no longer exists in etcd, because it expired or was revoked.
    func forget(_ id: Int64) {
        if current.value?.id == id { current.value = nil }
    }

    private func grant(_ id: Int64) async throws(Status) {
        let seconds = timeToLive + Self.reuseSeconds
        do { _ = try await store.grantLease(timeToLive: seconds, id: id) } catch {
            // The lease may already exist, from a concurrent request or from before a restart of this server.
            guard error == .leaseExists else { throw Status(error) }
        }
    }
}
