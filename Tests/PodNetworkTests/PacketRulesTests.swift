import Encoding
import Simulation
import TestSupport
import Testing

@testable import PodNetwork

@Suite("the path of a packet", .contained)
struct PacketRulesTests {
    let simulation = Simulation(seed: 3)
    let network: SimulatedNetwork
    let (node, other): (NetworkNamespace, NetworkNamespace)
    let (web, client): (NetworkNamespace, NetworkNamespace)

    init() {
        network = SimulatedNetwork(simulation)
        node = network.makeHost("node", addresses: [IPv4Address(192, 168, 2, 5)])
        other = network.makeHost("other", addresses: [IPv4Address(192, 168, 2, 6)])
        web = network.makeNamespace("web", on: node)
        client = network.makeNamespace("client", on: other)
        network.addRouted(web, address: IPv4Address(10, 244, 1, 1), device: "cali1")
        network.addRouted(client, address: IPv4Address(10, 244, 2, 1), device: "cali2")
    }

    @Test("a pod is unreachable without its host's route to it")
    func routes() throws {
        let target = Endpoint(web.addresses[0], 80)
        #expect(try network.route(from: client, to: target).namespace === web)
        node.routes.removeAll { $0.device == "cali1" }
        #expect(throws: SocketError.timedOut) { try network.route(from: client, to: target) }
    }

    @Test("a loop of rules or routes drops the packet")
    func circles() {
        let lost = Endpoint(IPv4Address(172, 16, 0, 1), 80)
        for (from, to) in [(node, other), (other, node)] {
            from.routes.append(IPRoute(lost.address.block, via: to.addresses[0], device: "eth0"))
        }
        #expect(throws: SocketError.timedOut) { try network.route(from: client, to: lost) }
        for chain in ["FORWARD", "LOOP"] {
            network.rules(of: other).tables.filter[chain] = [Rule([], .jump("LOOP"))]
        }
        #expect(throws: SocketError.timedOut) {
            try network.route(from: client, to: Endpoint(web.addresses[0], 80))
        }
    }

    @Test("traffic that no policy allows is dropped, except from the pod's own host")
    func policies() throws {
        let target = Endpoint(web.addresses[0], 80)
        let ports = [PodPolicy.Ports(.tcp, 80...80)]
        let server = web.addresses[0]
        let caller = client.addresses[0]
        let policy = PodPolicy(ingress: [.init(peers: .addresses([caller]), ports: ports)])
        network.rules(of: node).policy = { $0 == server ? policy : nil }
        #expect(try network.route(from: client, to: target).namespace === web)
        #expect(throws: SocketError.timedOut) {
            try network.route(from: client, to: Endpoint(web.addresses[0], 81))
        }
        #expect(throws: SocketError.timedOut) { try network.route(from: other, to: target) }
        #expect(try network.route(from: node, to: target).namespace === web)
        network.rules(of: other).policy = { $0 == caller ? PodPolicy(egress: []) : nil }
        #expect(throws: SocketError.timedOut) { try network.route(from: client, to: target) }
    }

    @Test("a rule that drops the replies makes a connection time out")
    func replies() {
        let server = node.addresses[0]
        network.rules(of: other).tables.filter["INPUT"] = [Rule([.source(server.block)], .drop)]
        #expect(throws: SocketError.timedOut) {
            try network.route(from: other, to: Endpoint(server, 80))
        }
        network.rules(of: other).tables.filter["INPUT"].insert(
            Rule([.state(["ESTABLISHED"])], .accept), at: 0)
        #expect(throws: Never.self) { try network.route(from: other, to: Endpoint(server, 80)) }
    }

    @Test("a rule blocks an open connection, unless it matches only new ones")
    func openConnection() throws {
        let path = try network.route(from: client, to: Endpoint(web.addresses[0], 80)).path
        network.rules(of: node).tables.filter["FORWARD"] = [Rule([.state(["NEW"])], .drop)]
        #expect(path.isOpen)
        network.rules(of: node).tables.filter["FORWARD"] = [Rule([.port(.tcp, 80)], .drop)]
        #expect(!path.isOpen)
    }

    @Test("data that is sent during a partition arrives when the partition heals")
    func stalledData() throws {
        let listener = try web.listen(80)
        let waited = try simulation.run {
            let sender = try await client.connect(to: Endpoint(web.addresses[0], 80))
            let receiver = try await listener.accept()
            let start = simulation.now
            network.setCut(from: "node", to: "other", true)
            simulation.spawn("healer") {
                try? await simulation.sleep(for: .seconds(9))
                network.setCut(from: "node", to: "other", false)
            }
            try await sender.write([1])
            #expect(try await receiver?.read() == [1])
            return start.duration(to: simulation.now)
        }
        #expect(waited == .seconds(9))
    }

    @Test("peers exchange messages until rules block the connections of both directions")
    func peers() throws {
        let peer = Endpoint(node.addresses[0], 2380)
        _ = try node.listen(peer.port)
        let drop = [Rule([.port(.tcp, peer.port)], .drop)]
        network.rules(of: node).tables.filter["INPUT"] = drop
        #expect(network.passage(from: other, to: peer) != nil)
        network.rules(of: node).tables.filter["OUTPUT"] = drop
        #expect(network.passage(from: other, to: peer) == nil)
    }

    @Test("a policy sees the masqueraded address of a client on another host")
    func policiesAfterMasquerading() throws {
        let target = Endpoint(web.addresses[0], 80)
        let policy = PodPolicy(ingress: [.init(peers: .addresses([client.addresses[0]]))])
        let masquerade = [Rule([], .masquerade(randomPort: false))]
        network.rules(of: node).policy = { _ in policy }
        network.rules(of: node).tables.nat["POSTROUTING"] = masquerade
        #expect(try network.route(from: client, to: target).namespace === web)
        network.rules(of: other).tables.nat["POSTROUTING"] = masquerade
        #expect(throws: SocketError.timedOut) { try network.route(from: client, to: target) }
    }
}
