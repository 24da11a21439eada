import APIServer
import PKI
import PodNetwork
import Simulation

extension Connection {
    /// Performs a TLS handshake. The server's certificate must be for `serverName` and signed by one of
    /// `authorities` (PEM text). `identity` is the client's certificate chain, if it has one.
    ///
    /// - Throws: Go's error message.
    func startTLS(
        with serverName: String, of authorities: String, identity: [[UInt8]] = [],
        now: SimulatedInstant
    ) async throws(WebhookFailure) {
        let session: TLSSession
        do {
            session = try await startTLS(
                TLSClientOptions(serverName: serverName, certificateChain: identity))
        } catch {
            throw WebhookFailure(
                error == .notTLS
                    ? "http: server gave HTTP response to HTTPS client" : "tls: \(error)")
        }
        let roots = PEM.decode(authorities, type: "CERTIFICATE")
        do {
            try CertificateVerifier(roots: roots).verifyServer(
                chain: session.peerCertificateChain, hostname: serverName, now: now)
        } catch {
            throw WebhookFailure(error.goText)
        }
    }
}
