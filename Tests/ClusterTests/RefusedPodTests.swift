import API
import Client
import Simulation
import TestSupport
import Testing

@testable import Cluster

/// Workloads whose pods are pinned to a node that rejects them, so each failed pod is replaced.
@Suite("pods that their node refuses", .containedAsWhole, .serialized)
struct RefusedPodTests {
    private static let booted = Result {
        let cluster = try Cluster(simulation: Simulation(seed: 9), topology: Topology(nodeCount: 2))
        try cluster.boot()
        return cluster
    }

    private static let refusals: [(reason: String, spec: Value)] = [
        ("OutOfcpu", ["containers": [container(["resources": ["requests": ["cpu": "500"]]])]]),
        (
            "NodePorts",
            ["containers": [container(["ports": [["containerPort": 80, "hostPort": 7080]]])]]
        ),
        (
            "NodeAffinity",
            ["containers": [container([:])], "nodeSelector": ["kubernetes.io/hostname": "other"]]
        ),
    ]

    private static func container(_ more: Value) -> Value {
        var container: Value = ["name": "main", "image": "nginx"]
        for member in more.object ?? Object() { container[member.name] = member.value }
        return container
    }

    @Test(
        "a controller slows down if a node rejects its pods, and the API stays responsive",
        arguments: zip(["Deployment", "ReplicaSet", "StatefulSet"], [0, 1, 2]))
    func refused(kind: String, refusal: Int) throws {
        let cluster = try Self.booted.get()
        let (reason, spec) = Self.refusals[refusal]
        let endless = Confined<[EndlessWork]>(cluster.simulation, [])
        cluster.simulation.onEndlessWork { endless.value.append($0) }
        try cluster.simulation.run(limit: .minutes(5)) {
            let admin = cluster.admin
            var pod = spec
            pod["nodeName"] = "server5-node1"
            // Another pod already uses the host port.
            var first = Pod(namespace: "default", name: "first")
            first.value["spec"] = Self.refusals[1].spec
            first.value["spec"]["nodeName"] = "server5-node1"
            try await admin.create(first)
            try await cluster.simulation.sleep(for: .seconds(2))

            let labels: Value = ["app": "refused"]
            let path = "/apis/apps/v1/namespaces/default/\(kind.lowercased())s"
            let replicas = 2
            var workload: Value = [
                "apiVersion": "apps/v1", "kind": .string(kind), "metadata": ["name": "refused"],
                "spec": [
                    "replicas": .int(Int64(replicas)), "selector": ["matchLabels": labels],
                    "template": ["metadata": ["labels": labels], "spec": pod],
                ],
            ]
            if kind == "StatefulSet" { workload["spec"]["serviceName"] = "refused" }
            _ = try await admin.value("POST", path, body: workload)
            let start = cluster.simulation.now
            try await cluster.simulation.sleep(for: .seconds(5))
            #expect(start.duration(to: cluster.simulation.now) < .seconds(6))

            let pods: ObjectList<Pod> = try await admin.list(
                namespace: "default", labelSelector: "app=refused")
            let failed = pods.items.filter { $0.status.phase == "Failed" }
            #expect(failed.allSatisfy { $0.status.reason == reason }, "\(pods.items.first as Any)")
            // The rate limit is a burst of 30 and then 20 requests a second. Each pod needs at least one request.
            #expect((kind == "StatefulSet" ? 0 : 20)...130 ~= failed.count)

            _ = try await admin.value(
                "DELETE", path + "/refused", body: ["propagationPolicy": "Foreground"])
            try await admin.delete(
                Pod.self, namespace: "default", name: "first", options: ["gracePeriodSeconds": 0])
            try await cluster.simulation.sleep(for: .seconds(40))
            let left: ObjectList<Pod> = try await admin.list(namespace: "default")
            #expect(left.items.isEmpty)
        }
        #expect(endless.value.isEmpty)
    }
}
