/// Holds reconciles back, so that a learner can release them one at a time (`--pace step`).
///
/// The API server, watches and heartbeats are not held, so `kubectl get` shows each step.
package final class ReconcileGate: Sendable {
    private struct State {
        var isClosed = false
        var isLocked = false
        var admitsNext = false
        /// How many callers are in `whileOpen`, which overrides a closed gate.
        var openers = 0
        var step = Step.none
        /// Held reconciles pass in the order of their tickets.
        var tickets: [Int] = []
        var nextTicket = 0
    }

    private enum Step { case none, offered, running }

    private let state: Confined<State>
    /// Nil until the gate is first closed.
    private let changes: Confined<WaitQueue?>

    init(executor: SimulationExecutor) {
        state = Confined(executor, State())
        changes = Confined(executor, nil)
    }

    /// Whether reconciles wait for `step`.
    package var isClosed: Bool { state.value.isClosed }

    /// How many reconciles are held.
    package var heldCount: Int { state.value.tickets.count }

    /// Closes or opens the gate of `simulation`.
    package func setClosed(_ isClosed: Bool, in simulation: Simulation) {
        if changes.value == nil { changes.value = WaitQueue(simulation) }
        change { $0.isClosed = isClosed }
    }

    /// Locks or unlocks the gate of `simulation`. A locked gate holds reconciles even during ``whileOpen(_:)``.
    package func setLocked(_ isLocked: Bool, in simulation: Simulation) {
        guard isLocked != state.value.isLocked else { return }
        if changes.value == nil { changes.value = WaitQueue(simulation) }
        change { $0.isLocked = isLocked }
    }

    /// Admits the caller's next reconcile. The caller must not suspend before that reconcile begins.
    package func admitNext() { state.value.admitsNext = true }

    /// Lets all reconciles pass while `body` runs.
    package func whileOpen(_ body: () async -> Void) async {
        change { $0.openers += 1 }
        await body()
        change { $0.openers -= 1 }
    }

    /// Releases the oldest held reconcile and waits for its end.
    ///
    /// Returns false if none became due within `limit`; a slower reconcile keeps running.
    package func step(within limit: Duration) async throws(CancellationError) -> Bool {
        change { $0.step = .offered }
        defer { state.value.step = .none }
        while state.value.step != .none, try await changes.value?.wait(for: limit) == true {}
        return state.value.step != .offered
    }

    /// Waits for admission. Returns true if `step` granted it; the caller must then call `leave`.
    func enter() async -> Bool {
        guard !exchange(&state.value.admitsNext, with: false), isHolding else { return false }
        let ticket = state.value.nextTicket
        state.value.nextTicket += 1
        state.value.tickets.append(ticket)
        defer { change { $0.tickets.removeAll { $0 == ticket } } }
        while isHolding {
            if state.value.step == .offered, state.value.tickets.first == ticket {
                state.value.step = .running
                return true
            }
            do { try await changes.value?.wait() } catch { break }
        }
        return false
    }

    func leave() { change { if $0.step == .running { $0.step = .none } } }

    private var isHolding: Bool {
        state.value.isLocked || state.value.isClosed && state.value.openers == 0
    }

    private func change(_ body: (inout State) -> Void) {
        body(&state.value)
        changes.value?.wakeAll()
    }
}
