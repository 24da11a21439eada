import Crypto
import FoundationEssentials
package import Simulation
import SwiftASN1
import X509

/// The holder of an Ed25519 key. An applicant can request a certificate or create a self-signed one.
package struct Applicant: Sendable {
    private let subject: DistinguishedName
    private let key: Certificate.PrivateKey
    private let names: [GeneralName]

    /// `subject` is written as for OpenSSL: `/O=dev/CN=alice`.
    package init(
        subject: String, privateKey: [UInt8], names: [String] = [], addresses: [String] = []
    ) throws {
        let attributes = try subject.split(separator: "/").map { part in
            let halves = part.split(separator: "=", maxSplits: 1).map(String.init)
            guard subject.hasPrefix("/"), halves.count == 2 else { throw Self.malformedSubject }
            return (halves[0], halves[1])
        }
        try self.init(
            attributes: attributes, privateKey: privateKey, names: names, addresses: addresses)
    }

    private static let malformedSubject = PKIError(
        "the subject must look like /CN=name/O=group, with CN, O, OU, C, ST or L")

    /// `attributes` are the parts of the subject, such as `("CN", "alice")`.
    package init(
        attributes: [(String, String)], privateKey: [UInt8], names: [String], addresses: [String]
    ) throws {
        typealias Types = ASN1ObjectIdentifier.RDNAttributeType
        let types: [String: ASN1ObjectIdentifier] = [
            "CN": Types.commonName, "O": Types.organizationName, "OU": Types.organizationalUnitName,
            "C": Types.countryName, "ST": Types.stateOrProvinceName, "L": Types.localityName,
        ]
        subject = try DistinguishedName(
            attributes.map { name, text in
                guard let type = types[name] else { throw Self.malformedSubject }
                return RelativeDistinguishedName.Attribute(type: type, utf8String: text)
            })
        key = Certificate.PrivateKey(
            try Curve25519.Signing.PrivateKey(rawRepresentation: privateKey))
        self.names = CertificateAuthority.generalNames(names, addresses)
    }

    /// A certificate signing request, as PEM text.
    package func request() throws -> String {
        let extensions = try Certificate.Extensions { SubjectAlternativeNames(names) }
        return try CertificateSigningRequest(
            version: .v1, subject: subject, privateKey: key,
            attributes: .init(
                names.isEmpty ? [] : [try .init(ExtensionRequest(extensions: extensions))]),
            signatureAlgorithm: .ed25519
        ).serializeAsPEM().pemString + "\n"
    }

    /// A self-signed certificate, as DER.
    package func certificate(from now: SimulatedInstant, lifetime: Duration) throws -> [UInt8] {
        try Certificate(
            version: .v3, serialNumber: .init(now.nanosecondsSinceEpoch), publicKey: key.publicKey,
            notValidBefore: Date(now).addingTimeInterval(-1),
            notValidAfter: Date(now).addingTimeInterval(lifetime.inSeconds),
            issuer: subject, subject: subject, signatureAlgorithm: .ed25519,
            extensions: try Certificate.Extensions {
                Critical(BasicConstraints.isCertificateAuthority(maxPathLength: nil))
                if !names.isEmpty { SubjectAlternativeNames(names) }
            }, issuerPrivateKey: key
        ).derBytes()
    }
}
