import Encoding
import Userland
import API
import PodNetwork

/// What an HTTPRoute does to a request or its response. Each case has the filter's own field.
enum RouteFilter: Sendable {
    case requestHeaders(Value?)
    case responseHeaders(Value?)
    case redirect(Value?)
    case rewrite(Value?)

    init(_ filter: Value) throws(Objection) {
        switch filter.text("type") {
        case "RequestHeaderModifier": self = .requestHeaders(filter["requestHeaderModifier"])
        case "ResponseHeaderModifier": self = .responseHeaders(filter["responseHeaderModifier"])
        case "RequestRedirect": self = .redirect(filter["requestRedirect"])
        case "URLRewrite": self = .rewrite(filter["urlRewrite"])
        case let other:
            throw Objection("UnsupportedValue", "Kubarium does not simulate the filter \(other)")
        }
    }

    /// Changes `request`, which has come by `match`, or gives the answer to it.
    func apply(to request: inout HTTPRequest, _ match: PathMatch, _ connection: Connection)
        -> HTTPResponse?
    {
        switch self {
        case .requestHeaders(let change): Self.change(&request.headers, as: change)
        case .responseHeaders: break
        case .rewrite(let change):
            request.target = Self.target(of: request, match, as: change["path"])
            if let host = change["hostname"].string { request.headers["Host"] = host }
        case .redirect(let change):
            let scheme =
                change["scheme"].string ?? (connection.tlsSession == nil ? "http" : "https")
            let usual = scheme == "http" ? 80 : 443
            let port =
                change["port"].int ?? (change["scheme"] == nil ? connection.local.port : usual)
            let host =
                (change["hostname"].string ?? request.host) + (port == usual ? "" : ":\(port)")
            return ReverseProxy.page(
                change["statusCode"].int ?? 302,
                to: "\(scheme)://\(host)" + Self.target(of: request, match, as: change["path"]))
        }
        return nil
    }

    func apply(to response: inout HTTPResponse) {
        if case .responseHeaders(let change) = self { Self.change(&response.headers, as: change) }
    }

    /// The path and query after a `path` modifier.
    private static func target(of request: HTTPRequest, _ match: PathMatch, as change: Value?)
        -> String
    {
        var path = request.path
        if let whole = change["replaceFullPath"].string {
            path = whole
        } else if let prefix = change["replacePrefixMatch"].string {
            let rest = path.dropFirst(match.stem.count)
            path =
                (prefix.hasSuffix("/") && !rest.isEmpty ? String(prefix.dropLast()) : prefix) + rest
        }
        return oneLine(path.isEmpty ? "/" : path).replacing(" ", with: "%20")
            + request.target.drop { $0 != "?" }
    }

    private static func change(_ headers: inout HTTPHeaders, as change: Value?) {
        for entry in change.list("set") {
            headers[entry.text("name")] = oneLine(entry.text("value"))
        }
        for entry in change.list("add") {
            let values = [headers[entry.text("name")], oneLine(entry.text("value"))]
            headers[entry.text("name")] = values.compactMap(\.self).joined(separator: ",")
        }
        for name in change.texts("remove") { headers[name] = nil }
    }

    private static func oneLine(_ text: String) -> String { text.filter { !$0.isNewline } }
}
