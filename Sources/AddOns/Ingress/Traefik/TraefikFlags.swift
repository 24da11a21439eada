import Encoding

/// The command line of Traefik, whose flag names are case-insensitive.
struct TraefikFlags: Sendable {
    /// A port at which Traefik listens.
    struct EntryPoint: Sendable {
        let name: String
        let port: Int
        let hasTLS: Bool
        /// The redirect for all requests to this entry point. `to` is `:PORT` or the name of an entry point.
        let redirect: (to: String, scheme: String, isPermanent: Bool)?
    }

    /// The entry points, in command-line order.
    let entryPoints: [EntryPoint]
    let (servesIngresses, servesGateways, logsRequests, answersPings): (Bool, Bool, Bool, Bool)
    let ingressClass: String?
    /// Whether a Service without ready pods keeps its routes. Requests to such a Service then get status 503.
    let allowsEmptyServices: Bool
    /// The Services whose addresses appear in the status of Ingresses and of Gateways, as `NAMESPACE/NAME`.
    let (ingressService, gatewayService): (String?, String?)
    /// The flags that have no effect.
    let unread: [String]

    init(_ arguments: [String]) {
        var left = arguments.filter { $0.hasPrefix("--") }.map { word in
            let (name, value) = word.splitOnce("=") ?? (word, "true")
            return (key: name.dropFirst(2).lowercased(), name: name, value: value)
        }
        func take(_ key: String) -> String? {
            defer { left.removeAll { $0.key == key } }
            return left.last { $0.key == key }?.value
        }
        // Setting any option of a provider also enables that provider.
        func isOn(_ key: String) -> Bool {
            take(key).map { $0 != "false" } ?? left.contains { $0.key.hasPrefix(key + ".") }
        }
        let names = left.map { $0.key.parts(between: ".") }.filter {
            $0.count == 3 && $0[0] == "entrypoints" && $0[2] == "address"
        }.map { $0[1] }
        entryPoints = names.compactMap { name in
            let own = "entrypoints.\(name)."
            let redirect = "entrypoints.\(name).http.redirections.entrypoint."
            let address = left.last { $0.key == own + "address" }?.value.replacing("/tcp", with: "")
            guard let port = address?.splitOnce(":").flatMap({ Int($0.1) }) else { return nil }
            _ = take(own + "address")
            let scheme = take(redirect + "scheme") ?? "https"
            let isPermanent = take(redirect + "permanent") != "false"
            return EntryPoint(
                name: name, port: port, hasTLS: isOn(own + "http.tls"),
                redirect: take(redirect + "to").map { ($0, scheme, isPermanent) })
        }
        let ingress = "providers.kubernetesingress"
        let gateway = "providers.kubernetesgateway"
        servesIngresses = isOn(ingress)
        servesGateways = isOn(gateway)
        logsRequests = isOn("accesslog")
        answersPings = isOn("ping")
        allowsEmptyServices = isOn(ingress + ".allowemptyservices")
        ingressClass = take(ingress + ".ingressclass")
        ingressService = take(ingress + ".ingressendpoint.publishedservice")
        let namespace = take(gateway + ".statusaddress.service.namespace") ?? "default"
        gatewayService = take(gateway + ".statusaddress.service.name").map { namespace + "/" + $0 }
        // Accept this flag silently, because the API server already reports each Traefik custom resource.
        _ = take("providers.kubernetescrd")
        unread = left.map(\.name)
    }
}
