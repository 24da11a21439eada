import Encoding
package import PodNetwork

/// A parsed server URL, such as `https://192.168.2.204:6443`.
package struct ServerAddress: Equatable {
    package var isSecure: Bool
    package var host: String
    package var port: Int

    package init?(_ text: String) {
        isSecure = !text.hasPrefix("http://")
        let rest = text.splitOnce("://")?.1 ?? text
        let parts = (rest.splitOnce("/")?.0 ?? rest).parts(between: ":")
        guard let host = parts.first, !host.isEmpty, parts.count <= 2 else { return nil }
        self.host = host
        port = isSecure ? 443 : 80
        if parts.count == 2 {
            guard let number = UInt16(parts[1]) else { return nil }
            port = Int(number)
        }
    }
}

extension ServerAddress {
    /// Resolves the host. Returns nil unless the host is an IP address or a name in `/etc/hosts`.
    package func endpoint(in files: FileSystem) -> PodNetwork.Endpoint? {
        if let number = IPv4Address(host) { return PodNetwork.Endpoint(number, port) }
        let hosts = (try? files.read("/etc/hosts")).map { String(decoding: $0, as: UTF8.self) }
        for line in (hosts ?? "").split(separator: "\n") {
            let words = line.split(whereSeparator: \.isWhitespace)
            if words.dropFirst().contains(Substring(host)), let first = words.first,
                let number = IPv4Address(String(first))
            {
                return PodNetwork.Endpoint(number, port)
            }
        }
        return nil
    }
}
