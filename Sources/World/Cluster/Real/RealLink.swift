package import API
import APIServer
import Simulation

/// The transport for all requests from a session to a `RealCluster`.
///
/// ```
///   kubectl, helm, goals ──▶ NamespaceGuard ──▶ the real server ──▶ an effect of the typed command
/// ```
package final class RealLink: APITransport {
    package let cluster: RealCluster
    private let simulation: Simulation
    private let transport: any APITransport
    private let loss: Confined<String?>

    /// The name that stands for the real cluster's `default` namespace in recorded effects.
    package static let realDefault = "(default)"

    /// The interval between retries while the server does not respond.
    private static let probePeriod = Duration.seconds(2)

    init(_ cluster: RealCluster, _ simulation: Simulation) {
        self.cluster = cluster
        self.simulation = simulation
        transport = cluster.connect(simulation)
        loss = Confined(simulation, nil)
    }

    /// Why the server has not answered the last request; nil if it has.
    package var lostBecause: String? { loss.value }

    /// Converts a namespace name from a lab to the corresponding namespace in the real cluster.
    package func namespace(for namespace: String) -> String {
        namespace == "default" ? cluster.namespace : namespace
    }

    package func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        if let refusal = NamespaceGuard(namespace: cluster.namespace).refusal(of: request) {
            return APIResponse(status: refusal.code, body: .value(refusal.value))
        }
        // Goal checks block the prompt, so they fail at once while the server is unreachable.
        if Peek.isActive, let reason = loss.value { throw .unreachable(reason) }
        var response: APIResponse
        do { response = try await transport.send(request) } catch {
            if case .unreachable(let reason) = error { lose(reason) }
            throw error
        }
        loss.value = nil
        report(request, status: response.status)
        if let terminal = request.terminal, case .upgrade(.command(let command)) = response.body {
            response.body = .upgrade(
                .command(RemoteShell.joining(command, to: terminal, simulation)))
        }
        return response
    }

    private func lose(_ reason: String) {
        guard exchange(&loss.value, with: reason) == nil else { return }
        simulation.spawn("probe of the real server") { [self] in
            while loss.value != nil, (try? await simulation.sleep(for: Self.probePeriod)) != nil {
                let probe = APIRequest(method: "GET", path: "/version")
                if (try? await transport.send(probe)) != nil { loss.value = nil }
            }
        }
    }

    /// Reports the request as an effect for goals, as the simulated API server does.
    private func report(_ request: APIRequest, status: Int) {
        guard let work = TypedWork.current else { return }
        let info = RequestInfo(request)
        var effect = Effect.Request(request, info, status: status, of: work)
        // In goals, `default` means the lab's namespace, so the real `default` gets another name.
        effect.namespace =
            ["default": Self.realDefault, cluster.namespace: "default"][info.namespace]
            ?? info.namespace
        TypedWork.report(.request(effect))
        guard status < 300, !effect.isDryRun, NamespaceGuard.isWrite(request) else { return }
        let subject = History.Subject(
            kind: info.resource, namespace: info.namespace, name: info.name)
        simulation.record(History.Write(.updated, subject, revision: 0, user: "") { [] })
    }
}
