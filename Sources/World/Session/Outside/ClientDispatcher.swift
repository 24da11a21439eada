import Encoding
import API
import APIServer
package import Cluster
import Simulation

/// Lets what comes through a `ClientBridge` into whichever session is open, and decides what is recorded.
///
/// | input | what happens |
/// | --- | --- |
/// | a read that its connection has sent before | a `Peek`: k9s may poll for hours, and the proof does not grow |
/// | a version from a cluster that is gone | 410 Gone, once, so that the client lists again |
/// | anything else | an entry of the recording, until that is full |
package final class ClientDispatcher {
    /// Who follows which collection.
    private struct Follower: Hashable {
        let userAgent: String
        let path: String
    }

    private let bridge: any ClientBridge
    private weak var session: LearnerSession?
    private var lastCall = 0
    /// When a client has last sent something, or had a call open.
    private var lastSign: SimulatedInstant?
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
        guard let session, let lastSign else { return false }
        return lastSign.duration(to: session.simulation.now) < Defaults.clientPause
    }

    /// Records the next of each read again: a step has opened, whose goals may ask for it.
    package func forgetReads() { reads = [] }

    /// Gives `session` what has come, and lets it answer. Takes nothing once `isDone`.
    package func serve(_ session: LearnerSession, until isDone: () -> Bool = { false }) {
        if self.session !== session { change(to: session) }
        if !session.calls.open.isEmpty { lastSign = session.simulation.now }
        // Only a recorded read makes the heartbeats fresh.
        if session.simulation.isSteady { forgetReads() }
        var hasTaken = false
        for _ in 0..<Defaults.clientInputsAtOnce {
            session.simulation.settle()
            guard !isDone(), let sent = bridge.nextInput() else { break }
            lastCall = max(lastCall, sent.call)
            lastSign = session.simulation.now
            hasTaken = true
            take(sent, session)
        }
        // An answer takes milliseconds of the cluster's time, which need not follow the wall.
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
        lastSign = lastSign.map { _ in session.simulation.now }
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
        // A watch and a stream stay in the cluster, and a pod may notice a request that is passed on to it.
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
