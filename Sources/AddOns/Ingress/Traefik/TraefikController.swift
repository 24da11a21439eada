import Userland
import API
package import AddOnSupport
import Client
import Encoding
import Machine
import PodNetwork
import Simulation

extension AddOn {
    /// The add-on that provides the program that Traefik's chart runs.
    package static let traefik = AddOn(
        "traefik", url: "",
        programs: ["traefik-controller": { try await TraefikController($0).run() }],
        flags: nil, manifest: "")
}

/// Serves Ingresses and Gateways at Traefik's entry points.
///
/// Differs: Traefik has no dashboard and no configuration file, and refuses middlewares. Its access log has nginx's
/// format, and a Gateway's routes come before all Ingresses.
private struct TraefikController: GatewayDataPlane {
    private let container: AddOnContainer
    private let flags: TraefikFlags
    private let loops: Operator
    private let directory: ServiceDirectory
    private let secrets: Informer<Secret>
    /// The proxy that serves the Ingresses.
    private let proxy: ReverseProxy
    private let gateways: GatewayProxy
    private let routers: Confined<TraefikRouters>
    private let statuses: StatusWriter

    private static let annotationPrefix = "traefik.ingress.kubernetes.io/"

    init(_ container: AddOnContainer) {
        self.container = container
        flags = TraefikFlags(container.process.arguments)
        loops = Operator("traefik", in: container)
        directory = ServiceDirectory(loops)
        secrets = loops.watch(Secret.self)
        proxy = ReverseProxy(container, logs: flags.logsRequests, secret: secrets.get)
        gateways = GatewayProxy(container, secret: secrets.get)
        routers = Confined(container.simulation, TraefikRouters([]))
        statuses = StatusWriter(container)
    }

    func run() async throws {
        for flag in flags.unread { container.announce(flag) }
        if flags.servesIngresses {
            let ingresses = loops.watch(IngressObject.self)
            let classes = loops.watch(IngressClass.self)
            loops.sync(on: [ingresses, classes] + directory.sources) {
                try await serve(ingresses.list().oldestFirst.filter { isOwn($0, classes) })
            }
        }
        if flags.servesGateways {
            GatewayController(
                name: "traefik.io/gateway-controller", container: container,
                objects: GatewayObjects(loops, directory: directory, secrets: secrets),
                dataPlane: self
            ).start(in: loops)
        }
        try await loops.run(
            beside: flags.entryPoints.map { point in { @Sendable in try await listen(at: point) } })
    }

    // MARK: - Ingresses

    private func isOwn(_ ingress: IngressObject, _ classes: Informer<IngressClass>) -> Bool {
        guard let name = ingress.className else { return flags.ingressClass == nil }
        guard ingress.spec["ingressClassName"] != nil else {
            return name == flags.ingressClass ?? "traefik"
        }
        return name == flags.ingressClass ?? name
            && classes.get(name: name)?.value["spec"]["controller"].string
                == "traefik.io/ingress-controller"
    }

    private func serve(_ ingresses: [IngressObject]) async throws {
        routers.value = TraefikRouters(ingresses)
        proxy.endpoints.value = directory.pods(of: routers.value.backends)
        for key in ingresses.flatMap({ $0.metadata.annotations.keys.sorted() })
        where key.hasPrefix(Self.annotationPrefix) {
            container.announce(key)
        }
        guard let service = flags.ingressService else { return }
        try await statuses.publish(directory.publishedAddresses(of: service), in: ingresses)
    }

    // MARK: - Gateways

    var limits: GatewayPlan.Limits { GatewayPlan.Limits(ports: Set(flags.entryPoints.map(\.port))) }
    var sources: [any ChangeSource] { [] }

    func serve(_ plan: GatewayPlan, of _: [Gateway]) {
        gateways.take(plan, pods: directory.pods(of: plan.backends))
    }

    func entrance(of _: Gateway) -> (addresses: [String], isReady: Bool) {
        (flags.gatewayService.map(directory.publishedAddresses) ?? [], true)
    }

    // MARK: - Requests

    private func listen(at point: TraefikFlags.EntryPoint) async throws {
        let tls = try proxy.tls(otherwise: ("/CN=TRAEFIK DEFAULT CERT", "traefik.default")) {
            gateways.secret(at: point.port, for: $0) ?? routers.value.secret(for: $0)
        }
        try await container.serve(on: point.port, tls: point.hasTLS ? tls : nil) {
            request, connection in
            if point.name == "traefik" {
                return flags.answersPings && request.path == "/ping"
                    ? .text("OK").repeatable : Self.plain(HTTPResponse(status: 404))
            }
            return await proxy.logged(request, connection) {
                var answer = await answer(request, connection, at: point)
                if !answer.isFromPod { answer.response = Self.plain(answer.response) }
                return answer
            }
        }
    }

    private func answer(
        _ request: HTTPRequest, _ connection: Connection, at point: TraefikFlags.EntryPoint
    ) async -> ReverseProxy.Answer {
        if let (place, scheme, isPermanent) = point.redirect {
            let port =
                flags.entryPoints.first { $0.name == place }?.port ?? Int(place.dropFirst()) ?? 443
            let host = request.host + (port == (scheme == "http" ? 80 : 443) ? "" : ":\(port)")
            let status =
                request.method == "GET" ? (isPermanent ? 301 : 302) : (isPermanent ? 308 : 307)
            return ReverseProxy.Answer(
                response: ReverseProxy.page(status, to: "\(scheme)://\(host)\(request.target)"))
        }
        if let answer = await gateways.answer(request, connection) { return answer }
        guard let router = routers.value.router(for: request, isRouted: isRouted) else {
            return ReverseProxy.Answer(404)
        }
        if router.hasMiddlewares {
            return ReverseProxy.Answer(
                response: ReverseProxy.refusal(ofAnnotation: TraefikRouters.middlewaresAnnotation))
        }
        return await proxy.pass(request, connection, to: router.backend, within: nil)
    }

    private func isRouted(_ backend: Backend) -> Bool {
        proxy.endpoints.value[backend]?.isEmpty == false
            || flags.allowsEmptyServices && directory.port(of: backend) != nil
    }

    /// Replaces nginx's error page with Traefik's. A 501 page for an unsupported feature keeps its text.
    private static func plain(_ page: HTTPResponse) -> HTTPResponse {
        guard page.status >= 300, page.status != 501 else { return page }
        let texts = [404: "404 page not found\n", 503: "no available server\n"]
        var response = HTTPResponse.text(
            texts[page.status] ?? HTTPResponse.reason(for: page.status), status: page.status)
        response.headers["Location"] = page.headers["Location"]
        return response
    }
}
