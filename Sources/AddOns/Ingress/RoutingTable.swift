import API

/// The port of a Service that a rule routes to.
struct Backend: Hashable, Sendable {
    let service: NamespacedName
    /// The port's number or name.
    let port: String

    init?(_ backend: Value?, in namespace: String) {
        guard let target = backend["service"] else { return nil }
        service = NamespacedName(namespace: namespace, name: target["name"].string ?? "")
        port = target["port"]["name"].string ?? String(target["port"]["number"].int ?? 0)
    }

    init(service: NamespacedName, port: String) {
        self.service = service
        self.port = port
    }

    var name: String { "\(service.namespace)-\(service.name)-\(port)" }
}

/// The paths that a rule matches.
struct PathMatch: Sendable {
    enum Kind: Sendable {
        case exact
        /// Matches whole path elements: `/a` matches `/a/b`, but not `/ab`.
        case elements
        case start
        case pattern(LinearPattern)
    }

    let path: String
    let kind: Kind

    init(_ path: String, _ kind: Kind) {
        self.path = path
        self.kind = kind
    }

    /// The path without a trailing slash.
    var stem: String { path.hasSuffix("/") ? String(path.dropLast()) : path }

    /// If several paths match, the one with the highest rank is used.
    var rank: Int { if case .exact = kind { .max } else { path.count } }

    func matches(_ requested: String) -> Bool {
        switch kind {
        case .exact: requested == path
        case .elements: requested == stem || requested.hasPrefix(stem + "/")
        case .start: requested.hasPrefix(path)
        case .pattern(let pattern): pattern.matches(requested)
        }
    }
}

/// One path of a host.
struct Location: Sendable {
    let match: PathMatch
    let backend: Backend
    let annotations: Annotations

    var path: String { match.path }

    /// The path that the backend gets.
    func rewritten(_ requested: String) -> String {
        guard case .pattern(let pattern) = match.kind, let target = annotations.rewriteTarget else {
            return requested
        }
        return pattern.expand(target, matching: requested) ?? requested
    }
}

/// The hosts and paths of all Ingresses of one controller. Building the table has no side effects.
///
/// Upstream: ingress-nginx internal/ingress/controller/controller.go getBackendServers.
struct RoutingTable: Sendable {
    struct Server: Sendable {
        var paths: [Location] = []
        var fallback: Location?
        /// The paths of canary Ingresses. Each applies only if a regular Ingress has the same path.
        var canaries: [Location] = []
        /// The Secret that holds the host's certificate; nil if the host has no TLS.
        var secret: NamespacedName?

        /// The locations in order of precedence. On a tie, the location of the older Ingress comes first.
        var locations: [Location] { paths + (fallback.map { [$0] } ?? []) }
    }

    /// The servers by host. The server `_` handles all other hosts.
    private(set) var servers = ["_": Server()]
    /// The controller's settings. Set them before the first call to `add`.
    var settings = ControllerSettings()

    /// Identifies a path. Each path may be defined by at most one regular Ingress and one canary Ingress.
    private struct PathKey: Hashable, Sendable {
        let host: String
        let path: String
        let pathType: String
        let isCanary: Bool
    }
    private var owners: [PathKey: NamespacedName] = [:]

    init() {}

    /// Adds either all rules of `ingress` or none. Add Ingresses oldest first.
    ///
    /// - Throws: The reason for which the admission webhook of ingress-nginx would deny the Ingress.
    mutating func add(_ ingress: IngressObject) throws(Status) {
        let annotations = try Annotations(settings.completing(ingress.metadata.annotations))
        let namespace = ingress.metadata.namespace
        let fallback = Backend(ingress.spec["defaultBackend"], in: namespace).map {
            Location(match: PathMatch("/", .start), backend: $0, annotations: annotations)
        }
        var rules: [(host: String, paths: [Location])] = []
        for rule in ingress.spec["rules"].array ?? [[:]] {
            let paths = try (rule["http"]["paths"].array ?? []).map { path throws(Status) in
                try Self.location(path, namespace, annotations)
            }
            rules.append((rule["host"].string ?? "_", paths))
        }
        try reservePaths(of: ingress, isCanary: annotations.canary != nil)
        for (host, paths) in rules {
            var server = servers[host] ?? Server()
            if annotations.canary != nil {
                server.canaries += paths
                servers[host] = server
                continue
            }
            server.paths = (server.paths + paths).sorted { $0.match.rank > $1.match.rank }
            server.fallback = server.fallback ?? fallback
            let tls = ingress.spec["tls"].array?.first { entry in
                Self.names(of: host).contains {
                    entry["hosts"].array?.contains(.string($0)) == true
                }
            }
            server.secret =
                server.secret
                ?? tls.map {
                    NamespacedName(namespace: namespace, name: $0["secretName"].string ?? "")
                }
            servers[host] = server
        }
    }

    private mutating func reservePaths(of ingress: IngressObject, isCanary: Bool) throws(Status) {
        let keys: [PathKey] = ingress.spec.list("rules").flatMap { rule in
            rule["http"].list("paths").map { entry in
                PathKey(
                    host: rule["host"].string ?? "_", path: entry["path"].string ?? "/",
                    pathType: entry.text("pathType"), isCanary: isCanary)
            }
        }
        for key in keys {
            guard let owner = owners[key] else { continue }
            throw .badRequest(
                "host \"\(key.host)\" and path \"\(key.path)\" is already defined in ingress \(owner)"
            )
        }
        for key in keys { owners[key] = ingress.namespacedName }
    }

    func server(for host: String) -> Server {
        (Self.names(of: host.lowercased()) + ["_"]).compactMap { servers[$0] }[0]
    }

    /// Returns `host` and the wildcard name that matches `host`.
    static func names(of host: String) -> [String] {
        [host, "*" + host.drop { $0 != "." }]
    }

    private static func location(_ entry: Value, _ namespace: String, _ annotations: Annotations)
        throws(Status) -> Location
    {
        guard let backend = Backend(entry["backend"], in: namespace) else {
            throw .badRequest("a backend must be a Service")
        }
        let path = entry["path"].string ?? "/"
        var match: PathMatch.Kind =
            entry["pathType"] == "Exact"
            ? .exact : entry["pathType"] == "Prefix" ? .elements : .start
        if annotations.usesRegex || annotations.rewriteTarget ?? path != path {
            do { match = .pattern(try LinearPattern("(?i)^" + path)) } catch {
                throw .badRequest(error.description)
            }
        }
        return Location(match: PathMatch(path, match), backend: backend, annotations: annotations)
    }
}
