import Encoding
import Simulation
import Testing

@testable import PodNetwork

@Suite("the way of a packet")
struct PacketRulesTests {
    let simulation = Simulation(seed: 3)
    let network: SimulatedNetwork
    let (node, other): (NetworkNamespace, NetworkNamespace)
    let (web, client): (NetworkNamespace, NetworkNamespace)

    init() {
        network = SimulatedNetwork(simulation)
        node = network.makeHost("node", addresses: [IPv4Address(192, 168, 2, 5)])
        other = network.makeHost("other", addresses: [IPv4Address(192, 168, 2, 6)])
        web = network.makePod("web", on: node, addresses: [IPv4Address(10, 244, 1, 1)])
        client = network.makePod("client", on: other, addresses: [IPv4Address(10, 244, 2, 1)])
    }

    @Test("a host's port leads to its pod, at the address and for the protocol that were asked for")
    func hostPort() throws {
        let (address, port) = (node.addresses[0], 8080)
        node.add(
            [
                HostPortMapping(
                    frontend: Endpoint(address, port), containerPort: 80, transport: .tcp)
            ], to: web)
        let route = try network.route(from: client, to: Endpoint(address, port))
        #expect(route.namespace === web)
        #expect(route.endpoint == Endpoint(web.addresses[0], 80))
        let loopback = try network.route(from: node, to: Endpoint(.loopback, port))
        #expect(loopback.namespace === node)
        let datagrams = try network.route(
            from: client, to: Endpoint(address, port), transport: .udp)
        #expect(datagrams.namespace === node)
        node.removePortMappings(to: web)
        #expect(try network.route(from: client, to: Endpoint(address, port)).namespace === node)
    }

    @Test("a node's port is the affair of that node, and may lead only to its own pods")
    func nodePort() throws {
        var rule = PacketRules.ServiceRule(
            frontend: Endpoint(.any, 30_080), transport: .tcp,
            backends: [Endpoint(web.addresses[0], 80)])
        (rule.outsideBackends, rule.hasEndpoints) = ([], true)
        network.rules(of: other).replaceAll(services: [], nodePorts: [rule])
        let port = Endpoint(other.addresses[0], 30_080)
        #expect(try network.route(from: web, to: port).namespace === web)
        #expect(throws: SocketError.timedOut) { try network.route(from: node, to: port) }
        rule.outsideBackends = nil
        network.rules(of: other).replaceAll(services: [], nodePorts: [rule])
        #expect(try network.route(from: node, to: port).namespace === web)
        let loopback = Endpoint(.loopback, 30_080)
        #expect(try network.route(from: other, to: loopback).namespace === web)
        #expect(try network.route(from: client, to: loopback).namespace === client)
        other.isUp = false
        #expect(throws: SocketError.timedOut) { try network.route(from: node, to: port) }
    }

    @Test("a client stays with its endpoint until it has been silent for long enough")
    func affinity() throws {
        let frontend = Endpoint(IPv4Address(10, 96, 0, 9), 80)
        let backends = (1...200).map { Endpoint(IPv4Address(10, 244, 1, UInt8($0)), 80) }
        for backend in backends.dropFirst() {
            _ = network.makePod("web", on: node, addresses: [backend.address])
        }
        network.rules(of: client).replaceAll(
            services: [
                .init(
                    frontend: frontend, transport: .tcp, backends: backends,
                    affinityTimeout: .seconds(10))
            ], nodePorts: [])
        try simulation.run {
            let first = try network.route(from: client, to: frontend).endpoint
            for _ in 0..<5 {
                try await simulation.sleep(for: .seconds(9))
                #expect(try network.route(from: client, to: frontend).endpoint == first)
            }
            try await simulation.sleep(for: .seconds(10))
            #expect(try network.route(from: client, to: frontend).endpoint != first)
        }
    }

    @Test("what no policy allows vanishes, but a pod's own host always reaches it")
    func policies() throws {
        let target = Endpoint(web.addresses[0], 80)
        let ports = [PodPolicy.Ports(.tcp, 80...80)]
        network.rules(of: node).policies = [
            web.addresses[0]: PodPolicy(ingress: [
                .init(peers: .addresses([client.addresses[0]]), ports: ports)
            ])
        ]
        #expect(try network.route(from: client, to: target).namespace === web)
        #expect(throws: SocketError.timedOut) {
            try network.route(from: client, to: Endpoint(web.addresses[0], 81))
        }
        #expect(throws: SocketError.timedOut) { try network.route(from: other, to: target) }
        #expect(try network.route(from: node, to: target).namespace === web)
        network.rules(of: other).policies = [client.addresses[0]: PodPolicy(egress: [])]
        #expect(throws: SocketError.timedOut) { try network.route(from: client, to: target) }
    }
}
