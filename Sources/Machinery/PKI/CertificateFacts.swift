import SwiftASN1
import X509

/// The details of a certificate or a request that `openssl` displays. TLS does not need these details.
package struct CertificateFacts: Sendable {
    /// The subject, in the certificate's order: `CN = alice, O = dev`.
    package let subject: String
    package private(set) var issuer = ""
    package private(set) var serialNumber: [UInt8] = []
    /// Whether the certificate is a CA; nil if it has no basic constraints.
    package private(set) var isAuthority: Bool?

    /// Nil if `der` is not a certificate.
    package init?(certificate der: [UInt8]) {
        guard let certificate = try? Certificate(derEncoded: der) else { return nil }
        subject = Self.text(certificate.subject)
        issuer = Self.text(certificate.issuer)
        serialNumber = Array(certificate.serialNumber.bytes)
        isAuthority = (try? certificate.extensions.basicConstraints).map {
            $0 != .notCertificateAuthority
        }
    }

    /// Nil if `der` is not a certificate signing request.
    package init?(request der: [UInt8]) {
        guard let request = try? CertificateSigningRequest(derEncoded: der) else { return nil }
        subject = Self.text(request.subject)
    }

    private static func text(_ name: DistinguishedName) -> String {
        name.flatMap { $0 }.map { attribute in
            "\(attribute.description.prefix { $0 != "=" }) = \(String(attribute.value) ?? attribute.value.description)"
        }.joined(separator: ", ")
    }
}
