/// A periodic loop, such as the renewal of a Lease, whose passes the simulation may skip (`Steadiness`).
///
/// A routine is *settled* if its latest pass began after the cluster's latest change, and returned `repeats`. Only the
/// passes of a settled routine are skipped. After skipping, the routine continues on its original schedule.
///
/// A loop that waits with `Simulation.sleep` is never skipped.
package final class Routine: Sendable {
    /// What a routine does, which decides when its passes may be skipped.
    package enum Kind: Sendable {
        /// Stores a timestamp or a measurement that other loops read. A renewal is skipped only in a steady cluster,
        /// and resumes before the polls do.
        case renewal
        /// May read the values that renewals store. A poll is skipped only in a steady cluster.
        case poll
        /// Reads nothing that renewals store. If the latest pass wrote nothing, further passes are skipped until the
        /// next change, even while a person is watching.
        case check
    }

    /// What a pass predicts about the next pass. Regardless of the outcome, a write during the pass is a change.
    package enum Outcome: Sendable, Equatable {
        /// The pass has failed, or has changed a value in memory that another loop reads.
        case changed
        /// The pass has changed nothing, but the next one may.
        case undecided
        /// Until the cluster changes, each later pass will behave like this pass.
        case repeats
        /// Like `repeats`, but only for passes before this instant.
        case repeatsUntil(SimulatedInstant)
    }

    private struct State {
        let number: UInt64
        var pauses: Pauses
        var lastPass: Pass?
        /// The instant at which the next pause starts; nil before the first pass.
        var pauseStart: SimulatedInstant?
        /// Computed on first use.
        var nextPass: SimulatedInstant?
        var isCatchingUp = false
    }

    let kind: Kind
    let retention: Duration
    private let simulation: Simulation
    private let state: Confined<State>

    /// The `period` is measured from the start of a pass. If the pass returns `changed`, it is measured from the end.
    ///
    /// - Parameter retention: How long the routine keeps its results, as Prometheus does. A routine with a retention is
    ///   skipped only in a jump, and resumes this long before the next timer.
    package init(
        _ simulation: Simulation, _ kind: Kind = .poll, every period: Duration,
        jitter: Jitter? = nil, retention: Duration = .zero
    ) {
        self.simulation = simulation
        self.kind = kind
        self.retention = retention
        let number = simulation.state.value.steadiness.routines
        simulation.state.value.steadiness.routines += 1
        state = Confined(
            simulation, State(number: number, pauses: Pauses(period: period, jitter: jitter)))
    }

    /// The routine's period. A pass may change it.
    package var period: Duration {
        get { state.value.pauses.period }
        set { state.value.pauses.period = newValue }
    }

    /// Alternates between a pause and `body` until the task is cancelled.
    package func run(startingNow: Bool = false, _ body: () async -> Outcome) async {
        if startingNow, !Task.isCancelled { await runPass(body) }
        while (try? await awaitPass()) != nil { await runPass(body) }
    }

    /// Runs one pass, for loops that cannot use `run`.
    package func runPass(_ body: () async -> Outcome) async {
        // A metrics scrape reads counters, so first add the effects of the skipped checks to those counters.
        if kind == .renewal { simulation.countSkippedChecks() }
        let pass = Pass(simulation)
        let outcome = await pass.adopting(body)
        pass.end(with: outcome)
        state.value.lastPass = pass
        if exchange(&state.value.isCatchingUp, with: false) { return }
        state.value.pauseStart = outcome == .changed ? simulation.now : pass.start
        state.value.nextPass = nil
    }

    /// When the next pass is due.
    package var nextPass: SimulatedInstant {
        if let instant = state.value.nextPass { return instant }
        let start = state.value.pauseStart ?? simulation.now
        let instant = start.advanced(by: state.value.pauses.next())
        state.value.nextPass = instant
        return instant
    }

    /// Waits for the next pass that is not skipped.
    ///
    /// - Throws: `CancellationError` as soon as the task is cancelled.
    package func awaitPass() async throws(CancellationError) {
        try await simulation.sleep(until: nextPass, .pass(self))
    }

    /// Settles the routine and waits for the next pass. Use this if a loop acts differently only after a change.
    ///
    /// - Throws: `CancellationError` as soon as the task is cancelled.
    package func awaitNextLook() async throws(CancellationError) {
        await runPass { .repeats }
        try await awaitPass()
    }

    /// Whether a pass at this instant would do the same as the latest pass.
    package var isSettled: Bool { settledUntil > simulation.now }

    // MARK: - Skipping

    /// The number of routines that the simulation created before this one.
    var number: UInt64 { state.value.number }

    /// The first instant at which a pass may act differently. For an unsettled routine, this instant is in the past.
    var settledUntil: SimulatedInstant {
        guard let pass = state.value.lastPass, !simulation.hasChanged(since: pass.start) else {
            return .distantPast
        }
        return pass.repeatsUntil
    }

    /// Whether this is a check whose latest pass wrote nothing.
    var leavesNoTrace: Bool { kind == .check && state.value.lastPass?.hasWritten == false }

    /// How long before the next timer all routines must resume, so that this routine's results are up to date.
    var lead: Duration { max(retention, kind == .renewal ? period : .zero) }

    /// Moves `nextPass` to `end` or later. Returns the skipped passes, if there are any.
    func skipPasses(before end: SimulatedInstant) -> Skipped? {
        guard let (skipped, next) = state.value.pauses.skip(from: nextPass, to: end) else {
            return nil
        }
        state.value.nextPass = next
        return skipped
    }

    /// Marks the coming pass as an extra one, which does not move `nextPass`.
    func beginCatchUp() { state.value.isCatchingUp = true }

    func applyEffects(of skipped: Skipped) { state.value.lastPass?.applyEffects(of: skipped) }
}
