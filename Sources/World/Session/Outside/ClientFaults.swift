import API
import Encoding
import Simulation

/// The delayed watch events and lost answers that `disturb` has set up for outside clients.
///
/// The user agent identifies a client.
final class ClientFaults: Sendable {
    /// The requests to which a disturbance applies.
    struct Target: Equatable, Sendable {
        let resource: GroupResource
        /// A prefix of the user agent. An empty prefix matches all clients.
        let client: String

        fileprivate func matches(_ request: APIRequest) -> Bool {
            RequestInfo(request).groupResource == resource && request.userAgent.hasPrefix(client)
        }
    }

    private struct State {
        var userAgents: Set<String> = []
        /// The delays, in the order of their commands. If several delays match a watch, the last one applies.
        var delays: [(target: Target, duration: Duration)] = []
        var losses: [Target] = []
    }

    /// The error that replaces a lost answer. It does not say whether the write was stored.
    static let timeout = Status(
        code: 504, reason: .timeout,
        message: "Timeout: request did not complete within the allotted timeout")

    private let state: Confined<State>

    init(_ simulation: Simulation) { state = Confined(simulation, State()) }

    /// The user agents of the clients that have sent a recorded request, sorted.
    var userAgents: [String] { state.value.userAgents.sorted() }

    func noteClient(of request: APIRequest) { state.value.userAgents.insert(request.userAgent) }

    /// Delays all future events of the target's watches by `duration`, including watches that are already open.
    func delayEvents(of target: Target, by duration: Duration) {
        state.value.delays.removeAll { $0.target == target }
        state.value.delays.append((target, duration))
    }

    func loseNextAnswer(to target: Target) { state.value.losses.append(target) }

    /// Returns the delay for an event that the API server sends now on the watch `request`.
    func delay(ofWatch request: APIRequest) -> Duration {
        state.value.delays.last { $0.target.matches(request) }?.duration ?? .zero
    }

    /// Returns whether to drop the response to the stored write `request`. Each requested loss drops only one response.
    func takeLoss(ofWrite request: APIRequest) -> Bool {
        guard let index = state.value.losses.firstIndex(where: { $0.matches(request) }) else {
            return false
        }
        state.value.losses.remove(at: index)
        return true
    }
}

extension APIRequest {
    fileprivate var userAgent: String { headers["User-Agent"] ?? "" }
}
