import API
import PodNetwork

/// The listeners of one controller's Gateways, with the routes that are attached to them. It is pure:
/// objects in, routes and objections out.
struct GatewayPlan: Sendable {
    /// What listeners and routes refer to.
    struct Surroundings {
        let grants: [ReferenceGrant]
        let service: (NamespacedName) -> Service?
        let secret: (NamespacedName) -> Secret?
        let labels: (_ namespace: String) -> [String: String]

        /// The object of `kind` that `reference` of `source` names.
        fileprivate func name(_ reference: Value, of kind: String, from source: some APIObject)
            throws(Objection) -> NamespacedName
        {
            guard reference.text("group").isEmpty, reference["kind"].string ?? kind == kind else {
                throw Objection(
                    kind == Secret.kind ? "InvalidCertificateRef" : "InvalidKind",
                    "a reference must name a \(kind)")
            }
            let name = NamespacedName(
                namespace: reference["namespace"].string ?? source.metadata.namespace,
                name: reference.text("name"))
            guard
                name.namespace == source.metadata.namespace
                    || grants.contains(where: {
                        $0.metadata.namespace == name.namespace
                            && $0.permits(source, toReferTo: kind, name.name)
                    })
            else {
                throw Objection(
                    "RefNotPermitted",
                    "no ReferenceGrant permits the reference to the \(kind) \(name)")
            }
            return name
        }
    }

    struct Listener: Sendable {
        let gateway: NamespacedName
        let spec: Value
        /// Why it is not accepted.
        var refusal: Objection?
        /// Why its references do not resolve.
        var unresolved: Objection?
        var secret: NamespacedName?
        var isConflicted = false
        /// **Order**: oldest first.
        var routes: [(name: NamespacedName, hosts: [HostPattern], rules: [RouteRule])] = []

        var port: Int { spec["port"].int ?? 0 }
        var host: HostPattern { HostPattern(text: spec.text("hostname")) }
        var hasTLS: Bool { spec["protocol"] == "HTTPS" }
        var isProgrammed: Bool { refusal == nil && (!hasTLS || secret != nil) }

        var takesHTTPRoutes: Bool {
            let kinds = spec["allowedRoutes"].list("kinds")
            return ["HTTP", "HTTPS"].contains(spec.text("protocol"))
                && (kinds.isEmpty || kinds.contains { $0.text("kind") == HTTPRoute.kind })
        }
    }

    /// What a route's status says about one of its parents.
    struct Attachment {
        let parent: Value
        let refusal: Objection?
        let unresolved: Objection?
    }

    private(set) var listeners: [Listener] = []

    var backends: Set<Backend> {
        Set(listeners.flatMap(\.routes).flatMap(\.rules).flatMap(\.targets).compactMap(\.backend))
    }

    /// **Order**: oldest first, and before the routes.
    mutating func add(_ gateway: Gateway, _ around: Surroundings) {
        let specs = gateway.value["spec"].list("listeners")
        // Within a Gateway no side of a conflict wins; between two, the older one does.
        let rivals = specs + listeners.filter { $0.refusal == nil }.map(\.spec)
        for spec in specs {
            var listener = Listener(gateway: gateway.namespacedName, spec: spec)
            let kind = spec.text("protocol")
            if !["HTTP", "HTTPS"].contains(kind) {
                listener.refusal = Objection(
                    "UnsupportedProtocol", "Kubarium simulates HTTP and HTTPS, and not \(kind)")
            } else if rivals.contains(where: {
                $0["port"] == spec["port"] && $0.text("protocol") != kind && $0["protocol"] != "UDP"
            }) {
                listener.isConflicted = true
                listener.refusal = Objection(
                    "ProtocolConflict",
                    "another listener has port \(listener.port) with another protocol")
            } else if !listener.takesHTTPRoutes {
                listener.unresolved = Objection(
                    "InvalidRouteKinds", "Kubarium simulates only HTTPRoutes")
            } else if listener.hasTLS {
                do { listener.secret = try Self.secret(of: spec, gateway, around) } catch {
                    listener.unresolved = error
                }
            }
            listeners.append(listener)
        }
    }

    /// Attaches `route`; returns an entry for each of its parents that is a Gateway of this plan.
    /// **Order**: oldest first.
    mutating func add(_ route: HTTPRoute, _ around: Surroundings) -> [Attachment] {
        var unresolved: Objection?
        let rules = Result { () throws(Objection) in
            try route.value["spec"].list("rules").map { rule throws(Objection) in
                try RouteRule(rule) { reference in
                    do throws(Objection) {
                        return try Self.backend(reference, of: route, around)
                    } catch {
                        unresolved = unresolved ?? error
                        return nil
                    }
                }
            }
        }
        return route.value["spec"].list("parentRefs").compactMap { parent in
            let gateway = NamespacedName(
                namespace: parent["namespace"].string ?? route.metadata.namespace,
                name: parent.text("name"))
            let own = listeners.indices.filter { listeners[$0].gateway == gateway }
            guard !own.isEmpty, parent["kind"].string ?? Gateway.kind == Gateway.kind else {
                return nil
            }
            var refusal: Objection?
            do throws(Objection) {
                try attach(route, rules.get(), to: parent, among: own, around)
            } catch { refusal = error }
            return Attachment(parent: parent, refusal: refusal, unresolved: unresolved)
        }
    }

