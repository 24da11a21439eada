package import Encoding
package import Machine
import PKI
package import PodNetwork
import Simulation

/// An HTTP client for servers that call other servers: sends a request, reads the whole response.
///
/// Error messages are those of Go's `net/http`.
package struct WebClient: Sendable {
    let process: Process
    /// How long a whole exchange may take.
    var limit: Duration
    /// The DER certificates of the trusted CAs; nil accepts any server certificate.
    package var authorities: [[UInt8]]?

    /// A client with the files and the network of `process`.
    package init(process: Process, limit: Duration = .seconds(5)) {
        self.process = process
        self.limit = limit
    }

    /// Why a request got no response.
    package struct Failure: Error, Sendable, CustomStringConvertible {
        /// The causes that callers need to distinguish.
        package enum Kind: Sendable { case noSuchName, refused, timedOut, other }
        package var kind: Kind
        /// The message, such as `dial tcp 10.0.0.1:80: connect: connection refused`.
        package var text: String
        package var description: String { text }
    }

    /// - Throws: `Failure`, or `CancellationError` when the process is ended.
    func send(_ request: HTTPRequest, to url: WebAddress) async throws -> HTTPResponse {
        let late = Failure(
            kind: .timedOut, text: "context deadline exceeded (Client.Timeout exceeded)")
        let answer = try await TimeLimit.run(process.simulation, limit) {
            try await exchange(request, url)
        }
        guard let answer else { throw late }
        return answer
    }

    /// Sends a GET request. The caller must check the status of the response.
    package func get(_ url: String, bearer token: String? = nil) async throws -> HTTPResponse {
        try await send(
            "GET", url,
            headers: HTTPHeaders(token.map { [("Authorization", "Bearer " + $0)] } ?? []))
    }

    /// Sends one request.
    ///
    /// - Throws: The same errors as `get`.
    package func send(_ method: String, _ url: String, headers: HTTPHeaders, body: [UInt8] = [])
        async throws -> HTTPResponse
    {
        guard let address = WebAddress(url) else {
            throw Failure(kind: .other, text: "parse \"\(url)\": invalid URL")
        }
        do {
            return try await send(
                HTTPRequest(method: method, target: address.target, headers: headers, body: body),
                to: address)
        } catch var failure as Failure {
            failure.text =
                "\(method.prefix(1) + method.dropFirst().lowercased()) \"\(url)\": \(failure.text)"
            throw failure
        }
    }

    private func secure(_ connection: Connection, to host: String) async throws(Failure) {
        guard let session = try? await connection.startTLS(TLSClientOptions(serverName: host))
        else {
            throw Failure(kind: .other, text: "remote error: tls: handshake failure")
        }
        guard let authorities else { return }
        do {
            try CertificateVerifier(roots: authorities).verifyServer(
                chain: session.peerCertificateChain, hostname: host, now: process.simulation.now)
        } catch { throw Failure(kind: .other, text: error.goText) }
    }

    private func exchange(_ request: HTTPRequest, _ url: WebAddress) async throws -> HTTPResponse {
        try await exchange(request, url, on: connect(url.host, url.port))
    }

    /// Sends one request on an open connection, and closes it. `limit` does not apply.
    func exchange(_ request: HTTPRequest, _ url: WebAddress, on connection: Connection) async throws
        -> HTTPResponse
    {
        defer { connection.close() }
        if url.isSecure { try await secure(connection, to: url.host) }
        var request = request
        request.headers["Host"] = request.headers["Host"] ?? url.hostHeader
        request.headers["Connection"] = "close"
        let reader = HTTP1.Reader(process.simulation, connection)
        do {
            try await HTTP1.writeRequest(request, to: connection)
            var response = try await HTTP1.readResponseHead(from: reader)
            var body = try HTTP1.body(of: response, method: request.method, from: reader)
            while let piece = try await body.next() { response.body += piece }
            return response
        } catch HTTPError.cancelled {
            throw CancellationError()
        } catch {
            throw Failure(kind: .other, text: "EOF")
        }
    }

    /// Opens a TCP connection to a host by name or address.
    package func connect(_ host: String, _ port: Int) async throws -> Connection {
        let address = try await resolve(host)
        do throws(SocketError) {
            return try await process.network.connect(to: Endpoint(address, port))
        } catch {
            throw try Self.failure(error, "dial tcp \(address):\(port)")
        }
    }

    package func resolve(_ host: String) async throws -> IPv4Address {
        do throws(NameResolver.Failure) {
            return try await NameResolver.address(of: host, for: process)
        } catch {
            if case .cancelled = error { throw CancellationError() }
            throw Failure(kind: .noSuchName, text: "lookup \(host): no such host")
        }
    }

    static func failure(_ error: SocketError, _ what: String) throws -> Failure {
        switch error {
        case .cancelled: throw CancellationError()
        case .timedOut: Failure(kind: .timedOut, text: "\(what): i/o timeout")
        case .refused:
            Failure(kind: .refused, text: "\(what): connect: \(error.text.lowercased())")
        default: Failure(kind: .other, text: "\(what): connect: \(error.text.lowercased())")
        }
    }
}
