import API
import AddOnSupport
import PodNetwork
import Simulation

/// Serves requests according to a `GatewayPlan`, through a `ReverseProxy`.
final class GatewayProxy: Sendable {
    private let container: AddOnContainer
    private let proxy: ReverseProxy
    private let plan: Confined<GatewayPlan>
    /// The task that listens at each open port.
    private let servers: Confined<[Port: Task<Void, Never>]>

    private struct Port: Hashable {
        let number: Int
        let hasTLS: Bool
    }

    init(_ container: AddOnContainer, secret: @escaping @Sendable (NamespacedName) -> Secret?) {
        self.container = container
        proxy = ReverseProxy(container, secret: secret)
        plan = Confined(container.simulation, GatewayPlan())
        servers = Confined(container.simulation, [:])
    }

    /// Switches to `plan`. `pods` has the pod addresses of the plan's backends.
    func take(_ plan: GatewayPlan, pods: [Backend: [String]]) {
        self.plan.value = plan
        proxy.endpoints.value = pods
    }

    /// Opens the ports that the plan has, and closes the others.
    func listen() async {
        let wanted = Set(
            plan.value.listeners.filter(\.isProgrammed).map {
                Port(number: $0.port, hasTLS: $0.hasTLS)
            })
        for port in Set(servers.value.keys).subtracting(wanted).sorted(by: { $0.number < $1.number }
        ) {
            let task = servers.value.removeValue(forKey: port)
            task?.cancel()
            await task?.value
        }
        for port in wanted.subtracting(servers.value.keys).sorted(by: { $0.number < $1.number }) {
            servers.value[port] = container.simulation.spawn("gateway listener") { [self] in
                let tls = try? proxy.tls(otherwise: nil) { [self] in
                    secret(at: port.number, for: $0)
                }
                try? await container.serve(on: port.number, tls: port.hasTLS ? tls : nil) {
                    [self] request, connection in
                    await proxy.logged(request, connection) {
                        await answer(request, connection) ?? ReverseProxy.Answer(404)
                    }
                }
            }
        }
    }

    func close() {
        for (_, task) in servers.value.sorted(by: { $0.key.number < $1.key.number }) {
            task.cancel()
        }
    }

    func secret(at port: Int, for host: String) -> NamespacedName? {
        plan.value.listeners(at: port, for: host).first?.secret
    }

    /// Answers a request; returns nil if no rule matches the request.
    func answer(_ request: HTTPRequest, _ connection: Connection) async -> ReverseProxy.Answer? {
        guard let (rule, path) = plan.value.rule(for: request, at: connection.local.port) else {
            return nil
        }
        let random = container.simulation.random("gateway")
        let target = rule.target { random.int(in: 0..<$0) }
        let filters = rule.filters + (target?.filters ?? [])
        var passed: HTTPRequest = request
        var own: HTTPResponse? = nil
        for filter in filters where own == nil { own = filter.apply(to: &passed, path, connection) }
        var answer = own.map { ReverseProxy.Answer(response: $0) } ?? ReverseProxy.Answer(500)
        if own == nil, let backend = target?.backend {
            for mirror in filters.compactMap(\.mirror)
            where random.int(in: 0..<mirror.denominator) < mirror.numerator {
                proxy.copy(passed, connection, to: mirror.backend)
            }
            answer = await proxy.pass(passed, connection, to: backend, within: rule.timeout)
        }
        for filter in filters { filter.apply(to: &answer.response, of: request) }
        return answer
    }
}
