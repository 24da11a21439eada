import Etcd

let leaseCases: [ConformanceCase] = [
    ConformanceCase("a lease takes its keys with it when it ends") { context in
        let lease = try await context.etcd.grantLease(timeToLive: 2, id: 0).id
        try await context.put("a", "1", lease: lease)
        try await context.put("b", "1", lease: lease)
        // A key that is written without the lease is detached from it.
        try await context.put("b", "2")
        let left = try await context.etcd.leaseTimeToLive(lease, withKeys: true)
        try context.expect(left.keys, is: [context.key("a")], "its keys")
        try context.expect((1...2).contains(left.remaining), "remaining: \(left.remaining)")
        try await context.pause(.seconds(5))
        try context.expect(try await context.texts(), is: ["b=2"], "what is left")
        let gone = try await context.etcd.leaseTimeToLive(lease, withKeys: true)
        try context.expect(gone.remaining, is: -1, "remaining")
        try await context.expect(.leaseNotFound) { try await context.etcd.keepLeaseAlive(lease) }
    },
    ConformanceCase("a lease that is renewed goes on") { context in
        let lease = try await context.etcd.grantLease(timeToLive: 3, id: 0).id
        try await context.put("a", "1", lease: lease)
        for _ in 0..<3 {
            try await context.pause(.seconds(2))
            let renewed = try await context.etcd.keepLeaseAlive(lease).timeToLive
            try context.expect(renewed, is: 3, "the time from now")
        }
        try context.expect(try await context.texts(), is: ["a=1"], "the key")
        try await context.etcd.revokeLease(lease)
    },
    ConformanceCase("a revoked lease takes its keys with it, in one revision") { context in
        let lease = try await context.etcd.grantLease(timeToLive: 600, id: 0).id
        try await context.put("a", "1", lease: lease)
        let before = try await context.put("b", "1", lease: lease)
        let header = try await context.etcd.revokeLease(lease)
        try context.expect(header.revision, is: before + 1, "the revision")
        try context.expect(try await context.texts(), is: [], "the keys")
        try await context.expect(.leaseNotFound) { try await context.etcd.revokeLease(lease) }
        try await context.expect(.leaseNotFound) { try await context.put("c", "", lease: lease) }
    },
    ConformanceCase("leases have the ids they were given, once, and are listed") { context in
        let granted = try await context.etcd.grantLease(timeToLive: 600, id: 0x51_3377)
        try context.expect(granted.id, is: 0x51_3377, "the id")
        try context.expect(granted.timeToLive, is: 600, "the time")
        try await context.expect(.leaseExists) {
            _ = try await context.etcd.grantLease(timeToLive: 600, id: 0x51_3377)
        }
        let ids = try await context.etcd.leases().ids
        try context.expect(ids.contains(0x51_3377), "listed")
        try await context.etcd.revokeLease(0x51_3377)
        let later = try await context.etcd.leases().ids
        try context.expect(!later.contains(0x51_3377), "listed no more")
    },
    ConformanceCase("a lease lives at least two seconds, and not too long") { context in
        let short = try await context.etcd.grantLease(timeToLive: 1, id: 0)
        try context.expect(short.timeToLive, is: 2, "the time granted")
        try await context.etcd.revokeLease(short.id)
        try await context.expect(.leaseTooLong) {
            _ = try await context.etcd.grantLease(timeToLive: 9_000_000_001, id: 0)
        }
    },
]
