import Simulation

/// Makes a simulation follow the wall clock, in turns that are short enough to serve sockets between them.
///
/// ```
///   wall     ──┬───────────┬──────────────┬──▶     the clocks run alike from the anchor on
///   virtual  ──┴───────────┴──────────────┴──▶
///           anchor     a timer        a request
/// ```
struct WallPace {
    private let simulation: Simulation
    private let clock: () -> ContinuousClock.Instant
    private let onSlow: () -> Void
    private let anchor: (wall: ContinuousClock.Instant, cluster: SimulatedInstant)
    private var lag = LagWatch()
    /// Whether the clock is paused until the waiting requests have started. This flag is set when a turn advances the
    /// clock and then runs out of real time.
    private let awaitsRequests = Locked(false)

    /// `onSlow` is called when the cluster is too busy to keep up with real time.
    init(
        _ simulation: Simulation, clock: @escaping () -> ContinuousClock.Instant,
        onSlow: @escaping () -> Void
    ) {
        self.simulation = simulation
        self.clock = clock
        self.onSlow = onSlow
        anchor = (clock(), simulation.now)
    }

    /// Runs the work that is due, and the work injected from outside. Returns the time until the next turn is due.
    mutating func takeTurn(until isOver: () -> Bool) -> Duration {
        let present = anchor.cluster.advanced(by: elapsed)
        // If requests are waiting, finish only the current instant, and catch up with real time later.
        let step = awaitsRequests.withLock { $0 } ? .zero : Defaults.catchUpStep
        let start = simulation.now
        let target = min(present, start.advanced(by: step))
        let end = ContinuousClock.now.advanced(by: Defaults.turnMax)
        var isCut = false
        simulation.advance(to: target, admittingOnce: true) {
            isCut = .now >= end
            return isCut || isOver()
        }
        if isCut, simulation.now > start {
            awaitsRequests.withLock { $0 = true }
            // This task runs after the requests received so far, so later requests cannot hold the clock back.
            simulation.inject { [awaitsRequests] in awaitsRequests.withLock { $0 = false } }
        }
        let elapsed = elapsed
        let behind = simulation.now.duration(to: anchor.cluster.advanced(by: elapsed))
        if !simulation.isTimeHeld, lag.take(lag: behind, at: elapsed) { onSlow() }
        if isCut { return .zero }
        // While the clock is paused for an outside request, the response to that request wakes the driver.
        if simulation.isTimeHeld { return Defaults.turnMax }
        if target < present { return .zero }
        let next = simulation.nextTimer.map(simulation.now.duration(to:)) ?? .hours(1)
        return min(next, .hours(1)) - behind
    }

    private var elapsed: Duration { anchor.wall.duration(to: clock()) }
}
