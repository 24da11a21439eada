import API
import Client
import Simulation
import TestSupport
import Testing

@testable import ControllerManager

@Suite("preemption and taint eviction", .contained)
struct PriorityTests {
    private static func pod(_ name: String, _ spec: Value) -> Pod {
        var pod = Pod(namespace: "default", name: name)
        pod.value["spec"] = spec
        pod.value["spec"]["containers"] = [
            ["name": "main", "image": "nginx", "resources": ["requests": ["cpu": "3"]]]
        ]
        return pod
    }

    private static func node(of name: String, _ cluster: TestCluster) async throws -> String? {
        try await cluster.pods().first { $0.metadata.name == name }?.spec.nodeName
    }

    /// Waits for the default service account, because no pod can be created without it.
    private static func waitForAccount(_ cluster: TestCluster) async throws {
        #expect(
            try await cluster.eventually {
                try await cluster.admin.list(ServiceAccount.self, namespace: "default").items
                    .contains { $0.metadata.name == "default" }
            })
    }

    @Test("a high-priority pod preempts a low-priority one, and a gated pod waits")
    func preemption() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await Self.waitForAccount(cluster)
            let priority: Value = [
                "apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass",
                "metadata": ["name": "high"], "value": 1000,
            ]
            _ = try await cluster.admin.value(
                "POST", "/apis/scheduling.k8s.io/v1/priorityclasses", body: priority)
            for index in 1...3 { try await cluster.admin.create(Self.pod("low-\(index)", [:])) }
            #expect(
                try await cluster.eventually { try await cluster.pods().allSatisfy(\.isReady) })
            try await cluster.admin.create(
                Self.pod("gated", ["schedulingGates": [["name": "example.com/later"]]]))
            try await cluster.admin.create(Self.pod("vip", ["priorityClassName": "high"]))
            #expect(try await cluster.eventually { try await Self.node(of: "vip", cluster) != nil })
            #expect(try await cluster.pods("").count == 4, "one of the three has gone")
            #expect(try await cluster.events(of: "Preempted").count == 1)
            let gated = try await cluster.pods().first { $0.metadata.name == "gated" }
            #expect(gated?.status[condition: "PodScheduled"]?.reason == "SchedulingGated")
        }
        #expect(cluster.refusals == [])
    }

    @Test("a taint without timeAdded is tolerated from the time when it was first seen")
    func tolerationSeconds() throws {
        let cluster = try TestCluster()
        try cluster.run { cluster in
            try await Self.waitForAccount(cluster)
            let toleration: Value = [
                "key": "broken", "operator": "Exists", "effect": "NoExecute",
                "tolerationSeconds": 30,
            ]
            try await cluster.admin.create(Self.pod("patient", ["tolerations": [toleration]]))
            #expect(
                try await cluster.eventually { try await cluster.pods().allSatisfy(\.isReady) })
            let name = try #require(try await Self.node(of: "patient", cluster))
            try await cluster.admin.patch(
                Node.self, name: name,
                ["spec": ["taints": [["key": "broken", "effect": "NoExecute"]]]])
            try await cluster.simulation.sleep(for: .seconds(20))
            #expect(try await cluster.pods().count == 1)
            try await cluster.simulation.sleep(for: .seconds(15))
            #expect(try await cluster.pods().isEmpty)
        }
    }
}
