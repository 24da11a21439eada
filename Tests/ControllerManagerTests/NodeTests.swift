import API
import Client
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

/// What the controllers write on nodes.
@Suite("Nodes", .contained)
struct NodeTests {
    @Test("the TTL annotation of nodes grows with the size of the cluster")
    func timeToLive() throws {
        #expect([1, 100, 101, 5000].map { NodeTTL.seconds(nodeCount: $0) } == [0, 0, 15, 300])
        try TestCluster().run { cluster in
            try await cluster.simulation.sleep(for: .seconds(1))
            let node: Node = try await cluster.admin.get(name: "node-1")
            #expect(node.metadata.annotations["node.alpha.kubernetes.io/ttl"] == "0")
            for number in 4...101 { try await cluster.admin.create(Node(name: "node-\(number)")) }
            try await cluster.simulation.sleep(for: .seconds(20))
            let later: Node = try await cluster.admin.get(name: "node-1")
            #expect(later.metadata.annotations["node.alpha.kubernetes.io/ttl"] == "15")
        }
    }

    @Test("each node gets a pod CIDR, and a deleted node's CIDR is reused")
    func ranges() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            func ranges() async throws -> [String] {
                try await cluster.simulation.sleep(for: .seconds(1))
                return try await cluster.admin.list(Node.self).items.map { $0.spec.podCIDR ?? "" }
            }
            #expect(try await ranges() == ["10.244.0.0/24", "10.244.1.0/24", "10.244.2.0/24"])
            try await cluster.admin.delete(Node.self, name: "node-2")
            try await cluster.simulation.sleep(for: .seconds(1))
            try await cluster.admin.create(Node(namespace: "", name: "node-4"))
            #expect(try await ranges() == ["10.244.0.0/24", "10.244.2.0/24", "10.244.1.0/24"])
        }
        #expect(cluster.refusals == [])
    }

    @Test("a node that is waiting for a pod CIDR gets the CIDR of a deleted node")
    func rangeAfterWaiting() throws {
        let cluster = try TestCluster(podRanges: (0..<3).map { "10.244.\($0).0/24" })
        try cluster.run { cluster in
            try await cluster.simulation.sleep(for: .seconds(1))
            try await cluster.admin.create(Node(namespace: "", name: "last"))
            func range() async throws -> String? {
                try await cluster.simulation.sleep(for: .seconds(1))
                return try await (cluster.admin.get(name: "last") as Node).spec.podCIDR
            }
            #expect(try await range() == nil)
            try await cluster.admin.delete(Node.self, name: "node-2")
            #expect(try await range() == "10.244.1.0/24")
        }
    }

    @Test("eviction stops while all nodes are unready, and then resumes one node at a time")
    func disruption() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await cluster.simulation.sleep(for: .seconds(1))
            for node in ["node-2", "node-3"] {
                var pod = Pod(namespace: "default", name: "on-\(node)")
                pod.value["spec"] = TestCluster.template("web")["spec"]
                pod.spec.nodeName = node
                pod.value["spec"]["tolerations"] = [
                    ["operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 1]
                ]
                try await cluster.admin.create(pod)
            }
            func evicted() async throws -> [String] {
                try await cluster.pods().filter(\.metadata.isBeingDeleted).map(\.metadata.name)
            }
            try await cluster.simulation.sleep(for: .seconds(10))
            cluster.living.value = []
            try await cluster.simulation.sleep(for: .minutes(10))
            for node in try await cluster.admin.list(Node.self).items {
                #expect(node.spec.taints.map(\.effect) == ["NoSchedule"])
                #expect(node.spec.taints.map(\.key) == [NodeHealth.unreachable])
            }
            #expect(try await evicted() == [])

            cluster.living.value = ["node-1"]
            try await cluster.simulation.sleep(for: .seconds(15))
            var node: Node = try await cluster.admin.get(name: "node-1")
            node.status[condition: "Ready"]?.status = "True"
            try await cluster.admin.updateStatus(node)
            try await cluster.simulation.sleep(for: .seconds(8))
            #expect(try await evicted() == ["on-node-2"])
            try await cluster.simulation.sleep(for: .seconds(10))
            #expect(try await evicted() == ["on-node-2", "on-node-3"])
        }
        #expect(cluster.refusals == [])
    }

    @Test("a terminating pod on an unreachable node stays until the node is out of service")
    func outOfService() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await cluster.simulation.sleep(for: .seconds(1))
            var pod = Pod(namespace: "default", name: "web")
            pod.value["spec"] = TestCluster.template("web")["spec"]
            pod.spec.nodeName = "node-3"
            try await cluster.admin.create(pod)
            cluster.living.value = ["node-1", "node-2"]
            try await cluster.simulation.sleep(for: .minutes(10))
            #expect(try await cluster.pods().map(\.metadata.isBeingDeleted) == [true])

            var node: Node = try await cluster.admin.get(name: "node-3")
            node.spec.taints.append(
                Taint(key: "node.kubernetes.io/out-of-service", effect: "NoExecute"))
            try await cluster.admin.update(node)
            #expect(try await cluster.eventually { try await cluster.pods().isEmpty })
        }
        #expect(cluster.refusals == [])
    }

    @Test("in a zone in which most nodes are unready, evictions slow down or stop")
    func zones() {
        #expect(ZoneEvictions.state(ready: 1, notReady: 2) == .normal)
        #expect(ZoneEvictions.state(ready: 3, notReady: 3) == .normal)
        #expect(ZoneEvictions.state(ready: 2, notReady: 3) == .partialDisruption)
        #expect(ZoneEvictions.state(ready: 0, notReady: 1) == .fullDisruption)

        func nodes(_ zone: String, ready: Int, notReady: Int) -> [Node] {
            (0..<ready + notReady).map { index in
                [
                    "metadata": [
                        "name": .string("\(zone)-\(index)"),
                        "labels": ["topology.kubernetes.io/zone": .string(zone)],
                    ],
                    "status": [
                        "conditions": [
                            ["type": "Ready", "status": index < ready ? "True" : "Unknown"]
                        ]
                    ],
                ]
            }.map { Node($0) }
        }
        /// How many nodes of each zone lose their pods within 200 seconds.
        func evicted(_ nodes: [Node]) -> [String: Int] {
            var evictions = ZoneEvictions()
            var now = SimulatedInstant(secondsSinceEpoch: 1000)
            var counts: [String: Int] = [:]
            for _ in 0..<40 {
                _ = evictions.judge(nodes, now: now)
                for zone in ["/a", "/b"] where evictions.takeEviction(in: zone, now: now) {
                    counts[zone, default: 0] += 1
                }
                now = now.advanced(by: .seconds(5))
            }
            return counts
        }
        let healthy = nodes("a", ready: 3, notReady: 1)
        #expect(evicted(healthy + nodes("b", ready: 2, notReady: 3)) == ["/a": 20])
        #expect(evicted(healthy + nodes("b", ready: 10, notReady: 41)) == ["/a": 20, "/b": 2])
        #expect(evicted(healthy + nodes("b", ready: 0, notReady: 3)) == ["/a": 20, "/b": 20])
        #expect(evicted(nodes("b", ready: 0, notReady: 3)) == [:])
    }

    @Test("a node without conditions accepts pods")
    func silentNode() throws {
        try TestCluster().run { cluster in
            let made = try await cluster.admin.create(Node(namespace: "", name: "node-4"))
            #expect(made.spec.taints.map(\.key) == [NodeHealth.notReady])
            try await cluster.simulation.sleep(for: .seconds(1))
            let node: Node = try await cluster.admin.get(name: "node-4")
            #expect(node.spec.taints.isEmpty)
        }
    }
}
