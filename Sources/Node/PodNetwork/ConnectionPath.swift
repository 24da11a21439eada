import Encoding

/// The hosts that an open connection crosses. Their packet filters see every packet, not just the first one.
///
/// ```
///   client's host        a host between        server's host
///   OUTPUT ───────────▶  FORWARD ───────────▶  INPUT           requests
///   INPUT  ◀───────────  FORWARD ◀───────────  OUTPUT          replies
/// ```
/// Packets after the first have the state `ESTABLISHED`. They keep the translation of the first packet, so only the
/// table `filter` is run. A network policy applies only to the first packet.
package struct ConnectionPath: Sendable {
    /// One host on the way.
    private struct Crossing: Sendable {
        let host: NetworkNamespace
        let rules: PacketRules
        /// A request as the filter sees it: after DNAT, and before masquerading.
        let packet: Packet
        let isClient: Bool

        /// Where the host's filter stops a request or a reply; nil if both pass.
        var obstacle: Journey.End? {
            // kube-proxy's rules stop only new connections.
            guard rules.hasOtherWriters else { return nil }
            let isServer = host.owns(packet.destination.address)
            let reply = Packet(
                source: packet.destination, destination: packet.source, transport: packet.transport)
            return obstacle(to: packet, isSender: isClient, isReceiver: isServer)
                ?? obstacle(to: reply, isSender: isServer, isReceiver: isClient)
        }

        private func obstacle(to packet: Packet, isSender: Bool, isReceiver: Bool) -> Journey.End? {
            var walk = RuleWalk(packet, on: host, isEstablished: true)
            do {
                if isSender { try walk.pass(.output) }
                if isReceiver { try walk.pass(.input) }
                if !isSender, !isReceiver { try walk.pass(.forward) }
                return nil
            } catch {
                return .dropped(host: host.name, chain: walk.decidingChain)
            }
        }
    }

    private var crossings: [Crossing] = []

    /// Whether packets pass in both directions, which requires that no rule and no network cut stops them.
    package var isOpen: Bool {
        for index in crossings.indices.dropFirst() {
            let host = crossings[index].host
            if host.network.isCut(between: crossings[index - 1].host, and: host) { return false }
        }
        return obstacle == nil
    }

    /// The first rule that stops the connection's packets, if any.
    var obstacle: Journey.End? {
        for crossing in crossings {
            if let obstacle = crossing.obstacle { return obstacle }
        }
        return nil
    }

    /// The client's address as the last host's filter sees it, after any masquerading by earlier hosts.
    var lastSource: IPv4Address? { crossings.last?.packet.source.address }

    /// Adds the next host. `isClient` is true if one of that host's own processes opened the connection.
    mutating func add(_ host: NetworkNamespace, seeing packet: Packet, isClient: Bool) {
        crossings.append(
            Crossing(
                host: host, rules: host.network.rules(of: host), packet: packet, isClient: isClient)
        )
    }
}
