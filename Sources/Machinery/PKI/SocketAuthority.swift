import Crypto
import FoundationEssentials
package import Simulation
import SwiftASN1
import X509

/// The certificate authority for real sockets: ECDSA on P-256, which every TLS client supports.
///
/// The cluster's own authority signs with Ed25519, so that a seed gives the same bytes. But browsers, gRPC's C core,
/// .NET and older Java cannot verify Ed25519 signatures. Both authorities certify the same key:
/// ```
///   cluster's authority (Ed25519) ──▶ bridge ─┐
///                                             ├─ one name, one P-256 key ──▶ server, administrator
///   itself ─────────────────────▶ certificate ┘
/// ```
/// Most clients trust `certificate`. A client with the cluster's own `ca.crt` builds a chain
/// through `bridge`, which the server also sends. The API server verifies client certificates in
/// the same way.
///
/// The keys of both authorities derive from the same source, so a kubeconfig stays valid when a stored cluster
/// restarts. Signatures and serial numbers can be random, because neither labs nor the cluster print them.
package final class SocketAuthority: Sendable {
    /// The self-signed certificate, as DER.
    package let certificate: [UInt8]
    /// A certificate (DER) for this authority's name and key, signed by the cluster's own authority.
    package let bridge: [UInt8]
    private let privateKey: Certificate.PrivateKey
    private let name: DistinguishedName
    private let validity: Validity
    private let random: RandomStream
    private static let organization = "Kubarium"

    /// Validity periods that cover both the cluster's clock and the clients' clocks.
    private struct Validity {
        var authorityStart: Date
        var authorityEnd: Date
        var leafStart: Date
        var leafEnd: Date
    }

    /// Creates the companion of `authority`; `clientsNow` is the time on the clients' clock.
    package init(
        beside authority: CertificateAuthority, clientsNow: SimulatedInstant
    ) throws(PKIError) {
        let birth = authority.birth.now
        let now = authority.simulation.now
        let oldest = min(now, clientsNow)
        let newest = max(now, clientsNow)
        validity = Validity(
            authorityStart: Date(min(birth, oldest)).addingTimeInterval(-300),
            authorityEnd: Date(CertificateAuthority.end(bornAt: birth, now: newest)),
            leafStart: Date(oldest).addingTimeInterval(-300),
            leafEnd: Date(newest.advanced(by: Defaults.leafLifetime)))
        let stream = "pki \(authority.commonName) on sockets"
        random = authority.simulation.secretRandom(stream)
        do {
            let raw =
                authority.secret?.key(stream) ?? authority.birth.secretRandom(stream).bytes(32)
            let key = Certificate.PrivateKey(try P256.Signing.PrivateKey(rawRepresentation: raw))
            privateKey = key
            let name = try DistinguishedName {
                OrganizationName(SocketAuthority.organization)
                CommonName(authority.commonName)
            }
            self.name = name
            let validity = validity
            func certificate(
                _ issuer: DistinguishedName, _ signer: Certificate.PrivateKey,
                _ algorithm: Certificate.SignatureAlgorithm
            ) throws -> [UInt8] {
                try Certificate(
                    version: .v3, serialNumber: Certificate.SerialNumber(),
                    publicKey: key.publicKey, notValidBefore: validity.authorityStart,
                    notValidAfter: validity.authorityEnd, issuer: issuer, subject: name,
                    signatureAlgorithm: algorithm,
                    extensions: try Certificate.Extensions {
                        Critical(BasicConstraints.isCertificateAuthority(maxPathLength: nil))
                        Critical(KeyUsage(digitalSignature: true, keyCertSign: true, cRLSign: true))
                        SubjectKeyIdentifier(hash: key.publicKey)
                        AuthorityKeyIdentifier(
                            keyIdentifier: SubjectKeyIdentifier(hash: signer.publicKey)
                                .keyIdentifier)
                    },
                    issuerPrivateKey: signer
                ).derBytes()
            }
            self.certificate = try certificate(name, key, .ecdsaWithSHA256)
            bridge = try certificate(authority.issuer, authority.privateKey, .ed25519)
        } catch { throw PKIError("cannot make the authority of real sockets: \(error)") }
    }

    package var certificatePEM: String { PEM.encode(certificate, as: "CERTIFICATE") }

    /// Signs a certificate for a new key. A server's chain also includes `bridge`.
    package func issue(
        commonName: String, organizations: [String] = [], names: [String] = [],
        addresses: [String] = [], for purpose: CertificateAuthority.Purpose
    ) throws(PKIError) -> Identity {
        do {
            let key = try P256.Signing.PrivateKey(rawRepresentation: random.bytes(32))
            let alternatives = CertificateAuthority.generalNames(names, addresses)
            let leaf = try Certificate(
                version: .v3, serialNumber: Certificate.SerialNumber(),
                publicKey: Certificate.PrivateKey(key).publicKey,
                notValidBefore: validity.leafStart, notValidAfter: validity.leafEnd,
                issuer: name,
                subject: try DistinguishedName {
                    for organization in organizations { OrganizationName(organization) }
                    CommonName(commonName)
                },
                signatureAlgorithm: .ecdsaWithSHA256,
                extensions: try Certificate.Extensions {
                    Critical(BasicConstraints.notCertificateAuthority)
                    // RFC 8813: an elliptic-curve key must not have the usage keyEncipherment.
                    Critical(KeyUsage(digitalSignature: true))
                    try ExtendedKeyUsage(purpose.usages)
                    AuthorityKeyIdentifier(
                        keyIdentifier: SubjectKeyIdentifier(hash: privateKey.publicKey)
                            .keyIdentifier)
                    if !alternatives.isEmpty { SubjectAlternativeNames(alternatives) }
                },
                issuerPrivateKey: privateKey
            ).derBytes()
            let isServer = purpose.usages.contains(.serverAuth)
            return Identity(chain: isServer ? [leaf, bridge] : [leaf], key: key)
        } catch { throw PKIError("cannot issue a certificate for \(commonName): \(error)") }
    }

    // MARK: - Certificates in a kubeconfig

    /// Whether the authority `certificate` (DER) was made by Kubarium, for its sockets or for a simulated
    /// cluster.
    package static func isOwn(_ certificate: [UInt8]) -> Bool {
        guard let found = try? Certificate(derEncoded: certificate),
            let subject = CertificateVerifier.subject(ofDER: certificate)
        else { return false }
        if subject.organizations.contains(organization) { return true }
        return subject.commonName == "kubernetes" && found.signatureAlgorithm == .ed25519
    }
}
