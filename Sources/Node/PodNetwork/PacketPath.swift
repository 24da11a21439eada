import Simulation
import Encoding

/// Follows the first packet of a connection from host to host, through rules and routing tables.
///
/// ```
///   pod ──veth──▶ its host ──eth0──▶ another host ──veth or bridge──▶ pod
///                 DNAT, filter,      the same
///                 route, masquerade
/// ```
struct PacketPath {
    /// The packet, with all translations so far.
    private(set) var packet: Packet
    private(set) var captured = CapturePoints()
    /// The hosts that the packet has crossed so far.
    private(set) var crossed = ConnectionPath()
    /// Why the packet did not arrive. Nil if the packet arrived, and also if no host has the destination address.
    var obstacle: Journey.End?
    private var rewrites: [Journey.Rewrite] = []
    /// The last machine that the packet has reached.
    private var place: NetworkNamespace
    let original: Packet
    private let source: NetworkNamespace
    private var network: SimulatedNetwork { source.network }

    /// One forwarding step, in which the packet leaves through `link` and arrives at `next`.
    private struct Hop {
        let link: Link
        let next: NetworkNamespace
    }

    /// `port` is the source port; 0 if the caller only wants to know the path.
    init(
        from source: NetworkNamespace, port: Int, to remote: Endpoint,
        _ transport: PacketRules.Transport
    ) {
        self.source = source
        place = source
        let address = remote.address.isLoopback ? .loopback : source.addresses.first ?? .loopback
        packet = Packet(source: Endpoint(address, port), destination: remote, transport: transport)
        original = packet
    }

    /// Whether no rule has translated or stopped the packet.
    var isUntouched: Bool { obstacle == nil && rewrites.isEmpty }

    /// Adds the packet's `Journey` to the `Trail`. `receiver` is nil if the packet did not arrive.
    func noteJourney(to receiver: NetworkNamespace?) {
        TypedWork.note(.packet(journey(to: receiver)))
    }

    /// The packet's `Journey`. `receiver` is nil if the packet did not arrive.
    func journey(to receiver: NetworkNamespace?) -> Journey {
        Journey(
            source: original.source, sourceHost: source.hostName,
            isFromPod: source.host != nil, isRelayed: TypedWork.isRelaying,
            transport: original.transport, dialled: original.destination, rewrites: rewrites,
            end: receiver.map(end) ?? obstacle ?? .unknownAddress(host: place.hostName))
    }

    private func end(in receiver: NetworkNamespace) -> Journey.End {
        let host = receiver.hostName
        let target = packet.destination
        if packet.transport == .udp, receiver.datagramHandler(at: target) != nil {
            return .accepted(host: host, process: nil)
        }
        if packet.transport == .tcp, let listener = receiver.listener(at: target) {
            return .accepted(host: host, process: listener.owner?.name)
        }
        return .nobodyListens(host: host, listening: receiver.listening(packet.transport))
    }

    /// Records `obstacle`, and returns the error for a dropped packet.
    private mutating func lost(_ obstacle: Journey.End) -> SocketError {
        self.obstacle = obstacle
        return .timedOut
    }

    /// Returns the namespace that receives the packet.
    ///
    /// - Throws: The error that Linux would report if the packet does not arrive.
    mutating func follow() throws(SocketError) -> NetworkNamespace {
        guard source.isUp else { throw .networkUnreachable }
        var host = source.host ?? source
        if host !== source, let neighbour = try leavePod(for: host) { return neighbour }
        for _ in 0..<Defaults.hopsMax {
            place = host
            guard let hop = try cross(host) else { return try checkWayBack(from: host) }
            note(hop.link.name, of: host, isIncoming: false)
            guard hop.next.isUp, hop.next.links.first?.isUp == true else {
                throw lost(.hostDown(host: hop.next.hostName))
            }
            if hop.next.host == nil, network.isCut(between: host, and: hop.next) {
                throw lost(.cut(host: host.name, from: hop.next.name))
            }
            note("eth0", of: hop.next, isIncoming: true)
            if hop.next.host != nil { return try checkWayBack(from: hop.next) }
            host = hop.next
        }
        throw .timedOut
    }

