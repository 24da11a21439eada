import Crypto
import FoundationEssentials
package import Simulation
import X509

extension Identity {
    /// A self-signed certificate for a real network. It is valid for a year, and its key is independent of the seed.
    package static func forBrowsers(at address: String, now: SimulatedInstant) throws -> Identity {
        let key = P256.Signing.PrivateKey()
        let signer = Certificate.PrivateKey(key)
        let name = try DistinguishedName { CommonName("Kubarium class") }
        let certificate = try Certificate(
            version: .v3, serialNumber: .init(), publicKey: signer.publicKey,
            notValidBefore: Date(now.advanced(by: .hours(-24))),
            notValidAfter: Date(now.advanced(by: Defaults.leafLifetime)),
            issuer: name, subject: name, signatureAlgorithm: .ecdsaWithSHA256,
            extensions: Certificate.Extensions {
                try ExtendedKeyUsage([.serverAuth])
                SubjectAlternativeNames(CertificateAuthority.generalNames(["localhost"], [address]))
            }, issuerPrivateKey: signer)
        return Identity(chain: [try certificate.derBytes()], key: key)
    }
}
