import API
import Encoding

/// The parsed `nginx.ingress.kubernetes.io/` annotations of an Ingress.
struct Annotations: Sendable {
    var rewriteTarget: String?
    var usesRegex = false
    var redirectsToTLS = true
    var forcesTLS = false
    var redirect: (status: Int, url: String)?
    var appRoot: String?
    var upstreamHost: String?
    var backendScheme = "http"
    /// The maximum size of a request body in bytes; 0 means no limit.
    var bodyLimit = 1 << 20
    /// How long to wait for a backend's response, in seconds.
    var readTimeout = 60
    /// The allowed client addresses. An empty list allows all clients.
    var allowed: [IPv4Block] = []
    var denied: [IPv4Block] = []
    var canary: Canary?
    var affinity: CookieAffinity?
    var login: BasicLogin?
    var sharing: CrossOrigin?
    /// The annotations that the controller does not read, sorted.
    private(set) var unsimulated: [String] = []

    /// An annotation restricts access if its name contains one of these substrings.
    private static let restrictions = [
        "/auth-", "/limit-rp", "/limit-connections", "/global-rate-limit", "/satisfy", "-snippet",
        "modsecurity", "/proxy-ssl-verify",
    ]

    /// The first annotation in `unsimulated` that restricts access. An Ingress with such an
    /// annotation rejects all requests.
    var unsupportedRestriction: String? {
        unsimulated.first { key in Self.restrictions.contains { key.hasPart($0) } }
    }

    init() {}

    /// - Throws: For a value that ingress-nginx refuses.
    init(_ annotations: [String: String]) throws(Status) {
        var reader = AnnotationReader(annotations)
        rewriteTarget = try reader.parsed("rewrite-target") { $0.hasPrefix("/") ? $0.asWord : nil }
        usesRegex = try reader.bool("use-regex") ?? usesRegex
        redirectsToTLS = try reader.bool("ssl-redirect") ?? redirectsToTLS
        forcesTLS = try reader.bool("force-ssl-redirect") ?? forcesTLS
        let code = try reader.parsed("permanent-redirect-code") { text in
            Int(text).flatMap { (300...308).contains($0) ? $0 : nil }
        }
        let permanent = try reader.word("permanent-redirect").map { (code ?? 301, $0) }
        redirect = try reader.word("temporal-redirect").map { (302, $0) } ?? permanent
        appRoot = try reader.word("app-root")
        upstreamHost = try reader.word("upstream-vhost")
        backendScheme =
            reader.choice("backend-protocol", among: ["http", "https"]) ?? backendScheme
        readTimeout = try reader.number("proxy-read-timeout") ?? readTimeout
        bodyLimit =
            try reader.parsed("proxy-body-size") {
                Quantity($0.last?.isLetter == true ? $0.uppercased() + "i" : $0)?.value
            } ?? bodyLimit
        allowed =
            try reader.blocks("whitelist-source-range") + reader.blocks("allowlist-source-range")
        denied = try reader.blocks("denylist-source-range")
        canary = try Canary(&reader)
        affinity = try CookieAffinity(&reader)
        login = try BasicLogin(&reader)
        sharing = try CrossOrigin(&reader)
        unsimulated = reader.unread
    }
}

/// Looks up annotations by their names without the prefix, and tracks which ones were never read.
struct AnnotationReader {
    static let prefix = "nginx.ingress.kubernetes.io/"
    private var left: [String: String]

    fileprivate init(_ annotations: [String: String]) {
        left = annotations.filter { $0.key.hasPrefix(Self.prefix) }
    }

    fileprivate var unread: [String] { left.keys.sorted() }

    /// - Throws: If `parse` refuses the value.
    mutating func parsed<Parsed>(_ name: String, _ parse: (String) -> Parsed?) throws(Status)
        -> Parsed?
    {
        guard let text = left.removeValue(forKey: Self.prefix + name) else { return nil }
        guard let value = parse(text) else {
            throw .badRequest("annotation \(Self.prefix)\(name) contains invalid value")
        }
        return value
    }

    /// Returns the annotation's value in lowercase. A value that is not in `choices` gives nil, and stays unread.
    mutating func choice(_ name: String, among choices: [String]) -> String? {
        guard let text = left[Self.prefix + name]?.lowercased(), choices.contains(text) else {
            return nil
        }
        left[Self.prefix + name] = nil
        return text
    }

    mutating func bool(_ name: String) throws(Status) -> Bool? { try parsed(name, GoText.bool) }

    mutating func number(_ name: String) throws(Status) -> Int? {
        try parsed(name) { UInt32($0).map(Int.init) }
    }

    mutating func word(_ name: String) throws(Status) -> String? { try parsed(name, \.asWord) }

    /// The value for use in an HTTP header. Throws if it contains a newline.
    mutating func line(_ name: String) throws(Status) -> String? {
        try parsed(name) { $0.contains(where: \.isNewline) ? nil : $0 }
    }

    fileprivate mutating func blocks(_ name: String) throws(Status) -> [IPv4Block] {
        try parsed(name) { text in
            let ranges = text.split(whereSeparator: ", ".contains)
            let blocks = ranges.compactMap { IPv4Block(String($0.contains("/") ? $0 : $0 + "/32")) }
            return blocks.count == ranges.count ? blocks : nil
        } ?? []
    }
}

extension String {
    /// The string, or nil if it contains whitespace, which would corrupt a request line or a header.
    fileprivate var asWord: String? { contains(where: \.isWhitespace) ? nil : self }
}
