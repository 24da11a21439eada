import Machine
import PKI
import PodNetwork
import Simulation
import Userland

/// Signing a request with an authority's key, and verifying a file's or a server's certificate.
///
/// Differs: `openssl s_client` closes the connection after the handshake.
extension OpenSSLProgram {
    func readRequest(_ arguments: Arguments, _ call: Call) async throws -> (
        request: CertificateRequest, subject: String
    ) {
        let text = try await call.text(of: arguments["in"] ?? "-")
        guard let request = CertificateRequest(pem: text),
            let facts = PEM.decode(text, type: "CERTIFICATE REQUEST").first.flatMap(
                CertificateFacts.init(request:))
        else { throw AppletFailure("Unable to load X509 request") }
        return (request, facts.subject)
    }

    func sign(_ arguments: Arguments, _ call: Call) async throws {
        let ((request, subject), lifetime) = try await (
            readRequest(arguments, call), lifetime(arguments)
        )
        guard let path = arguments["CA"],
            let certificate = PEM.decode(try await call.text(of: path), type: "CERTIFICATE").first,
            let key = PEM.ed25519PrivateKey(try await call.text(of: arguments["CAkey"] ?? path))
        else { throw AppletFailure("name a certificate with -CA and its Ed25519 key with -CAkey") }
        let signed: [UInt8]
        do {
            signed = try CertificateAuthority(
                certificate: certificate, key: key, simulation: call.simulation
            ).sign(request, usages: ["client auth", "server auth"], lifetime: lifetime)
        } catch { throw AppletFailure("\(error)") }
        _ = try await call.fail(
            "Certificate request self-signature ok\nsubject="
                + subject)
        try await write(PEM.encode(signed, as: "CERTIFICATE"), to: arguments["out"], call)
    }

    /// Trusts the authorities in `-CAfile`, or else those of the system.
    private func verifier(_ arguments: Arguments, _ call: Call) -> CertificateVerifier {
        let bundles =
            arguments["CAfile"].map { [call.process.resolve($0)] } ?? [
                PublicAuthority.hostBundle, "/etc/ssl/certs/ca-certificates.crt",
            ]
        return CertificateVerifier(
            roots: PEM.decode(bundles.compactMap(call.files.text).joined(), type: "CERTIFICATE"))
    }

    /// Checks a certificate's issuer and dates. The exit code is 2 if it is not accepted.
    func verify(_ arguments: Arguments, _ call: Call) async throws -> Int32 {
        // Read the file only to throw an error if it is missing.
        if let path = arguments["CAfile"] { _ = try await call.content(path) }
        let name = arguments[""] ?? "stdin"
        let chain = PEM.decode(try await call.text(of: arguments[""] ?? "-"), type: "CERTIFICATE")
        do throws(CertificateVerifier.Failure) {
            _ = try verifier(arguments, call).verifyClient(
                chain: Array(chain.prefix(1)), now: call.simulation.now)
        } catch {
            // The verifier checks the purpose last, and `openssl verify` accepts any purpose.
            if error != .wrongPurpose {
                return try await call.fail(
                    "\(error.opensslText)\nerror \(name): verification failed", status: 2)
            }
        }
        return try await call.succeed("\(name): OK")
    }

    func connect(_ arguments: Arguments, _ call: Call) async throws {
        guard let (host, text) = (arguments["connect"] ?? arguments[""])?.halves(at: ":"),
            let port = UInt16(text)
        else { throw AppletFailure("name the server with -connect HOST:PORT") }
        let connection: Connection
        do {
            connection = try await WebClient(process: call.process).connect(host, Int(port))
        } catch let failure as WebClient.Failure { throw AppletFailure(failure.text) }
        defer { connection.close() }
        let server = arguments["servername"] ?? host
        guard
            let chain = try? await connection.startTLS(TLSClientOptions(serverName: server))
                .peerCertificateChain,
            let subject = chain.first.flatMap(CertificateVerifier.subject)
        else {
            throw AppletFailure("no peer certificate available: the server does not speak TLS")
        }
        var verdict = "Verification: OK"
        do {
            try verifier(arguments, call).verifyServer(
                chain: chain, hostname: subject.dnsNames.first ?? server, now: call.simulation.now)
        } catch { verdict = "Verification error: " + error.opensslText }
        let facts = chain.first.flatMap(CertificateFacts.init(certificate:))
        let shown = chain.prefix(arguments["showcerts"] == nil ? 1 : .max).map {
            PEM.encode($0, as: "CERTIFICATE")
        }.joined()
        try await call.print([
            "CONNECTED(00000003)", "---", "Server certificate",
            shown + "subject=" + (facts?.subject ?? ""), "issuer=" + (facts?.issuer ?? ""), "---",
            verdict, "DONE",
        ])
    }
}
