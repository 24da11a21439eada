package import Encoding
package import Simulation

/// An IPVS service: an address and port whose connections go to real servers by round robin.
///
/// Upstream: Linux net/netfilter/ipvs/ip_vs_rr.c.
package struct VirtualService: Sendable {
    package let frontend: Endpoint
    package let transport: PacketRules.Transport
    package var servers: [Endpoint] = []
    /// How many seconds an idle client stays assigned to its server.
    package var persistence: Int?
    /// How many connections each server has been given.
    package private(set) var connections: [Endpoint: Int] = [:]
    private var next = 0
    private var clients: [IPv4Address: (server: Endpoint, lastUse: SimulatedInstant)] = [:]

    /// A service without servers.
    package init(_ frontend: Endpoint, _ transport: PacketRules.Transport) {
        self.frontend = frontend
        self.transport = transport
    }

    /// The server for a new connection from `client`; nil if there are no servers.
    package mutating func choose(for client: IPv4Address, at now: SimulatedInstant) -> Endpoint? {
        guard !servers.isEmpty else { return nil }
        let server: Endpoint
        if let persistence, let known = clients[client], servers.contains(known.server),
            known.lastUse.duration(to: now) < .seconds(persistence)
        {
            server = known.server
        } else {
            server = servers[next % servers.count]
            next += 1
        }
        if persistence != nil { clients[client] = (server, now) }
        connections[server, default: 0] += 1
        return server
    }
}
