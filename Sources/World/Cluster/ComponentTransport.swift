package import API
import APIServer
import Encoding
import HAProxy
import PodNetwork
import Simulation

/// How a component inside the cluster reaches the API server: over the simulated network, but with
/// whole messages instead of bytes.
///
/// The network still decides the route, the faults and the latency, and the request passes through
/// the same server pipeline as one from a real socket. Only the encoding is skipped.
package struct ComponentTransport: APITransport {
    private let namespace: NetworkNamespace
    private let server: PodNetwork.Endpoint
    private let simulation: Simulation
    /// Returns the reason for rejecting a server's certificate. If nil, any certificate is accepted.
    var verification: (@Sendable (_ chain: [[UInt8]]) -> String?)?
    private let state: Confined<State>

    private struct State {
        var certificateChain: [[UInt8]]
        /// The server that passed the TLS handshake. An open connection is not verified again.
        weak var verified: APIPort?
        /// The API server that a load balancer has chosen for this connection.
        var backend: PodNetwork.Endpoint?
    }

    /// Passes one request through the API server and returns the response.
    package typealias APIHandler = @Sendable (APIRequest) async -> APIResponse

    /// A client in `namespace` that presents `certificateChain` to `server`.
    init(
        from namespace: NetworkNamespace, to server: PodNetwork.Endpoint,
        certificateChain: [[UInt8]]
    ) {
        self.namespace = namespace
        self.server = server
        simulation = namespace.network.simulation
        state = Confined(simulation, State(certificateChain: certificateChain))
    }

    /// Replaces the client certificate.
    func show(_ chain: [[UInt8]]) { state.value.certificateChain = chain }

    package func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        do { return try await deliver(request) } catch {
            if case .unreachable(let reason) = error { TypedWork.note(.noAnswer(reason)) }
            throw error
        }
    }

    private func deliver(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        var request = request
        request.peer = APIRequest.Peer(
            certificateChain: state.value.certificateChain,
            address: namespace.addresses.first?.description ?? "127.0.0.1")
        let route: SimulatedNetwork.Route
        do { route = try namespace.network.route(from: namespace, to: server) } catch {
            if error == .timedOut { try await pause(Defaults.dialTimeout) }
            throw .unreachable("dial tcp \(server): \(Self.goText(error))")
        }
        try await pause(route.latency)
        // A failing cast is slow, so the most common type is tried first.
        let direct = route.offer as? APIPort
        let relay = direct == nil ? route.offer as? Frontend : nil
        let onward = try await relay?.route(keeping: state.value.backend)
        if let onward {
            state.value.backend = onward.endpoint
            try await pause(onward.latency)
        }
        guard let port = direct ?? (onward ?? route).offer as? APIPort else {
            throw .unreachable(
                relay == nil ? "dial tcp \(server): connect: connection refused" : "EOF")
        }
        if let verification, state.value.verified !== port {
            if let problem = verification(port.certificate.chain) { throw .unreachable(problem) }
            state.value.verified = port
        }
        let response = await TypedWork.delivering(
            through: [route, onward].compactMap { $0?.server.description }
        ) { await port.server.handle(request) }
        let isConnected: @Sendable () -> Bool = { [namespace] in
            namespace.network.connects(namespace, route.namespace) && relay?.isOpen != false
                && namespace.network.connects(route.namespace, (onward ?? route).namespace)
                && route.path.isOpen && onward?.path.isOpen != false
        }
        if case .watch(let stream) = response.body { stream.depend(on: isConnected) }
        try await pause(route.latency + (onward?.latency ?? .zero))
        guard isConnected() else { throw .unreachable("http2: client connection lost") }
        return response
    }

    private func pause(_ duration: Duration) async throws(TransportError) {
        do { try await simulation.sleep(for: duration) } catch { throw .cancelled }
    }

    private static func goText(_ error: SocketError) -> String {
        switch error {
        case .timedOut: "i/o timeout"
        case .refused: "connect: connection refused"
        case .hostUnreachable: "connect: no route to host"
        case .networkUnreachable: "connect: network is unreachable"
        default: "connect: \(error.text.lowercased())"
        }
    }
}
