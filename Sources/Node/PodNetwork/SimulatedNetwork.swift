package import Encoding
package import Simulation

/// The one network of a cluster: every connection between its hosts and pods is opened here.
///
/// A connection goes through these stages, in order:
/// 1. the packet rules of each host on the way may rewrite, reject or drop it (`PacketRules`);
/// 2. the host's routing table names the next host or pod (`PacketPath`);
/// 3. faults between two hosts (a partition, a dead host) make it time out;
/// 4. the connection also times out if the network policy of either pod blocks it (`PodPolicy`);
/// 5. a listener on the port accepts the connection; without a listener, the connection is refused.
///
/// Packet rules and cuts also act on replies, and on a connection that is open already (`ConnectionPath`).
///
/// Pods reach every pod and host without translation, as Kubernetes demands of a network.
package final class SimulatedNetwork: Sendable {
    package let simulation: Simulation
    /// Woken when reachability may have changed: a port opens or closes, a host goes down or comes
    /// up, a cut is made or healed, or a host's rules change.
    package let changes: WaitQueue
    private struct State {
        /// The namespaces under `/run/netns`, by host name and then by namespace name.
        var named: [String: [String: NetworkNamespace]] = [:]
        var captures: [PacketCapture] = []
        var blocks: [(block: IPv4Block, host: IPv4Address)] = []
        var announced: Set<IPv4Block> = []
        var owners: [IPv4Address: NetworkNamespace] = [:]
        /// For each address that is not assigned to an interface, the hosts that answer ARP for it, newest last.
        var answered: [IPv4Address: [NetworkNamespace]] = [:]
        var rules: [ObjectIdentifier: PacketRules] = [:]
        /// The pairs of hosts between which packets are dropped, one entry per direction.
        var cuts: Set<Cut> = []
    }
    private struct Cut: Hashable {
        var from: String
        var to: String
    }
    private let state: Confined<State>

    package init(_ simulation: Simulation) {
        self.simulation = simulation
        changes = WaitQueue(simulation)
        state = Confined(simulation, State())
    }

    // MARK: - Making namespaces

    /// Creates a host. `distance` is its one-way latency to the cluster's local network.
    package func makeHost(
        _ name: String, addresses: [IPv4Address], distance: Duration = .zero
    ) -> NetworkNamespace {
        let host = NetworkNamespace(self, name: name, host: nil, distance: distance)
        configure(host, addresses)
        for address in addresses { state.value.owners[address] = host }
        return host
    }

    /// Configures the addresses of a host. The host is on a /24 network whose first address is the router.
    private func configure(_ host: NetworkNamespace, _ addresses: [IPv4Address]) {
        host.addLink("eth0", .ether)
        host.setAddresses([], of: "eth0")
        host.routes = addresses.prefix(1).map {
            IPRoute(IPRoute.everywhere, via: IPv4Block($0, prefixLength: 24)[1], device: "eth0")
        }
        for address in addresses {
            host.addAddress(InterfaceAddress(address, prefixLength: 24), to: "eth0")
        }
    }

    /// Removes the namespaces, interfaces, routes and rules that `host` has gained since it booted.
    package func reset(_ host: NetworkNamespace) {
        for namespace in namespaces(on: host) { remove(namespace) }
        for link in host.links.dropFirst() { host.removeLink(link.name) }
        host.changeLink("eth0") { $0.isUp = true }
        configure(host, host.addresses.filter { owner(of: $0) === host })
        rules(of: host).reset()
    }

    /// An empty namespace on `host`, as `ip netns add` makes it.
    package func makeNamespace(_ name: String, on host: NetworkNamespace) -> NetworkNamespace {
        let namespace = NetworkNamespace(self, name: name, host: host)
        state.value.named[host.name, default: [:]][name] = namespace
        return namespace
    }

    /// The namespace called `name` on `host`.
    package func namespace(_ name: String, on host: NetworkNamespace) -> NetworkNamespace? {
        state.value.named[host.name]?[name]
    }

    /// The namespaces on `host`, sorted by name.
    package func namespaces(on host: NetworkNamespace) -> [NetworkNamespace] {
        (state.value.named[host.name] ?? [:]).values.sorted { $0.name < $1.name }
    }

    /// Connects `pod` as Calico does. Adds the veth `device`, a route to the pod, and a link-local gateway.
    ///
    /// Differs: other hosts reach a Calico pod directly, without a tunnel, and its traffic out of the
    /// cluster is not masqueraded.
    package func addRouted(_ pod: NetworkNamespace, address: IPv4Address, device: String) {
        let gateway = IPv4Address(169, 254, 1, 1)
        pod.host?.addVeth(device, to: pod, as: "eth0", mtu: 1480)
        pod.host?.routes.append(IPRoute(address.block, device: device))
        pod.setAddresses([address], of: "eth0")
        pod.routes = [
            IPRoute(IPRoute.everywhere, via: gateway, device: "eth0"),
            IPRoute(gateway.block, device: "eth0"),
        ]
        state.value.owners[address] = pod
    }

    /// Announces to all hosts that the pods of `block` are behind `host`, as Calico does by BGP.
    package func announce(_ block: IPv4Block, at host: IPv4Address) {
        if state.value.announced.insert(block).inserted {
            state.value.blocks.append((block, host))
        }
    }

    /// Makes `host` start or stop answering ARP for an address that is not assigned to any interface. While the host
    /// answers, it receives the packets for that address.
    package func setAnswering(
        _ isAnswering: Bool, for address: IPv4Address, by host: NetworkNamespace
    ) {
        state.value.answered[address]?.removeAll { $0 === host }
        if isAnswering { state.value.answered[address, default: []].append(host) }
    }

    /// The routes from `host` to the address blocks announced by other hosts.
    package func announcedRoutes(for host: NetworkNamespace) -> [IPRoute] {
        state.value.blocks.filter { host.host == nil && !host.owns($0.host) }.map {
            IPRoute($0.block, via: $0.host, device: "eth0", origin: "bird")
        }
    }

    /// Deletes a pod's namespace with its interfaces.
    package func remove(_ namespace: NetworkNamespace) {
        namespace.isUp = false
        state.value.named[namespace.host?.name ?? ""]?[namespace.name] = nil
        for address in namespace.addresses where state.value.owners[address] === namespace {
            state.value.owners[address] = nil
        }
        for link in namespace.links { namespace.removeLink(link.name) }
    }

    var captures: [PacketCapture] {
        get { state.value.captures }
        set { state.value.captures = newValue }
    }

    /// The host or routed pod that has `address`, if any.
    package func owner(of address: IPv4Address) -> NetworkNamespace? {
        state.value.owners[address] ?? state.value.answered[address]?.last
    }

    /// The owner of `address`. If several hosts answer ARP for the address, prefers a host that `asker` can reach.
    func owner(of address: IPv4Address, askedBy asker: NetworkNamespace) -> NetworkNamespace? {
        state.value.owners[address] ?? state.value.answered[address]?.last { connects(asker, $0) }
            ?? owner(of: address)
    }

    /// The packet rules of a host, which also apply to its pods. kube-proxy writes them.
    package func rules(of host: NetworkNamespace) -> PacketRules {
        let host = host.host ?? host
        if let rules = state.value.rules[ObjectIdentifier(host)] { return rules }
        let rules = PacketRules(simulation, changes: changes)
        state.value.rules[ObjectIdentifier(host)] = rules
        return rules
    }

    // MARK: - Faults

    /// Starts or stops dropping packets from the host `source` to the host `destination`.
    package func setCut(from source: String, to destination: String, _ isCut: Bool) {
        let cut = Cut(from: source, to: destination)
        if isCut { state.value.cuts.insert(cut) } else { state.value.cuts.remove(cut) }
        noteChange()
    }

    /// Ends all cuts between the hosts in `names`.
    package func removeCuts(among names: [String]) {
        let names = Set(names)
        state.value.cuts = state.value.cuts.filter { !names.isSuperset(of: [$0.from, $0.to]) }
        noteChange()
    }

    /// Wakes the tasks that wait for `changes`, and notifies the simulation.
    package func noteChange() {
        simulation.noteChange()
        changes.wakeAll()
    }

    // MARK: - Carrying

    /// Where a packet from `source` to `remote` ends up, and how long it takes one way.
    ///
    /// - Throws: The error that Linux would report if the packet does not arrive. Components also
    ///   use this method for their requests to the API server, which are sent as whole messages.
    package func route(
        from source: NetworkNamespace, to remote: Endpoint, transport: PacketRules.Transport = .tcp
    ) throws(SocketError) -> Route {
        var path = PacketPath(from: source, port: 0, to: remote, transport)
        return try follow(&path, from: source)
    }

    private func follow(_ path: inout PacketPath, from source: NetworkNamespace) throws(SocketError)
        -> Route
    {
        let namespace = try path.follow()
        let target = path.packet.destination
        path.obstacle = path.crossed.obstacle
        if path.obstacle != nil { throw .timedOut }
        if namespace === source {
            return Route(
                namespace: source, endpoint: target, latency: Defaults.loopbackLatency,
                path: path.crossed)
        }
        path.obstacle = policyObstacle(
            from: source, seenAs: path.crossed.lastSource, to: target, in: namespace,
            path.packet.transport)
        if path.obstacle != nil { throw .timedOut }
        let from = source.host ?? source
        let to = namespace.host ?? namespace
        return Route(
            namespace: namespace, endpoint: target,
            latency: from === to
                ? Defaults.bridgeLatency : Defaults.wireLatency + from.distance + to.distance,
            path: path.crossed)
    }

    /// The latency of one message from `source` to the listener at `remote`; nil if it is lost.
    ///
    /// No reply is needed, so a cut in the opposite direction does not matter. The two hosts are peers that listen on
    /// the same port, so the message can use a connection that either host has opened.
    package func passage(from source: NetworkNamespace, to remote: Endpoint) -> Duration? {
        guard source.isUp, let target = owner(of: remote.address), target.isUp,
            target.listener(at: remote) != nil, !isCut(source.name, target.name),
            filtersPass(from: source, to: target, port: remote.port)
                || filtersPass(from: target, to: source, port: remote.port)
        else { return nil }
        return Defaults.wireLatency + source.distance + target.distance
    }

    /// Whether the packet rules of both hosts allow an open connection from `client` to a port of `server`.
    private func filtersPass(from client: NetworkNamespace, to server: NetworkNamespace, port: Int)
        -> Bool
    {
        guard rules(of: client).hasOtherWriters || rules(of: server).hasOtherWriters,
            let source = client.addresses.first, let destination = server.addresses.first
        else { return true }
        let packet = Packet(
            source: Endpoint(source, 0), destination: Endpoint(destination, port), transport: .tcp)
        var path = ConnectionPath()
        path.add(client, seeing: packet, isClient: true)
        path.add(server, seeing: packet, isClient: false)
        return path.obstacle == nil
    }

    package struct Route: Sendable {
        package var namespace: NetworkNamespace
        /// The destination after the packet rules.
        package var endpoint: Endpoint
        /// The one-way latency.
        package var latency: Duration
        /// Used to check later whether a connection along this route still carries packets.
        package var path: ConnectionPath

        /// The server's external endpoint, even if the client connected to `localhost`.
        package var server: Endpoint {
            guard endpoint.address.isLoopback, let address = namespace.addresses.first else {
                return endpoint
            }
            return Endpoint(address, endpoint.port)
        }
    }

    /// Opens a TCP connection. A lost first packet is resent after 1, 3, 7, ... seconds, as in TCP, unless a rule has
    /// acted on it. So a client does not hang if it connects just before a new Service gets its rule.
    func connect(
        from source: NetworkNamespace, to remote: Endpoint
    ) async throws(SocketError) -> Connection {
        let port = source.ephemeralPort()
        var waited = Duration.zero
        while waited < Defaults.connectTimeout {
            var path = PacketPath(from: source, port: port, to: remote, .tcp)
            let route: Route
            do { route = try follow(&path, from: source) } catch {
                // Report a loss at once, because most clients give up before the kernel does.
                if waited == .zero || error != .timedOut { report(error, of: path) }
                if error == .hostUnreachable { try await sleep(Defaults.neighbourTimeout) }
                guard error == .timedOut else { throw error }
                let pause =
                    path.isUntouched
                    ? waited + Defaults.firstRetransmission : Defaults.connectTimeout - waited
                try await sleep(pause)
                waited += pause
                continue
            }
            return try await open(path, along: route, from: source)
        }
        throw .timedOut
    }

    private func report(_ error: SocketError, of path: PacketPath) {
        path.captured.show("S")
        path.noteJourney(to: nil)
        let remote = path.original.destination
        TypedWork.report(.connection(to: remote.description, error.outcome))
        if owner(of: remote.address) == nil, SetUpTraffic.needsInternet(for: remote.address) {
            simulation.gaps.note(.address(remote.description))
        }
    }

    /// Opens a TCP connection, and also returns the path of its first packet. If that packet is
    /// lost, returns at once instead of waiting for a timeout.
    package func attemptConnection(from source: NetworkNamespace, to remote: Endpoint) async -> (
        journey: Journey, connection: Connection?
    ) {
        var path = PacketPath(from: source, port: source.ephemeralPort(), to: remote, .tcp)
        guard let route = try? follow(&path, from: source) else {
            path.captured.show("S")
            return (path.journey(to: nil), nil)
        }
        let connection = try? await open(path, along: route, from: source)
        return (path.journey(to: route.namespace), connection)
    }

    /// Performs the handshake for a connection whose first packet has arrived.
    private func open(_ path: PacketPath, along route: Route, from source: NetworkNamespace)
        async throws(SocketError) -> Connection
    {
        let local = path.original.source
        let remote = path.original.destination
        let captured = path.captured
        let client = path.packet.source
        captured.show("S")
        try await sleep(route.latency * 2)
        path.noteJourney(to: route.namespace)
        guard let listener = route.namespace.listener(at: route.endpoint) else {
            captured.show("R.", isReply: true)
            TypedWork.report(.connection(to: remote.description, .refused))
            throw .refused
        }
        TypedWork.report(.connection(to: remote.description, .ok))
        captured.show("S.", isReply: true)
        captured.show(".")
        let there = Wire(along: route, tap: captured.tap(isReply: false))
        let back = Wire(along: route, tap: captured.tap(isReply: true))
        listener.arrive(
            Connection(
                simulation, local: route.endpoint, remote: client, inbound: there, outbound: back,
                opener: TypedWork.current,
                passage: Passage.reaching(route.server.description, in: simulation),
                pass: Routine.pass,
                onClose: route.namespace.list(
                    Socket(local: route.endpoint, remote: client, owner: listener.owner))))
        return Connection(
            simulation, local: local, remote: remote, inbound: back, outbound: there,
            onClose: source.list(Socket(local: local, remote: remote, owner: .current)))
    }

    func ask(
        _ datagram: [UInt8], from source: NetworkNamespace, of remote: Endpoint, limit: Duration
    ) async throws(SocketError) -> [UInt8] {
        let route: Route
        var path = PacketPath(from: source, port: source.ephemeralPort(), to: remote, .udp)
        do {
            defer { path.captured.show("", datagram) }
            route = try follow(&path, from: source)
        } catch {
            path.noteJourney(to: nil)
            if error == .timedOut { try await sleep(limit) }
            throw error
        }
        try await sleep(route.latency)
        path.noteJourney(to: route.namespace)
        guard let handler = route.namespace.datagramHandler(at: route.endpoint) else {
            throw .refused
        }
        guard let answer = await handler(datagram, path.packet.source) else {
            try await sleep(limit)
            throw .timedOut
        }
        try await sleep(route.latency)
        path.captured.show("", answer, isReply: true)
        return answer
    }

    /// Whether the hosts of both namespaces are up, and no cut separates them.
    package func connects(_ one: NetworkNamespace, _ other: NetworkNamespace) -> Bool {
        let one = one.host ?? one
        let other = other.host ?? other
        return one.isUp && other.isUp && !isCut(between: one, and: other)
    }

    /// Whether packets from the host `from` to the host `to` are dropped.
    package func isCut(_ from: String, _ to: String) -> Bool {
        !state.value.cuts.isEmpty && state.value.cuts.contains(Cut(from: from, to: to))
    }

    func isCut(between one: NetworkNamespace, and other: NetworkNamespace) -> Bool {
        !state.value.cuts.isEmpty && (isCut(one.name, other.name) || isCut(other.name, one.name))
    }

    private func sleep(_ duration: Duration) async throws(SocketError) {
        do { try await simulation.sleep(for: duration) } catch { throw .cancelled }
    }
}

extension SocketError {
    fileprivate var outcome: Effect.Outcome {
        switch self {
        case .refused: .refused
        case .timedOut: .timedOut
        case .hostUnreachable, .networkUnreachable: .unreachable
        default: .failed
        }
    }
}
