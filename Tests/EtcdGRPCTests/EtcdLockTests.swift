import Etcd
import Foundation
import RealEtcd
import Simulation
import Synchronization
import TestSupport
import Testing

@testable import EtcdGRPC

/// Several processes compete for the lock on one of Kubarium's own etcd servers.
@Suite("EtcdLock", .contained, .serialized)
struct EtcdLockTests {
    private static let key = Key("/kubarium/lock")

    private struct Bench: Sendable {
        let keys: EtcdKeys
        let own: OwnBox
        let addresses: [EtcdAddress]

        init() throws {
            keys = try EtcdKeys()
            own = OwnBox(try OwnEtcd(keys))
            addresses = [try EtcdAddress("https://127.0.0.1:\(own.etcd.port)")]
        }

        func lock() throws -> EtcdLock {
            // Use a tenth of the production timeouts.
            try EtcdLock(
                EtcdLockTests.key, addresses: addresses, credentials: try keys.credentials(),
                seconds: 2, renewal: .milliseconds(200))
        }

        func client(_ lock: EtcdLock? = nil) throws -> RemoteEtcd {
            try RemoteEtcd(
                simulation: Simulation(seed: 1), addresses: addresses,
                credentials: try keys.credentials(), lock: lock)
        }
    }

    private final class OwnBox: @unchecked Sendable {
        let etcd: OwnEtcd
        init(_ etcd: OwnEtcd) { self.etcd = etcd }
    }

    /// Tries to take the lock. Returns the error, or nil on success.
    private static func take(
        _ lock: EtcdLock, _ onWait: @escaping @Sendable (String) -> Void = { _ in }
    ) throws -> String? {
        let simulation = Simulation(seed: 1)
        return try simulation.run {
            do throws(EtcdGRPCError) { try await lock.take(in: simulation, onWait: onWait) } catch {
                return error.description
            }
            return nil
        }
    }

    private static func release(_ lock: EtcdLock) throws {
        let simulation = Simulation(seed: 1)
        try simulation.run { await simulation.outside { await lock.release() } }
    }

    @Test("a second process is refused with the holder's name, until the lock is released")
    func second() async throws {
        try await onOwnThread {
            let bench = try Bench()
            let first = try bench.lock()
            let second = try bench.lock()
            #expect(try Self.take(first) == nil)
            #expect(try Self.take(first) == nil)
            let refusal = try #require(try Self.take(second))
            #expect(refusal.hasPrefix("another Kubarium uses it (host "))
            #expect(refusal.contains(", process \(getpid()), since 2"))
            #expect(refusal.hasSuffix("): end that one, or use another etcd"))
            try Self.release(first)
            #expect(try Self.take(second) == nil)
            try Self.release(second)
        }
    }

    @Test("after the lock's holder crashes, the next process reports that it waits for the lease")
    func crash() async throws {
        try await onOwnThread {
            let bench = try Bench()
            let etcd = try bench.client()
            try etcd.simulation.run {
                let lease = try await etcd.grantLease(timeToLive: 2, id: 0).id
                let name = BytesPayload(Array("host h, process 1, since then".utf8))
                try await etcd.put(PutRequest(Self.key, name, lease: lease))
            }
            let told = Mutex<[String]>([])
            let lock = try bench.lock()
            #expect(try Self.take(lock) { line in told.withLock { $0.append(line) } } == nil)
            let lines = told.withLock { $0 }
            #expect(lines.count == 1)
            let holder = "(host h, process 1, since then) has not given it back"
            #expect(lines.first?.contains(holder) == true)
            try Self.release(lock)
        }
    }

    @Test("a process sends no more requests to etcd after another process has taken its lock")
    func loss() async throws {
        try await onOwnThread {
            let bench = try Bench()
            let lock = try bench.lock()
            #expect(try Self.take(lock) == nil)
            let other = try bench.client()
            let own = try bench.client(lock)
            try other.simulation.run {
                // Give the lock to another process, as if this machine had been suspended for a long time.
                let name = BytesPayload(Array("host b, process 2, since now".utf8))
                try await other.put(PutRequest(Self.key, name))
                for lease in try await other.leases().ids { try await other.revokeLease(lease) }
            }
            let why = try own.simulation.run { () async throws -> String in
                _ = await own.simulation.outside { try? await Task.sleep(for: .milliseconds(500)) }
                do throws(EtcdError) { _ = try await own.range(RangeRequest(.all)) } catch {
                    return error.description
                }
                return "was answered"
            }
            #expect(why.contains("has taken over the etcd of this cluster (host b, process 2"))
            try Self.release(lock)
        }
    }
}
