/// What tasks and the driver tell the simulation, so that it knows when the cluster is steady (`Steadiness`).
extension Simulation {
    /// Suspends the calling task until `end`. Nobody watches the cluster meanwhile, so it may become steady at once.
    ///
    /// - Throws: `CancellationError` as soon as the task is cancelled.
    package func jump(to end: SimulatedInstant) async throws(CancellationError) {
        let attendedUntil = state.value.steadiness.attendedUntil
        stir()
        state.value.steadiness.attendedUntil = now
        defer {
            // A jump that is cancelled may end in a steady cluster.
            stir()
            state.value.steadiness.attendedUntil = max(
                attendedUntil, now.advanced(by: Defaults.attentionTime))
        }
        try await sleepWithLead(until: end)
    }

    /// Like `sleep`, in a loop that only looks for changes. In a steady cluster, the wait lasts until the next catch-up.
    ///
    /// - Throws: `CancellationError` as soon as the task is cancelled.
    package func awaitPoll(after duration: Duration) async throws(CancellationError) {
        try await sleep(until: now.advanced(by: duration), .poll)
    }

    /// Waits with `awaitPoll` if `isPoll`, and otherwise with `sleep`.
    package func sleep(for duration: Duration, isPoll: Bool) async throws(CancellationError) {
        try await isPoll ? awaitPoll(after: duration) : sleep(for: duration)
    }

    /// Says that something has changed, to which routines may react.
    package func stir() { stayBusy(until: now.advanced(by: Defaults.settleTime)) }

    /// Says that a routine will act differently at `instant`, although nothing stirs.
    package func expectChange(at instant: SimulatedInstant) {
        guard Peek.current != .unrecorded else { return }
        state.value.steadiness.expectChange(at: instant)
    }

    /// Says that a program starts. After a long calm that is a change, and otherwise a catch-up follows within minutes.
    package func noteWork() {
        guard Peek.current != .unrecorded else { return }
        if state.value.steadiness.noteWork(at: now) { stir() }
    }

    /// Waits for a catch-up if the cluster is steady. Call it before reading what a heartbeat has stored.
    package func awaitFreshHeartbeats() async {
        guard Routine.turn == nil, Peek.current != .unrecorded else { return }
        stir()
        let caughtUpAt = state.value.steadiness.caughtUpAt
        if now < caughtUpAt { try? await sleep(until: caughtUpAt, .ordinary) }
    }

    /// The driver calls this for each recorded input. If the cluster is steady, the clock advances through a catch-up.
    package func noteInput() {
        stir()
        state.value.steadiness.attendedUntil = now.advanced(by: Defaults.attentionTime)
        let caughtUpAt = state.value.steadiness.caughtUpAt
        if now < caughtUpAt { advance(to: caughtUpAt) }
    }

    /// Whether the periodic work is being skipped now.
    package var isSteady: Bool { now > state.value.steadiness.horizon }

    /// Whether the turns of a `Routine` and the ticks of a `Ticker` may be skipped; tests compare both ways.
    package var skipsPeriodicWork: Bool {
        get { state.value.steadiness.isEnabled }
        set { state.value.steadiness.isEnabled = newValue }
    }

    /// How many turns have been skipped since the start.
    package var skippedTurns: Int { state.value.skippedTurns }

    /// Sleeps until `end`, and lets all periodic work run during the last minutes, because a person will look then.
    func sleepWithLead(until end: SimulatedInstant) async throws(CancellationError) {
        let lead = end.advanced(by: .zero - Defaults.leadTime)
        if lead > now { try await sleep(until: lead, .ordinary) }
        stayBusy(until: end)
        try await sleep(until: end, .ordinary)
        stir()
    }

    /// Keeps the periodic work running until `end`, beginning with a catch-up if the cluster is steady.
    func stayBusy(until end: SimulatedInstant) {
        guard Peek.current != .unrecorded, state.value.steadiness.stayBusy(until: end, now: now)
        else { return }
        let pollsStart = now.advanced(by: Defaults.heartbeatTime)
        for entry in state.value.timers.removePeriodic(before: pollsStart) {
            var start = pollsStart
            if case .routine(let routine) = entry.timer.purpose {
                if routine.kind == .heartbeat { start = max(now, entry.instant) }
                let count = routine.skipTurns(from: entry.instant, to: start)
                state.value.skippedTurns += count
            }
            state.value.timers.insert(entry.timer, at: start)
        }
    }
}
