package import API

/// The custom kinds that add-ons and charts define but no controller implements.
package enum UnsimulatedKinds {
    /// Whether `kind` is an unsimulated kind.
    package static func contains(_ kind: GroupVersionKind) -> Bool {
        switch kind.group {
        case "gateway.networking.k8s.io":
            !["GatewayClass", "Gateway", "HTTPRoute", "ReferenceGrant"].contains(kind.kind)
        case "gateway.nginx.org": kind.kind != "NginxProxy"
        case "traefik.io", "autoscaling.k8s.io": true
        default: false
        }
    }
}
