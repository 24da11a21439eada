import Crypto
import Encoding
import FoundationEssentials
package import Simulation
import SwiftASN1
import X509

/// The credentials of a component or user: a certificate and its private key.
package struct Identity: Sendable {
    /// The certificates as DER, leaf first. The chain does not include the authority's own certificate.
    package var chain: [[UInt8]]
    /// The 32 bytes of the Ed25519 or P-256 private key.
    package var privateKey: [UInt8]
    /// The 65 bytes of the public key, uncompressed; nil for Ed25519.
    private let p256PublicKey: [UInt8]?

    package init(chain: [[UInt8]], privateKey: [UInt8]) {
        self.chain = chain
        self.privateKey = privateKey
        p256PublicKey = nil
    }

    init(chain: [[UInt8]], key: P256.Signing.PrivateKey) {
        self.chain = chain
        privateKey = Array(key.rawRepresentation)
        p256PublicKey = Array(key.publicKey.x963Representation)
    }

    /// The leaf certificate as PEM text.
    package var certificatePEM: String {
        chain.map { PEM.encode($0, as: "CERTIFICATE") }.joined()
    }

    /// The private key as PEM text. Ed25519 keys use PKCS #8. P-256 keys use the header `EC PRIVATE KEY`, because some
    /// clients treat any other header as RSA.
    package var privateKeyPEM: String {
        if let p256PublicKey {
            // RFC 5915: version 1, the key, the curve 1.2.840.10045.3.1.7, the public key.
            let head: [UInt8] = [0x30, 0x77, 0x02, 0x01, 0x01, 0x04, 0x20]
            let curve: [UInt8] = [
                0xa0, 0x0a, 0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07,
            ]
            let publicHead: [UInt8] = [0xa1, 0x44, 0x03, 0x42, 0x00]
            return PEM.encode(
                head + privateKey + curve + publicHead + p256PublicKey, as: "EC PRIVATE KEY")
        }
        // RFC 8410: version 0, algorithm 1.3.101.112, an octet string within an octet string.
        let prefix: [UInt8] = [
            0x30, 0x2e, 0x02, 0x01, 0x00, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x04, 0x22,
            0x04, 0x20,
        ]
        return PEM.encode(prefix + privateKey, as: "PRIVATE KEY")
    }
}

