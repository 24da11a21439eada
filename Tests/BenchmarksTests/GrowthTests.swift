import API
import Client
import Cluster
import Encoding
import Simulation
import TestSupport
import Testing

@testable import Benchmarks

/// Counts the objects, watchers and nodes that components look at; no test here measures time.
@Suite("Growth", .contained)
struct GrowthTests {
    private func work(nodes: Int, pods: Int) throws -> Int {
        let cluster = try Cluster(
            simulation: Simulation(seed: 1), topology: Topology(nodeCount: nodes))
        try cluster.boot()
        let before = cluster.simulation.examined
        try cluster.simulation.run(limit: .hours(1)) {
            try await cluster.admin.rollOut(pods: pods, in: "test")
        }
        return cluster.simulation.examined - before
    }

    @Test("a Deployment with a Service needs at most ten times the work for 2,000 pods as for 200")
    func pods() throws {
        #expect(try work(nodes: 21, pods: 2000) <= 10 * work(nodes: 21, pods: 200))
    }

    @Test("four times the Deployments, Services and budgets need at most five times the work")
    func applications() throws {
        let workload = Workload.applications
        #expect(try workload.cost(size: 80).examined <= 5 * workload.cost(size: 20).examined)
    }

    @Test("a NetworkPolicy at most doubles the work for a Deployment's pods")
    func policy() throws {
        #expect(
            try Workload.policy.cost(size: 60).examined <= 2
                * Workload.plain.cost(size: 60).examined)
    }

    @Test("the revisions of a pod share its spec in memory")
    func sharedSpec() throws {
        let cluster = try Cluster(simulation: Simulation(seed: 1), topology: .document)
        try cluster.boot()
        try cluster.simulation.run {
            let before = try await cluster.admin.list(Pod.self, namespace: "kube-system").items[0]
            for (part, patch) in [
                ("", ["metadata": ["labels": ["a": "b"]]] as Value),
                ("status", ["status": ["message": "m"]]),
            ] {
                let after: Pod = try await cluster.admin.patch(
                    namespace: "kube-system", name: before.metadata.name, subresource: part, patch)
                #expect(
                    after != before && after.spec.value.isIdentical(to: before.spec.value),
                    "\(patch)")
            }
        }
    }

    @Test("objects that are created in sequence share the memory of their equal parts")
    func sharedParts() throws {
        let cluster = try Cluster(simulation: Simulation(seed: 1), topology: .document)
        try cluster.boot()
        try cluster.simulation.run {
            for name in ["one", "two"] {
                var map = ConfigMap(namespace: "default", name: name)
                map.value["data"] = try JSONParser.parse(#"{"colour": "blue"}"#)
                try await cluster.admin.create(map)
            }
            let one = try await cluster.admin.get(ConfigMap.self, namespace: "default", name: "one")
            let two = try await cluster.admin.get(ConfigMap.self, namespace: "default", name: "two")
            let data = try #require(one.value["data"])
            #expect(two.value["data"]?.isIdentical(to: data) == true)
        }
    }

    @Test("a list by name, as `kubectl wait` sends for each object, looks at that object alone")
    func listByName() throws {
        let cluster = try Cluster(simulation: Simulation(seed: 1), topology: .document)
        try cluster.boot()
        try cluster.simulation.run {
            for number in 0..<200 {
                try await cluster.admin.create(ConfigMap(namespace: "default", name: "c\(number)"))
            }
            try await cluster.simulation.sleep(for: .seconds(1))
            let before = cluster.simulation.examined
            for (name, expected) in [("c1", ["c1"]), ("c", []), ("z", [])] {
                let list = try await cluster.admin.list(
                    ConfigMap.self, namespace: "default", fieldSelector: "metadata.name=\(name)")
                #expect(list.items.map(\.metadata.name) == expected)
            }
            #expect(cluster.simulation.examined - before < 100)
        }
    }

    @Test("listing a Service's EndpointSlices reflects label changes, and examines no other slices")
    func listByIndexedLabel() throws {
        let cluster = try Cluster(simulation: Simulation(seed: 1), topology: .document)
        try cluster.boot()
        try cluster.simulation.run {
            let client = cluster.admin
            let label = "kubernetes.io/service-name"
            for number in 0..<200 {
                var slice = EndpointSlice(namespace: "default", name: "s\(number)")
                slice.addressType = "IPv4"
                slice.metadata.labels = [label: "s\(number)"]
                try await client.create(slice)
            }
            try await client.patch(
                EndpointSlice.self, namespace: "default", name: "s2",
                ["metadata": ["labels": [label: "s1"]]])
            try await client.delete(EndpointSlice.self, namespace: "default", name: "s3")
            try await cluster.simulation.sleep(for: .seconds(1))
            let before = cluster.simulation.examined
            for (service, expected) in [
                ("s1", ["s1", "s2"]), ("s2", []), ("s3", []), ("kube-dns", []),
            ] {
                let list = try await client.list(
                    EndpointSlice.self, namespace: "default", labelSelector: "\(label)=\(service)")
                #expect(list.items.map(\.metadata.name) == expected)
            }
            #expect(cluster.simulation.examined - before < 100)
        }
    }

    @Test("the controllers of a large cluster create pods faster than 20 a second")
    func requestLimit() throws {
        let cluster = try Cluster(
            simulation: Simulation(seed: 1), topology: Topology(nodeCount: 51))
        try cluster.boot()
        try cluster.simulation.run {
            var set = ReplicaSet(namespace: "default", name: "many")
            let labels: Value = ["app": "many"]
            let spec: Value = [
                "schedulerName": "none", "containers": [["name": "a", "image": "a"]],
            ]
            set.value["spec"] = [
                "replicas": 400, "selector": ["matchLabels": labels],
                "template": ["metadata": ["labels": labels], "spec": spec],
            ]
            try await cluster.admin.create(set)
            try await cluster.simulation.sleep(for: .seconds(2))
            // The rate limit is a burst of 100 requests and then 100 a second. A few of the requests write Events.
            let count = try await cluster.admin.list(Pod.self, namespace: "default").items.count
            #expect(200...300 ~= count)
        }
    }

    @Test("each of a thousand machines has a unique address and pod CIDR")
    func addresses() {
        let topology = Topology(nodeCount: 1000)
        #expect(Set(topology.nodes.map(\.address)).count == 1000)
        #expect(
            Set(topology.nodes.map(\.podBlock).filter { topology.podNetwork.contains($0.base) })
                .count == 1000)
    }

    @Test(
        "ten times as many objects need at most twelve times the work",
        arguments: [Workload.claims, .roles, .orphans].map(\.name))
    func tenTimes(name: String) throws {
        let workload = try #require(Workload.all.first { $0.name == name })
        #expect(try workload.cost(size: 200).examined <= 12 * workload.cost(size: 20).examined)
    }
}
