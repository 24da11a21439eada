import Simulation

/// An etcd lease: the keys attached to it are deleted when it expires.
///
/// Kubernetes writes Events with leases, so that they vanish after an hour.
struct Lease: Sendable {
    var id: Int64
    /// The time to live in seconds. A grant or a renewal sets the remaining time to this value.
    var grantedSeconds: Int64
    var expiry: SimulatedInstant
    var keys: Set<Key> = []

    init(id: Int64, grantedSeconds: Int64, now: SimulatedInstant) {
        self.id = id
        self.grantedSeconds = grantedSeconds
        expiry = now.advanced(by: .seconds(grantedSeconds))
    }

    /// When it was granted or last renewed.
    var start: SimulatedInstant { expiry.advanced(by: .seconds(-grantedSeconds)) }

    /// The remaining time in seconds, rounded down.
    func remaining(at now: SimulatedInstant) -> Int64 {
        now.duration(to: expiry).components.seconds
    }
}

/// All leases, with their expiry times and attached keys.
///
/// The table has no clock. `EtcdProcess` supplies the time, and proposes the revocation of expired leases.
///
/// Upstream: etcd server/lease/lessor.go.
struct Lessor: Sendable {
    private var leases: [Int64: Lease] = [:]

    subscript(id: Int64) -> Lease? { leases[id] }

    /// All leases sorted by expiry, as `etcdctl lease list` shows them.
    var all: [Lease] {
        leases.values.sorted { ($0.expiry, $0.id) < ($1.expiry, $1.id) }
    }

    /// - Throws: `.leaseExists`; `.leaseTooLong` beyond 9,000,000,000 seconds.
    mutating func grant(
        id: Int64, seconds: Int64, now: SimulatedInstant
    ) throws(EtcdError) -> Lease {
        guard seconds <= Defaults.maxLeaseSeconds else { throw .leaseTooLong }
        guard leases[id] == nil else { throw .leaseExists }
        let lease = Lease(
            id: id, grantedSeconds: max(seconds, Defaults.minLeaseSeconds), now: now)
        leases[id] = lease
        return lease
    }

    /// Resets the lease to its full time to live; returns that time in seconds.
    mutating func renew(_ id: Int64, now: SimulatedInstant) throws(EtcdError) -> Int64 {
        guard let lease = leases[id] else { throw .leaseNotFound }
        leases[id]?.expiry = now.advanced(by: .seconds(lease.grantedSeconds))
        return lease.grantedSeconds
    }

    /// Removes the lease; returns its attached keys, in order.
    mutating func revoke(_ id: Int64) throws(EtcdError) -> [Key] {
        guard let lease = leases.removeValue(forKey: id) else { throw .leaseNotFound }
        return lease.keys.sorted()
    }

    /// Resets every lease to its full time to live. A new leader does this, since only the previous
    /// leader knew when the leases were renewed.
    mutating func promote(now: SimulatedInstant) {
        for id in leases.keys.sorted() {
            guard let lease = leases[id] else { continue }
            leases[id]?.expiry = now.advanced(by: .seconds(lease.grantedSeconds))
        }
    }

    /// Moves `key` from one lease to another; 0 means no lease.
    mutating func attach(_ key: Key, from old: Int64, to new: Int64) {
        guard old != new else { return }
        if old != 0 { leases[old]?.keys.remove(key) }
        if new != 0 { leases[new]?.keys.insert(key) }
    }
}
