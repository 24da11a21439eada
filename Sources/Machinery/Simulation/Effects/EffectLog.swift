/// Collects the effects of typed commands until the session takes them.
package final class EffectLog: Sendable {
    private struct State {
        var effects: [Effect] = []
        var causes: [Effect: Origin] = [:]
        var failedRuns: Set<Effect> = []
        var isComplete = true
        /// The first command that was typed since the last `take`.
        var first: (command: Int, host: String)?
        var runs = 0
    }
    private let state: Confined<State>

    init(executor: SimulationExecutor) { state = Confined(executor, State()) }

    /// What has happened since the last call.
    package func take() -> CommandRecord {
        let taken = exchange(&state.value, with: State(runs: state.value.runs))
        return CommandRecord(
            effects: taken.effects, firstCommand: taken.first?.command ?? .max,
            host: taken.first?.host ?? "", isComplete: taken.isComplete,
            failedRuns: taken.failedRuns, causes: taken.causes)
    }

    func begin(command: Int, on host: String) {
        if state.value.first == nil { state.value.first = (command, host) }
    }

    func nextRun() -> Int {
        state.value.runs += 1
        return state.value.runs
    }

    func noteEnd(of run: Effect, hasFailed: Bool) {
        if hasFailed, state.value.causes[run] != nil {
            state.value.failedRuns.insert(run)
        } else {
            state.value.failedRuns.remove(run)
        }
    }

    func add(_ effect: Effect, by run: Int) {
        switch effect.action {
        case .run, .change:
            // A job in the background would fill the log with these, and nobody asks about them.
            guard effect.isFromOutside || effect.command >= state.value.first?.command ?? .max
            else { return }
        case .request, .etcd, .connection, .lookup: break
        }
        guard state.value.effects.count < Defaults.effectsPerCommand else {
            state.value.isComplete = false
            return
        }
        if state.value.causes[effect] == nil { state.value.effects.append(effect) }
        state.value.causes[effect, default: .nothing].add(run: run)
    }
}
