import API
import Client
import Encoding
import Simulation

/// Sends one controller's requests as that controller's own service account, like
/// `kube-controller-manager --use-service-account-credentials`.
///
/// At the first request, the manager's own identity creates the account and requests a token. The
/// token is renewed when it is about to expire or has been rejected.
final class ControllerCredentials: APITransport, Sendable {
    private let account: String
    private let base: any APITransport
    private let manager: KubeClient
    private let state: Confined<State>

    private struct State {
        var token: String?
        var renewal: SimulatedInstant
    }

    /// `base` is a transport without credentials. `manager` is a client that may create accounts and tokens.
    init(account: String, base: any APITransport, manager: KubeClient) {
        self.account = account
        self.base = base
        self.manager = manager
        state = Confined(manager.simulation, State(renewal: manager.simulation.now))
    }

    func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        var request = request
        do throws(Status) {
            request.headers["Authorization"] = "Bearer " + (try await currentToken())
        } catch {
            throw .unreachable("cannot get a token for \(account): \(error.message)")
        }
        let response = try await base.send(request)
        if response.status == 401 { state.value.token = nil }
        return response
    }

    private func currentToken() async throws(Status) -> String {
        let now = manager.simulation.now
        if let token = state.value.token, now < state.value.renewal { return token }
        var request = TokenRequest(namespace: "kube-system", name: account)
        request.spec.expirationSeconds = 3600
        let path = "/api/v1/namespaces/kube-system/serviceaccounts/\(account)/token"
        let answer: Value
        do {
            answer = try await manager.value("POST", path, body: request.value)
        } catch {
            guard error.reason == .notFound else { throw error }
            do {
                try await manager.create(ServiceAccount(namespace: "kube-system", name: account))
            } catch {
                if error.reason != .alreadyExists { throw error }
            }
            answer = try await manager.value("POST", path, body: request.value)
        }
        let token = TokenRequest(answer).status.token
        state.value.token = token
        state.value.renewal = now.advanced(by: .minutes(48))
        return token
    }
}
