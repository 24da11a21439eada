package import Encoding
package import Simulation

/// The network as one host or one pod sees it: its addresses, listeners and outgoing connections.
///
/// Upstream: Linux network namespaces(7). All containers of a pod share one namespace.
package final class NetworkNamespace: Sendable {
    package let name: String
    package let network: SimulatedNetwork
    /// For a pod, the namespace of the pod's node; nil for a node.
    package let host: NetworkNamespace?
    /// The one-way latency from the host to the cluster's local network.
    let distance: Duration
    private struct State {
        var addresses: [IPv4Address] = []
        var links: [Link] = []
        var lastLinkIndex = 1
        var routes: [IPRoute] = []
        var listeners: [Int: [Listener]] = [:]
        var datagramServers: [Endpoint: DatagramHandler] = [:]
        var nextEphemeralPort = 32_768
        var isUp = true
        var isForwarding: (@Sendable () -> Bool)?
        var connections: [Int: Socket] = [:]
        var lastConnection = 0
    }
    private let state: Confined<State>

    /// Answers one datagram, such as a DNS query. Returns the reply, or nil to send no reply.
    package typealias DatagramHandler =
        @Sendable (_ datagram: [UInt8], _ from: Endpoint) async -> [UInt8]?

    init(
        _ network: SimulatedNetwork, name: String,
        host: NetworkNamespace?, distance: Duration = .zero
    ) {
        self.name = name
        self.distance = distance
        self.network = network
        self.host = host
        state = Confined(network.simulation, State())
    }

    /// The addresses of all interfaces except `lo`. The addresses of `eth0` come first.
    package var addresses: [IPv4Address] { state.value.addresses }

    /// Whether the namespace is up. After its node loses power, a namespace neither sends nor answers packets.
    package var isUp: Bool {
        get { state.value.isUp }
        set {
            state.value.isUp = newValue
            if host == nil { network.noteChange() }
        }
    }

    /// Returns whether the host forwards packets for other addresses; nil if it always does.
    package var isForwarding: (@Sendable () -> Bool)? {
        get { state.value.isForwarding }
        set { state.value.isForwarding = newValue }
    }

    /// The interfaces, in the order of their indexes.
    package internal(set) var links: [Link] {
        get { state.value.links }
        _modify { yield &state.value.links }
    }

    /// The routing table, excluding the routes that the pod network announces (`SimulatedNetwork.announce`).
    package var routes: [IPRoute] {
        get { state.value.routes }
        _modify { yield &state.value.routes }
    }

    func takeLinkIndex() -> Int {
        state.value.lastLinkIndex += 1
        return state.value.lastLinkIndex
    }

    func updateAddresses() { state.value.addresses = links.flatMap { $0.addresses.map(\.address) } }

    /// The sockets in the order that `ss` uses: listening sockets by port, then open connections by age.
    package var sockets: [Socket] {
        state.value.listeners.values.joined().map { Socket(local: $0.local, owner: $0.owner) }
            .sorted { ($0.local.port, $0.local) < ($1.local.port, $1.local) }
            + state.value.datagramServers.keys.sorted().map { Socket(transport: .udp, local: $0) }
            + state.value.connections.sorted { $0.key < $1.key }.map(\.value)
    }

    /// Adds an open connection to `sockets`. Returns a closure that removes it again.
    func list(_ socket: Socket) -> @Sendable () -> Void {
        state.value.lastConnection += 1
        let id = state.value.lastConnection
        state.value.connections[id] = socket
        return { [state] in state.value.connections[id] = nil }
    }

    /// Removes the connections of a finished process from `sockets`.
    package func forgetConnections(of processID: Int) {
        for (id, socket) in state.value.connections where socket.owner?.processID == processID {
            state.value.connections[id] = nil
        }
    }

    // MARK: - Servers

    /// Listens on a port of one address, or of all (`.any`).
    package func listen(_ port: Int, on address: IPv4Address = .any) throws(SocketError) -> Listener
    {
        guard address == .any || owns(address) else { throw .addressNotAvailable }
        let chosen = port == 0 ? ephemeralPort() : port
        for other in state.value.listeners[chosen] ?? []
        where other.local.address == address || other.local.address == .any || address == .any {
            throw .addressInUse
        }
        let listener = Listener(self, Endpoint(address, chosen))
        state.value.listeners[chosen, default: []].append(listener)
        network.noteChange()
        return listener
    }

    func remove(_ listener: Listener) {
        state.value.listeners[listener.local.port]?.removeAll { $0 === listener }
        network.noteChange()
    }

    /// The listener that would accept a connection to `endpoint` in this namespace.
    func listener(at endpoint: Endpoint) -> Listener? {
        state.value.listeners[endpoint.port]?.first {
            $0.local.address == .any || $0.local.address == endpoint.address
        }
    }

    /// Answers UDP datagrams to `endpoint` (address `.any` for all) until `stopAnswering`.
    package func answerDatagrams(
        at endpoint: Endpoint, _ handler: @escaping DatagramHandler
    ) throws(SocketError) {
        guard state.value.datagramServers[endpoint] == nil else { throw .addressInUse }
        state.value.datagramServers[endpoint] = handler
    }

    package func stopAnswering(at endpoint: Endpoint) {
        state.value.datagramServers[endpoint] = nil
    }

    func datagramHandler(at endpoint: Endpoint) -> DatagramHandler? {
        state.value.datagramServers[endpoint]
            ?? state.value.datagramServers[Endpoint(.any, endpoint.port)]
    }

    // MARK: - Clients

    /// Opens a TCP connection.
    package func connect(to remote: Endpoint) async throws(SocketError) -> Connection {
        try await network.connect(from: self, to: remote)
    }

    /// Sends one datagram and waits for its answer.
    ///
    /// - Throws: `.refused` if nobody listens there, `.timedOut` after `limit` without an answer.
    package func ask(
        _ datagram: [UInt8], of remote: Endpoint, limit: Duration = .seconds(5)
    ) async throws(SocketError) -> [UInt8] {
        try await network.ask(datagram, from: self, of: remote, limit: limit)
    }

    /// A local port for one outgoing connection.
    func ephemeralPort() -> Int {
        // Lab checks and `Routine` passes use a separate range, so that they do not shift the ports of commands.
        if Peek.isActive || Routine.pass != nil {
            return network.simulation.random("ports of checks").int(in: 61_000..<65_536)
        }
        let port = state.value.nextEphemeralPort
        state.value.nextEphemeralPort = port == 60_999 ? 32_768 : port + 1
        return port
    }

    package func owns(_ address: IPv4Address) -> Bool {
        address.isLoopback || state.value.addresses.contains(address)
    }
}

