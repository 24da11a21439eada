import API
import APIServer
import Encoding
import PodNetwork
import Simulation

/// Proxies a request from the API server to a server in the cluster's network.
///
/// Upstream: kubernetes apimachinery/pkg/util/proxy/upgradeaware.go.
struct BackendProxy: Sendable {
    let simulation: Simulation
    /// The network namespace of the API server.
    let network: NetworkNamespace
    /// The client certificate that the API server presents only to kubelets.
    let kubeletClient: [[UInt8]]
    /// The client certificate that the API server presents to extension API servers.
    let frontProxyClient: [[UInt8]]

    func send(
        _ request: APIRequest, to backend: ProxyBackend
    ) async throws(Status) -> APIResponse {
        guard let address = IPv4Address(backend.address) else {
            throw .badRequest("address not allowed")
        }
        let endpoint = PodNetwork.Endpoint(address, backend.port)
        let connection: Connection
        do { connection = try await network.connect(to: endpoint) } catch {
            let why = error == .timedOut ? "i/o timeout" : "connect: \(error.text.lowercased())"
            throw .serviceUnavailable("error trying to reach service: dial tcp \(endpoint): \(why)")
        }
        do { return try await exchange(request, backend, connection) } catch let error
            as WebhookFailure
        {
            connection.close()
            throw .serviceUnavailable("error trying to reach service: \(error)")
        } catch {
            connection.close()
            throw .serviceUnavailable("error trying to reach service: EOF")
        }
    }

    private func exchange(
        _ request: APIRequest, _ backend: ProxyBackend, _ connection: Connection
    ) async throws -> APIResponse {
        let identity =
            switch backend.identity {
            case .none: [[UInt8]]()
            case .kubeletClient: kubeletClient
            case .frontProxy: frontProxyClient
            }
        if let verification = backend.verification {
            try await connection.startTLS(
                with: verification.serverName, of: verification.authorities, identity: identity,
                now: simulation.now)
        } else if backend.isSecure {
            _ = try await connection.startTLS(
                TLSClientOptions(serverName: backend.address, certificateChain: identity))
        }
        try await HTTP1.writeRequest(Self.message(request, backend), to: connection)
        let reader = HTTP1.Reader(simulation, connection)
        let head = try await HTTP1.readResponseHead(from: reader)
        let body = try HTTP1.body(of: head, method: request.method, from: reader)
        return APIResponse(
            status: head.status, headers: Self.headers(of: head, isHead: request.method == "HEAD"),
            body: .stream(ResponseBody(simulation, connection, body)))
    }

    private static func message(_ request: APIRequest, _ backend: ProxyBackend) -> HTTPRequest {
        var message = HTTPRequest(method: request.method, target: request.target)
        message.headers["Host"] = "\(backend.address):\(backend.port)"
        for (name, value) in request.headers.fields { message.headers.append(name, value) }
        message.headers["Connection"] = "close"
        if case .bytes(let bytes) = request.body { message.body = bytes }
        return message
    }

    /// A response to HEAD has no body, so its Content-Length is kept.
    private static func headers(of response: HTTPResponse, isHead: Bool) -> HTTPHeaders {
        var ofConnection: Set<String> = [
            "connection", "keep-alive", "transfer-encoding", "upgrade",
        ]
        if !isHead { ofConnection.insert("content-length") }
        var headers = HTTPHeaders()
        for (name, value) in response.headers.fields
        where !ofConnection.contains(name.lowercased()) {
            headers.append(name, value)
        }
        return headers
    }
}

/// The body of a response, read as it arrives.
private final class ResponseBody: ByteSource, Sendable {
    private let connection: Connection
    private let body: Confined<HTTP1.BodyReader>

    init(_ simulation: Simulation, _ connection: Connection, _ body: HTTP1.BodyReader) {
        self.connection = connection
        self.body = Confined(simulation, body)
    }

    /// Returns chunks as the server sent them; they may exceed `limit`.
    func read(upTo limit: Int) async throws(CancellationError) -> [UInt8]? {
        var reader = body.value
        let piece = try? await reader.next()
        body.value = reader
        if Task.isCancelled { throw CancellationError() }
        guard let piece else {
            connection.close()
            return nil
        }
        return piece
    }

    func closeReading() { connection.close() }
}
