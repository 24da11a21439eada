import API
import Digests
import Encoding
import PodNetwork

/// Decides which requests go to a canary Ingress instead of the main Ingress with the same host and path.
///
/// Upstream: ingress-nginx rootfs/etc/nginx/lua/balancer.lua `route_to_alternative_balancer`.
struct Canary: Sendable {
    private let header: String?
    private let headerValue: String?
    private let cookie: String?
    private let weight: Int
    private let total: Int

    init?(_ reader: inout AnnotationReader) throws(Status) {
        header = try reader.word("canary-by-header")
        headerValue = try reader.line("canary-by-header-value")
        cookie = try reader.word("canary-by-cookie")
        weight = try reader.number("canary-weight") ?? 0
        total = max(1, try reader.number("canary-weight-total") ?? 100)
        guard try reader.bool("canary") == true else { return nil }
    }

    /// Checks the header first, then the cookie, then the weight. `draw(n)` returns a random number below n.
    func takes(_ request: HTTPRequest, draw: (Int) -> Int) -> Bool {
        let words = ["always": true, "never": false]
        let given = header.flatMap { request.headers[$0] }
        if let headerValue {
            if given == headerValue { return true }
        } else if let wish = given.flatMap({ words[$0] }) {
            return wish
        }
        return cookie.flatMap(request.cookie).flatMap { words[$0] } ?? (draw(total) < weight)
    }
}

/// Uses a cookie to send a client to the same pod each time.
struct CookieAffinity: Sendable {
    private let name: String
    private let path: String?
    /// The cookie's lifetime in seconds.
    private let lifetime: Int?

    init?(_ reader: inout AnnotationReader) throws(Status) {
        name = try reader.word("session-cookie-name") ?? "INGRESSCOOKIE"
        path = try reader.word("session-cookie-path")
        let expiry = try reader.number("session-cookie-expires")
        lifetime = try reader.number("session-cookie-max-age") ?? expiry
        guard reader.choice("affinity", among: ["cookie"]) != nil else { return nil }
    }

    func pod(of request: HTTPRequest, among pods: [String]) -> String? {
        pods.first { Self.token($0) == request.cookie(name) }
    }

    /// The `Set-Cookie` value that binds a client to `pod` for the path `location`.
    func cookie(for pod: String, at location: String) -> String {
        "\(name)=\(Self.token(pod)); " + (lifetime.map { "Max-Age=\($0); " } ?? "")
            + "Path=\(path ?? location); HttpOnly"
    }

    private static func token(_ pod: String) -> String { Digest.md5.hex(Array(pod.utf8)) }
}

/// The headers that let pages of other origins use the site.
struct CrossOrigin: Sendable {
    private let origins: [String]
    private var fields: [(String, String)] = []

    init?(_ reader: inout AnnotationReader) throws(Status) {
        origins = (try reader.line("cors-allow-origin") ?? "*").split(whereSeparator: ", ".contains)
            .map(String.init)
        let usual = [
            ("Allow-Credentials", "true"),
            ("Allow-Methods", "GET, PUT, POST, DELETE, PATCH, OPTIONS"),
            (
                "Allow-Headers",
                "DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization"
            ),
            ("Expose-Headers", ""), ("Max-Age", "1728000"),
        ]
        for (name, text) in usual {
            let value = try reader.line("cors-" + name.lowercased()) ?? text
            if !["", "false"].contains(value) { fields.append(("Access-Control-" + name, value)) }
        }
        guard try reader.bool("enable-cors") == true else { return nil }
    }

    /// The CORS headers for `request`; empty if the request's origin is not allowed.
    func headers(for request: HTTPRequest) -> [(String, String)] {
        let origin = origins.first { $0 == "*" || $0 == request.headers["Origin"] }
        return origin.map { [("Access-Control-Allow-Origin", $0)] + fields } ?? []
    }
}

extension HTTPRequest {
    fileprivate func cookie(_ name: String) -> String? {
        (headers["Cookie"] ?? "").split(whereSeparator: "; ".contains)
            .compactMap { String($0).splitOnce("=") }.first { $0.0 == name }?.1
    }
}
