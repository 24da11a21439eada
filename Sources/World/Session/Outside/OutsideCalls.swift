import Client
import Encoding
import API
import Cluster
package import Simulation

/// Executes the requests of outside clients in a session's cluster, both live and in a replay.
///
/// The requests come from the master's network, with the identity of Kubarium's own administrator.
/// All output is consumed immediately, even if no client is listening.
package final class OutsideCalls: Sendable {
    /// A request that has changed something.
    package struct Change: Sendable {
        /// The index of the request in the recording.
        package let entry: Int
        package let instant: SimulatedInstant
        /// The request as text, such as `POST /api/v1/namespaces/default/pods`.
        package let text: String
    }

    private struct Call {
        let inputs: Mailbox<CallInput>
        let task: Task<Void, Never>
    }

    private struct State {
        var calls: [Int: Call] = [:]
        /// The latest visit of each connection, and when its last request came.
        var visits: [Int: (visit: Visit, last: SimulatedInstant)] = [:]
        var changes: [Change] = []
        var unanswered = 0
        var recorded = (inputs: 0, bytes: 0)
        var bridge: (any ClientBridge)?
    }

    let clientFaults: ClientFaults
    private let cluster: Cluster
    private let state: Confined<State>
    private var simulation: Simulation { cluster.simulation }

    init(_ cluster: Cluster) {
        self.cluster = cluster
        clientFaults = ClientFaults(cluster.simulation)
        state = Confined(cluster.simulation, State())
    }

    /// The changes, in the order in which their requests were answered.
    package var changes: [Change] { state.value.changes }

    /// How many client inputs the recording has.
    package var inputCount: Int { state.value.recorded.inputs }

    var isFull: Bool {
        inputCount >= Defaults.outsideInputs || state.value.recorded.bytes >= Defaults.outsideBytes
    }

    /// The numbers of the open calls, in ascending order.
    var open: [Int] { state.value.calls.keys.sorted() }

    func isOpen(_ call: Int) -> Bool { state.value.calls[call] != nil }

    /// Whether a request is still waiting for its status and headers.
    var isAnswering: Bool { state.value.unanswered > 0 }

    /// The connection to the learner's computer; nil in a replay, and without `--kubeconfig`.
    var bridge: (any ClientBridge)? { state.value.bridge }

    /// Sends the output of all calls to `bridge` from now on.
    func answer(through bridge: any ClientBridge) { state.value.bridge = bridge }

    /// Executes a recorded client input. `entry` is its index in the recording, or nil if the input cannot be undone.
    func take(_ sent: ClientInput, entry: Int?) {
        state.value.recorded.inputs += 1
        switch sent.input {
        case .request(let asked):
            state.value.recorded.bytes +=
                asked.body.count + asked.target.utf8.count + asked.headers.joined().utf8.count
            state.value.calls[sent.call]?.task.cancel()
            let inputs = Mailbox<CallInput>(simulation)
            let visit = visit(for: asked)
            let change = entry.map {
                Change(
                    entry: $0, instant: simulation.now,
                    text: "\(asked.method) \(asked.request.path)")
            }
            let request = asked.request
            clientFaults.noteClient(of: request)
            state.value.unanswered += 1
            let task = simulation.spawn("outside call") { [self] in
                var stream = OutsideStream(simulation: simulation, inputs: inputs) { [self] in
                    if state.value.calls[sent.call]?.inputs === inputs { send($0, to: sent.call) }
                }
                stream.eventDelay = { [clientFaults] in clientFaults.delay(ofWatch: request) }
                await visit.run {
                    let before = simulation.history.nextID
                    let response = await answer(asked)
                    if let change, mayHaveChanged(response, in: visit, since: before) {
                        state.value.changes.append(change)
                    }
                    if hasStored(request, response, in: visit, since: before),
                        clientFaults.takeLoss(ofWrite: request)
                    {
                        stream.refuse(with: ClientFaults.timeout)
                    } else {
                        await stream.carry(response)
                    }
                }
                if state.value.calls[sent.call]?.inputs === inputs {
                    state.value.calls[sent.call] = nil
                }
            }
            state.value.calls[sent.call] = Call(inputs: inputs, task: task)
        case .leave: state.value.calls.removeValue(forKey: sent.call)?.task.cancel()
        case .bytes(let bytes):
            state.value.recorded.bytes += bytes.count
            fallthrough
        case .start, .connect, .endOfBytes, .resize:
            state.value.calls[sent.call]?.inputs.send(sent.input)
        }
    }

    /// Answers a read as a `Peek`, without adding it to the recording.
    func peek(_ asked: OutsideRequest, in call: Int) {
        state.value.unanswered += 1
        simulation.spawn("outside look") { [self] in
            await Peek.$current.withValue(.unrecorded) {
                await OutsideStream(simulation: simulation, inputs: Mailbox(simulation)) { [self] in
                    send($0, to: call)
                }.carry(await answer(asked))
            }
        }
    }

    private func send(_ output: CallOutput, to call: Int) {
        simulation.noteWrite(.output)
        if !simulation.isShutDown { state.value.bridge?.send(output, to: call) }
    }

    private func answer(_ asked: OutsideRequest) async -> Result<APIResponse, TransportError> {
        defer { state.value.unanswered -= 1 }
        do { return .success(try await cluster.admin.transport.send(asked.request)) } catch {
            return .failure(error)
        }
    }

    /// Returns the request's visit. Each run of kubectl and each reconcile of a controller is one visit.
    private func visit(for asked: OutsideRequest) -> Visit {
        let now = simulation.now
        state.value.visits = state.value.visits.filter {
            $0.value.last.duration(to: now) < Defaults.visitPause
        }
        let visit =
            state.value.visits[asked.connection]?.visit
            ?? Visit(by: asked.request.headers["User-Agent"] ?? "", to: simulation)
        state.value.visits[asked.connection] = (visit, now)
        return visit
    }

    /// Whether the API server has stored `request`. A dry run, for example, succeeds and stores nothing.
    private func hasStored(
        _ request: APIRequest, _ response: Result<APIResponse, TransportError>, in visit: Visit,
        since first: Int
    ) -> Bool {
        guard request.method != "GET", let status = try? response.get().status,
            (200..<300).contains(status)
        else { return false }
        // The history has no entries for Events.
        return RequestInfo(request).resource == "events" || hasWritten(visit, since: first)
    }

    private func mayHaveChanged(
        _ response: Result<APIResponse, TransportError>, in visit: Visit, since first: Int
    ) -> Bool {
        if case .upgrade(.command)? = try? response.get().body { return true }
        return hasWritten(visit, since: first)
    }

    /// Whether `visit` has caused a write in the history, at the entry `first` or later.
    private func hasWritten(_ visit: Visit, since first: Int) -> Bool {
        let history = simulation.history
        return (first..<history.nextID).contains {
            history[$0]?.write != nil && history[$0]?.cause == .command(visit.id)
        }
    }
}
