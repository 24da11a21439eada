import API
import Client
import Cluster
import EtcdGRPC
import Foundation
import PKI
import RealEtcd
import Simulation
import TestSupport
import Testing

/// The whole cluster on a real etcd.
@Suite(
    "A cluster on a real etcd", .contained, .serialized,
    .enabled(if: EtcdProcesses.isInstalled, "etcd-server and etcd-client are not installed"))
struct ClusterOnEtcdTests {
    /// Boots a cluster of one node that stores its data in `real`.
    private static func boot(
        _ real: EtcdProcesses, _ keys: EtcdKeys? = nil, seed: UInt64 = 1,
        needsRealSecrets: Bool = false
    ) throws -> Cluster {
        let addresses = try real.addresses(tls: keys != nil)
        let credentials = try keys?.credentials() ?? .none
        let store = ExternalStore(description: "test") { simulation throws(ClusterError) in
            do {
                return try RemoteEtcd(
                    simulation: simulation, addresses: addresses, credentials: credentials)
            } catch { throw ClusterError("\(error)") }
        }
        let world = try Cluster.world(
            seed: seed, storage: .external(store), needsRealSecrets: needsRealSecrets)
        let cluster = try Cluster(
            simulation: world, topology: Topology(nodeCount: 1), storage: .external(store))
        try cluster.boot()
        return cluster
    }

    private static func names(_ cluster: Cluster) throws -> [String] {
        try cluster.simulation.run {
            try await cluster.admin.list(ConfigMap.self, namespace: "default").items
                .map(\.metadata.name).filter { $0.hasPrefix("c") }.sorted()
        }
    }

    @Test("if one of three members is killed, a cluster keeps acknowledged writes and can restart")
    func killed() async throws {
        try await onOwnThread {
            // Connect with mutual TLS, as configured by `--store-ca`, `--store-cert` and `--store-key`.
            let keys = try EtcdKeys()
            let real = try EtcdProcesses(members: 3, keys: keys)
            let cluster = try Self.boot(real, keys)
            var acknowledged: [String] = []
            for round in 0..<30 {
                // The client is connected to the first member.
                if round == 10 { real.kill9(0) }
                let name = "c\(round)"
                let isTaken = try cluster.simulation.run {
                    let map = ConfigMap(namespace: "default", name: name)
                    return (try? await cluster.admin.create(map)) != nil
                }
                if isTaken { acknowledged.append(name) }
            }
            #expect(acknowledged.count >= 25)
            let found = try Self.names(cluster)
            #expect(Set(acknowledged).isSubset(of: found))
            // Restart the same cluster. It continues at a later time, with the same keys.
            let again = try Self.boot(real, keys, seed: 2)
            #expect(again.simulation.now > cluster.simulation.now)
            #expect(again.pki.authority.certificatePEM == cluster.pki.authority.certificatePEM)
            #expect(try Self.names(again) == found)
        }
    }

    @Test("a cluster gets secret keys once, and keeps them")
    func secretKeys() async throws {
        try await onOwnThread {
            let real = try EtcdProcesses()
            let authorities = try [false, true, false].map {
                try Self.boot(real, nil, needsRealSecrets: $0).pki.authority.certificatePEM
            }
            #expect(authorities[0] != authorities[1])
            #expect(authorities[1] == authorities[2])
        }
    }

    @Test("an etcd with another cluster's registry is not modified")
    func foreign() async throws {
        try await onOwnThread {
            let real = try EtcdProcesses()
            _ = try CommandLine.run(
                [
                    "etcdctl", "--endpoints", "127.0.0.1:\(real.ports[0])", "put", "/registry/x",
                    "1",
                ],
                environment: ["ETCDCTL_API": "3"])
            #expect(throws: ClusterError.self) { try Self.boot(real) }
        }
    }

    /// An etcd with authentication, where the client `tester` has a role with `permissions`.
    private static func guarded(_ keys: EtcdKeys, _ permissions: [String]) throws -> EtcdProcesses {
        let real = try EtcdProcesses(keys: keys)
        var steps = ["user add root:pw", "role add cluster", "user add tester --no-password"]
        steps += permissions.map { "role grant-permission cluster " + $0 }
        for step in steps + ["user grant-role tester cluster", "auth enable"] {
            let result = try CommandLine.run(
                keys.etcdctl(real.ports[0]) + step.split(separator: " ").map(String.init),
                environment: ["ETCDCTL_API": "3"])
            guard result.code == 0 else { throw EtcdGRPCError("\(step): \(result.output)") }
        }
        return real
    }

    private static let needs = [
        "readwrite --prefix /registry/", "readwrite --prefix /kubarium/", "read compact_rev_key",
    ]

    @Test("with etcd authentication, a cluster needs only a role for its own keys")
    func ownKeysOnly() async throws {
        try await onOwnThread {
            let keys = try EtcdKeys()
            let real = try Self.guarded(keys, Self.needs)
            let cluster = try Self.boot(real, keys)
            try cluster.simulation.run {
                _ = try await cluster.admin.create(ConfigMap(namespace: "default", name: "c1"))
            }
            #expect(try Self.names(cluster) == ["c1"])
            withExtendedLifetime(real) {}
        }
    }

    @Test("a missing etcd permission is reported before anything is written")
    func missingPermission() async throws {
        try await onOwnThread {
            let keys = try EtcdKeys()
            let real = try Self.guarded(keys, Array(Self.needs.dropFirst()))
            let failure = #expect(throws: ClusterError.self) { try Self.boot(real, keys) }
            #expect(failure?.description.hasSuffix(Self.needs[0]) == true, "\(failure as Any)")
        }
    }
}
