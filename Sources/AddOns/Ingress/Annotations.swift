import API
import Encoding

/// What the `nginx.ingress.kubernetes.io/` annotations of an Ingress ask for.
///
/// Differs: the Ingress controller rejects an Ingress with an annotation that `docs/reference/add-ons.md` does not list.
struct Annotations: Sendable {
    var rewriteTarget: String?
    var usesRegex = false
    var redirectsToTLS = true
    var forcesTLS = false
    var redirect: String?
    var appRoot: String?
    var upstreamHost: String?
    /// **Unit**: bytes; 0 for no limit.
    var bodyLimit = 1 << 20
    /// **Unit**: seconds.
    var readTimeout = 60
    /// Empty allows all clients.
    var allowed: [IPv4Block] = []

    private static let prefix = "nginx.ingress.kubernetes.io/"

    init(_ annotations: [String: String]) throws(Status) {
        for (key, text) in annotations.sorted(by: <) where key.hasPrefix(Self.prefix) {
            func valid<Parsed>(_ value: Parsed?) throws(Status) -> Parsed {
                guard let value else {
                    throw .badRequest("annotation \(key) contains invalid value")
                }
                return value
            }
            // A word becomes part of a request line or a header.
            let word = text.contains(where: \.isWhitespace) ? nil : text
            switch key.dropFirst(Self.prefix.count) {
            case "rewrite-target":
                rewriteTarget = try valid(text.hasPrefix("/") ? word : nil) as String
            case "use-regex": usesRegex = try valid(GoText.bool(text))
            case "ssl-redirect": redirectsToTLS = try valid(GoText.bool(text))
            case "force-ssl-redirect": forcesTLS = try valid(GoText.bool(text))
            case "permanent-redirect": redirect = try valid(word) as String
            case "app-root": appRoot = try valid(word) as String
            case "upstream-vhost": upstreamHost = try valid(word) as String
            case "proxy-read-timeout": readTimeout = Int(try valid(UInt32(text)))
            case "proxy-body-size":
                bodyLimit = try valid(
                    Quantity(text.last?.isLetter == true ? text.uppercased() + "i" : text)
                ).value
            case "whitelist-source-range", "allowlist-source-range":
                for range in text.split(whereSeparator: ", ".contains) {
                    allowed.append(
                        try valid(IPv4Block(String(range.contains("/") ? range : range + "/32"))))
                }
            default: throw .badRequest("annotation \(key) is not supported by Kubarium")
            }
        }
    }
}
