import Encoding
import PodNetwork
import TestSupport
import Testing

@testable import NodeTools
@testable import Proxy

/// The Services of the recorded node, in the order in which its kube-proxy wrote them to iptables.
@Suite("kube-proxy's rules compared with a real node's", .contained)
struct RecordedRulesTests {
    private let node = IPv4Address(192, 168, 49, 2)
    private let pods = IPv4Block("10.244.0.0/16")

    private func ports(webPods: [UInt8]) -> [ProxiedPort] {
        func endpoints(_ pods: [UInt8], _ port: Int) -> [Endpoint] {
            pods.map { Endpoint(IPv4Address(10, 244, 0, $0), port) }
        }
        func at(_ last: UInt8, _ port: Int = 80) -> Endpoint {
            Endpoint(IPv4Address(10, 96, 0, last), port)
        }
        let web = endpoints(webPods, 8080)
        let dns = "kube-system/kube-dns"
        return [
            ProxiedPort(
                service: "default/web", portName: "http", clusterIP: at(50), endpoints: web),
            ProxiedPort(
                service: "default/web-local", clusterIP: at(53), nodePort: 30081, endpoints: web,
                localEndpoints: web, isExternalLocal: true),
            ProxiedPort(
                service: "default/web-nodeport", clusterIP: at(51), nodePort: 30080, endpoints: web),
            ProxiedPort(
                service: dns, portName: "metrics", clusterIP: at(10, 9153),
                endpoints: endpoints([4, 5], 9153)),
            ProxiedPort(
                service: "default/away", clusterIP: at(55), nodePort: 30083,
                endpoints: [Endpoint(IPv4Address(10, 244, 1, 7), 8080)], isExternalLocal: true),
            ProxiedPort(
                service: "default/kubernetes", portName: "https", clusterIP: at(1, 443),
                endpoints: [Endpoint(node, 6443)]),
            ProxiedPort(
                service: "default/web-sticky", clusterIP: at(52), affinitySeconds: 10800,
                endpoints: web),
            ProxiedPort(
                service: dns, portName: "dns", transport: .udp, clusterIP: at(10, 53),
                endpoints: endpoints([4, 5], 53)),
            ProxiedPort(
                service: dns, portName: "dns-tcp", clusterIP: at(10, 53),
                endpoints: endpoints([4, 5], 53)),
            ProxiedPort(service: "default/empty", clusterIP: at(54), nodePort: 30082),
        ]
    }

    private func recorded(_ command: String, in file: String) throws -> [String] {
        let exchange = try #require(
            try Recordings.exchanges(in: file).first { $0.command == command })
        return exchange.output.split(separator: "\n").map(String.init)
    }

    @Test("iptables: both tables are the same, line by line")
    func iptables() throws {
        var tables = RuleSet()
        IPTablesRules(clusterCIDR: pods).write(ports(webPods: [6, 7, 8]), to: &tables)
        let file = "70-kube-proxy-iptables.txt"
        for (table, command) in [(tables.nat, "nat | grep -v CNI-"), (tables.filter, "filter")] {
            // Ignore the kubelet's chains, which kube-proxy does not write.
            let real = try recorded("iptables-save -t " + command, in: file).dropFirst().dropLast()
                .filter { !$0.contains("KUBELET") }
            #expect(IPTablesText(table: table).saved.difference(from: real).isEmpty)
        }
        for chain in ["KUBE-SERVICES", "KUBE-SVC-CDGGSHYLG3RE2FKL"] {
            let real = try recorded("iptables -t nat -L \(chain) -n", in: file)
            #expect(
                IPTablesText(table: tables.nat).listing(chain, isNumbered: false).dropFirst(2)
                    == real.dropFirst(2))
        }
    }

    @Test("nftables: every set, map and chain is the same")
    func nftables() throws {
        let rules = NFTablesRules(
            ports(webPods: [7, 8, 10]), nodeIP: node, clusterCIDR: pods,
            serviceCIDR: try #require(IPv4Block("10.96.0.0/12")))
        let real = try recorded(
            "nft list table ip kube-proxy", in: "70-kube-proxy-nftables-config.txt")
        let own = NFTText(table: rules.table).lines(name: "kube-proxy").filter { !$0.isEmpty }
        #expect(
            Set(own.split(separator: "\t}")).symmetricDifference(real.split(separator: "\t}")) == []
        )
    }
}
