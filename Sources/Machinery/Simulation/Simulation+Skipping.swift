/// Takes the timers of settled routines out of the queue, and puts them back (`Steadiness`).
extension Simulation {
    private typealias Suspension = Steadiness.Suspension

    // MARK: - Suspending

    /// If `timer` belongs to a settled check that writes nothing, keeps the timer out of the queue and returns true.
    func suspendIfSettled(_ timer: Timer) -> Bool {
        guard case .pass(let routine) = timer.purpose, skipsPeriodicWork, routine.leavesNoTrace
        else { return false }
        // Resume the check before the next timer fires, so that skipping does not affect what the timer's task sees.
        let nextTimer = state.value.timers.firstOrdinary()?.instant
        let resumeAt = min(
            routine.settledUntil,
            nextTimer?.advanced(by: .zero - Defaults.checkLead) ?? .distantFuture
        )
        guard resumeAt > routine.nextPass else { return false }
        state.value.steadiness.add(Suspension(timer: timer, routine: routine, resumeAt: resumeAt))
        return true
    }

    /// Makes the cluster steady if possible. The driver calls this at the end of an instant.
    func reviewSteadiness() {
        guard !executor.hasReadyJobs, exchange(&state.value.steadiness.needsReview, with: false),
            skipsPeriodicWork, now > state.value.steadiness.attendedUntil,
            now >= state.value.steadiness.nextReview
        else { return }
        var end = min(
            state.value.timers.firstOrdinary()?.instant ?? .distantFuture,
            state.value.steadiness.resumeAt)
        var lead = Duration.zero
        defer { state.value.steadiness.nextReview = end }
        for (entry, routine) in state.value.timers.passes {
            // Outside a jump, input may arrive at any time, and would find the routine's results incomplete.
            if routine.retention > .zero, state.value.steadiness.jumps == 0 { return end = now }
            end = min(end, max(entry.instant, routine.settledUntil))
            lead = max(lead, routine.lead)
            if now.duration(to: end) <= lead { return }
        }
        suspendRoutines(until: end.advanced(by: .zero - lead))
    }

    private func suspendRoutines(until leadStart: SimulatedInstant) {
        for (entry, routine) in state.value.timers.removePasses() {
            // Renewals resume two periods early: polls need a finished renewal, and a rate needs two samples.
            let headStart = routine.kind == .renewal ? routine.period * 2 : .zero
            let resumeAt = leadStart.advanced(by: .zero - headStart)
            if entry.instant < resumeAt {
                state.value.steadiness.add(
                    Suspension(timer: entry.timer, routine: routine, resumeAt: resumeAt))
            } else {
                state.value.timers.insert(entry.timer, at: entry.instant)
            }
        }
    }

    // MARK: - Resuming

    /// Resumes each routine whose `resumeAt` time has been reached.
    func resumeDueRoutines() {
        var due: [Suspension] = []
        for suspension in state.value.steadiness.takeSuspensions() {
            if suspension.resumeAt <= now {
                due.append(suspension)
            } else {
                state.value.steadiness.add(suspension)
            }
        }
        resume(due, isCatchUp: false)
    }

    /// Resumes all routines. If the cluster is steady, the polls wait until the end of a catch-up.
    func resumeAfterChange() {
        let caughtUpAt = now.advanced(by: Defaults.catchUpTime)
        var due: [Suspension] = []
        for var suspension in state.value.steadiness.takeSuspensions() {
            if suspension.routine.kind == .renewal || suspension.routine.leavesNoTrace {
                due.append(suspension)
                continue
            }
            // A renewal during the catch-up may make a change too. That does not restart the catch-up.
            if state.value.steadiness.caughtUpAt < now {
                state.value.steadiness.caughtUpAt = caughtUpAt
            }
            suspension.resumeAt = min(suspension.resumeAt, caughtUpAt)
            state.value.steadiness.add(suspension)
        }
        resume(due, isCatchUp: true)
    }

    private func resume(_ suspensions: [Suspension], isCatchUp: Bool) {
        let runsNow = suspensions.map {
            isCatchUp && $0.routine.kind == .renewal && $0.routine.nextPass < now
        }
        applySkippedPasses(of: suspensions)
        for (suspension, runsNow) in zip(suspensions, runsNow) {
            if runsNow { suspension.routine.beginCatchUp() }
            state.value.timers.insert(
                suspension.timer, at: runsNow ? now : suspension.routine.nextPass)
        }
    }

    /// Applies the effects of the checks that have been skipped so far. The checks stay suspended.
    func countSkippedChecks() {
        applySkippedPasses(
            of: state.value.steadiness.suspensions.filter {
                $0.routine.leavesNoTrace && !$0.timer.isCancelled
            })
    }

    /// Applies the effects of the skipped passes. The routines are ordered by the time of their last skipped pass,
    /// because one routine may undo the effect of another.
    private func applySkippedPasses(of suspensions: [Suspension]) {
        let all = suspensions.compactMap { suspension in
            suspension.routine.skipPasses(before: now).map {
                (routine: suspension.routine, skipped: $0)
            }
        }
        for (routine, skipped) in all.sorted(by: { $0.skipped.last < $1.skipped.last }) {
            routine.applyEffects(of: skipped)
            if routine.kind != .check { state.value.steadiness.skippedPasses += skipped.count }
        }
    }
}
