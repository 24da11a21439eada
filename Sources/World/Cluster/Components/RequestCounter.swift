import Client
import API
import Encoding
import PodNetwork
import Simulation

/// Counts a component's requests to the API server by their result.
///
/// Upstream: kubernetes component-base/metrics/prometheus/restclient/metrics.go.
final class RequestCounter: Sendable {
    private let host: String
    private let family: Confined<MetricFamily>

    init(_ simulation: Simulation, server: PodNetwork.Endpoint) {
        host = server.description
        family = Confined(
            simulation,
            MetricFamily(
                "rest_client_requests_total", .counter, labels: ["code", "host", "method"],
                help: "[ALPHA] Requests to the API server, by the HTTP status of the answer."))
    }

    var metrics: MetricFamily { family.value }

    /// Wraps `transport` so that its requests are counted.
    func counting(_ transport: any APITransport) -> any APITransport {
        CountedTransport(base: transport, counter: self)
    }

    /// `client` with its requests counted.
    func counting(_ client: KubeClient) -> KubeClient {
        KubeClient(
            transport: counting(client.transport), simulation: client.simulation,
            userAgent: client.userAgent, headers: client.headers)
    }

    private struct CountedTransport: APITransport {
        let base: any APITransport
        let counter: RequestCounter

        func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
            do {
                let response = try await base.send(request)
                counter.count(String(response.status), request)
                return response
            } catch {
                counter.count("<error>", request)
                throw error
            }
        }
    }

    private func count(_ code: String, _ request: APIRequest) {
        let series = MetricFamily.Series([code, host, request.method])
        family.value.add(1, to: series)
        Routine.pass?.onSkip { [family] in family.value.add(Double($0.count), to: series) }
    }
}
