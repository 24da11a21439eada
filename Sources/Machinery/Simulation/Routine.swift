/// A periodic loop, such as the renewal of a Lease, whose turns a steady cluster skips (`Steadiness`).
///
/// After skipped turns, the routine takes one turn at once. Code that runs in a turn says what else must hold:
/// `Turn.onSkip` keeps a counter right, and `Turn.stir` prevents the skipping.
///
/// A loop without counters, log lines or writes can wait with `Simulation.awaitPoll`.
package final class Routine: Sendable {
    /// The turn that the current task is running, if any.
    @TaskLocal package static var turn: Turn?

    /// What a routine does, which decides when it runs after skipped turns.
    package enum Kind: Sendable {
        /// Stores a timestamp or a measurement that others read. Heartbeats run first.
        case heartbeat
        /// Reads, and writes only if something has changed. Polls run when the heartbeats are fresh.
        case poll
    }

    /// Consecutive turns that were skipped.
    package struct Skipped: Sendable {
        package var count: Int
        /// When the routine goes on.
        package var end: SimulatedInstant
    }

    /// One pass of the loop. The last turn stands for the skipped turns after it.
    package final class Turn: Sendable {
        package let kind: Kind
        fileprivate let start: SimulatedInstant
        fileprivate let effects: Confined<[@Sendable (Skipped) -> Void]>
        private let simulation: Simulation

        fileprivate init(_ simulation: Simulation, _ kind: Kind) {
            self.simulation = simulation
            self.kind = kind
            start = simulation.now
            effects = Confined(simulation, [])
        }

        /// Records an effect that skipped turns have, too. The effect must not start or wake a task.
        package func onSkip(_ effect: @escaping @Sendable (Skipped) -> Void) {
            effects.value.append(effect)
        }

        /// Declares that a turn at `instant` or later would act differently.
        package func expectChange(at instant: SimulatedInstant) {
            simulation.expectChange(at: instant)
        }

        /// Declares that this turn has done something that a skipped turn would lack, such as writing a log line.
        package func stir() { simulation.stir() }
    }

    let kind: Kind
    private let pause: @Sendable () -> Duration
    private let simulation: Simulation
    private let lastTurn: Confined<Turn?>

    /// `pause` is the time from the end of a turn to the start of the next. It is evaluated for each turn.
    package init(
        _ simulation: Simulation, _ kind: Kind = .poll,
        every pause: @escaping @autoclosure @Sendable () -> Duration
    ) {
        self.simulation = simulation
        self.kind = kind
        self.pause = pause
        lastTurn = Confined(simulation, nil)
    }

    /// Alternates between a pause and `body` until the task is cancelled.
    package func run(startingNow: Bool = false, _ body: () async -> Void) async {
        if startingNow, !Task.isCancelled { await takeTurn(body) }
        while (try? await awaitTurn()) != nil { await takeTurn(body) }
    }

    /// Runs and records one turn, for loops that `run` does not fit.
    package func takeTurn<Result>(_ body: () async -> Result) async -> Result {
        let turn = Turn(simulation, kind)
        lastTurn.value = turn
        defer {
            // The polls of a catch-up would not wait for such a heartbeat.
            if kind == .heartbeat, turn.start.duration(to: simulation.now) > Defaults.heartbeatTime
            {
                turn.stir()
            }
        }
        return await Self.$turn.withValue(turn) { await body() }
    }

    /// Waits for the next turn that is not skipped.
    ///
    /// - Throws: `CancellationError` as soon as the task is cancelled.
    package func awaitTurn() async throws(CancellationError) {
        try await simulation.sleep(until: simulation.now.advanced(by: pause()), .routine(self))
    }

    /// Applies the effects of the turns from `due` to `end`, and returns their number.
    func skipTurns(from due: SimulatedInstant, to end: SimulatedInstant) -> Int {
        guard let last = lastTurn.value, last.start < due else { return 0 }
        let count = Int(due.duration(to: end) / last.start.duration(to: due))
        for effect in last.effects.value { effect(Skipped(count: count, end: end)) }
        return count
    }
}
