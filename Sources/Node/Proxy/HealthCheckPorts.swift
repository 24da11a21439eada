import Encoding
import PodNetwork
import Simulation

/// Tells load balancers whether a Service has endpoints on this node.
///
/// For a Service with `externalTrafficPolicy: Local`, the load balancer sends HTTP requests to each node's
/// `healthCheckNodePort`. The response is 200 if the node has a ready endpoint, otherwise 503.
///
/// Upstream: kubernetes pkg/proxy/healthcheck/service_health.go.
final class HealthCheckPorts: Sendable {
    /// The data that one health check port reports.
    struct Check: Hashable, Sendable {
        var port: Int
        var namespace: String
        var name: String
        /// The number of ready endpoints on this node.
        var localEndpoints: Int
    }
    private struct State {
        var checks: [Int: Check] = [:]
        var listeners: [Int: Listener] = [:]
    }
    private let host: NetworkNamespace
    private let state: Confined<State>

    init(_ host: NetworkNamespace) {
        self.host = host
        state = Confined(host.network.simulation, State())
    }

    /// Listens on the ports of `checks`, and closes all other ports.
    func replaceAll(_ checks: [Check]) {
        if checks.isEmpty, state.value.checks.isEmpty { return }
        state.value.checks = [:]
        for check in checks { state.value.checks[check.port] = check }
        for port in state.value.listeners.keys.sorted() where state.value.checks[port] == nil {
            state.value.listeners.removeValue(forKey: port)?.close()
        }
        for check in checks where state.value.listeners[check.port] == nil {
            guard let listener = try? host.listen(check.port) else { continue }
            state.value.listeners[check.port] = listener
            let server = HTTPServer(host.network.simulation) { [self] _, _ in
                answer(port: check.port)
            }
            host.network.simulation.spawn("health check \(check.port)") {
                await server.serve(listener)
            }
        }
    }

    private func answer(port: Int) -> HTTPResponse {
        guard let check = state.value.checks[port] else { return .health(isHealthy: false, "") }
        var answer = HTTPResponse.health(
            isHealthy: check.localEndpoints > 0,
            "{\n\t\"service\": {\n\t\t\"namespace\": \"\(check.namespace)\",\n\t\t\"name\": "
                + "\"\(check.name)\"\n\t},\n\t\"localEndpoints\": \(check.localEndpoints),\n\t"
                + "\"serviceProxyHealthy\": true\n}")
        answer.headers["Content-Type"] = "application/json"
        answer.headers["X-Content-Type-Options"] = "nosniff"
        answer.headers["X-Load-Balancing-Endpoint-Weight"] = String(check.localEndpoints)
        return answer
    }
}
