import Digests
import Encoding
import FoundationEssentials
package import Simulation
import SwiftASN1
import X509

/// Verifies the certificates that the peer of a connection presented.
///
/// The verifier walks from the leaf to a trusted root by issuer name and signature; swift-certificates does the
/// cryptography and the parsing. The error texts are OpenSSL's, because curl prints them. The library's own `Verifier`
/// is unsuitable: it tolerates no clock skew, and it is asynchronous, whereas Kubarium's TLS handshake is synchronous.
package struct CertificateVerifier: Sendable {
    private let roots: [ParsedCertificate]

    /// Roots that cannot be parsed are left out, as OpenSSL does with a bundle.
    package init(roots: [[UInt8]]) {
        self.roots = roots.compactMap(ParsedCertificate.read)
    }

    /// Why a chain was not accepted; `opensslText` is OpenSSL's wording.
    package enum Failure: Error, Hashable, Sendable {
        case unknownIssuer
        case selfSigned
        case expired
        case notYetValid
        case wrongPurpose
        case malformed
        /// The chain has more intermediate authorities below an authority than that authority's `pathlen` allows.
        case pathTooLong
        /// The certificate has a name that is not among an authority's permitted names.
        case nameNotPermitted
        /// The certificate has a name that is among an authority's excluded names.
        case nameExcluded
        /// None of the certificate's names is `hostname`.
        case nameMismatch(hostname: String)

        package var opensslText: String {
            switch self {
            case .unknownIssuer: "unable to get local issuer certificate"
            case .selfSigned: "self-signed certificate"
            case .expired: "certificate has expired"
            case .notYetValid: "certificate is not yet valid"
            case .wrongPurpose: "unsuitable certificate purpose"
            case .malformed: "bad certificate"
            case .pathTooLong: "path length constraint exceeded"
            case .nameNotPermitted: "permitted subtree violation"
            case .nameExcluded: "excluded subtree violation"
            case .nameMismatch(let hostname):
                "no alternative certificate subject name matches target host name '\(hostname)'"
            }
        }

        /// The error message of Go's TLS client.
        package var goText: String { "tls: failed to verify certificate: " + x509Text }

        /// The error message of Go's package `x509`.
        package var x509Text: String {
            let reason =
                switch self {
                case .wrongPurpose: "certificate specifies an incompatible key usage"
                case .nameMismatch(let name):
                    "certificate is not valid for any names, but wanted to match \(name)"
                case .expired, .notYetValid: "certificate has expired or is not yet valid"
                case .pathTooLong: "too many intermediates for path length constraint"
                case .nameNotPermitted, .nameExcluded:
                    "a root or intermediate certificate is not authorized to sign for this name"
                default: "certificate signed by unknown authority"
                }
            return "x509: " + reason
        }
    }

    /// The owner that a certificate names.
    package struct Subject: Hashable, Sendable {
        package var commonName: String
        package var organizations: [String]
        package var dnsNames: [String]
        package var addresses: [String]
        /// The common name of the certificate's issuer.
        package var issuerCommonName: String
        package var notBefore: SimulatedInstant
        package var notAfter: SimulatedInstant
    }

    /// Accepts a server's chain for `hostname`, a DNS name or a dotted quad.
    ///
    /// Returns an instant until which the result stays valid.
    @discardableResult
    package func verifyServer(
        chain: [[UInt8]], hostname: String, now: SimulatedInstant
    ) throws(Failure) -> SimulatedInstant {
        let leaf = try verify(chain, now: now, usage: .serverAuth)
        let subject = leaf.subject
        let matches =
            subject.addresses.contains(hostname)
            || subject.dnsNames.contains { Self.matches($0.lowercased(), hostname.lowercased()) }
        if !matches { throw .nameMismatch(hostname: hostname) }
        let issuers = roots + chain.dropFirst().compactMap(ParsedCertificate.read)
        return issuers.reduce(subject.notAfter) { min($0, $1.subject.notAfter) }
    }

    /// Verifies a client's chain and returns its subject.
    package func verifyClient(chain: [[UInt8]], now: SimulatedInstant) throws(Failure) -> Subject {
        try verify(chain, now: now, usage: .clientAuth).subject
    }

    /// Returns a certificate's subject without verifying the certificate; nil if the certificate cannot be parsed.
    package static func subject(ofDER der: [UInt8]) -> Subject? {
        ParsedCertificate.read(der)?.subject
    }

    // MARK: - The walk

    private func verify(
        _ chain: [[UInt8]], now: SimulatedInstant, usage: ExtendedKeyUsage.Usage
    ) throws(Failure) -> ParsedCertificate {
        var certificates: [ParsedCertificate] = []
        for der in chain.prefix(Defaults.chainDepthMax) {
            guard let certificate = ParsedCertificate.read(der) else { throw .malformed }
            certificates.append(certificate)
        }
        guard let leaf = certificates.first else { throw .malformed }
        let date = Date(now)
        try checkPath(from: leaf, through: certificates.dropFirst(), at: date)
        try checkValidity(of: leaf, at: date)
        if let usages = leaf.usages, !usages.contains(usage), !usages.contains(.any) {
            throw .wrongPurpose
        }
        return leaf
    }

    private func checkPath(
        from leaf: ParsedCertificate, through intermediates: ArraySlice<ParsedCertificate>,
        at date: Date
    ) throws(Failure) {
        // A self-signed certificate in `roots` is trusted, even if it is not a CA.
        if leaf.isSelfIssued, roots.contains(leaf) { return }
        var current = leaf
        for depth in 0..<Defaults.chainDepthMax {
            if let root = roots.first(where: { $0.signs(current) }) {
                try root.checkConstraints(on: leaf, intermediates: depth)
                return try checkValidity(of: root, at: date)
            }
            guard let next = intermediates.first(where: { $0 != current && $0.signs(current) })
            else {
                throw current == leaf && leaf.signs(leaf) ? .selfSigned : .unknownIssuer
            }
            try next.checkConstraints(on: leaf, intermediates: depth)
            try checkValidity(of: next, at: date)
            current = next
        }
        throw .unknownIssuer
    }

    private func checkValidity(of parsed: ParsedCertificate, at date: Date) throws(Failure) {
        let latest = date.addingTimeInterval(Defaults.clockSkew / .seconds(1))
        if latest < parsed.certificate.notValidBefore { throw .notYetValid }
        if date > parsed.certificate.notValidAfter { throw .expired }
        Routine.pass?.holds(until: parsed.subject.notAfter)
    }

    /// A pattern may have `*` as its whole first label (RFC 6125).
    private static func matches(_ pattern: String, _ hostname: String) -> Bool {
        guard pattern.hasPrefix("*.") else { return pattern == hostname }
        guard let dot = hostname.firstIndex(of: ".") else { return false }
        return hostname[dot...] == pattern.dropFirst()
    }
}

extension CertificateVerifier {
    /// `sha256:` and the hash of the certificate's public key, as `kubeadm join` pins it (RFC 7469).
    package static func publicKeyPin(ofDER der: [UInt8]) -> String? {
        publicKey(ofDER: der).map { "sha256:" + Digest.sha256.hex($0) }
    }

    /// The certificate's SubjectPublicKeyInfo, in DER.
    package static func publicKey(ofDER der: [UInt8]) -> [UInt8]? {
        try? Certificate(derEncoded: der).publicKey.serializeAsPEM().derBytes
    }
}
