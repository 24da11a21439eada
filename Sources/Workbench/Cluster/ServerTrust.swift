import PKI
import Simulation

/// Verifies the API server's certificate for clients in the cluster, and remembers what passed:
/// every kubectl command asks the same question.
final class ServerTrust: Sendable {
    private struct Question: Hashable {
        var authorities: String
        var hostname: String
    }
    private let simulation: Simulation
    private let chain: [[UInt8]]
    private let acceptedUntil: Confined<[Question: SimulatedInstant]>

    /// `chain` is what the server presents.
    init(_ simulation: Simulation, chain: [[UInt8]]) {
        (self.simulation, self.chain) = (simulation, chain)
        acceptedUntil = Confined(simulation, [:])
    }

    /// `authorities` is the PEM text of the certificates that the client trusts.
    func verify(hostname: String, authorities: String) throws(CertificateVerifier.Failure) {
        let question = Question(authorities: authorities, hostname: hostname)
        if let end = acceptedUntil.value[question], simulation.now < end { return }
        if acceptedUntil.value.count >= 16 { acceptedUntil.value = [:] }
        let verifier = CertificateVerifier(roots: PEM.decode(authorities, type: "CERTIFICATE"))
        acceptedUntil.value[question] = try verifier.verifyServer(
            chain: chain, hostname: hostname, now: simulation.now)
    }
}
