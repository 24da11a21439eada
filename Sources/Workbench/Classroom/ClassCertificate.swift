import Foundation
import PKI
import Simulation

/// The self-signed certificate for one address. A browser warns only until its user has accepted the certificate.
struct ClassCertificate: Codable, Equatable, Sendable {
    let der: Data
    let privateKeyPEM: String
    /// When the certificate was created, in seconds since 1970.
    let made: Int64

    init(address: String, now: Date) throws {
        made = Int64(now.timeIntervalSince1970)
        let identity = try Identity.forBrowsers(
            at: address, now: SimulatedInstant(nanosecondsSinceEpoch: made * 1_000_000_000))
        der = Data(identity.chain[0])
        privateKeyPEM = identity.privateKeyPEM
    }

    /// Whether the certificate is valid at `now` and stays valid for at least `Defaults.certificateMargin`.
    func lasts(from now: Date) -> Bool {
        let age = now.timeIntervalSince1970 - Double(made)
        let lifetime = (PKI.Defaults.leafLifetime - Defaults.certificateMargin).components.seconds
        return (0..<Double(lifetime)).contains(age)
    }
}

extension ClassRecord {
    /// Returns the saved certificate for `address`. Creates a new one if the saved one is missing or expires soon.
    mutating func certificate(for address: String, now: Date) throws -> ClassCertificate {
        if let kept = certificates[address], kept.lasts(from: now) { return kept }
        let new = try ClassCertificate(address: address, now: now)
        certificates[address] = new
        return new
    }
}
