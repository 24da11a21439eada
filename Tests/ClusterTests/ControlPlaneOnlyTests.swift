import API
import Client
import Encoding
import PodNetwork
import Simulation
import TestSupport
import Testing

@testable import Cluster

@Suite("A cluster without nodes", .contained)
struct ControlPlaneOnlyTests {
    @Test("in a cluster without nodes, controllers run and pods stay Pending")
    func pods() throws {
        let simulation = Simulation(seed: 1)
        let cluster = try Cluster(simulation: simulation, topology: Topology(nodeCount: 0))
        try cluster.boot()
        let admin = cluster.admin
        let (nodes, pods) = try simulation.run {
            _ = try await admin.value(
                "POST", "/apis/apps/v1/namespaces/default/replicasets",
                body: [
                    "metadata": ["name": "r"],
                    "spec": [
                        "replicas": 2, "selector": ["matchLabels": ["a": "b"]],
                        "template": [
                            "metadata": ["labels": ["a": "b"]],
                            "spec": ["containers": [["name": "c", "image": "busybox"]]],
                        ],
                    ],
                ])
            try await simulation.sleep(for: .minutes(2))
            return (try await admin.list(Node.self).items, try await admin.list(Pod.self).items)
        }
        #expect(nodes.isEmpty)
        #expect(pods.map(\.status.phase) == ["Pending", "Pending"])
        #expect(pods.allSatisfy { $0.spec.nodeName == nil && $0.status.conditions.isEmpty })
    }

    @Test("a cluster accepts custom address ranges and a custom authorization mode")
    func chosenRanges() throws {
        var topology = Topology(nodeCount: 1)
        try topology.useServiceNetwork(IPv4Block(IPv4Address(10, 0, 0, 0), prefixLength: 24))
        try topology.usePodNetwork(IPv4Block(IPv4Address(10, 1, 0, 0), prefixLength: 16))
        topology.authorizationModes = ["AlwaysAllow"]
        #expect(topology.rangeProblem == nil)
        #expect(topology.authorizationProblem == nil)
        let simulation = Simulation(seed: 1)
        let cluster = try Cluster(simulation: simulation, topology: topology)
        try cluster.boot()
        let nobody = KubeClient(
            transport: cluster.transport(from: cluster.controlPlane.network),
            simulation: simulation, userAgent: "test")
        #expect(throws: Status.self) { try simulation.run { try await nobody.list(Pod.self) } }
        // With RBAC, the scheduler's user could not read Secrets.
        let anybody = cluster.client("scheduler", userAgent: "test")
        _ = try simulation.run { try await anybody.list(Secret.self) }
        let (service, dns, pods, node) = try simulation.run {
            (
                try await anybody.get(Service.self, namespace: "default", name: "kubernetes"),
                try await anybody.get(Service.self, namespace: "kube-system", name: "kube-dns"),
                try await anybody.list(Pod.self).items,
                try await anybody.list(Node.self).items.first
            )
        }
        #expect(service.value["spec"]["clusterIP"] == "10.0.0.1")
        #expect(dns.value["spec"]["clusterIP"] == "10.0.0.10")
        let address = pods.first { $0.metadata.name.hasPrefix("coredns") }?.status.podIP
        #expect(address?.hasPrefix("10.1.0.") == true)
        #expect(node?.spec.podCIDRs == ["10.1.0.0/24"])
    }

    @Test("invalid address ranges are refused with a message")
    func wrongRanges() throws {
        var topology = Topology(nodeCount: 3)
        #expect(throws: ClusterError.self) {
            try topology.usePodNetwork(IPv4Block(IPv4Address(10, 1, 0, 0), prefixLength: 26))
        }
        #expect(throws: ClusterError.self) {
            try topology.useServiceNetwork(IPv4Block(IPv4Address(10, 0, 0, 0), prefixLength: 30))
        }
        try topology.useServiceNetwork(IPv4Block(IPv4Address(10, 244, 0, 0), prefixLength: 24))
        #expect(topology.rangeProblem?.contains("addresses in common") == true)
        topology.authorizationModes = ["ABAC"]
        #expect(topology.authorizationProblem?.contains("ABAC is not supported") == true)
        topology.authorizationModes = ["RBAC"]
        #expect(topology.authorizationProblem?.contains("Node,RBAC") == true)
    }
}
