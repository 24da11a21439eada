import Encoding
import Machine
import PKI
import PodNetwork
import Simulation

/// Why a transfer failed: curl's error code and message.
struct CurlFailure: Error, Sendable {
    var code: Int32
    var text: String

    init(_ code: Int32, _ text: String) {
        self.code = code
        self.text = text
    }

    /// The help text that curl prints after error 60. Source: curl's own output.
    static let certificateHelp = """
        More details here: https://curl.se/docs/sslcerts.html

        curl failed to verify the legitimacy of the server and therefore could not
        establish a secure connection to it. To learn more about this situation and
        how to fix it, please visit the web page mentioned above.

        """
}

/// Sends one request and reads its response. Does not follow redirects.
struct CurlTransfer {
    let call: Call
    let options: CurlOptions
    let url: WebAddress
    let deadline: SimulatedInstant?
    private let began: SimulatedInstant

    init(_ call: Call, _ options: CurlOptions, _ url: WebAddress, deadline: SimulatedInstant?) {
        self.call = call
        self.options = options
        self.url = url
        self.deadline = deadline
        began = call.simulation.now
    }

    /// An open connection with its details.
    struct OpenConnection {
        var connection: Connection
        var reader: HTTP1.Reader
        var address: IPv4Address
    }

    /// The milliseconds since this transfer began.
    var elapsed: Int64 { began.duration(to: call.simulation.now).nanoseconds / 1_000_000 }

    // MARK: - Connecting

    /// Connects, with TLS for an `https` URL.
    func open() async throws -> OpenConnection {
        let (host, port) = destination()
        let address = try await resolve(host, port)
        try await note("*   Trying \(address):\(port)...")
        let connection = try await connect(host, Endpoint(address, port))
        try await note("* Connected to \(url.host) (\(address)) port \(port)")
        if url.isSecure {
            do { try await secure(connection) } catch {
                connection.close()
                throw error
            }
        }
        return OpenConnection(
            connection: connection, reader: HTTP1.Reader(call.simulation, connection),
            address: address)
    }

    func note(_ line: String) async throws {
        guard options.isVerbose else { return }
        try await call.flush()
        try await call.process.error.write(line + "\n")
    }

    /// The host and the port to connect to, with `--connect-to` applied.
    private func destination() -> (String, Int) {
        for rule in options.connectTo {
            let parts = rule.split(separator: ":", omittingEmptySubsequences: false).map(
                String.init)
            guard parts.count == 4, parts[0].isEmpty || parts[0] == url.host,
                parts[1].isEmpty || Int(parts[1]) == url.port
            else { continue }
            return (parts[2].isEmpty ? url.host : parts[2], Int(parts[3]) ?? url.port)
        }
        return (url.host, url.port)
    }

    private func resolve(_ host: String, _ port: Int) async throws -> IPv4Address {
        for rule in options.resolve {
            let parts = rule.split(separator: ":").map(String.init)
            if parts.count == 3, parts[0] == host || parts[0] == "*", Int(parts[1]) == port,
                let address = IPv4Address(parts[2])
            {
                return address
            }
        }
        do throws(NameResolver.Failure) {
            return try await NameResolver.address(of: host, for: call.process)
        } catch {
            if case .cancelled = error { throw CancellationError() }
            throw CurlFailure(6, "Could not resolve host: \(host)")
        }
    }

    private func connect(_ host: String, _ remote: Endpoint) async throws -> Connection {
        let network = call.process.network
        let limit = options.connectTimeout ?? options.maxTime ?? 300
        let outcome = try await race(until: call.simulation.now.advanced(by: .seconds(limit))) {
            () -> Result<Connection, SocketError> in
            do throws(SocketError) {
                return .success(try await network.connect(to: remote))
            } catch {
                return .failure(error)
            }
        }
        switch outcome {
        case .success(let connection): return connection
        case .failure(.cancelled): throw CancellationError()
        case .failure(let error):
            try await note(
                "* connect to \(remote.address) port \(remote.port) failed: \(error.text)")
            throw CurlFailure(
                7,
                "Failed to connect to \(host) port \(remote.port) after \(elapsed) ms: "
                    + "Couldn't connect to server")
        case nil:
            let isWhole = options.connectTimeout == nil && options.maxTime != nil
            throw CurlFailure(
                28,
                isWhole
                    ? "Connection timed out after \(elapsed) milliseconds"
                    : "Failed to connect to \(host) port \(remote.port) after \(elapsed) ms: "
                        + "Timeout was reached")
        }
    }