/// A port on which a server accepts connections.
package final class Listener: Sendable {
    package let local: Endpoint
    let owner = Socket.Owner.current
    /// An object that clients access directly, without a network protocol, such as the files of an NFS server.
    package let offer: Confined<(any Sendable)?>
    private let namespace: NetworkNamespace
    private let arrivals: Mailbox<Connection>

    init(_ namespace: NetworkNamespace, _ local: Endpoint) {
        self.namespace = namespace
        self.local = local
        arrivals = Mailbox(namespace.network.simulation)
        offer = Confined(namespace.network.simulation, nil)
    }

    /// The next connection; nil once the listener is closed.
    package func accept() async throws(CancellationError) -> Connection? {
        try await arrivals.next()
    }

    package func close() {
        namespace.remove(self)
        arrivals.finish()
    }

    func arrive(_ connection: Connection) { arrivals.send(connection) }
}

extension NetworkNamespace {
    /// The `offer` of the listener that a connection to `remote` would reach.
    package func offer(at remote: Endpoint) throws(SocketError) -> (any Sendable)? {
        let route = try network.route(from: self, to: remote)
        guard let listener = route.namespace.listener(at: route.endpoint) else { throw .refused }
        return listener.offer.value
    }
}

extension SimulatedNetwork.Route {
    /// The `offer` of the listener at the end of this route, if both exist.
    package var offer: (any Sendable)? { namespace.listener(at: endpoint)?.offer.value }
}
