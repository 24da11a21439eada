import Simulation

/// The certificates that a server presents and requests in its TLS handshake.
package struct TLSServerOptions: Sendable {
    /// The DER certificates, leaf first. If empty, the server accepts only names for which `chainForName` has a chain.
    package var certificateChain: [[UInt8]]
    package var requestsClientCertificate: Bool
    /// Returns the chain for the name that a client requests (SNI), or nil to use `certificateChain`.
    package var chainForName: @Sendable (String) -> [[UInt8]]? = { _ in nil }

    package init(certificateChain: [[UInt8]], requestsClientCertificate: Bool = false) {
        self.certificateChain = certificateChain
        self.requestsClientCertificate = requestsClientCertificate
    }
}

/// The certificates that a client presents in its TLS handshake.
package struct TLSClientOptions: Sendable {
    package var serverName: String
    /// The DER certificates, leaf first; empty if the client presents no certificate.
    package var certificateChain: [[UInt8]]

    package init(serverName: String, certificateChain: [[UInt8]] = []) {
        self.serverName = serverName
        self.certificateChain = certificateChain
    }
}

/// What both ends know of each other after the handshake.
package struct TLSSession: Sendable {
    /// The peer's DER certificates, leaf first. They have not been verified yet.
    package var peerCertificateChain: [[UInt8]]
    package var serverName: String
}

/// Why a TLS handshake failed.
package enum TLSError: Error, Hashable, Sendable {
    /// The other end does not speak TLS (OpenSSL: `wrong version number`).
    case notTLS
    case closed
    case cancelled
    /// The other end rejected the handshake with an alert, such as `unknown ca` or `bad certificate`.
    case alert(String)
}

/// The messages of a handshake, in order: client hello, server hello, client's certificate.
enum TLSMessage: Sendable {
    case clientHello(serverName: String)
    case serverHello(certificateChain: [[UInt8]], requestsClientCertificate: Bool)
    case clientFinished(certificateChain: [[UInt8]])
    case alert(String)
}

extension Connection {
    /// The client's side: presents `options`, and returns the server's certificates.
    ///
    /// The caller verifies the certificates, and closes the connection if they are invalid.
    /// `refuseTLS` sends the reason to the server.
    package func startTLS(_ options: TLSClientOptions) async throws(TLSError) -> TLSSession {
        try await sendTLS(.clientHello(serverName: options.serverName))
        switch try await nextTLS() {
        case .handshake(.serverHello(let chain, _)):
            let session = TLSSession(peerCertificateChain: chain, serverName: options.serverName)
            tlsSession = session
            try await sendTLS(.clientFinished(certificateChain: options.certificateChain))
            return session
        case .handshake(.alert(let text)): throw .alert(text)
        case .handshake, .bytes: throw .notTLS
        case nil: throw .closed
        }
    }

    /// Runs the server's side of the handshake. If the client sends plain bytes, discards them and throws `.notTLS`.
    package func acceptTLS(_ options: TLSServerOptions) async throws(TLSError) -> TLSSession {
        guard case .handshake(.clientHello(let serverName)) = try await nextTLS() else {
            throw .notTLS
        }
        let own = options.chainForName(serverName) ?? options.certificateChain
        guard !own.isEmpty else {
            try await sendTLS(.alert("unrecognized name"))
            throw .alert("unrecognized name")
        }
        try await sendTLS(
            .serverHello(
                certificateChain: own,
                requestsClientCertificate: options.requestsClientCertificate))
        switch try await nextTLS() {
        case .handshake(.clientFinished(let chain)):
            let session = TLSSession(
                peerCertificateChain: options.requestsClientCertificate ? chain : [],
                serverName: serverName)
            tlsSession = session
            return session
        case .handshake(.alert(let text)): throw .alert(text)
        case .handshake, .bytes: throw .notTLS
        case nil: throw .closed
        }
    }

    private func nextTLS() async throws(TLSError) -> Wire.Segment? {
        do { return try await inbound.next() } catch { throw .cancelled }
    }

    private func sendTLS(_ message: TLSMessage) async throws(TLSError) {
        do { try await outbound.send(.handshake(message)) } catch {
            throw error == .cancelled ? .cancelled : .closed
        }
    }
}
