import Encoding
package import Simulation

/// A server that answers each request of each connection.
package struct HTTPServer: Sendable {
    /// Answers one request.
    package typealias Handler =
        @Sendable (_ request: HTTPRequest, _ connection: Connection) async -> HTTPResponse

    private let simulation: Simulation
    private let tls: TLSServerOptions?
    private let handler: Handler

    /// If `tls` is set, each connection begins with a TLS handshake.
    package init(
        _ simulation: Simulation, tls: TLSServerOptions? = nil, _ handler: @escaping Handler
    ) {
        self.simulation = simulation
        self.tls = tls
        self.handler = handler
    }

    /// Serves until the calling task is cancelled or the listener is closed.
    package func serve(_ listener: Listener) async {
        await withDiscardingTaskGroup { group in
            while let connection = try? await listener.accept() {
                group.addTask { await converse(connection) }
            }
            listener.close()
            group.cancelAll()
        }
    }

    /// Answers the requests of one connection, one after another.
    package func converse(_ connection: Connection) async {
        defer { connection.close() }
        if let tls, (try? await connection.acceptTLS(tls)) == nil { return }
        let reader = HTTP1.Reader(simulation, connection)
        while !Task.isCancelled {
            do throws(HTTPError) {
                guard let request = try await HTTP1.readRequest(from: reader) else { return }
                var response = await connection.answer(
                    request, status: \.status, isRepeatable: \.isRepeatable
                ) {
                    await handler(request, connection)
                }
                // An invalid status code cannot be sent: the client gets nothing, as with Go's
                // server.
                guard (200..<1000).contains(response.status) else { return }
                let closes =
                    !request.keepsAlive || response.headers["Connection"] == "close"
                if closes { response.headers["Connection"] = "close" }
                do throws(WriteError) {
                    try await HTTP1.writeResponse(
                        response, to: connection, isHead: request.method == "HEAD")
                } catch {
                    return
                }
                if closes { return }
            } catch {
                if case .malformed = error {
                    let refusal = HTTPResponse(
                        status: 400,
                        headers: HTTPHeaders([
                            ("Content-Type", "text/plain; charset=utf-8"), ("Connection", "close"),
                        ]),
                        body: Array("400 Bad Request".utf8))
                    try? await HTTP1.writeResponse(refusal, to: connection)
                }
                return
            }
        }
    }
}
