/// Collects the effects of typed commands until the session takes them.
package final class EffectLog: Sendable {
    private struct State {
        var effects: [Effect] = []
        var causes: [Effect: Origin] = [:]
        var failedRuns: Set<Effect> = []
        var passed = PassedText()
        var isComplete = true
        /// The first command that was typed since the last `take`.
        var first: (command: Int, host: String)?
        /// The number of commands in typed lines that have started since the last `take`.
        var commands = 0
        var runs = 0
        var liveRuns: Set<Int> = []
        var fileEffects = 0
        /// For each repeated effect, how many distinct effects and how many repetitions preceded its last occurrence.
        var repeats: [Effect: (place: Int, count: Int)] = [:]
        var repeatCount = 0

        var sequence: [Effect] {
            if repeats.isEmpty { return effects }
            let firsts = effects.enumerated().map { (at: ($0.offset, Int.max), effect: $0.element) }
            let lasts = repeats.map { (at: ($0.value.place, $0.value.count), effect: $0.key) }
            return (firsts + lasts).sorted { $0.at < $1.at }.map(\.effect)
        }
    }
    private let state: Confined<State>

    /// The commands that wait for a container to start, by the pod's uid and the container's name.
    private let awaited: Confined<[[String]: TypedWork]>

    /// Describes the present moment as `FIELD=VALUE` lines, such as `leader=etcd1`. Effects store these lines because
    /// goals are checked only after the whole typed line, when the state may have changed.
    package let circumstances: Confined<(@Sendable () -> [String])?>

    init(executor: SimulationExecutor) {
        state = Confined(executor, State())
        awaited = Confined(executor, [:])
        circumstances = Confined(executor, nil)
    }

    /// Runs `body`, in which the current command waits for a container that it requested, and shows that container's
    /// output. The container's actions are then recorded as effects of the typed command.
    package func awaiting<Result, Failure>(
        container: String, ofPod uid: String, _ body: () async throws(Failure) -> Result
    ) async throws(Failure) -> Result {
        awaited.value[[uid, container]] = TypedWork.own
        defer { awaited.value[[uid, container]] = nil }
        return try await body()
    }

    /// Runs `body`, which starts a container's process. That work belongs to the command that awaits the container.
    package func starting<Result>(container: String, ofPod uid: String, _ body: () -> Result)
        -> Result
    {
        guard let work = awaited.value.removeValue(forKey: [uid, container]) else { return body() }
        return TypedWork.$current.withValue(work, operation: body)
    }

    /// Returns the effects that were collected since the last call.
    package func take() -> CommandRecord {
        let next = State(runs: state.value.runs, liveRuns: state.value.liveRuns)
        let taken = exchange(&state.value, with: next)
        return CommandRecord(
            effects: taken.effects, sequence: taken.sequence,
            firstCommand: taken.first?.command ?? .max,
            host: taken.first?.host ?? "", isComplete: taken.isComplete,
            failedRuns: taken.failedRuns, liveRuns: taken.liveRuns, causes: taken.causes,
            passed: taken.passed)
    }

    func begin(command: Int, on host: String) {
        if state.value.first == nil { state.value.first = (command, host) }
    }

    func beginNextCommand() { state.value.commands += 1 }

    /// The `Effect.position` of the running command. In a very long line, all later commands share the last position.
    package var position: Int { min(max(state.value.commands, 1), Self.mostPositions) - 1 }

    private static let mostPositions = 20

    func note(passed bytes: [UInt8], from source: PassedText.Source) {
        let position = position
        state.value.passed.add(bytes, from: source, at: position)
    }

    func nextRun() -> Int {
        state.value.runs += 1
        return state.value.runs
    }

    func noteLive(_ run: Int, _ isLive: Bool) {
        if isLive { state.value.liveRuns.insert(run) } else { state.value.liveRuns.remove(run) }
    }

    func noteEnd(of run: Effect, hasFailed: Bool) {
        if hasFailed, state.value.causes[run] != nil {
            state.value.failedRuns.insert(run)
        } else {
            state.value.failedRuns.remove(run)
        }
    }

    /// Replaces `old`, which `run` has just added, with `new`.
    func replace(_ old: Effect, with new: Effect, by run: Int) {
        if let place = state.value.effects.lastIndex(of: old) {
            state.value.effects.remove(at: place)
        }
        state.value.causes[old] = nil
        state.value.repeats[old] = nil
        add(new, by: run)
    }

    func add(_ effect: Effect, by run: Int) {
        var origin = Origin.nothing
        origin.add(run: run)
        add(effect, from: origin)
    }

    func add(_ effect: Effect, from origin: Origin) {
        switch effect.action {
        // A job such as `ssh NODE tcpdump &` may start its program after the prompt has returned.
        case .run(let run) where [.acts, .looks].contains(run.kind): break
        case .run, .change(.file), .change(.shell):
            // Ignore these effects of background jobs: they would fill the log, and are never used.
            guard effect.isFromOutside || effect.command >= state.value.first?.command ?? .max
            else { return }
        case .request, .http, .etcd, .connection, .lookup, .read, .write, .change(.object): break
        }
        if effect.action.isReadOrWrite, state.value.causes[effect] == nil {
            // Limit file effects, so that a search of the whole disk leaves room for later effects.
            guard state.value.fileEffects < Defaults.effectsPerCommand / 4 else { return }
            state.value.fileEffects += 1
        }
        guard state.value.effects.count < Defaults.effectsPerCommand else {
            state.value.isComplete = false
            return
        }
        if state.value.causes[effect] == nil {
            state.value.effects.append(effect)
        } else {
            state.value.repeatCount += 1
            state.value.repeats[effect] = (state.value.effects.count, state.value.repeatCount)
        }
        state.value.causes[effect, default: .nothing].add(origin)
    }
}

extension Effect.Action {
    /// Whether this is a read or a write of a file or a variable. A command can have many of these.
    package var isReadOrWrite: Bool {
        switch self {
        case .read, .write: true
        case .run, .request, .http, .etcd, .connection, .lookup, .change: false
        }
    }
}