    /// Returns the receiver if it is the sending pod itself or shares that pod's bridge; nil if the host must route.
    private mutating func leavePod(for host: NetworkNamespace) throws(SocketError)
        -> NetworkNamespace?
    {
        let address = packet.destination.address
        if source.owns(address) { return source }
        guard let route = source.route(to: address), let own = source.link(route.device), own.isUp
        else { throw .networkUnreachable }
        guard let end = host.links.first(where: { $0.index == own.peerIndex }), end.isUp else {
            throw .hostUnreachable
        }
        note(own.name, of: source, isIncoming: false)
        note(end.master ?? end.name, of: host, isIncoming: true)
        guard let bridge = end.master else { return nil }
        if host.owns(route.gateway ?? address) { return nil }
        guard let neighbour = Self.member(of: bridge, on: host, owning: address) else {
            throw .hostUnreachable
        }
        return neighbour
    }

    /// Runs the host's rules and routes; nil if the packet is for the host itself.
    private mutating func cross(_ host: NetworkNamespace) throws(SocketError) -> Hop? {
        var walk = RuleWalk(packet, on: host)
        var hop: Hop?
        defer {
            if walk.packet.destination != rewrites.last?.target ?? original.destination,
                original.source.port != 0
            {
                rewrites.append(
                    .init(
                        host: host.name, chain: walk.rewritingChain, target: walk.packet.destination
                    ))
            }
        }
        try filter(&walk, on: host) { [source] walk throws(SocketError) in
            try walk.pass(host === source ? .output : .prerouting)
            if host.owns(walk.packet.destination.address) {
                try walk.pass(.input)
                try walk.balance()
            } else if host !== source {
                try walk.pass(.forward)
            }
        }
        crossed.add(host, seeing: walk.packet, isClient: host === source)
        if !host.owns(walk.packet.destination.address) {
            if host !== source, host.isForwarding?() == false {
                throw lost(.notForwarded(host: host.name))
            }
            hop = try self.hop(from: host, to: walk.packet.destination.address)
            let address = hop?.link.addresses.first?.address ?? host.addresses.first ?? .any
            try filter(&walk, on: host) { walk throws(SocketError) in
                try walk.pass(.postrouting, leavingFrom: address)
            }
        }
        if packet.source.port != 0,
            (walk.packet.source, walk.packet.destination) != (packet.source, packet.destination)
        {
            network.rules(of: host).track(packet, as: walk.packet)
        }
        packet = walk.packet
        if hop == nil, host === source { note("lo", of: host, isIncoming: true) }
        return hop
    }

    /// Runs the closure `passes`, and records the rule that stops the packet, if any.
    private mutating func filter(
        _ walk: inout RuleWalk, on host: NetworkNamespace,
        _ passes: (inout RuleWalk) throws(SocketError) -> Void
    ) throws(SocketError) {
        do { try passes(&walk) } catch {
            let chain = walk.decidingChain
            obstacle =
                error == .refused
                ? .rejected(host: host.name, chain: chain) : .dropped(host: host.name, chain: chain)
            throw error
        }
    }

    private func hop(from host: NetworkNamespace, to address: IPv4Address) throws(SocketError)
        -> Hop
    {
        guard let route = host.route(to: address), let link = host.link(route.device), link.isUp
        else { throw .networkUnreachable }
        let next: NetworkNamespace?
        switch link.kind {
        case .veth: next = link.peer?.owns(address) == true ? link.peer : nil
        case .bridge: next = Self.member(of: link.name, on: host, owning: address)
        case .dummy: throw .timedOut
        case .ether where route.destination == IPRoute.everywhere:
            // This lookup stands in for the router and for the routes that the pod network announces.
            next = network.owner(of: address).map { $0.host ?? $0 }
            if next === host || next == nil && address.bits >> 24 == 10 { throw .timedOut }
        case .ether: next = network.owner(of: route.gateway ?? address, askedBy: host)
        }
        guard let next else { throw .hostUnreachable }
        return Hop(link: link, next: next)
    }

    private static func member(
        of bridge: String, on host: NetworkNamespace, owning address: IPv4Address
    ) -> NetworkNamespace? {
        host.links.first { $0.master == bridge && $0.isUp && $0.peer?.owns(address) == true }?.peer
    }

    /// Times out the connection if the receiver has no route back to the sender.
    private mutating func checkWayBack(from receiver: NetworkNamespace) throws(SocketError)
        -> NetworkNamespace
    {
        let host = receiver.host ?? receiver
        let address = packet.source.address
        if host.owns(address) { return receiver }
        guard receiver.route(to: address) != nil, (try? hop(from: host, to: address)) != nil else {
            throw lost(.noWayBack(host: host.name))
        }
        return receiver
    }

    private mutating func note(_ device: String, of namespace: NetworkNamespace, isIncoming: Bool) {
        captured.add(packet, at: device, of: namespace, isIncoming: isIncoming)
    }
}
