/// The path that a datagram or a connection's first packet took, and the place where that path ended.
///
/// The network adds a journey to the `Trail` for each such packet of a typed command.
package struct Journey: Sendable {
    /// The sender's address, before any rule has changed it.
    package let source: Endpoint
    /// The machine on which the sender runs.
    package let sourceHost: String
    package let isFromPod: Bool
    /// Whether a proxy opened this connection in order to relay an incoming connection.
    package let isRelayed: Bool
    package let transport: PacketRules.Transport
    /// The destination that the sender specified.
    package let dialled: Endpoint
    /// The rewrites of the destination, in the order in which they happened.
    package var rewrites: [Rewrite]
    package var end: End

    /// The destination after all rules.
    package var target: Endpoint { rewrites.last?.target ?? dialled }

    /// One rewrite of the packet's destination, made by a machine's kernel.
    package struct Rewrite: Sendable {
        package let host: String
        /// The chain that has the rule; nil for IPVS.
        package let chain: String?
        package let target: Endpoint
    }

    /// Where the packet stopped. Each `host` is a machine's name.
    package enum End: Hashable, Sendable {
        /// A listener accepted the packet. `process` is nil if no program of the machine owns the port.
        case accepted(host: String, process: String?)
        /// The port is closed. `listening` holds the ports that are open at the target.
        case nobodyListens(host: String, listening: [Endpoint])
        case rejected(host: String, chain: String?)
        case dropped(host: String, chain: String?)
        /// No machine on the networks of `host` has the destination address.
        case unknownAddress(host: String)
        /// The next machine is off, or its interface is down.
        case hostDown(host: String)
        case cut(host: String, from: String)
        case noWayBack(host: String)
        /// The host has `net.ipv4.ip_forward` off.
        case notForwarded(host: String)
        case egressPolicy(host: String)
        case ingressPolicy(host: String)

        /// The machine on which the packet stopped.
        package var host: String {
            switch self {
            case .accepted(let host, _), .nobodyListens(let host, _), .rejected(let host, _),
                .dropped(let host, _), .unknownAddress(let host), .hostDown(let host),
                .cut(let host, _),
                .noWayBack(let host), .notForwarded(let host), .egressPolicy(let host),
                .ingressPolicy(let host):
                host
            }
        }
    }

    package var hasArrived: Bool { if case .accepted = end { true } else { false } }
}

extension NetworkNamespace {
    /// The name of the host that this namespace is on.
    var hostName: String { (host ?? self).name }

    /// The addresses and ports on which programs wait for connections or datagrams.
    package func listening(_ transport: PacketRules.Transport) -> [Endpoint] {
        sockets.filter { $0.remote == nil && $0.transport == transport }.map(\.local)
    }
}
