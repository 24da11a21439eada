import Encoding
import Userland
import API
import PodNetwork

/// A filter that changes a request or its response. Each case holds the filter's settings.
enum RouteFilter: Sendable {
    case requestHeaders(Value?)
    case responseHeaders(Value?)
    case redirect(Value?)
    case rewrite(Value?)
    case sharing(Value?)
    /// Mirrors requests. The value is nil if the backend reference is invalid.
    case copy(Mirror?)

    /// The Service that gets a copy of `numerator` out of every `denominator` requests.
    typealias Mirror = (backend: Backend, numerator: Int, denominator: Int)

    var mirror: Mirror? { if case .copy(let mirror) = self { mirror } else { nil } }

    /// `resolve` returns the backend that a reference names, or nil if the reference is invalid.
    init(_ filter: Value, resolve: (Value) -> Backend?) throws(Objection) {
        switch filter.text("type") {
        case "RequestHeaderModifier": self = .requestHeaders(filter["requestHeaderModifier"])
        case "ResponseHeaderModifier": self = .responseHeaders(filter["responseHeaderModifier"])
        case "RequestRedirect": self = .redirect(filter["requestRedirect"])
        case "URLRewrite": self = .rewrite(filter["urlRewrite"])
        case "CORS": self = .sharing(filter["cors"])
        case "RequestMirror":
            let copy = filter["requestMirror"]
            let part = filter["requestMirror"]["fraction"]
            let numerator = (copy["percent"] ?? part["numerator"]).int ?? 100
            let denominator = max(1, part["denominator"].int ?? 100)
            self = .copy(copy["backendRef"].flatMap(resolve).map { ($0, numerator, denominator) })
        case let other: throw Objection("UnsupportedValue", lacking: "the filter \(other)")
        }
    }

    /// Applies the filter to `request`, which matched `match`. Returns a response if the filter
    /// answers the request itself.
    func apply(to request: inout HTTPRequest, _ match: PathMatch, _ connection: Connection)
        -> HTTPResponse?
    {
        switch self {
        case .requestHeaders(let change): Self.change(&request.headers, as: change)
        case .responseHeaders, .copy: break
        case .sharing: if Self.isPreflight(request) { return HTTPResponse(status: 200) }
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

    func apply(to response: inout HTTPResponse, of request: HTTPRequest) {
        switch self {
        case .responseHeaders(let change): Self.change(&response.headers, as: change)
        case .sharing(let rules):
            for (name, value) in Self.sharing(rules, with: request) where !value.isEmpty {
                response.headers["Access-Control-" + name] = value
            }
        case .requestHeaders, .redirect, .rewrite, .copy: break
        }
    }

    private static func isPreflight(_ request: HTTPRequest) -> Bool {
        request.method == "OPTIONS" && request.headers["Origin"] != nil
            && request.headers["Access-Control-Request-Method"] != nil
    }

    /// The CORS headers without their common prefix; empty if the origin is not allowed.
    private static func sharing(_ rules: Value?, with request: HTTPRequest) -> [(String, String)] {
        guard let origin = request.headers["Origin"],
            rules.texts("allowOrigins").contains(where: { allowed in
                allowed.splitOnce("*").map { origin.hasPrefix($0.0) && origin.hasSuffix($0.1) }
                    ?? (allowed == origin)
            })
        else { return [] }
        let hasCredentials = rules["allowCredentials"] == true
        // Browsers reject `*` in the response to a request with credentials, so echo the requested values.
        func list(_ field: String, asked header: String) -> String {
            let given = rules.texts(field).joined(separator: ", ")
            return given == "*" && hasCredentials
                ? request.headers["Access-Control-Request-" + header] ?? "" : given
        }
        let always = [
            ("Allow-Origin", origin), ("Allow-Credentials", hasCredentials ? "true" : ""),
            ("Expose-Headers", rules.texts("exposeHeaders").joined(separator: ", ")),
        ]
        guard isPreflight(request) else { return always }
        return always + [
            ("Allow-Methods", list("allowMethods", asked: "Method")),
            ("Allow-Headers", list("allowHeaders", asked: "Headers")),
            ("Max-Age", String(rules["maxAge"].int ?? 5)),
        ]
    }

    /// The request's path and query after the `path` modifier `change` has been applied.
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
