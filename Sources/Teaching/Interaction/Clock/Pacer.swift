import Simulation

/// Converts real time to the cluster's time, measuring both from a common starting point.
///
/// After `Defaults.restAfter` without input, the cluster's clock pauses until the next input. Continuing or
/// grading a session replays every minute of it, and replaying an idle night would take too long.
struct Pacer {
    private let wallClock: () -> ContinuousClock.Instant
    private var wallStart: ContinuousClock.Instant
    private var lastInput: ContinuousClock.Instant
    private var start: SimulatedInstant
    /// Cluster seconds per real second; 0 while the page has paused the clock. Call `restart` after changing it.
    var speed = 1.0
    private var lag = LagWatch()
    private let wallOrigin: ContinuousClock.Instant

    init(
        from start: SimulatedInstant, wallClock: @escaping () -> ContinuousClock.Instant = { .now }
    ) {
        self.start = start
        self.wallClock = wallClock
        wallStart = wallClock()
        lastInput = wallStart
        wallOrigin = wallStart
    }

    /// What the cluster's clock should show now.
    var now: SimulatedInstant {
        let wall = min(wallClock(), lastInput.advanced(by: Defaults.restAfter))
        return start.advanced(by: max(wallStart.duration(to: wall), .zero) * speed)
    }

    var isResting: Bool { lastInput.duration(to: wallClock()) >= Defaults.restAfter }

    /// Makes `instant` the new starting point. Call this after the cluster's clock has jumped or has been stopped.
    mutating func restart(at instant: SimulatedInstant) {
        wallStart = wallClock()
        start = instant
    }

    /// Records the cluster's time. Returns true if the cluster has just fallen behind real time.
    /// The cluster's clock then runs slower than real time, and does not catch up later.
    mutating func noteReached(_ instant: SimulatedInstant) -> Bool {
        let isNews = lag.take(
            lag: instant.duration(to: now), at: wallOrigin.duration(to: wallClock()))
        if lag.isSlow { restart(at: min(now, instant.advanced(by: LagWatch.tolerated))) }
        return isNews
    }

    /// Notes that there was input, which resumes a paused clock.
    mutating func wake() {
        if isResting { restart(at: now) }
        lastInput = wallClock()
    }
}