/// A certificate authority whose key is derived from the cluster's seed, or from its `ClusterSecret`.
///
/// All keys are Ed25519 keys, whose signatures depend only on the key and the message, so one seed gives the same
/// `ca.crt` on every machine. RSA and ECDSA draw random numbers of their own.
///
/// A cluster that is kept on disk has the same authority across restarts. At each start (a "life")
/// it issues new certificates for its components, valid for a year:
/// ```
///   authority   ├──────────── ten years, or more if a leaf needs them ────────────┤
///   leaves      ├─ first life ─┤        ├─ second life ─┤
/// ```
///
/// Differs: the cluster's certificates and tokens use Ed25519 keys and are shorter; kubeadm makes
/// RSA-2048 keys.
package final class CertificateAuthority: Sendable {
    package let commonName: String
    /// The self-signed certificate, as DER.
    package let certificate: [UInt8]
    /// The content of `ca.key`.
    package let privateKeyPEM: String
    let privateKey: Certificate.PrivateKey
    let issuer: DistinguishedName
    /// The simulation in which the authority was created.
    let birth: Simulation
    /// Nil if the authority's key was drawn from `birth`.
    let secret: ClusterSecret?
    private let random: RandomStream
    let simulation: Simulation

    /// An authority called `commonName` (`kubernetes`, `etcd-ca`), valid for ten years.
    ///
    /// After a restart, `birth` is the simulation of the cluster's first start. The authority's key
    /// is derived from `secret`, or else from `birth`. The leaves' keys and dates come from `simulation`.
    package init(
        commonName: String, simulation: Simulation, birth: Simulation? = nil,
        secret: ClusterSecret? = nil
    ) throws(PKIError) {
        self.commonName = commonName
        self.simulation = simulation
        let birth = birth ?? simulation
        let name = "pki \(commonName)"
        self.birth = birth
        self.secret = secret
        random = simulation.secretRandom(name)
        do {
            let raw = secret?.key(name) ?? birth.secretRandom(name).bytes(32)
            let key = Certificate.PrivateKey(
                try Curve25519.Signing.PrivateKey(rawRepresentation: raw))
            privateKeyPEM = Identity(chain: [], privateKey: raw).privateKeyPEM
            privateKey = key
            let name = try DistinguishedName { CommonName(commonName) }
            issuer = name
            let certificate = try Certificate(
                version: .v3, serialNumber: Certificate.SerialNumber(0),
                publicKey: key.publicKey,
                notValidBefore: Date(birth.now).addingTimeInterval(-Defaults.backdating.inSeconds),
                notValidAfter: Date(
                    CertificateAuthority.end(bornAt: birth.now, now: simulation.now)),
                issuer: name, subject: name, signatureAlgorithm: .ed25519,
                extensions: try Certificate.Extensions {
                    Critical(
                        KeyUsage(digitalSignature: true, keyEncipherment: true, keyCertSign: true))
                    Critical(BasicConstraints.isCertificateAuthority(maxPathLength: nil))
                    SubjectKeyIdentifier(hash: key.publicKey)
                    SubjectAlternativeNames([.dnsName(commonName)])
                },
                issuerPrivateKey: privateKey)
            self.certificate = try certificate.derBytes()
        } catch { throw PKIError("cannot make the authority \(commonName): \(error)") }
    }

    /// Creates an authority from an existing certificate (DER) and its Ed25519 key.
    package init(certificate: [UInt8], key: [UInt8], simulation: Simulation) throws {
        let parsed = try Certificate(derEncoded: certificate)
        privateKey = Certificate.PrivateKey(
            try Curve25519.Signing.PrivateKey(rawRepresentation: key))
        guard parsed.publicKey == privateKey.publicKey else {
            throw PKIError("CA certificate and CA private key do not match")
        }
        self.certificate = certificate
        issuer = parsed.subject
        commonName = CertificateVerifier.subject(ofDER: certificate)?.commonName ?? ""
        self.simulation = simulation
        birth = simulation
        secret = nil
        random = simulation.secretRandom("openssl")
        privateKeyPEM = Identity(chain: [], privateKey: key).privateKeyPEM
    }

    /// A signer that self-signs `request` with the key in `keyPEM`. The signer has no certificate yet.
    package init(selfSigning request: CertificateRequest, keyPEM: String, simulation: Simulation)
        throws
    {
        privateKey = Certificate.PrivateKey(
            try Curve25519.Signing.PrivateKey(
                rawRepresentation: PEM.ed25519PrivateKey(keyPEM) ?? []))
        certificate = []
        issuer = request.request.subject
        commonName = request.commonName
        self.simulation = simulation
        birth = simulation
        secret = nil
        random = simulation.secretRandom("openssl")
        privateKeyPEM = keyPEM
    }

    /// When an authority expires. If a new leaf would outlive the authority, the expiry is extended by ten years and
    /// the key is kept. Until that happens, every start of the cluster has the same CA certificate.
    static func end(bornAt birth: SimulatedInstant, now: SimulatedInstant) -> SimulatedInstant {
        var end = birth.advanced(by: Defaults.authorityLifetime)
        while end < now.advanced(by: Defaults.leafLifetime) {
            end = end.advanced(by: Defaults.authorityLifetime)
        }
        return end
    }

    package var certificatePEM: String { PEM.encode(certificate, as: "CERTIFICATE") }

    /// What a certificate may be used for.
    package enum Purpose: Sendable { case server, client, serverAndClient }

    /// Signs a certificate for a new key. `names` are DNS names, `addresses` dotted quads.
    package func issue(
        commonName: String, organizations: [String] = [], names: [String] = [],
        addresses: [String] = [], for purpose: Purpose, lifetime: Duration = Defaults.leafLifetime
    ) throws(PKIError) -> Identity {
        let raw = random.bytes(32)
        do {
            let key = Certificate.PrivateKey(
                try Curve25519.Signing.PrivateKey(rawRepresentation: raw))
            let subject = try DistinguishedName {
                for organization in organizations { OrganizationName(organization) }
                CommonName(commonName)
            }
            let alternatives = Self.generalNames(names, addresses)
            let certificate = try sign(
                subject: subject, key: key.publicKey, names: alternatives,
                usage: KeyUsage(digitalSignature: true, keyEncipherment: true),
                extended: purpose.usages, lifetime: lifetime)
            return Identity(chain: [certificate], privateKey: raw)
        } catch { throw PKIError("cannot issue a certificate for \(commonName): \(error)") }
    }

    /// A certificate (DER) for somebody's public key.
    func sign(
        subject: DistinguishedName, key: Certificate.PublicKey, names: [GeneralName],
        usage: KeyUsage, extended: [ExtendedKeyUsage.Usage], lifetime: Duration,
        backdating: Duration = Defaults.backdating
    ) throws(PKIError) -> [UInt8] {
        let now = Date(simulation.now)
        do {
            return try Certificate(
                version: .v3, serialNumber: Certificate.SerialNumber(bytes: serial()),
                publicKey: key, notValidBefore: now.addingTimeInterval(-backdating.inSeconds),
                notValidAfter: now.addingTimeInterval(lifetime.inSeconds), issuer: issuer,
                subject: subject, signatureAlgorithm: .ed25519,
                extensions: try Certificate.Extensions {
                    if usage != KeyUsage() { Critical(usage) }
                    if !extended.isEmpty { try ExtendedKeyUsage(extended) }
                    Critical(
                        usage.keyCertSign
                            ? BasicConstraints.isCertificateAuthority(maxPathLength: nil)
                            : .notCertificateAuthority)
                    // Python 3.13 and later refuse a certificate without this extension.
                    AuthorityKeyIdentifier(
                        keyIdentifier: SubjectKeyIdentifier(hash: privateKey.publicKey)
                            .keyIdentifier)
                    if !names.isEmpty { SubjectAlternativeNames(names) }
                },
                issuerPrivateKey: privateKey
            ).derBytes()
        } catch { throw PKIError("cannot sign a certificate: \(error)") }
    }

    /// Whether this authority signed `certificate` (DER). The validity period is not checked.
    package func hasSigned(_ certificate: [UInt8]) -> Bool {
        guard let parsed = try? Certificate(derEncoded: certificate) else { return false }
        return privateKey.publicKey.isValidSignature(parsed.signature, for: parsed)
    }

    /// Signs a copy of another authority's `certificate` (DER), for the Ed25519 key `key`.
    ///
    /// The copy has the same subject, dates, names and usages.
    package func reissue(_ certificate: [UInt8], for key: [UInt8]) throws(PKIError) -> [UInt8] {
        do {
            let old = try Certificate(derEncoded: certificate)
            let holder = try Curve25519.Signing.PrivateKey(rawRepresentation: key)
            var extensions = old.extensions
            extensions[oid: .X509ExtensionID.authorityKeyIdentifier] = try Certificate.Extension(
                AuthorityKeyIdentifier(
                    keyIdentifier: SubjectKeyIdentifier(hash: privateKey.publicKey).keyIdentifier),
                critical: false)
            return try Certificate(
                version: .v3, serialNumber: Certificate.SerialNumber(bytes: serial()),
                publicKey: Certificate.PublicKey(holder.publicKey),
                notValidBefore: old.notValidBefore, notValidAfter: old.notValidAfter,
                issuer: issuer, subject: old.subject, signatureAlgorithm: .ed25519,
                extensions: extensions, issuerPrivateKey: privateKey
            ).derBytes()
        } catch { throw PKIError("cannot sign a certificate: \(error)") }
    }

    /// A random serial number: positive, and at most 63 bits long.
    private func serial() -> [UInt8] {
        var bytes = random.bytes(8)
        bytes[0] = bytes[0] & 0x7f | 0x40
        return bytes
    }

    /// Converts DNS names and IPv4 addresses to a certificate's general names.
    static func generalNames(_ names: [String], _ addresses: [String]) -> [GeneralName] {
        names.map { .dnsName($0) }
            + addresses.compactMap { address in
                guard let octets = IPv4Address(address)?.bytes else { return nil }
                return .ipAddress(ASN1OctetString(contentBytes: octets[...]))
            }
    }
}

extension CertificateAuthority.Purpose {
    var usages: [ExtendedKeyUsage.Usage] {
        switch self {
        case .server: [.serverAuth]
        case .client: [.clientAuth]
        case .serverAndClient: [.serverAuth, .clientAuth]
        }
    }
}

/// A failed operation on keys or certificates; the text says what failed and why.
package struct PKIError: Error, Sendable, CustomStringConvertible {
    package var description: String

    package init(_ description: String) { self.description = description }
}

extension Certificate {
    func derBytes() throws -> [UInt8] {
        var serializer = DER.Serializer()
        try serializer.serialize(self)
        return serializer.serializedBytes
    }
}

extension Date {
    init(_ instant: SimulatedInstant) {
        self.init(timeIntervalSince1970: Double(instant.nanosecondsSinceEpoch) / 1e9)
    }
}
