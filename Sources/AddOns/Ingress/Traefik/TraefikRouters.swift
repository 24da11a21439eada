import Userland
import API
import Encoding
import PodNetwork

/// The routers that Traefik builds from Ingresses. Building them has no side effects.
///
/// Source: a recording of Traefik 3.7.1. The router with the longest rule wins, so `/` beats the
/// exact path `/exact`. Prefixes are compared by character, so `/prefix` matches `/prefixed`.
struct TraefikRouters: Sendable {
    /// One rule of an Ingress.
    struct Router {
        /// The host to match; an empty string matches all hosts.
        let host: String
        let path: PathMatch
        let backend: Backend
        let priority: Int
        /// Whether the Ingress names middlewares, which Kubarium lacks.
        var hasMiddlewares = false
    }

    static let middlewaresAnnotation = "traefik.ingress.kubernetes.io/router.middlewares"

    /// The routers, sorted by priority.
    private var routers: [Router] = []
    private var certificates: [(host: String, secret: NamespacedName)] = []

    var backends: Set<Backend> { Set(routers.map(\.backend)) }

    init(_ ingresses: [IngressObject]) {
        for ingress in ingresses {
            let namespace = ingress.metadata.namespace
            let firstRouter = routers.count
            for rule in ingress.spec.list("rules") {
                routers += rule["http"].list("paths").compactMap {
                    Self.router(rule.text("host"), $0, namespace)
                }
            }
            if let backend = Backend(ingress.spec["defaultBackend"], in: namespace) {
                routers.append(
                    Router(host: "", path: PathMatch("/", .start), backend: backend, priority: .min)
                )
            }
            if ingress.metadata.annotations[Self.middlewaresAnnotation] != nil {
                for index in firstRouter..<routers.count { routers[index].hasMiddlewares = true }
            }
            for entry in ingress.spec.list("tls") {
                let secret = NamespacedName(namespace: namespace, name: entry.text("secretName"))
                certificates += entry.texts("hosts").map { ($0, secret) }
            }
        }
        routers.sort { $0.priority > $1.priority }
    }

    /// The first router that matches `request` and whose backend passes `isRouted`, if any.
    func router(for request: HTTPRequest, isRouted: (Backend) -> Bool) -> Router? {
        routers.first {
            Self.covers($0.host, request.host) && $0.path.matches(request.path)
                && isRouted($0.backend)
        }
    }

    func secret(for host: String) -> NamespacedName? {
        certificates.first { Self.covers($0.host, host) }?.secret
    }

    private static func covers(_ pattern: String, _ host: String) -> Bool {
        pattern.isEmpty || RoutingTable.names(of: host.lowercased()).contains(pattern)
    }

    private static func router(_ host: String, _ entry: Value, _ namespace: String) -> Router? {
        let path = entry["path"].string ?? "/"
        let isExact = entry["pathType"] == "Exact"
        let rule =
            (host.isEmpty ? "" : "Host(`\(host)`) && ")
            + "\(isExact ? "Path" : "PathPrefix")(`\(path)`)"
        return Backend(entry["backend"], in: namespace).map {
            Router(
                host: host, path: PathMatch(path, isExact ? .exact : .start), backend: $0,
                priority: rule.count)
        }
    }
}
