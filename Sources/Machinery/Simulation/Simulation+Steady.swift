/// Notifications from tasks and the driver. They determine which passes may be skipped (`Steadiness`).
extension Simulation {
    /// Suspends the calling task until `end`. Nobody watches the cluster meanwhile, so it may become steady at once.
    ///
    /// - Throws: `CancellationError` as soon as the task is cancelled.
    package func jump(to end: SimulatedInstant) async throws(CancellationError) {
        let attendedUntil = exchange(&state.value.steadiness.attendedUntil, with: now)
        state.value.steadiness.jumps += 1
        defer {
            state.value.steadiness.jumps -= 1
            // If the jump is cancelled, the cluster may still be steady.
            noteChange()
            state.value.steadiness.attendedUntil = max(
                attendedUntil, now.advanced(by: Defaults.attentionTime))
        }
        try await sleep(until: end)
    }

    /// The driver calls this for each recorded input. If the cluster is steady, the clock advances through a catch-up.
    package func noteInput() {
        noteChange()
        state.value.steadiness.attendedUntil = now.advanced(by: Defaults.attentionTime)
        // Run the checks that are due now before handling the input. Unsuspended checks would also run first.
        advance(to: max(now, state.value.steadiness.caughtUpAt))
    }

    /// Records a change, so that each routine runs once before it is skipped again. Call this where state is stored.
    package func noteChange() {
        guard Peek.current != .unrecorded else { return }
        state.value.steadiness.lastChange = now
        state.value.steadiness.nextReview = now
        if !state.value.steadiness.suspensions.isEmpty { resumeAfterChange() }
    }

    /// Records a task's write as a change, unless every pass makes that write (`Routine.repeating`).
    ///
    /// A write by the driver does not count, because a replay may omit it. The driver calls `noteInput` instead.
    package func noteWrite(_ write: Routine.Write) {
        if executor.isDriving, Routine.pass?.recordIfRepeated(write) != true { noteChange() }
    }

    /// Whether there was a change at `instant` or later.
    package func hasChanged(since instant: SimulatedInstant) -> Bool {
        state.value.steadiness.lastChange >= instant
    }

    /// Whether renewals or polls are being skipped now.
    package var isSteady: Bool {
        state.value.steadiness.suspensions.contains { !$0.routine.leavesNoTrace }
    }

    /// Whether the passes of a `Routine` may be skipped. Tests compare the results with and without skipping.
    package var skipsPeriodicWork: Bool {
        get { state.value.steadiness.isEnabled }
        set {
            state.value.steadiness.isEnabled = newValue
            noteChange()
        }
    }

    /// How many passes of renewals and polls have been skipped since the start.
    package var skippedPasses: Int { state.value.steadiness.skippedPasses }
}
