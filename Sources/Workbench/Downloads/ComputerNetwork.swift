import Encoding
import Foundation
import Platform

/// Uses the real computer's resolver and curl, with the standard variables for proxies and CAs.
struct ComputerNetwork: RealNetwork {
    /// The largest body, in bytes.
    var sizeLimit = Defaults.downloadBytes
    var environment = ProcessInfo.processInfo.environment

    /// The number of bytes reserved for the line that curl writes after the body.
    private static let trailerBytes = 16 << 10
    /// Source: curl(1), ENVIRONMENT.
    private static let proxyVariables = ["https_proxy", "HTTPS_PROXY", "all_proxy", "ALL_PROXY"]
    /// The only environment variables that are passed to curl.
    private static let passedVariables =
        proxyVariables + [
            "no_proxy", "NO_PROXY", "CURL_CA_BUNDLE", "SSL_CERT_FILE", "SSL_CERT_DIR", "PATH",
        ]

    /// The proxy that curl uses for `https`, if any.
    private var proxy: String? {
        Self.proxyVariables.compactMap { environment[$0] }.first { !$0.isEmpty }
    }

    /// Whether the proxy resolves names. A SOCKS proxy does so only with the scheme `socks4a` or `socks5h`.
    var hasResolvingProxy: Bool {
        guard let proxy = proxy?.lowercased() else { return false }
        return !["socks://", "socks4://", "socks5://"].contains(where: proxy.hasPrefix)
    }

    func addresses(of host: String) -> [IPv4Address] {
        Sockets.addresses(of: host).map { IPv4Address(bits: $0) }
    }

    func get(_ url: String, from server: RealServer, within limit: Duration)
        throws(DownloadFailure) -> RealReply
    {
        let addresses = server.addresses.map(\.description).joined(separator: ",")
        // Without a checked address, override `no_proxy` so that curl must use the proxy.
        let way =
            addresses.isEmpty
            ? ["--noproxy", ""] : ["--resolve", "\(server.host):\(server.port):\(addresses)"]
        // `--disable` must be the first argument. It stops curl from reading `.curlrc`.
        let options = [
            "--disable", "--silent", "--globoff", "--max-time",
            "\(max(limit / .seconds(1), 0.1))",
            "--max-filesize", "\(sizeLimit)", "--write-out", "\\n%{http_code} %{redirect_url}",
        ]
        let words = ["/usr/bin/env", "curl"] + options + way + ["--url", url]
        let environment = environment.filter { Self.passedVariables.contains($0.key) }
        let most = sizeLimit + Self.trailerBytes
        guard let (output, code) = Spawn.output(of: words, environment: environment, limit: most)
        else { throw .noCurl }
        if output.count > most { throw .tooLarge }
        switch code {
        case 0: break
        case 5, 97: throw .proxyFailed
        case 7 where proxy != nil, 56 where proxy != nil: throw .proxyFailed
        case 28: throw .tooSlow
        case 60, 77: throw .untrusted
        case 63: throw .tooLarge
        case 127: throw .noCurl
        default: throw .noConnection(code)
        }
        guard let end = output.lastIndex(of: 10) else { throw .noConnection(code) }
        guard end <= sizeLimit else { throw .tooLarge }
        let trailer = String(decoding: output[(end + 1)...], as: UTF8.self)
            .split(separator: " ", maxSplits: 1).map(String.init)
        return RealReply(
            status: trailer.first.flatMap { Int($0) } ?? 0, location: trailer.dropFirst().first,
            body: Array(output[..<end]))
    }
}
