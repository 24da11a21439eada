import PKI
import Simulation

/// Verifies the API server's certificate for clients in the cluster. Successful results are cached,
/// because every kubectl command verifies the same certificate.
final class ServerTrust: Sendable {
    private struct Question: Hashable {
        var chain: [[UInt8]]
        var authorities: [UInt8]
        var hostname: String
    }
    private let simulation: Simulation
    private let acceptedUntil: Confined<[Question: SimulatedInstant]>

    init(_ simulation: Simulation) {
        self.simulation = simulation
        acceptedUntil = Confined(simulation, [:])
    }

    /// Go's message if the server's `chain` is refused. `authorities` is PEM text.
    func problem(with chain: [[UInt8]], hostname: String, authorities: [UInt8]) -> String? {
        let question = Question(chain: chain, authorities: authorities, hostname: hostname)
        let now = simulation.now
        if let end = acceptedUntil.value[question], now < end {
            Routine.pass?.holds(until: end)
            return nil
        }
        if acceptedUntil.value.count >= 16 { acceptedUntil.value = [:] }
        let roots = PEM.decode(String(decoding: authorities, as: UTF8.self), type: "CERTIFICATE")
        do {
            acceptedUntil.value[question] = try CertificateVerifier(roots: roots).verifyServer(
                chain: chain, hostname: hostname, now: now)
            return nil
        } catch {
            guard error == .expired,
                let end = CertificateVerifier.subject(ofDER: chain[0])?.notAfter,
                end < now
            else { return error.goText }
            return error.goText
                + ": current time \(CivilTime(now).rfc3339) is after \(CivilTime(end).rfc3339)"
        }
    }
}
