import API

private let group = "gateway.networking.k8s.io"

/// The API object that names the controller of a Gateway.
struct GatewayClass: APIObject {
    static let resource = GroupVersionResource(
        group: group, version: "v1", resource: "gatewayclasses")
    static let kind = "GatewayClass"
    static let isNamespaced = false
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// An entry point for traffic, with its ports, host names and certificates.
struct Gateway: APIObject {
    static let resource = GroupVersionResource(group: group, version: "v1", resource: "gateways")
    static let kind = "Gateway"
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// Rules that route the HTTP requests of a Gateway to Services.
struct HTTPRoute: APIObject {
    static let resource = GroupVersionResource(group: group, version: "v1", resource: "httproutes")
    static let kind = "HTTPRoute"
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// NGINX Gateway Fabric's settings for the proxies of a class or of one Gateway.
struct NginxProxy: APIObject {
    static let resource = GroupVersionResource(
        group: "gateway.nginx.org", version: "v1alpha2", resource: "nginxproxies")
    static let kind = "NginxProxy"
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }
}

/// Allows objects in other namespaces to refer to certain objects in the grant's namespace.
struct ReferenceGrant: APIObject {
    static let resource = GroupVersionResource(
        group: group, version: "v1beta1", resource: "referencegrants")
    static let kind = "ReferenceGrant"
    static let isNamespaced = true
    var value: Value

    init(_ value: Value) { self.value = value }
}

extension ReferenceGrant {
    /// Whether the grant lets `source` refer to the object `name` in the grant's namespace. `kind` is a core kind.
    func permits<Source: APIObject>(_ source: Source, toReferTo kind: String, _ name: String)
        -> Bool
    {
        let spec = value["spec"]
        return spec.list("from").contains {
            ($0.text("group"), $0.text("kind"), $0.text("namespace"))
                == (group, Source.kind, source.metadata.namespace)
        }
            && spec.list("to").contains {
                $0.text("group").isEmpty && $0.text("kind") == kind
                    && $0["name"].string ?? name == name
            }
    }
}

/// The reason why a status condition of a listener or a route is false.
struct Objection: Error, Sendable {
    let reason: String
    let message: String
    /// The unsimulated feature that caused this objection, if any.
    private(set) var gap: String?

    init(_ reason: String, _ message: String) {
        self.reason = reason
        self.message = message
    }

    init(_ reason: String, lacking gap: String) {
        self.init(reason, "Kubarium does not simulate \(gap)")
        self.gap = gap
    }
}

/// A host name of a listener or a route. In `*.example.com`, the `*` matches any number of DNS labels. An empty name
/// matches all hosts.
struct HostPattern: Hashable, Sendable {
    let text: String

    func covers(_ host: String) -> Bool {
        text.isEmpty || text == host || text.hasPrefix("*") && host.hasSuffix(text.dropFirst())
    }

    /// The hosts that match both patterns; nil if there are none.
    func intersection(_ other: HostPattern) -> HostPattern? {
        covers(other.text) ? other : other.covers(text) ? self : nil
    }

    /// If several patterns match a host, the one with the highest rank is used.
    var rank: Int { text.isEmpty || text.hasPrefix("*") ? text.count : .max }
}

/// Accessors for optional values, because Gateway API objects omit most fields.
extension Value? {
    func list(_ name: String) -> [Value] { self?.list(name) ?? [] }
    func text(_ name: String) -> String { self?.text(name) ?? "" }
    func texts(_ name: String) -> [String] { self?.texts(name) ?? [] }
}
