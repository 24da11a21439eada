import API
import Encoding

/// The keys of the Ingress controller's ConfigMap, which apply to all its Ingresses.
struct ControllerSettings: Sendable {
    /// The default values of annotations, by annotation name without the prefix.
    private(set) var defaults: [String: String] = [:]
    /// The keys that the controller does not read, sorted.
    private(set) var unsimulated: [String] = []
    /// The first key in `unsimulated` that restricts access. If there is one, all Ingresses reject requests.
    private(set) var unsupportedRestriction: String?

    /// The ConfigMap keys that set the default for an annotation of the same name.
    private static let defaultKeys = [
        "whitelist-source-range", "denylist-source-range", "proxy-body-size", "proxy-read-timeout",
        "ssl-redirect", "force-ssl-redirect",
    ]
    /// The prefixes of the keys that restrict access.
    private static let restrictions = [
        "block-", "global-auth-url", "enable-modsecurity", "use-proxy-protocol", "main-snippet",
        "http-snippet", "server-snippet", "location-snippet",
    ]

    /// An invalid value is ignored, as in ingress-nginx.
    init(_ map: ConfigMap? = nil) {
        let data = map?.value["data"].stringMap ?? [:]
        for (key, value) in data.sorted(by: { $0.key < $1.key }) {
            if Self.defaultKeys.contains(key) {
                let isValid = (try? Annotations([AnnotationReader.prefix + key: value])) != nil
                if isValid { defaults[key] = value }
                continue
            }
            unsimulated.append(key)
            if Self.restrictions.contains(where: key.hasPrefix), !["", "false"].contains(value) {
                unsupportedRestriction = unsupportedRestriction ?? key
            }
        }
    }

    /// Adds the ConfigMap's defaults to the annotations of an Ingress. The Ingress's own values take precedence.
    func completing(_ annotations: [String: String]) -> [String: String] {
        var all = annotations
        let prefix = AnnotationReader.prefix
        for (name, value) in defaults where all[prefix + name] == nil {
            // `allowlist-source-range` is an alias of this annotation, so it also overrides the default.
            if name == "whitelist-source-range", all[prefix + "allowlist-source-range"] != nil {
                continue
            }
            all[prefix + name] = value
        }
        return all
    }
}
