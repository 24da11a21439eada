import Encoding
import PodNetwork
import Simulation
import TestSupport
import Testing

@testable import Proxy

@Suite("traffic through each mode of kube-proxy", .contained)
struct TrafficTests {
    private let simulation = Simulation(seed: 3)
    private let (node, outside, client): (NetworkNamespace, NetworkNamespace, NetworkNamespace)
    private let web = ProxiedPort(
        service: "default/web", clusterIP: Endpoint(IPv4Address(10, 96, 0, 9), 80),
        nodePort: 30_080,
        endpoints: (1...3).map { Endpoint(IPv4Address(10, 244, 1, $0), 8080) })

    /// Each pod answers with its own address and its client's address.
    init() throws {
        let network = SimulatedNetwork(simulation)
        node = network.makeHost("node", addresses: [IPv4Address(192, 168, 2, 5)])
        outside = network.makeHost("outside", addresses: [IPv4Address(192, 168, 2, 6)])
        client = network.makeNamespace("client", on: node)
        network.addRouted(client, address: IPv4Address(10, 244, 1, 9), device: "client")
        for endpoint in web.endpoints {
            let pod = network.makeNamespace("\(endpoint)", on: node)
            network.addRouted(pod, address: endpoint.address, device: pod.name)
            let listener = try pod.listen(endpoint.port)
            simulation.spawn("server") {
                while let connection = try? await listener.accept() {
                    try? await connection.write("\(endpoint.address) \(connection.remote.address)")
                    connection.close()
                }
            }
        }
    }

    private func proxy(
        _ mode: ProxyConfiguration.Mode, _ port: ProxiedPort, nodePortAddresses: [String] = []
    ) throws {
        let pods = IPv4Block("10.244.0.0/16")
        let services = try #require(IPv4Block("10.96.0.0/12"))
        var configuration = ProxyConfiguration(mode: mode, clusterCIDR: pods, serviceCIDR: services)
        configuration.nodePortAddresses = nodePortAddresses
        Proxier(configuration, host: node)
            .sync(numbers: [port.clusterIP.port, port.nodePort ?? 0]) { [port] }
    }

    private func answers(
        _ count: Int, from source: NetworkNamespace, to target: Endpoint, pause: Duration = .zero
    ) throws -> [String: Int] {
        try simulation.run {
            var answers: [String: Int] = [:]
            for _ in 0..<count {
                try await simulation.sleep(for: pause)
                let connection = try await source.connect(to: target)
                answers[
                    String(decoding: try await connection.read() ?? [], as: UTF8.self), default: 0] +=
                    1
                connection.close()
            }
            return answers
        }
    }

    @Test(
        "the rules choose each endpoint with equal probability",
        arguments: [ProxyConfiguration.Mode.iptables, .nftables])
    func random(mode: ProxyConfiguration.Mode) throws {
        try proxy(mode, web)
        let counts = try answers(900, from: client, to: web.clusterIP)
        #expect(counts.keys.sorted() == (1...3).map { "10.244.1.\($0) 10.244.1.9" })
        // Three standard deviations of a binomial distribution with n = 900 and p = 1/3.
        #expect(counts.values.allSatisfy { abs($0 - 300) <= 42 })
        #expect(Set(counts.values).count > 1)
    }

    @Test(
        "ipvs and userspace use round-robin; only userspace hides the client's address",
        arguments: [ProxyConfiguration.Mode.ipvs, .userspace])
    func roundRobin(mode: ProxyConfiguration.Mode) throws {
        try proxy(mode, web)
        let counts = try answers(99, from: client, to: web.clusterIP)
        #expect(Array(counts.values) == [33, 33, 33])
        #expect(
            counts.keys.allSatisfy { $0.hasSuffix(mode == .ipvs ? "10.244.1.9" : "192.168.2.5") })
    }

    @Test(
        "with session affinity, a client keeps its endpoint until it is idle for too long",
        arguments: [ProxyConfiguration.Mode.iptables, .nftables, .ipvs, .userspace])
    func affinity(mode: ProxyConfiguration.Mode) throws {
        var sticky = web
        sticky.affinitySeconds = 10
        try proxy(mode, sticky)
        #expect(try answers(20, from: client, to: web.clusterIP, pause: .seconds(9)).count == 1)
        #expect(try answers(20, from: client, to: web.clusterIP, pause: .seconds(10)).count == 3)
    }

    @Test(
        "a node port hides the client's address unless the traffic policy is Local",
        arguments: [ProxyConfiguration.Mode.iptables, .nftables, .ipvs])
    func nodePort(mode: ProxyConfiguration.Mode) throws {
        let target = Endpoint(node.addresses[0], 30_080)
        try proxy(mode, web)
        #expect(
            try answers(9, from: outside, to: target).keys.allSatisfy {
                $0.hasSuffix("192.168.2.5")
            })
        var local = web
        local.isExternalLocal = true
        local.localEndpoints = [web.endpoints[0]]
        try proxy(mode, local)
        #expect(try answers(9, from: outside, to: target) == ["10.244.1.1 192.168.2.6": 9])
        local.localEndpoints = []
        try proxy(mode, local)
        #expect(throws: mode == .ipvs ? SocketError.refused : .timedOut) {
            try answers(1, from: outside, to: target)
        }
        local.endpoints = []
        try proxy(mode, local)
        #expect(throws: SocketError.refused) { try answers(1, from: client, to: web.clusterIP) }
    }

    @Test(
        "source ranges restrict the load balancer's address, but not the node port",
        arguments: [ProxyConfiguration.Mode.iptables, .nftables, .ipvs])
    func sourceRanges(mode: ProxyConfiguration.Mode) throws {
        let balancer = Endpoint(IPv4Address(192, 168, 2, 240), 80)
        node.network.setAnswering(true, for: balancer.address, by: node)
        var restricted = web
        restricted.loadBalancerIPs = [balancer.address]
        restricted.sourceRanges = [IPv4Address(172, 16, 0, 1).block, outside.addresses[0].block]
        try proxy(mode, restricted)
        #expect(try answers(1, from: outside, to: balancer).count == 1)
        #expect(throws: SocketError.timedOut) { try answers(1, from: client, to: balancer) }
        restricted.sourceRanges.removeLast()
        try proxy(mode, restricted)
        #expect(throws: SocketError.timedOut) { try answers(1, from: outside, to: balancer) }
        #expect(try answers(1, from: outside, to: Endpoint(node.addresses[0], 30_080)).count == 1)
    }

    @Test(
        "a node port is open only at the addresses in nodePortAddresses",
        arguments: [ProxyConfiguration.Mode.iptables, .nftables, .ipvs])
    func nodePortAddresses(mode: ProxyConfiguration.Mode) throws {
        let target = Endpoint(node.addresses[0], 30_080)
        for range in ["192.168.2.0/24", "primary"] {
            try proxy(mode, web, nodePortAddresses: [range])
            #expect(try answers(1, from: outside, to: target).count == 1)
        }
        try proxy(mode, web, nodePortAddresses: ["127.0.0.0/8"])
        #expect(throws: SocketError.refused) { try answers(1, from: outside, to: target) }
        #expect(try answers(1, from: client, to: web.clusterIP).count == 1)
    }
}
