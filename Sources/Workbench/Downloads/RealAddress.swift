import Encoding
import Foundation

/// An `https` URL that Kubarium may request: it has a host name, port 443, and no user.
struct RealAddress: Hashable, CustomStringConvertible {
    /// Lowercase letters, digits, dashes and dots.
    let host: String
    /// The path and the query, starting with the first slash, in printable ASCII.
    let target: String

    /// Top-level domains that exist only inside a private network. Source: RFC 2606, 6762 and 8375.
    private static let privateEndings = [
        "arpa", "example", "home", "internal", "invalid", "lan", "local", "localhost", "svc",
        "test",
    ]

    /// The address blocks that are not routed on the Internet. Source: IANA's IPv4 Special-Purpose
    /// Address Registry.
    ///
    /// 198.18.0.0/15 is omitted, because a fake-IP proxy (Clash, sing-box) resolves all public names into that block.
    private static let specialBlocks = """
        0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.0.0.0/24 192.0.2.0/24
        192.88.99.0/24 192.168.0.0/16 198.51.100.0/24 203.0.113.0/24 224.0.0.0/3
        """.split(whereSeparator: \.isWhitespace).compactMap { IPv4Block(String($0)) }

    /// Returns nil if Kubarium may not request `url`.
    init?(_ url: String) {
        let form = /(?i)https:\/\/([a-z0-9-]+(?:\.[a-z0-9-]+)+)(?::443)?(\/[^#]*)?(?:#.*)?/
        guard let match = url.wholeMatch(of: form), match.1.allSatisfy(\.isASCII) else {
            return nil
        }
        host = match.1.lowercased()
        target = (match.2 ?? "/").utf8.map {
            (33...126).contains($0) ? String(UnicodeScalar($0)) : String(format: "%%%02X", $0)
        }.joined()
    }

    var description: String { "https://" + host + target }

    /// The file's path in a mirror or the cache: `HOST/PATH`, with `index.html` added for a folder.
    var fileName: String {
        let name = host + (target.removingPercentEncoding ?? target)
        return name.hasSuffix("/") ? name + "index.html" : name
    }

    /// Whether `host` can be a name on the Internet.
    static func isPublic(host: String) -> Bool {
        let labels = host.split(separator: ".")
        guard labels.count > 1, let ending = labels.last else { return false }
        return ending.first?.isLetter == true && !privateEndings.contains(String(ending))
    }

    /// Whether `address` is routed on the Internet, and so does not belong to this computer or its local network.
    static func isPublic(_ address: IPv4Address) -> Bool {
        !specialBlocks.contains { $0.contains(address) }
    }
}
