import Cluster
import Foundation
import NIOCore
import NIOSSL
import SwiftASN1
import X509

/// Verifies a real server's certificate by the same rules as kubectl.
///
/// 1. Each certificate in `certificate-authority` is trusted, even an intermediate or a leaf.
/// 2. A subject alternative name must match `name`. The address that was dialled is ignored.
///
/// Upstream: Go's crypto/x509, `Certificate.Verify` and `VerifyHostname`.
struct RealTrust: Sendable {
    /// The trusted certificates, or nil to use the system's CAs.
    private let anchors: [Certificate]?
    /// `tls-server-name`, or else the host of the server's URL.
    let name: String

    /// - Throws: If `authority` holds no certificate. If `authority` is nil, the system's CAs are used.
    init(authority: [UInt8]?, name: String) throws {
        self.name = name
        anchors = try authority.map {
            try NIOSSLCertificate.fromPEMBytes($0).compactMap(Self.parsed)
        }
    }

    /// The bytes of `name` if it is an address.
    var address: [UInt8]? {
        let bare = name.filter { $0 != "[" && $0 != "]" }
        var bytes = [UInt8](repeating: 0, count: 16)
        if inet_pton(AF_INET, bare, &bytes) == 1 { return Array(bytes.prefix(4)) }
        return inet_pton(AF_INET6, bare, &bytes) == 1 ? bytes : nil
    }

    /// Go's error message if the server's chain is rejected; nil if it is trusted.
    func refusal(of presented: [NIOSSLCertificate]) async -> ClusterError? {
        await reason(presented).map {
            ClusterError("tls: failed to verify certificate: x509: " + $0)
        }
    }

    private func reason(_ presented: [NIOSSLCertificate]) async -> String? {
        guard let leaf = presented.first.flatMap(Self.parsed) else {
            return "malformed certificate"
        }
        if !Self.isCurrent(leaf) { return Self.expired }
        if let mismatch = mismatch(with: leaf) { return mismatch }
        // Handle a trusted leaf here, because the library requires every trust anchor to be a CA.
        if anchors?.contains(leaf) == true {
            return ServerPolicy.mayServe(leaf) ? nil : Self.wrongUse
        }
        var verifier = Verifier(
            rootCertificates: anchors.map { CertificateStore($0) } ?? .systemTrustRoots
        ) {
            ServerPolicy()
            RFC5280Policy()
        }
        let intermediates = CertificateStore(presented.dropFirst().compactMap(Self.parsed))
        guard
            case .couldNotValidate(let failures) = await verifier.validate(
                leaf: leaf, intermediates: intermediates)
        else { return nil }
        guard let chain = failures.first?.chain else {
            return "certificate signed by unknown authority"
        }
        if !chain.allSatisfy(Self.isCurrent) { return Self.expired }
        return chain.allSatisfy(ServerPolicy.mayServe)
            ? "a root or intermediate certificate is not authorized to sign for this certificate"
            : Self.wrongUse
    }

    private static let wrongUse = "certificate specifies an incompatible key usage"
    private static let expired = "certificate has expired or is not yet valid"

    private static func isCurrent(_ certificate: Certificate) -> Bool {
        certificate.notValidBefore <= Date() && Date() <= certificate.notValidAfter
    }

    private static func parsed(_ certificate: NIOSSLCertificate) -> Certificate? {
        try? Certificate(derEncoded: certificate.toDERBytes())
    }

    // MARK: - The name

    private func mismatch(with leaf: Certificate) -> String? {
        var names = [String]()
        var addresses = [[UInt8]]()
        for alternative in (try? leaf.extensions.subjectAlternativeNames).map(Array.init) ?? [] {
            if case .dnsName(let name) = alternative { names.append(name) }
            if case .ipAddress(let octets) = alternative { addresses.append(Array(octets.bytes)) }
        }
        if let address {
            if addresses.contains(address) { return nil }
            return addresses.isEmpty
                ? "cannot validate certificate for \(name) because it doesn't contain any IP SANs"
                : "certificate is valid for \(addresses.map(Self.text).joined(separator: ", ")), not \(name)"
        }
        if names.contains(where: matches) { return nil }
        return names.isEmpty
            ? "certificate is not valid for any names, but wanted to match \(name)"
            : "certificate is valid for \(names.joined(separator: ", ")), not \(name)"
    }

    /// A pattern may have `*` as its whole first label.
    private func matches(_ pattern: String) -> Bool {
        let wanted = name.lowercased().dropLast(name.hasSuffix(".") ? 1 : 0).split(
            separator: ".", omittingEmptySubsequences: false)
        let labels = pattern.lowercased().split(separator: ".", omittingEmptySubsequences: false)
        return labels == wanted
            || labels.first == "*" && labels.count > 1 && labels.dropFirst() == wanted.dropFirst()
    }

    private static func text(of address: [UInt8]) -> String {
        (try? SocketAddress(packedIPAddress: ByteBuffer(bytes: address), port: 0))?.ipAddress ?? "?"
    }
}

/// Requires that the extended key usage of every certificate in a chain allows server authentication.
private struct ServerPolicy: VerifierPolicy {
    let verifyingCriticalExtensions: [ASN1ObjectIdentifier] = [
        .X509ExtensionID.extendedKeyUsage, .X509ExtensionID.subjectAlternativeName,
    ]

    static func mayServe(_ certificate: Certificate) -> Bool {
        guard let usages = try? certificate.extensions.extendedKeyUsage else { return true }
        return usages.contains(.serverAuth) || usages.contains(.any)
    }

    func chainMeetsPolicyRequirements(chain: UnverifiedCertificateChain) async
        -> PolicyEvaluationResult
    {
        chain.allSatisfy(Self.mayServe)
            ? .meetsPolicy : .failsToMeetPolicy(reason: "not for a server")
    }
}
