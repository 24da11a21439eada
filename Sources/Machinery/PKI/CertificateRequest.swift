import Crypto
import Encoding
import FoundationEssentials
import Simulation
import SwiftASN1
import X509

/// A certificate signing request (PKCS #10): a name, a public key, and proof that the requester has
/// the private key.
package struct CertificateRequest: Sendable {
    package let commonName: String
    package let organizations: [String]
    package let dnsNames: [String]
    /// Dotted quads.
    package let addresses: [String]
    let request: CertificateSigningRequest

    /// The whole subject, for comparing it with another subject.
    package var subject: String { request.subject.description }

    /// Parses base64 of PEM text, as `spec.request` of a CertificateSigningRequest holds it; nil if
    /// the request is malformed or not signed with its own key.
    package init?(base64: String) {
        guard let bytes = Base64.decode(base64),
            let text = String(validating: bytes, as: UTF8.self)
        else { return nil }
        self.init(pem: text)
    }

    /// Parses PEM text; nil if the request is malformed or not signed with its own key.
    package init?(pem: String) {
        guard let der = PEM.decode(pem, type: "CERTIFICATE REQUEST").first,
            let request = try? CertificateSigningRequest(derEncoded: der),
            request.publicKey.isValidSignature(request.signature, for: request)
        else { return nil }
        self.request = request
        var name = ""
        var organizations = [String]()
        for part in request.subject {
            for attribute in part {
                let text = attribute.value.description
                if attribute.type == .RDNAttributeType.commonName { name = text }
                if attribute.type == .RDNAttributeType.organizationName {
                    organizations.append(text)
                }
            }
        }
        commonName = name
        self.organizations = organizations
        let extensions = try? request.attributes.extensionRequest?.extensions
        let names = try? extensions?.subjectAlternativeNames
        var dnsNames = [String]()
        var addresses = [String]()
        for name in names ?? SubjectAlternativeNames([]) {
            switch name {
            case .dnsName(let text): dnsNames.append(text)
            case .ipAddress(let octets):
                addresses.append(octets.bytes.map(String.init).joined(separator: "."))
            default: break
            }
        }
        self.dnsNames = dnsNames
        self.addresses = addresses
    }
}

extension CertificateAuthority {
    /// Issues a certificate (DER) for the request's name and key, valid for `lifetime`.
    ///
    /// `usages` are those of `spec.usages`: `client auth`, `server auth`, `digital signature`, ...
    package func sign(
        _ wish: CertificateRequest, usages: [String], lifetime: Duration, isAuthority: Bool = false,
        backdating: Duration = Defaults.backdating
    ) throws(PKIError) -> [UInt8] {
        try sign(
            subject: wish.request.subject, key: wish.request.publicKey,
            names: Self.generalNames(wish.dnsNames, wish.addresses),
            usage: KeyUsage(
                digitalSignature: usages.contains("digital signature"),
                keyEncipherment: usages.contains("key encipherment"), keyCertSign: isAuthority),
            extended: (usages.contains("server auth") ? [.serverAuth] : [])
                + (usages.contains("client auth") ? [.clientAuth] : []),
            lifetime: lifetime, backdating: backdating)
    }
}
