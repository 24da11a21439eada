import API
import Encoding
import Simulation

/// Rewrites the links in a proxied response so that they lead through the proxy.
///
/// ```
///   <a href="/next">   ──▶   <a href="/api/v1/namespaces/default/pods/web/proxy/next">
/// ```
/// Redirects (`Location`) are changed in the same way; links to other hosts stay.
/// Upstream: kubernetes apimachinery/pkg/util/proxy/transport.go.
struct ProxiedLinks: Sendable {
    /// The proxy's path, which is prepended to the server's own paths.
    private let prefix: String

    /// `target` is the path that the backend server receives. `path` is the path that the client requested.
    init(target: String, seenAs path: String) {
        let own = path.hasSuffix(target) ? path.dropLast(target.count) : path[...]
        prefix = own.hasSuffix("/") ? String(own.dropLast()) : String(own)
    }

    func rewritten(_ response: APIResponse) async throws(Status) -> APIResponse {
        var response = response
        if let location = response.headers["Location"] {
            response.headers["Location"] = link(location)
            return response
        }
        let type = response.headers["Content-Type"] ?? ""
        guard type.hasPrefix("text/html"), response.headers["Content-Encoding"] == nil else {
            return response
        }
        let page: [UInt8]
        switch response.body {
        case .bytes(let bytes): page = bytes
        case .stream(let source): page = try await all(of: source)
        default: return response
        }
        let changed = self.page(page)
        response.headers["Content-Length"] = String(changed.count)
        response.body = .bytes(changed)
        return response
    }

    private func all(of source: any ByteSource) async throws(Status) -> [UInt8] {
        var page: [UInt8] = []
        do {
            while let bytes = try await source.read(upTo: 65_536) { page += bytes }
        } catch {
            throw .serviceUnavailable("error trying to reach service: context canceled")
        }
        return page
    }

    /// Converts a path on the server to a path through the proxy.
    private func link(_ link: String) -> String {
        let isElsewhere = link.contains("://") || link.hasPrefix("//") || link.hasPrefix("#")
        if link.isEmpty || isElsewhere || link.hasPrefix(prefix) { return link }
        let scheme = link.prefix { $0 != "/" && $0 != "?" }
        if scheme.contains(":") { return link }
        return link.hasPrefix("/") ? prefix + link : prefix + "/" + link
    }

    /// The attributes that hold links. They are rewritten in any element.
    private static let attributes: Set<String> = [
        "action", "background", "cite", "classid", "codebase", "data", "formaction", "href", "icon",
        "longdesc", "manifest", "poster", "profile", "src", "usemap",
    ]

    /// Rewrites the links in `name="value"` attributes inside tags. All other text is unchanged.
    private func page(_ bytes: [UInt8]) -> [UInt8] {
        var result = [UInt8]()
        var index = 0
        var isInTag = false
        var name: [UInt8] = []
        while index < bytes.count {
            let byte = bytes[index]
            result.append(byte)
            index += 1
            switch byte {
            case UInt8(ascii: "<"): isInTag = true
            case UInt8(ascii: ">"): isInTag = false
            case UInt8(ascii: "\""), UInt8(ascii: "'"):
                guard isInTag, let end = bytes[index...].firstIndex(of: byte) else { continue }
                let value = String(decoding: bytes[index..<end], as: UTF8.self)
                let attribute = String(decoding: name, as: UTF8.self).lowercased()
                result += Array(
                    (Self.attributes.contains(attribute) ? link(value) : value).utf8)
                result.append(byte)
                index = end + 1
            case UInt8(ascii: "="): continue
            case UInt8(ascii: " "), 9, 10, 13: name = []
            default: name.append(byte)
            }
        }
        return result
    }
}
