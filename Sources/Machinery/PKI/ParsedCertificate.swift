import FoundationEssentials
import Simulation
import SwiftASN1
import X509

/// A certificate, and what a `CertificateVerifier` needs to know of it.
///
/// The same few certificates are presented again and again, for example at each scrape. So each is parsed once,
/// and each signature is checked once.
final class ParsedCertificate: Hashable, Sendable {
    let certificate: Certificate
    let subject: CertificateVerifier.Subject
    let usages: ExtendedKeyUsage?
    let isSelfIssued: Bool
    /// How many authorities may lie between this one and a leaf; nil for any number.
    let intermediatesMax: Int?
    let nameConstraints: NameConstraints?
    private let encoding: Data

    private struct Signature: Hashable {
        let issuer: ParsedCertificate
        let signed: ParsedCertificate

        var isValid: Bool {
            let issuer = issuer.certificate
            let signed = signed.certificate
            guard issuer.subject == signed.issuer,
                case .isCertificateAuthority? = try? issuer.extensions.basicConstraints
            else { return false }
            return issuer.publicKey.isValidSignature(signed.signature, for: signed)
        }
    }

    private static let parsed = Memo<Data, ParsedCertificate?>(capacity: Defaults.certificatesKept)
    { ParsedCertificate($0) }
    private static let signatures = Memo<Signature, Bool>(capacity: Defaults.certificatesKept) {
        $0.isValid
    }

    /// Nil if `der` is not a certificate.
    static func read(_ der: [UInt8]) -> ParsedCertificate? {
        let encoding = Data(der)
        return der.count <= Defaults.keptCertificateBytes
            ? parsed[encoding] : ParsedCertificate(encoding)
    }

    private init?(_ encoding: Data) {
        guard let certificate = try? Certificate(derEncoded: Array(encoding)) else { return nil }
        self.certificate = certificate
        self.encoding = encoding
        subject = Self.subject(of: certificate)
        usages = try? certificate.extensions.extendedKeyUsage
        isSelfIssued = certificate.subject == certificate.issuer
        if case .isCertificateAuthority(let limit)? = try? certificate.extensions.basicConstraints {
            intermediatesMax = limit
        } else {
            intermediatesMax = nil
        }
        nameConstraints = try? certificate.extensions.nameConstraints
    }

    /// Whether this is an authority that signed `other`.
    func signs(_ other: ParsedCertificate) -> Bool {
        let signature = Signature(issuer: self, signed: other)
        return max(encoding.count, other.encoding.count) <= Defaults.keptCertificateBytes
            ? Self.signatures[signature] : signature.isValid
    }

    static func == (left: ParsedCertificate, right: ParsedCertificate) -> Bool {
        left === right || left.encoding == right.encoding
    }

    func hash(into hasher: inout Hasher) { hasher.combine(encoding) }

    private static func subject(of certificate: Certificate) -> CertificateVerifier.Subject {
        var subject = CertificateVerifier.Subject(
            commonName: commonName(certificate.subject), organizations: [], dnsNames: [],
            addresses: [], issuerCommonName: commonName(certificate.issuer),
            notBefore: SimulatedInstant(
                secondsSinceEpoch: Int64(certificate.notValidBefore.timeIntervalSince1970)),
            notAfter: SimulatedInstant(
                secondsSinceEpoch: Int64(certificate.notValidAfter.timeIntervalSince1970)))
        for part in certificate.subject {
            for attribute in part where attribute.type == .RDNAttributeType.organizationName {
                subject.organizations.append(attribute.value.description)
            }
        }
        guard let names = try? certificate.extensions.subjectAlternativeNames else {
            return subject
        }
        for name in names {
            switch name {
            case .dnsName(let text): subject.dnsNames.append(text)
            case .ipAddress(let octets):
                subject.addresses.append(octets.bytes.map(String.init).joined(separator: "."))
            default: break
            }
        }
        return subject
    }

    private static func commonName(_ name: DistinguishedName) -> String {
        for part in name {
            for attribute in part where attribute.type == .RDNAttributeType.commonName {
                return attribute.value.description
            }
        }
        return ""
    }
}