    // MARK: - TLS

    private func secure(_ connection: Connection) async throws {
        let roots = try await certificateAuthorities()
        let identity = try await clientCertificate()
        let hello = TLSClientOptions(serverName: url.host, certificateChain: identity)
        let session: TLSSession
        do {
            session = try await limitedHandshake { try await connection.startTLS(hello) }
        } catch let error as TLSError {
            switch error {
            case .cancelled: throw CancellationError()
            case .notTLS:
                throw CurlFailure(
                    35, "OpenSSL/3.1.4: error:0A00010B:SSL routines::wrong version number")
            case .closed:
                throw CurlFailure(
                    35,
                    "OpenSSL SSL_connect: SSL_ERROR_SYSCALL in connection to "
                        + "\(url.host):\(url.port) ")
            case .alert(let reason):
                throw CurlFailure(35, "OpenSSL/3.1.4: error:0A000410:SSL routines::\(reason)")
            }
        }
        if !options.isInsecure {
            try verify(session, roots)
            TypedWork.noteVerified()
        }
        try await noteSession(session)
    }

    /// Runs the TLS handshake within the limits of `--connect-timeout` and `--max-time`.
    private func limitedHandshake(_ body: @escaping @Sendable () async throws -> TLSSession)
        async throws -> TLSSession
    {
        let ends = [deadline, options.connectTimeout.map { began.advanced(by: .seconds($0)) }]
        guard let end = ends.compactMap(\.self).min() else { return try await body() }
        guard let session = try await race(until: end, body) else {
            throw CurlFailure(
                28,
                end == deadline
                    ? "Connection timed out after \(elapsed) milliseconds"
                    : "SSL connection timeout")
        }
        return session
    }

    private func verify(_ session: TLSSession, _ roots: [[UInt8]]) throws {
        do throws(CertificateVerifier.Failure) {
            try CertificateVerifier(roots: roots).verifyServer(
                chain: session.peerCertificateChain, hostname: url.host, now: call.simulation.now)
        } catch {
            // Unlike Go, curl accepts the common name if the certificate has no alternative names.
            if case .nameMismatch = error,
                let leaf = session.peerCertificateChain.first.flatMap(CertificateVerifier.subject),
                leaf.dnsNames.isEmpty, leaf.addresses.isEmpty,
                leaf.commonName.lowercased() == url.host.lowercased()
            {
                return
            }
            TypedWork.note(.distrust(error.opensslText))
            if case .nameMismatch = error { throw CurlFailure(60, "SSL: \(error.opensslText)") }
            throw CurlFailure(60, "SSL certificate problem: \(error.opensslText)")
        }
    }

    /// The paths of the CA bundle: on Debian and Alpine, and on CentOS.
    private static let bundles = [
        "/etc/ssl/certs/ca-certificates.crt", PublicAuthority.hostBundle,
    ]

    private func certificateAuthorities() async throws -> [[UInt8]] {
        if options.isInsecure { return [] }
        let environment = call.process.environment
        let variable = ["CURL_CA_BUNDLE", "SSL_CERT_FILE"].first { environment[$0] != nil }
        let named = options.caFile ?? variable.flatMap { environment[$0] }
        let path = named ?? Self.bundles.first(where: call.files.exists) ?? Self.bundles[0]
        guard let bytes = try? await call.process.readFileOrInput(path) else {
            if named == nil { return [] }
            throw CurlFailure(77, "error setting certificate file: \(path)")
        }
        if let variable, options.caFile == nil {
            TypedWork.noteRead(.variable(name: variable, value: path))
        }
        let roots = PEM.decode(text(bytes), type: "CERTIFICATE")
        if roots.isEmpty, named != nil {
            throw CurlFailure(77, "error setting certificate file: \(path)")
        }
        return roots
    }

    private func clientCertificate() async throws -> [[UInt8]] {
        guard let path = options.certificate else { return [] }
        guard let bytes = try? await call.process.readFileOrInput(path),
            case let chain = PEM.decode(text(bytes), type: "CERTIFICATE"), !chain.isEmpty
        else {
            throw CurlFailure(
                58,
                "could not load PEM client certificate from \(path), OpenSSL error "
                    + "error:80000002:system library::No such file or directory, "
                    + "(no key found, wrong pass phrase, or wrong file format?)")
        }
        var key = bytes
        if let path = options.key { key = (try? await call.process.readFileOrInput(path)) ?? [] }
        guard text(key).contains("PRIVATE KEY") else {
            throw CurlFailure(
                58, "unable to set private key file: '\(options.key ?? path)' type PEM")
        }
        return chain
    }

