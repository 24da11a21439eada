import Encoding
import Phrases

/// The real computer's access to the Internet. Tests use a stand-in.
protocol RealNetwork {
    /// Whether the user has set a proxy that resolves names by itself.
    var hasResolvingProxy: Bool { get }

    /// Returns the IPv4 addresses of `host`; empty if it has none.
    func addresses(of host: String) -> [IPv4Address]

    /// Sends one GET for `url` to `server`, directly or through the proxy. It follows no redirect.
    func get(_ url: String, from server: RealServer, within limit: Duration)
        throws(DownloadFailure) -> RealReply
}

/// The host and port of a URL, with the addresses that have passed the check.
struct RealServer {
    var host: String
    var port = 443
    /// The addresses for a direct connection. If the list is empty, the request must go through the proxy.
    var addresses: [IPv4Address]
}

/// What a real server has answered.
struct RealReply: Equatable {
    var status: Int
    /// The whole URL to which a redirect leads.
    var location: String?
    var body: [UInt8] = []
}

/// Why a file was not downloaded.
enum DownloadFailure: Error, Equatable {
    case noSuchHost(String)
    case notPublic(String)
    /// A redirect leads to a URL that is not a valid `RealAddress`.
    case refusedRedirect
    case tooManyRedirects
    case status(Int)
    case tooLarge
    case tooSlow
    case noCurl
    case proxyFailed
    /// The server's certificate is not signed by a known CA, or the file of CAs cannot be read.
    case untrusted
    /// The connection failed. The value is curl's exit code.
    case noConnection(Int32)

    var phrase: Phrase {
        switch self {
        case .noSuchHost(let host):
            Phrase(
                "your computer finds no address for \(host); if your network needs a proxy, set https_proxy",
                "你的电脑解析不出 \(host) 的地址；如果你的网络需要代理，请设置 https_proxy")
        case .notPublic(let host):
            Phrase("\(host) is not on the public Internet", "\(host) 不在公共互联网上")
        case .refusedRedirect:
            Phrase("it redirects to an address that is not plain https", "它重定向到了一个不是普通 https 的地址")
        case .tooManyRedirects: Phrase("it redirects too often", "重定向次数过多")
        case .status(let code): Phrase("the server has answered \(code)", "服务器返回了 \(code)")
        case .tooLarge:
            Phrase(
                "it is larger than \(Defaults.downloadBytes >> 20) MiB",
                "文件大于 \(Defaults.downloadBytes >> 20) MiB")
        case .tooSlow:
            Phrase(
                "it takes longer than \(Defaults.downloadTime.components.seconds) seconds; if your network needs a proxy, set https_proxy",
                "耗时超过 \(Defaults.downloadTime.components.seconds) 秒；如果你的网络需要代理，请设置 https_proxy")
        case .noCurl: Phrase("your computer has no curl; install it", "你的电脑上没有 curl，请先安装")
        case .proxyFailed:
            Phrase(
                "the connection through your proxy has failed; check https_proxy and all_proxy",
                "通过代理连接失败，请检查 https_proxy 和 all_proxy")
        case .untrusted:
            Phrase(
                "your computer does not trust the server's certificate; if your network has a CA of its own, name its file in SSL_CERT_FILE",
                "你的电脑不信任服务器的证书；如果你的网络有自己的 CA，请用 SSL_CERT_FILE 指定它的文件")
        case .noConnection(let code):
            Phrase(
                "your computer's curl has ended with exit code \(code)",
                "你电脑上的 curl 以退出码 \(code) 结束")
        }
    }
}

/// Gets a file from the public Internet, and from nowhere else.
///
/// For each hop, the downloader resolves the name, checks the addresses, and connects to a checked
/// address. So neither a redirect nor a changed DNS answer can lead into the learner's network. A
/// proxy receives the name, and chooses the address itself.
struct Downloader {
    let network: any RealNetwork

    func file(at first: RealAddress) throws(DownloadFailure) -> [UInt8] {
        let end = ContinuousClock.now + Defaults.downloadTime
        var next = first
        for _ in 0...Defaults.downloadRedirects {
            let server = RealServer(host: next.host, addresses: try publicAddresses(of: next.host))
            let rest = end - ContinuousClock.now
            guard rest > .zero else { throw .tooSlow }
            let reply = try network.get(next.description, from: server, within: rest)
            if reply.status == 200 { return reply.body }
            guard (300...399).contains(reply.status), let location = reply.location else {
                throw .status(reply.status)
            }
            guard let redirected = RealAddress(location) else { throw .refusedRedirect }
            next = redirected
        }
        throw .tooManyRedirects
    }

    /// The checked addresses of `host`; empty if the proxy resolves the name.
    private func publicAddresses(of host: String) throws(DownloadFailure) -> [IPv4Address] {
        guard RealAddress.isPublic(host: host) else { throw .notPublic(host) }
        let addresses = network.addresses(of: host)
        // A resolver that blocks a name answers with 0.0.0.0, or with nothing.
        let isBlocked = addresses.allSatisfy { $0 == .any }
        if isBlocked, network.hasResolvingProxy { return [] }
        guard !addresses.isEmpty else { throw .noSuchHost(host) }
        guard addresses.allSatisfy({ RealAddress.isPublic($0) }) else { throw .notPublic(host) }
        return addresses
    }
}
