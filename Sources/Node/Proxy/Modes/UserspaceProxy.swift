import Encoding
import PodNetwork
import Simulation

/// The userspace mode, removed in Kubernetes 1.26: kube-proxy accepts each connection and opens a second one.
///
/// ```
///   client ──(REDIRECT)──▶ a port of kube-proxy ──(round robin)──▶ pod
/// ```
/// Pods see the node as their client, and Services stop working when kube-proxy ends.
///
/// Upstream: kubernetes 1.25 pkg/proxy/userspace/proxier.go, roundrobin.go.
final class UserspaceProxy: Sendable {
    private struct Portal {
        var balancer: VirtualService
        let listener: Listener
        let task: Task<Void, Never>
    }

    private let host: NetworkNamespace
    private let simulation: Simulation
    /// The open local ports, by `ProxiedPort.portalName`.
    private let portals: Confined<[String: Portal]>

    init(_ host: NetworkNamespace) {
        self.host = host
        simulation = host.network.simulation
        portals = Confined(simulation, [:])
    }

    /// Opens a local port for each of `ports`, and closes all other ports. Returns the numbers of the open ports.
    @discardableResult
    func serve(_ ports: [ProxiedPort]) -> [(port: ProxiedPort, local: Int)] {
        for name in Set(portals.value.keys).subtracting(ports.map(\.portalName)).sorted() {
            guard let portal = portals.value.removeValue(forKey: name) else { continue }
            portal.task.cancel()
            portal.listener.close()
            host.stopAnswering(at: portal.listener.local)
        }
        return ports.compactMap { port in
            guard var portal = portals.value[port.portalName] ?? open(port) else { return nil }
            portal.balancer.servers = port.endpoints
            portal.balancer.persistence = port.affinitySeconds
            portals.value[port.portalName] = portal
            return (port, portal.listener.local.port)
        }
    }

    /// Writes the rules that redirect the Services' addresses to the local ports.
    static func write(
        _ served: [(port: ProxiedPort, local: Int)], nodeIP: IPv4Address, to nat: inout RuleTable
    ) {
        for (base, side) in [("PREROUTING", "CONTAINER"), ("OUTPUT", "HOST")] {
            let portals = "KUBE-PORTALS-" + side
            let nodePorts = "KUBE-NODEPORT-" + side
            nat[base].insert(Rule([.comment("handle ClusterIPs")], .jump(portals)), at: 0)
            nat[base].append(
                Rule([.localDestination, .comment("handle service NodePorts")], .jump(nodePorts)))
            for chain in [portals, nodePorts] { nat.add(chain) }
            for (port, local) in served {
                let action: Rule.Action =
                    side == "HOST" ? .dnat(Endpoint(nodeIP, local)) : .redirect(port: local)
                nat[portals] += ([port.clusterIP] + port.externalFrontends).map {
                    Rule(port.matches($0.address, comment: port.name), action)
                }
                if let number = port.nodePort {
                    nat[nodePorts].append(
                        Rule(port.matches(port: number, comment: port.name), action))
                }
            }
        }
    }

    private func open(_ port: ProxiedPort) -> Portal? {
        guard let listener = try? host.listen(0) else { return nil }
        let name = port.portalName
        if port.transport == .udp {
            listener.close()
            try? host.answerDatagrams(at: listener.local) { [self] datagram, client in
                guard let endpoint = choose(name, for: client) else { return nil }
                return try? await host.ask(datagram, of: endpoint)
            }
        }
        let task = simulation.spawn("proxy \(name)") { [self] in
            await withDiscardingTaskGroup { group in
                while let client = try? await listener.accept() {
                    group.addTask { await self.relay(client, name) }
                }
            }
        }
        return Portal(
            balancer: VirtualService(port.clusterIP, port.transport), listener: listener, task: task
        )
    }

    private func choose(_ name: String, for client: Endpoint) -> Endpoint? {
        portals.value[name]?.balancer.choose(for: client.address, at: simulation.now)
    }

    /// Relays a connection. Unlike kernel rules, the proxy tries the next endpoint if a connection attempt fails.
    private func relay(_ client: Connection, _ name: String) async {
        defer { client.close() }
        for _ in 0..<Defaults.userspaceAttempts {
            guard let endpoint = choose(name, for: client.remote) else { return }
            let server = await TypedWork.relaying(client.opener) {
                await Passage.continuing(client) { try? await host.connect(to: endpoint) }
            }
            if let server { return await client.splice(with: server) }
        }
    }
}

extension ProxiedPort {
    fileprivate var portalName: String { "\(name)/\(transport.name)" }
}
