extension Routine {
    /// The current task's pass, if any. A task that is started during a pass belongs to that pass until the pass ends.
    package static var pass: Pass? { Pass.inherited.flatMap { $0.isRunning ? $0 : nil } }

    /// Runs `body`. Writes of the kind `write` in `body` are not treated as changes, because every pass makes them.
    ///
    /// Skipped passes do not make these writes. Use this method only for renewals, and for the log lines of a probe.
    package static func repeating<Result, Failure>(
        _ write: Write, _ body: () async throws(Failure) -> Result
    ) async throws(Failure) -> Result {
        let pass = pass
        pass?.state.value.repeatedWrite = write
        defer { pass?.state.value.repeatedWrite = nil }
        return try await body()
    }

    /// The kinds of writes that a pass can repeat.
    package enum Write: Sendable {
        /// A commit in etcd.
        case commit
        case file
        /// What a process writes to its standard output or error.
        case output
    }

    /// Consecutive passes that were skipped.
    package struct Skipped: Sendable, Equatable {
        package var count: Int
        /// When the last skipped pass was due.
        package var last: SimulatedInstant
    }

    /// One pass of a routine. The latest pass also stands for any later passes that are skipped.
    package final class Pass: Sendable {
        @TaskLocal fileprivate static var inherited: Pass?

        fileprivate struct State {
            var isRunning = true
            var repeatsUntil = SimulatedInstant.distantFuture
            var repeatedWrite: Write?
            var hasWritten = false
            var effects: [@Sendable (Skipped) -> Void] = []
        }

        let start: SimulatedInstant
        fileprivate let state: Confined<State>
        private let simulation: Simulation

        init(_ simulation: Simulation) {
            self.simulation = simulation
            start = simulation.now
            state = Confined(simulation, State())
        }

        /// Registers an effect that skipped passes must also have, such as incrementing a counter. The effect must not
        /// start or wake a task.
        package func onSkip(_ effect: @escaping @Sendable (Skipped) -> Void) {
            state.value.effects.append(effect)
        }

        /// Declares that a pass at `instant` or later may act differently, for example because a certificate expires.
        package func holds(until instant: SimulatedInstant) {
            state.value.repeatsUntil = min(state.value.repeatsUntil, instant)
        }

        /// Prevents the next pass from being skipped, by declaring that it may act differently.
        package func preventSkipping() { holds(until: .distantPast) }

        /// Runs `body` as a part of this pass. Servers use this to answer the requests that the pass sends.
        package func adopting<Result>(_ body: () async -> Result) async -> Result {
            await Self.$inherited.withValue(self) { await body() }
        }

        fileprivate var isRunning: Bool { state.value.isRunning }
        var repeatsUntil: SimulatedInstant { state.value.repeatsUntil }
        var repeatedWrite: Write? { state.value.repeatedWrite }
        /// Whether the pass has made a write inside `Routine.repeating`.
        var hasWritten: Bool { state.value.hasWritten }

        /// Returns whether `write` is the kind of write that every pass repeats. If so, sets `hasWritten`.
        func recordIfRepeated(_ write: Write) -> Bool {
            guard repeatedWrite == write else { return false }
            state.value.hasWritten = true
            return true
        }

        func end(with outcome: Outcome) {
            state.value.isRunning = false
            switch outcome {
            case .changed: simulation.noteChange()
            case .undecided: preventSkipping()
            case .repeats: break
            case .repeatsUntil(let instant): holds(until: instant)
            }
        }

        func applyEffects(of skipped: Skipped) {
            for effect in state.value.effects { effect(skipped) }
        }
    }
}
