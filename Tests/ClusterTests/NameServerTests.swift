import API
import Client
import PodNetwork
import Simulation
import TestSupport
import Testing

@testable import Cluster

@Suite("The cluster's name server", .contained)
struct NameServerTests {
    private static let corefile = """
        .:53 {
            log
            rewrite name shop.example.com web.default.svc.cluster.local
            hosts {
                10.9.8.7 printer.example.com
                fallthrough
            }
            kubernetes cluster.local in-addr.arpa
            forward . /etc/resolv.conf
        }
        """

    /// Resolves `name` from the master, and returns its IPv4 addresses.
    private static func addresses(of name: String, in cluster: Cluster) async throws -> [UInt32] {
        var query = DNSMessage(id: 7)
        query.questions = [DNSQuestion(DNSName(name), .a)]
        let server = PodNetwork.Endpoint(cluster.topology.dnsService, 53)
        let answer = try await cluster.controlPlane.network.ask(query.bytes, of: server)
        return try DNSMessage(bytes: answer).answers.map(\.data).compactMap {
            if case .a(let bits) = $0 { bits } else { nil }
        }
    }

    private static func write(_ text: String, in cluster: Cluster) async throws {
        _ = try await cluster.admin.value(
            "PATCH", "/api/v1/namespaces/kube-system/configmaps/coredns",
            body: ["data": ["Corefile": .string(text)]], contentType: MediaType.mergePatch)
        // Wait until the kubelet has updated the file and CoreDNS has reloaded it.
        try await cluster.simulation.sleep(for: .minutes(3))
    }

    @Test("a changed Corefile is reloaded, and an invalid one is ignored")
    func reload() throws {
        let cluster = try Cluster(simulation: Simulation(seed: 4), topology: Topology(nodeCount: 2))
        try cluster.boot()
        try cluster.simulation.run(limit: .minutes(20)) {
            _ = try await cluster.admin.value(
                "POST", "/api/v1/namespaces/default/services",
                body: [
                    "metadata": ["name": "web"],
                    "spec": ["clusterIP": "10.96.0.77", "ports": [["port": 80]]],
                ])
            // CoreDNS has only just become ready, and kube-proxy needs a moment for its rules.
            try await cluster.simulation.sleep(for: .seconds(2))
            #expect(try await Self.addresses(of: "shop.example.com", in: cluster) == [])
            try await Self.write(Self.corefile, in: cluster)
            for _ in 0..<2 {
                let shop = try await Self.addresses(of: "shop.example.com", in: cluster)
                #expect(shop == [0x0a60_004d])
                let printer = try await Self.addresses(of: "printer.example.com", in: cluster)
                #expect(printer == [0x0a09_0807])
                try await Self.write(".:53 {\n    proxy . 10.0.0.1\n}\n", in: cluster)
            }
        }
    }
}
