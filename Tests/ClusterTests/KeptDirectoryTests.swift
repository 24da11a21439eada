import API
import Client
import Etcd
import Foundation
import PKI
import Simulation
import TestSupport
import Testing

@testable import Cluster

/// A directory that is deleted when the test ends.
final class ScratchDirectory: Sendable {
    let url: URL

    init() throws {
        url = FileManager.default.temporaryDirectory.appending(path: "kept-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
    }

    deinit { try? FileManager.default.removeItem(at: url) }

    func path(_ name: String) -> String { url.appending(path: name).path(percentEncoded: false) }
}

@Suite("A kept data directory", .contained)
struct KeptDirectoryTests {
    /// The state that is compared before and after a power cut.
    private struct Snapshot {
        var now: SimulatedInstant
        var pods: [Pod]
        var authority: String
        var bootID: String
    }

    /// Starts a cluster on the data directory `path`, and runs `body` when it is up.
    private func live(
        _ path: String, seed: UInt64, start: SimulatedInstant? = nil,
        _ body: @escaping @Sendable (Cluster) async throws -> Void = { _ in }
    ) throws -> Snapshot {
        let world = try Cluster.world(seed: seed, start: start, storage: .directory(path))
        let cluster = try Cluster(
            simulation: world, topology: Topology(nodeCount: 2), storage: .directory(path))
        defer { cluster.store.close() }
        try cluster.boot()
        return try world.run {
            try await body(cluster)
            let node = try await cluster.admin.get(Node.self, name: "server5-node1")
            return Snapshot(
                now: world.now,
                pods: try await cluster.admin.list(Pod.self).items.sorted {
                    $0.namespacedName < $1.namespacedName
                },
                authority: cluster.pki.authority.certificatePEM,
                bootID: node.value["status"]["nodeInfo"]["bootID"].string ?? "")
        }
    }

    @Test(
        "a restored cluster has the same pods and restarts their containers, as after a power cut")
    func powerCut() throws {
        let root = try ScratchDirectory()
        let before = try live(root.path("d"), seed: 3) { cluster in
            try await cluster.admin.create(Self.pod("web", ["sleep", "99999"], "Always"))
            try await cluster.admin.create(Self.pod("once", ["true"], "Never"))
            try await cluster.admin.create(Self.pod("cut", ["sleep", "99999"], "Never"))
            try await cluster.simulation.sleep(for: .seconds(60))
        }
        let after = try live(root.path("d"), seed: 4)
        // The clock continues shortly after the previous run.
        #expect(after.now > before.now)
        #expect(before.now.duration(to: after.now) < .minutes(2))
        // The same pods, with the same ages.
        let identity = { (pod: Pod) in
            "\(pod.namespacedName) \(pod.metadata.uid) \(pod.metadata.creationTimestamp ?? "")"
        }
        #expect(before.pods.count == 14)
        #expect(after.pods.map(identity) == before.pods.map(identity))
        for pod in after.pods where !["once", "cut"].contains(pod.metadata.name) {
            let container = try #require(pod.status.containerStatuses.first)
            let name = pod.metadata.name
            #expect(container.restartCount == 1, "\(name)")
            #expect(container.state.running != nil, "\(name)")
            #expect(container.lastState.terminated?.exitCode == 255, "\(name)")
            #expect(container.lastState.terminated?.reason == "Unknown", "\(name)")
        }
        // Pods that are never restarted have terminated.
        let phases = Dictionary(
            uniqueKeysWithValues: after.pods.map { ($0.metadata.name, $0.status.phase) })
        #expect(phases["once"] == "Succeeded")
        #expect(phases["cut"] == "Failed")
        // The machines have rebooted, and still have the same CA.
        #expect(after.authority == before.authority)
        #expect(after.bootID != before.bootID)
        let third = try live(root.path("d"), seed: 3) { cluster in
            try await cluster.admin.create(Self.pod("new", ["sleep", "9"], "Always"))
            try await cluster.simulation.sleep(for: .seconds(5))
        }
        let web = third.pods.first { $0.metadata.name == "web" }
        #expect(web?.status.containerStatuses.first?.restartCount == 2)
        let fresh = third.pods.first { $0.metadata.name == "new" }
        #expect(fresh?.status.phase == "Running")
        let known = Set(before.pods.map(\.metadata.uid))
        #expect(known.isDisjoint(with: [fresh?.metadata.uid ?? ""]))
    }

    /// Although `serve` sets the clock to the real time, the cluster must keep the keys of its first run.
    @Test(
        "a stored cluster keeps its CA when starts alternate between simulated and real time",
        arguments: [false, true])
    func otherTimes(beginsAtTheWall: Bool) throws {
        let root = try ScratchDirectory()
        let wall = try #require(CivilTime(rfc3339: "2026-12-24T08:00:00Z")).instant
        var authorities: Set<String> = []
        for life in 0..<4 {
            let isAtTheWall = (life % 2 == 0) == beginsAtTheWall
            let start = isAtTheWall ? wall.advanced(by: .hours(24 * life)) : nil
            let state = try live(root.path("d"), seed: 3, start: start)
            authorities.insert(state.authority)
            #expect(state.pods.allSatisfy { $0.status.phase == "Running" })
        }
        #expect(authorities.count == 1)
    }

    @Test(
        "a folder that was restored from a snapshot has the same keys at each start, and repeats no uid"
    )
    func restored() throws {
        let root = try ScratchDirectory()
        _ = try live(root.path("d"), seed: 3) { cluster in
            try EtcdProcess.restore(
                snapshot: cluster.store.snapshotFile(), to: root.path("r"),
                simulation: cluster.simulation)
        }
        var authorities: Set<String> = []
        for name in ["first", "second"] {
            let state = try live(root.path("r"), seed: 3) { cluster in
                for number in 0..<20 {
                    try await cluster.admin.create(Self.pod("\(name)-\(number)", ["true"], "Never"))
                }
            }
            authorities.insert(state.authority)
            #expect(Set(state.pods.map(\.metadata.uid)).count == state.pods.count)
        }
        #expect(authorities.count == 1)
    }

    private static func pod(_ name: String, _ command: [Value], _ policy: Value) -> Pod {
        var pod = Pod(namespace: "default", name: name)
        pod.value["spec"] = [
            "restartPolicy": policy,
            "containers": [["name": "main", "image": "busybox", "command": .array(command)]],
        ]
        return pod
    }
}
