import Encoding
import API
import PodNetwork

/// The listeners of one controller's Gateways, with their attached routes. The plan computes routes and objections from
/// the objects, and has no side effects.
struct GatewayPlan: Sendable {
    /// The other objects that listeners and routes can refer to.
    struct Surroundings {
        let grants: [ReferenceGrant]
        let service: (NamespacedName) -> Service?
        let secret: (NamespacedName) -> Secret?
        let labels: (_ namespace: String) -> [String: String]

        /// Resolves `reference`, a field of `source`, to the name of an object of `kind`.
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
        /// Why the listener is not accepted.
        var refusal: Objection?
        /// Why the listener's references cannot be resolved.
        var unresolved: Objection?
        var secret: NamespacedName?
        var isConflicted = false
        /// The attached routes, oldest first.
        var routes: [(name: NamespacedName, hosts: [HostPattern], rules: [RouteRule])] = []

        var port: Int { spec["port"].int ?? 0 }
        var host: HostPattern { HostPattern(text: spec.text("hostname")) }
        var hasTLS: Bool { spec["protocol"] == "HTTPS" }
        var isProgrammed: Bool { refusal == nil && (!hasTLS || secret != nil) }

        /// The route kinds that are both allowed by the listener and supported by its protocol.
        var supportedKinds: [String] {
            guard ["HTTP", "HTTPS"].contains(spec.text("protocol")) else { return [] }
            let kinds = spec["allowedRoutes"].list("kinds")
            return kinds.isEmpty
                ? [HTTPRoute.kind]
                : kinds.filter(GatewayPlan.isOfGatewayAPI).map { $0.text("kind") }.filter(
                    [HTTPRoute.kind, "GRPCRoute"].contains)
        }
    }

    /// What a route's status says about one of its parents.
    struct Attachment {
        let parent: Value
        let refusal: Objection?
        let unresolved: Objection?
        /// Why some of the route's rules are dropped. The other rules still apply.
        let dropped: Objection?
    }

    /// What the proxies of a controller can do.
    struct Limits {
        /// Whether one proxy serves all Gateways. If so, the ports of different Gateways can conflict.
        var sharesProxy = true
        /// The fixed ports at which the proxy listens; nil if it can open any port that a Gateway requests.
        var ports: Set<Int>?
        /// Whether a `parametersRef` in the given namespace refers to an object that the controller reads.
        var hasParameters: @Sendable (Value, _ namespace: String) -> Bool = { _, _ in false }
    }

    private(set) var listeners: [Listener] = []
    /// The reason for each Gateway's rejection. A rejected Gateway has no listeners.
    private(set) var refusals: [NamespacedName: Objection] = [:]
    /// Each route's attachments to the Gateways of this plan, one for each parent.
    private(set) var attachments: [NamespacedName: [Attachment]] = [:]
    /// The features that the objects use, but that Kubarium does not simulate.
    private(set) var gaps: [String] = []

    init() {}

    /// `gateways` and `routes` must be sorted oldest first.
    init(_ gateways: [Gateway], _ routes: [HTTPRoute], _ around: Surroundings, _ limits: Limits) {
        for gateway in gateways { add(gateway, around, limits) }
        for route in routes { attachments[route.namespacedName] = add(route, around) }
    }

    var backends: Set<Backend> { Self.backends(of: listeners) }

    static func backends(of listeners: [Listener]) -> Set<Backend> {
        Set(listeners.flatMap(\.routes).flatMap(\.rules).flatMap(\.backends))
    }

    func listeners(of gateway: Gateway) -> [Listener] {
        listeners.filter { $0.gateway == gateway.namespacedName }
    }

    private static func isOfGatewayAPI(_ reference: Value) -> Bool {
        reference["group"].string ?? Gateway.resource.group == Gateway.resource.group
    }