    private func noteSession(_ session: TLSSession) async throws {
        guard options.isVerbose, let leaf = session.peerCertificateChain.first,
            let subject = CertificateVerifier.subject(ofDER: leaf)
        else { return }
        try await note("* SSL connection using TLSv1.3 / TLS_AES_128_GCM_SHA256")
        try await note("* Server certificate:")
        try await note("*  subject: CN=\(subject.commonName)")
        for (name, instant) in [("start", subject.notBefore), ("expire", subject.notAfter)] {
            let date = TimeFormat.render(CivilTime(instant), "%b %e %H:%M:%S %Y GMT")
            try await note("*  \(name) date: \(date)")
        }
        try await note("*  issuer: CN=\(subject.issuerCommonName)")
        try await note(
            options.isInsecure
                ? "*  SSL certificate verify result: unable to get local issuer certificate (20), "
                    + "continuing anyway."
                : "*  SSL certificate verify ok.")
    }

    // MARK: - Request and response

    /// Whether the response is shown as HTTP/2.
    ///
    /// Differs: curl always uses HTTP/1.1, but over TLS it shows HTTP/2, which it would negotiate
    /// with real Kubernetes servers.
    var showsHTTP2: Bool { url.isSecure && !options.usesHTTP1 }

    /// Sends the request, and reads the status line and the headers of the response.
    func exchange(_ opened: OpenConnection, _ request: HTTPRequest) async throws -> HTTPResponse {
        let shown = showsHTTP2 ? "HTTP/2" : "HTTP/1.1"
        try await note("> \(request.method) \(request.target) \(shown)")
        for (name, value) in request.headers.fields { try await note("> \(name): \(value)") }
        try await note("> ")
        do throws(WriteError) { try await HTTP1.writeRequest(request, to: opened.connection) } catch
        {
            if error == .cancelled { throw CancellationError() }
            throw CurlFailure(55, "Send failure: Broken pipe")
        }
        let response = try await limited { () throws(HTTPError) in
            try await HTTP1.readResponseHead(from: opened.reader)
        }
        for line in headLines(response) { try await note("< \(line)") }
        return response
    }

    /// The status line and the headers as curl prints them, without line ends.
    func headLines(_ response: HTTPResponse) -> [String] {
        var lines = [
            showsHTTP2
                ? "HTTP/2 \(response.status) "
                : "\(response.version) \(response.status) \(response.reason)"
        ]
        for (name, value) in response.headers.fields
        where !(showsHTTP2 && ["transfer-encoding", "connection"].contains(name.lowercased())) {
            lines.append("\(showsHTTP2 ? name.lowercased() : name): \(value)")
        }
        return lines + [""]
    }

    /// Runs `body`, but no longer than `--max-time` allows.
    func limited<Value: Sendable>(
        received: Int = 0, _ body: @escaping @Sendable () async throws(HTTPError) -> Value
    ) async throws -> Value {
        guard let deadline else { return try await Self.worded(body) }
        guard let value = try await race(until: deadline, { try await Self.worded(body) }) else {
            throw CurlFailure(
                28,
                "Operation timed out after \(elapsed) milliseconds with \(received) bytes received")
        }
        return value
    }

    /// The result of `body`; nil if `body` has not finished by `end`.
    private func race<Value: Sendable>(
        until end: SimulatedInstant, _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value? {
        try await withThrowingTaskGroup(of: Value?.self) { group in
            group.addTask { try await body() }
            group.addTask { [simulation = call.simulation] in
                try await simulation.sleep(until: end)
                return nil
            }
            let first = try await group.next() ?? nil
            group.cancelAll()
            return first
        }
    }

    private static func worded<Value: Sendable>(
        _ body: @Sendable () async throws(HTTPError) -> Value
    ) async throws -> Value {
        do throws(HTTPError) { return try await body() } catch {
            switch error {
            case .cancelled: throw CancellationError()
            case .closed(let beforeFirstByte):
                throw beforeFirstByte
                    ? CurlFailure(52, "Empty reply from server")
                    : CurlFailure(18, "transfer closed with outstanding read data remaining")
            case .malformed: throw CurlFailure(1, "Received HTTP/0.9 when not allowed")
            case .tooLarge: throw CurlFailure(27, "Out of memory")
            }
        }
    }
}
