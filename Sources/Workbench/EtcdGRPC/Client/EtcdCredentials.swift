import Foundation
import NIOSSL
import UserFiles

/// An etcd client's certificate and key, and the CAs that it trusts.
package struct EtcdCredentials: Sendable {
    /// The trusted CAs; nil for the system's CAs.
    var authorityPEM: [UInt8]?
    var certificatePEM: [UInt8]?
    var keyPEM: [UInt8]?
    /// Whether to accept any server certificate.
    var skipsVerification = false

    package static let none = EtcdCredentials()

    init() {}

    /// Reads PEM files; an empty path stands for none.
    ///
    /// - Throws: If a file cannot be used. The message names it.
    package init(
        authority: String, certificate: String, key: String, skipsVerification: Bool = false
    ) throws(EtcdGRPCError) {
        guard certificate.isEmpty == key.isEmpty else {
            throw EtcdGRPCError("a client certificate and its key belong together")
        }
        authorityPEM = try Self.read(authority)
        certificatePEM = try Self.read(certificate)
        keyPEM = try Self.read(key)
        self.skipsVerification = skipsVerification
        try check(authorityPEM, authority) { _ = try NIOSSLCertificate.fromPEMBytes($0) }
        try check(certificatePEM, certificate) { _ = try NIOSSLCertificate.fromPEMBytes($0) }
        try check(keyPEM, key) { _ = try NIOSSLPrivateKey(bytes: $0, format: .pem) }
    }

    private static func read(_ path: String) throws(EtcdGRPCError) -> [UInt8]? {
        if path.isEmpty { return nil }
        do { return try RealFile(path).read() } catch {
            // Use the wording of Go's error message.
            throw EtcdGRPCError("open \(path): \(error)")
        }
    }

    private func check(
        _ bytes: [UInt8]?, _ path: String, _ parse: ([UInt8]) throws -> Void
    ) throws(EtcdGRPCError) {
        guard let bytes else { return }
        do { try parse(bytes) } catch {
            throw EtcdGRPCError("\(path) holds no certificate or key in PEM form")
        }
    }
}

/// Where an etcd member listens for clients.
package struct EtcdAddress: Sendable, Hashable, CustomStringConvertible {
    package var host: String
    package var port: Int
    package var usesTLS: Bool

    /// Parses `https://192.168.2.204:2379`, `http://[::1]:2379` or `localhost:2379`. Without a
    /// scheme, `usesTLSByDefault` applies.
    ///
    /// - Throws: If `text` has any other form.
    package init(_ text: String, usesTLSByDefault: Bool = false) throws(EtcdGRPCError) {
        var rest = Substring(text)
        usesTLS = usesTLSByDefault
        for (scheme, isSecure) in [("https://", true), ("http://", false)]
        where rest.hasPrefix(scheme) {
            rest = rest.dropFirst(scheme.count)
            usesTLS = isSecure
        }
        if rest.hasSuffix("/") { rest = rest.dropLast() }
        guard let colon = rest.lastIndex(of: ":"),
            let port = Int(rest[rest.index(after: colon)...]), (1...65_535).contains(port),
            let host = Self.host(rest[..<colon])
        else {
            throw EtcdGRPCError(
                "\(text) is no address of etcd; one looks like https://192.168.2.204:2379")
        }
        self.host = host
        self.port = port
    }

    /// Parses a host name or an IP address. An IPv6 address is in brackets (RFC 3986 §3.2.2).
    private static func host(_ text: Substring) -> String? {
        if text.hasPrefix("["), text.hasSuffix("]") {
            let number = String(text.dropFirst().dropLast())
            return number.contains(":") ? number : nil
        }
        return text.isEmpty || text.contains { "/:[]".contains($0) } ? nil : String(text)
    }

    package var hostAndPort: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
    package var description: String { (usesTLS ? "https://" : "http://") + hostAndPort }
}