    private mutating func add(_ gateway: Gateway, _ around: Surroundings, _ limits: Limits) {
        if let reference = gateway.value["spec"]["infrastructure"]["parametersRef"],
            !limits.hasParameters(reference, gateway.metadata.namespace)
        {
            refusals[gateway.namespacedName] = Objection(
                "InvalidParameters",
                "the controller has no \(reference.text("kind")) called \(reference.text("name"))")
            return
        }
        gaps +=
            (["addresses", "allowedListeners", "tls"]
            + (limits.sharesProxy ? ["infrastructure"] : []))
            .filter { gateway.value["spec"][$0] != nil }.map { "a Gateway's spec." + $0 }
        let specs = gateway.value["spec"].list("listeners")
        // Conflicting listeners of one Gateway are all rejected. Between two Gateways, the older one wins.
        let rivals =
            specs + listeners.filter { limits.sharesProxy && $0.refusal == nil }.map(\.spec)
        for spec in specs {
            var listener = Listener(gateway: gateway.namespacedName, spec: spec)
            let kind = spec.text("protocol")
            if !["HTTP", "HTTPS"].contains(kind) {
                listener.refusal = Objection("UnsupportedProtocol", lacking: "the protocol \(kind)")
            } else if kind == "HTTPS", gateway.value["spec"]["tls"]["frontend"] != nil {
                listener.refusal = Objection(
                    "UnsupportedValue", lacking: "the validation of clients in spec.tls.frontend")
            } else if limits.ports?.contains(listener.port) == false {
                listener.refusal = Objection(
                    "PortUnavailable", "the proxy has no entry point with the port \(listener.port)"
                )
            } else if rivals.contains(where: {
                $0["port"] == spec["port"] && $0.text("protocol") != kind && $0["protocol"] != "UDP"
            }) {
                listener.isConflicted = true
                listener.refusal = Objection(
                    "ProtocolConflict",
                    "another listener has port \(listener.port) with another protocol")
            } else if listener.hasTLS {
                do { listener.secret = try Self.secret(of: spec, gateway, around) } catch {
                    listener.unresolved = error
                }
            }
            if listener.refusal == nil,
                listener.supportedKinds.count < spec["allowedRoutes"].list("kinds").count
            {
                listener.unresolved =
                    listener.unresolved
                    ?? Objection(
                        "InvalidRouteKinds", "this protocol takes only HTTPRoutes and GRPCRoutes")
            }
            gaps += [listener.refusal?.gap].compactMap(\.self)
            if spec["tls"]["options"] != nil { gaps.append("a listener's tls.options") }
            listeners.append(listener)
        }
    }

    private mutating func add(_ route: HTTPRoute, _ around: Surroundings) -> [Attachment] {
        var rules: [RouteRule] = []
        var objections: [Objection] = []
        var unresolved: Objection?
        for rule in route.value["spec"].list("rules") {
            do throws(Objection) {
                rules.append(
                    try RouteRule(rule) { reference in
                        do throws(Objection) {
                            return try Self.backend(reference, of: route, around)
                        } catch {
                            unresolved = unresolved ?? error
                            return nil
                        }
                    })
            } catch { objections.append(error) }
        }
        return route.value["spec"].list("parentRefs").compactMap { parent in
            let gateway = NamespacedName(
                namespace: parent["namespace"].string ?? route.metadata.namespace,
                name: parent.text("name"))
            let own = listeners.indices.filter { listeners[$0].gateway == gateway }
            guard !own.isEmpty || refusals[gateway] != nil, Self.isOfGatewayAPI(parent),
                parent["kind"].string ?? Gateway.kind == Gateway.kind
            else { return nil }
            gaps += objections.compactMap(\.gap)
            var refusal = rules.isEmpty ? objections.first : nil
            do throws(Objection) {
                if refusal == nil { try attach(route, rules, to: parent, among: own, around) }
            } catch { refusal = error }
            let dropped = objections.first.map {
                Objection($0.reason, "Dropped Rule: " + $0.message)
            }
            return Attachment(
                parent: parent, refusal: refusal, unresolved: unresolved,
                dropped: refusal == nil ? dropped : nil)
        }
    }

    /// The listeners at `port` whose host name is the most specific match for `host`.
    func listeners(at port: Int, for host: String) -> [Listener] {
        let covering = listeners.filter {
            $0.isProgrammed && $0.port == port && $0.host.covers(host)
        }
        let best = covering.map(\.host.rank).max()
        return covering.filter { $0.host.rank == best }
    }

    /// The rule that matches `request`. If several match equally, the first rule of the oldest route wins.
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
        guard listener.supportedKinds.contains(HTTPRoute.kind) else { return false }
        let rule = listener.spec["allowedRoutes"]["namespaces"]
        return switch rule["from"].string {
        case "All": true
        case "Selector":
            rule["selector"].map { LabelSelector($0).matches(around.labels(namespace)) } ?? false
        default: namespace == listener.gateway.namespace
        }
    }

    /// The first of the listener's Secrets.
    ///
    /// - Throws: If any of the Secrets is invalid.
    private static func secret(of listener: Value, _ gateway: Gateway, _ around: Surroundings)
        throws(Objection) -> NamespacedName
    {
        let names = try listener["tls"].list("certificateRefs").map { reference throws(Objection) in
            let name = try around.name(reference, of: Secret.kind, from: gateway)
            guard let secret = around.secret(name) else {
                throw Objection("InvalidCertificateRef", "the Secret \(name) does not exist")
            }
            guard secret.certificateChain != nil else {
                throw Objection(
                    "InvalidCertificateRef", "the Secret \(name) has no certificate in tls.crt")
            }
            guard secret.hasPrivateKey else {
                throw Objection("InvalidCertificateRef", "the Secret \(name) has no key in tls.key")
            }
            return name
        }
        guard let first = names.first else {
            throw Objection("InvalidCertificateRef", "the listener names no certificate")
        }
        return first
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
