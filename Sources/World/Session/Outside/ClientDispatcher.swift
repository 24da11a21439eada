import Encoding
import API
import APIServer
package import Cluster
import Simulation

/// Passes the inputs of a `ClientBridge` to the open session, and decides which inputs are recorded.
///
/// | input | what happens |
/// | --- | --- |
/// | a read that its connection has sent before | a `Peek`: k9s may poll for hours, and the proof does not grow |
/// | a version from a cluster that is gone | 410 Gone, once, so that the client lists again |
/// | anything else | an entry of the recording, until that is full |
package final class ClientDispatcher {
    /// A client and a collection that it watches.
    private struct Follower: Hashable {
        let userAgent: String
        let path: String
    }

    let bridge: any ClientBridge
    private weak var session: LearnerSession?
    private var lastCall = 0
    /// The last time that a client sent something or had a call open.
    private var lastActivity: SimulatedInstant?
    private var reads: Set<OutsideRequest> = []
    /// The clients that have watched the current cluster.
    private var followers = Set<Follower>()
    /// The clients that have watched an earlier cluster.
    private var outdated = Set<Follower>()
    /// Whether a client was refused because the recording is full.
    package private(set) var hasRefused = false

    private static let gone = Status.expired(
        "the session has gone to another cluster or an earlier state; list again")
    private static let full = Status.serviceUnavailable(
        "the session's recording has no room for more requests from outside; at the prompt, "
            + "type: reset lab, or: reset cluster")

    package init(_ bridge: any ClientBridge) { self.bridge = bridge }

    /// Whether a client has a call open, or has sent something lately.
    package var isConnected: Bool {
        guard let session, let lastActivity else { return false }
        return lastActivity.duration(to: session.simulation.now) < Defaults.clientPause
    }

    /// Forgets which reads were recorded, because the goals of a new step may need to see them again.
    package func forgetReads() { reads = [] }

    /// Feeds the waiting client inputs to `session`, and lets it answer. Stops when `isDone`.
    package func serve(_ session: LearnerSession, until isDone: () -> Bool = { false }) {
        if self.session !== session { change(to: session) }
        if !session.calls.open.isEmpty { lastActivity = session.simulation.now }
        // A steady cluster skips heartbeats. Only a recorded read updates them, so record the next reads again.
        if session.simulation.isSteady { forgetReads() }
        var hasTaken = false
        for _ in 0..<Defaults.clientInputsAtOnce {
            session.simulation.settle()
            guard !isDone(), let sent = bridge.nextInput() else { break }
            lastCall = max(lastCall, sent.call)
            lastActivity = session.simulation.now
            hasTaken = true
            take(sent, session)
        }
        // An answer takes a few simulated milliseconds, which need not pass in real time.
        guard hasTaken || session.calls.isAnswering && session.control.effectivePace == .step else {
            return
        }
        session.simulation.advance(to: session.simulation.now.advanced(by: Defaults.answerTime)) {
            isDone() || !session.calls.isAnswering
        }
        session.simulation.settle()
    }

    private func change(to session: LearnerSession) {
        self.session?.dispatcher = nil
        bridge.endCalls(upTo: lastCall, with: Self.gone)
        session.endOutsideCalls()
        session.calls.answer(through: bridge)
        self.session = session
        session.dispatcher = self
        reads = []
        hasRefused = false
        lastActivity = lastActivity.map { _ in session.simulation.now }
        outdated.formUnion(exchange(&followers, with: []))
    }

    private func take(_ sent: ClientInput, _ session: LearnerSession) {
        guard case .request(let asked) = sent.input else {
            guard session.calls.isOpen(sent.call) else { return }
            guard session.calls.isFull else { return session.feed(.client(sent), to: "") }
            session.feed(.client(ClientInput(call: sent.call, .leave)), to: "")
            if sent.input != .leave { refuse(sent.call, .outcome(.failed(Self.full))) }
            return
        }
        let request = asked.request
        let info = RequestInfo(request)
        let follower = Follower(userAgent: request.headers["User-Agent"] ?? "", path: request.path)
        if asked.method == "GET", outdated.remove(follower) != nil,
            !["", "0"].contains(request.parameter("resourceVersion") ?? "")
        {
            bridge.send(.refusal(Self.gone), to: sent.call)
            return bridge.send(.end, to: sent.call)
        }
        if info.verb == "watch" { followers.insert(follower) }
        // Other requests have side effects: watches and streams stay open, and a proxied request reaches a pod.
        let onlyLooks =
            asked.method == "GET" && ["get", "list"].contains(info.verb)
            && ["", "status", "scale"].contains(info.subresource)
        if onlyLooks, session.calls.isFull || !reads.insert(asked).inserted {
            session.calls.peek(asked, in: sent.call)
        } else if session.calls.isFull {
            refuse(sent.call, .refusal(Self.full))
        } else {
            session.feed(.client(sent), to: "")
        }
    }

    private func refuse(_ call: Int, _ output: CallOutput) {
        hasRefused = true
        bridge.send(output, to: call)
        bridge.send(.end, to: call)
    }
}
