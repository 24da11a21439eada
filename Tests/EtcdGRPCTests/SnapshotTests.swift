import Etcd
import Foundation
import RealEtcd
import Simulation
import TestSupport
import Testing

@testable import EtcdGRPC

/// Snapshots go from our etcd to a real one, and back.
@Suite(
    "Snapshots between our etcd and a real one", .contained, .serialized,
    .enabled(if: EtcdProcesses.isInstalled, "etcd-server and etcd-client are not installed"))
struct SnapshotTests {
    /// Writes enough keys for several pages, plus a long value, a deletion, a compaction and a lease.
    private func fill(_ etcd: any EtcdService) async throws -> Int64 {
        for number in 0..<300 {
            try await etcd.put(
                PutRequest(Key("/k/\(number)"), BytesPayload(Array("value \(number)".utf8))))
        }
        try await etcd.put(PutRequest(Key("/long"), BytesPayload(Array(repeating: 7, count: 9000))))
        try await etcd.deleteRange(DeleteRangeRequest(.key(Key("/k/7"))))
        try await etcd.compact(to: 100)
        let lease = try await etcd.grantLease(timeToLive: 600, id: 0).id
        try await etcd.put(PutRequest(Key("/leased"), BytesPayload([1]), lease: lease))
        return lease
    }

    @Test("a real etcd reads our snapshot, and serves what is in it")
    func toRealEtcd() async throws {
        try await onOwnThread {
            let keys = try EtcdKeys()
            let own = try OwnEtcd(keys)
            let simulation = Simulation(seed: 1)
            func client(_ port: Int, _ keys: EtcdKeys?) throws -> RemoteEtcd {
                try RemoteEtcd(
                    simulation: simulation,
                    addresses: [
                        try EtcdAddress("http\(keys == nil ? "" : "s")://127.0.0.1:\(port)")
                    ], credentials: try keys?.credentials() ?? .none)
            }
            let source = try client(own.port, keys)
            let lease = try simulation.run { try await fill(source) }
            let path = keys.folder.path("snapshot.db")
            func etcdctl(_ words: [String]) throws -> CommandLine {
                try CommandLine.run(words, environment: ["ETCDCTL_API": "3"])
            }
            let saved = try etcdctl(keys.etcdctl(own.port) + ["snapshot", "save", path])
            #expect(saved.code == 0 && saved.output.contains("Snapshot saved at \(path)"))
            let ours = try SnapshotStatus(of: Array(try Data(contentsOf: URL(filePath: path))))
            let theirs = try etcdctl(["etcdctl", "snapshot", "status", path]).output
            let hash = String(ours.hash, radix: 16)
            #expect(theirs.hasPrefix("\(hash), \(ours.revision), \(ours.totalKeys), "), "\(theirs)")
            let real = try EtcdProcesses(snapshot: path)
            let copy = try client(real.ports[0], nil)
            try simulation.run {
                let hashes = [
                    try await source.hashKeyValues(at: 0).hash,
                    try await copy.hashKeyValues(at: 0).hash,
                ]
                #expect(hashes[0] == hashes[1])
                let keys = try await copy.leaseTimeToLive(lease, withKeys: true).keys
                #expect(keys == [Key("/leased")])
                #expect(try await copy.range(RangeRequest(.prefix(Key("/k/")))).count == 299)
            }
        }
    }

    @Test("our etcd serves the data of a real etcd's snapshot")
    func fromRealEtcd() async throws {
        try await onOwnThread {
            let real = try EtcdProcesses()
            let simulation = Simulation(seed: 1)
            let source = try RemoteEtcd(simulation: simulation, addresses: try real.addresses())
            let folder = try TemporaryFolder()
            try simulation.run {
                let lease = try await fill(source)
                try EtcdProcess.restore(
                    snapshot: try await source.snapshot().bytes, to: folder.path("data"),
                    simulation: simulation)
                let copy = try EtcdProcess.open(
                    simulation: simulation, dataDirectory: folder.path("data"))
                let hash = try await source.hashKeyValues(at: 0).hash
                #expect(try await copy.hashKeyValues(at: 0).hash == hash)
                let keys = try await copy.leaseTimeToLive(lease, withKeys: true).keys
                #expect(keys == [Key("/leased")])
                copy.stop()
            }
        }
    }
}