    /// The listeners that serve `host` at `port`: those with the most specific host name.
    func listeners(at port: Int, for host: String) -> [Listener] {
        let covering = listeners.filter {
            $0.isProgrammed && $0.port == port && $0.host.covers(host)
        }
        let best = covering.map(\.host.rank).max()
        return covering.filter { $0.host.rank == best }
    }

    /// The rule that takes `request`. Of equal matches, the first of the oldest route wins.
    func rule(for request: HTTPRequest, at port: Int) -> (rule: RouteRule, path: PathMatch)? {
        let host = request.host.lowercased()
        var best: (rank: [Int], rule: RouteRule, path: PathMatch)?
        for route in listeners(at: port, for: host).flatMap(\.routes) {
            guard let hostRank = route.hosts.filter({ $0.covers(host) }).map(\.rank).max() else {
                continue
            }
            for rule in route.rules {
                for match in rule.matches where match.takes(request) {
                    let rank = [hostRank] + match.rank
                    if best?.rank.lexicographicallyPrecedes(rank) ?? true {
                        best = (rank, rule, match.path)
                    }
                }
            }
        }
        return best.map { ($0.rule, $0.path) }
    }

    private mutating func attach(
        _ route: HTTPRoute, _ rules: [RouteRule], to parent: Value, among own: [Int],
        _ around: Surroundings
    ) throws(Objection) {
        let named = own.filter {
            let spec = listeners[$0].spec
            return parent["sectionName"] ?? spec["name"] == spec["name"]
                && parent["port"] ?? spec["port"] == spec["port"]
        }
        guard !named.isEmpty else {
            throw Objection(
                "NoMatchingParent", "the Gateway has no listener with this name or port")
        }
        let allowing = named.filter { Self.allows(listeners[$0], route.metadata.namespace, around) }
        guard !allowing.isEmpty else {
            throw Objection(
                "NotAllowedByListeners", "no listener allows HTTPRoutes of this namespace")
        }
        let names = route.value["spec"].texts("hostnames")
        let shared = allowing.map { index in
            (
                index,
                (names.isEmpty ? [""] : names).compactMap {
                    listeners[index].host.intersection(HostPattern(text: $0))
                }
            )
        }.filter { !$0.1.isEmpty }
        guard !shared.isEmpty else {
            throw Objection(
                "NoMatchingListenerHostname", "no listener has one of the route's host names")
        }
        for (index, hosts) in shared
        where listeners[index].routes.last?.name != route.namespacedName {
            listeners[index].routes.append((route.namespacedName, hosts, rules))
        }
    }

    private static func allows(_ listener: Listener, _ namespace: String, _ around: Surroundings)
        -> Bool
    {
        guard listener.takesHTTPRoutes else { return false }
        let rule = listener.spec["allowedRoutes"]["namespaces"]
        return switch rule["from"].string {
        case "All": true
        case "Selector":
            rule["selector"].map { LabelSelector($0).matches(around.labels(namespace)) } ?? false
        default: namespace == listener.gateway.namespace
        }
    }

    private static func secret(of listener: Value, _ gateway: Gateway, _ around: Surroundings)
        throws(Objection) -> NamespacedName
    {
        guard let reference = listener["tls"].list("certificateRefs").first else {
            throw Objection("InvalidCertificateRef", "the listener names no certificate")
        }
        let name = try around.name(reference, of: Secret.kind, from: gateway)
        guard let secret = around.secret(name) else {
            throw Objection("InvalidCertificateRef", "the Secret \(name) does not exist")
        }
        guard secret.certificateChain != nil else {
            throw Objection(
                "InvalidCertificateRef", "the Secret \(name) has no certificate in tls.crt")
        }
        return name
    }

    private static func backend(_ reference: Value, of route: HTTPRoute, _ around: Surroundings)
        throws(Objection) -> Backend
    {
        let name = try around.name(reference, of: Service.kind, from: route)
        guard let service = around.service(name) else {
            throw Objection("BackendNotFound", "the Service \(name) does not exist")
        }
        let port = reference["port"].int ?? 0
        guard
            service.spec.externalName != nil
                || service.spec.ports.contains(where: { $0.port == port })
        else {
            throw Objection("BackendNotFound", "the Service \(name) has no port \(port)")
        }
        return Backend(service: name, port: String(port))
    }
}
