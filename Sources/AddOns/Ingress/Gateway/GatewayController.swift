import API
import AddOnSupport
import Client
import Encoding
import Machine
import PodNetwork
import Simulation
import Userland

/// Watches Gateways and HTTPRoutes, writes their status, and serves them through a `ReverseProxy`.
///
/// Upstream: NGINX Gateway Fabric 1.x.
/// Differs: one proxy behind one Service serves all Gateways, and has no `nginx.conf`. GRPCRoutes, the filters
/// RequestMirror and ExtensionRef, and a Gateway's `addresses` and `infrastructure` are not simulated.
struct GatewayController: Sendable {
    private let container: AddOnContainer
    private let loops: Operator
    private let proxy: ReverseProxy
    private let classes: Informer<GatewayClass>
    private let gateways: Informer<Gateway>
    private let routes: Informer<HTTPRoute>
    private let grants: Informer<ReferenceGrant>
    private let namespaces: Informer<Namespace>
    private let secrets: Informer<Secret>
    private let directory: ServiceDirectory
    private let plan: Confined<GatewayPlan>
    /// The task that listens at each open port.
    private let servers: Confined<[Port: Task<Void, Never>]>

    private struct Port: Hashable {
        let number: Int
        let hasTLS: Bool
    }

    init(_ container: AddOnContainer) {
        self.container = container
        loops = Operator("nginx-gateway-fabric", in: container)
        (classes, gateways) = (loops.watch(GatewayClass.self), loops.watch(Gateway.self))
        (routes, grants) = (loops.watch(HTTPRoute.self), loops.watch(ReferenceGrant.self))
        (namespaces, directory) = (loops.watch(Namespace.self), ServiceDirectory(loops))
        secrets = loops.watch(Secret.self)
        proxy = ReverseProxy(container, secrets: secrets)
        plan = Confined(container.simulation, GatewayPlan())
        servers = Confined(container.simulation, [:])
    }

    private var name: String {
        container.process.flag("gateway-ctlr-name").last
            ?? "gateway.nginx.org/nginx-gateway-controller"
    }

    func run() async throws {
        loops.reconcile(loops.watch(GRPCRoute.self)) { _ in container.announce("GRPCRoute") }
        loops.sync(
            on: [classes, gateways, routes, grants, namespaces, secrets] + directory.sources
        ) {
            try await sync()
        }
        defer {
            for (_, task) in servers.value.sorted(by: { $0.key.number < $1.key.number }) {
                task.cancel()
            }
        }
        try await loops.run()
    }

    // MARK: - Objects

    private func sync() async throws {
        let around = GatewayPlan.Surroundings(
            grants: grants.list(), service: directory.services.get, secret: secrets.get,
            labels: { namespaces.get(name: $0)?.metadata.labels ?? [:] })
        let ownClasses = classes.list().filter { $0.value["spec"]["controllerName"].string == name }
        let served = gateways.list().oldestFirst.filter {
            ownClasses.map(\.metadata.name).contains($0.value["spec"].text("gatewayClassName"))
        }
        var new = GatewayPlan()
        for gateway in served { new.add(gateway, around) }
        let attached = routes.list().oldestFirst.map { ($0, new.add($0, around)) }
        (plan.value, proxy.endpoints.value) = (new, directory.pods(of: new.backends))
        await listen(as: new)
        for own in ownClasses { try await write(own, \.ofClass) }
        for gateway in served {
            for field in ["addresses", "infrastructure"] where gateway.value["spec"][field] != nil {
                container.announce("a Gateway's spec." + field)
            }
            let listeners = new.listeners.filter { $0.gateway == gateway.namespacedName }
            try await write(gateway) { $0.ofGateway(listeners, addresses: addresses) }
        }
        for (route, attachments) in attached
        where !attachments.isEmpty || route.value["status"] != nil {
            try await write(route) { $0.ofRoute(attachments, controller: name) }
        }
    }

    private func write(_ object: some APIObject, _ make: (GatewayStatus) -> Value) async throws {
        let status = make(
            GatewayStatus(object: object.value, now: CivilTime(container.simulation.now).rfc3339))
        if status != object.value["status"] {
            try await container.client.mergeStatus(of: object, status)
        }
    }

    /// Those of the load balancer in front of the Service that `--service` names, or else the pod's.
    private var addresses: [String] {
        let process = container.process
        let service = directory.services.get(
            namespace: process.environment["POD_NAMESPACE"] ?? "",
            name: process.flag("service").last ?? "")
        let outside = (service?.status["loadBalancer"].list("ingress") ?? []).compactMap {
            $0["ip"].string
        }
        return outside.isEmpty ? process.network.addresses.prefix(1).map(\.description) : outside
    }

    // MARK: - Requests

    /// Opens the ports that `plan` has, and closes the others.
    private func listen(as plan: GatewayPlan) async {
        let wanted = Set(
            plan.listeners.filter(\.isProgrammed).map { Port(number: $0.port, hasTLS: $0.hasTLS) })
        for port in Set(servers.value.keys).subtracting(wanted).sorted(by: { $0.number < $1.number }
        ) {
            let task = servers.value.removeValue(forKey: port)
            task?.cancel()
            await task?.value
        }
        for port in wanted.subtracting(servers.value.keys).sorted(by: { $0.number < $1.number }) {
            servers.value[port] = container.simulation.spawn("gateway listener") {
                try? await container.serve(
                    on: port.number, tls: port.hasTLS ? tls(at: port.number) : nil, answer)
            }
        }
    }

    private func tls(at port: Int) throws -> TLSServerOptions {
        try proxy.tls { host in plan.value.listeners(at: port, for: host).first?.secret }
    }

    private func answer(_ request: HTTPRequest, _ connection: Connection) async -> HTTPResponse {
        await proxy.logged(request, connection) {
            guard let (rule, path) = plan.value.rule(for: request, at: connection.local.port) else {
                return ReverseProxy.Answer(404)
            }
            let target = rule.target { container.simulation.random("gateway").int(in: 0..<$0) }
            let filters = rule.filters + (target?.filters ?? [])
            var (passed, redirect): (HTTPRequest, HTTPResponse?) = (request, nil)
            for filter in filters where redirect == nil {
                redirect = filter.apply(to: &passed, path, connection)
            }
            var answer =
                redirect.map { ReverseProxy.Answer(response: $0) } ?? ReverseProxy.Answer(500)
            if redirect == nil, let backend = target?.backend {
                answer = await proxy.pass(passed, connection, to: backend, within: rule.timeout)
            }
            for filter in filters { filter.apply(to: &answer.response) }
            return answer
        }
    }
}
