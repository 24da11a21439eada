/// One cluster's world: its clock, its run queue, its randomness and its trace.
///
/// ```
///          runReadyJobs()                     nothing is ready
///   ready ────────────────▶ (jobs run) ─────────────────────────▶ now = next timer's instant
///     ▲                                                                     │
///     └───────────────── the timers of that instant make tasks ready ◀──────┘
/// ```
///
/// **Invariants**
/// 1. Time moves only when no job is ready, or when an instant does not end (`EndlessWork`).
/// 2. Timers of one instant fire in the order in which they were set. The timers of routines fire last.
/// 3. Time stands still during a call to the outside world (`outside`).
/// 4. A run's output depends only on the seed, and on outside input and its timing. The exception
///    is a simulation that `hasRealSecrets`.
///
/// The owner of a simulation drives it on the owner's thread: a test calls `run`, the prompt calls
/// `advance` at the pace of the wall clock. The simulation has no thread of its own and cannot
/// preempt: a task that never suspends (`while true {}`) blocks the driver forever.
package final class Simulation: Sendable {
    package let seed: UInt64
    /// How many earlier simulations used the same stored cluster; 0 for a new cluster.
    package let life: Int
    /// Whether `secretRandom` draws from the operating system. Such a run cannot be replayed.
    package let hasRealSecrets: Bool
    package let trace: Trace
    package let history: History
    package let effects: EffectLog
    package let trail: Trail
    package let gaps: GapLog
    package let reconciles: ReconcileGate
    /// Counts the bytes in the files of all machines and containers.
    package let fileBytes = ByteBudget()
    let executor = SimulationExecutor()
    struct State {
        var now: SimulatedInstant
        var timers = TimerQueue()
        var streams: [String: RandomStream] = [:]
        var workTime: Duration = .zero
        /// The number of unfinished calls to the outside world, during which time stands still.
        var pendingAnswers = 0
        /// The number of outside sources from which input may arrive at any moment.
        var outsideSources = 0
        /// The real clock, which the simulated clock must not overtake.
        var wallClock: (@Sendable () -> SimulatedInstant)?
        var work: InstantWork
        var onEndlessWork: (@Sendable (EndlessWork) -> Void)?
        var onCheckpoint: (@Sendable () -> Void)?
        var jobsSinceCheckpoint = 0
        var jobs = 0
        var steadiness = Steadiness()
        var examined = 0
    }
    let state: Confined<State>

    /// Creates a simulation that begins at `start`, and whose random values all derive from `seed`.
    ///
    /// Give each start of a stored cluster a new `life`, so that random values such as UIDs and pod
    /// names do not repeat those of an earlier start.
    ///
    /// An instant with more than `jobsPerInstant` jobs counts as endless work.
    package init(
        seed: UInt64, start: SimulatedInstant = Defaults.start, life: Int = 0,
        hasRealSecrets: Bool = false, jobsPerInstant: Int = Defaults.jobsPerInstant
    ) {
        self.seed = seed
        self.life = life
        self.hasRealSecrets = hasRealSecrets
        trace = Trace(executor: executor)
        history = History(executor: executor)
        effects = EffectLog(executor: executor)
        trail = Trail(history, executor: executor)
        gaps = GapLog(executor: executor)
        reconciles = ReconcileGate(executor: executor)
        state = Confined(executor, State(now: start, work: InstantWork(limit: jobsPerInstant)))
        SimulationScope.current?.add(self)
    }

    /// The cluster's time.
    package var now: SimulatedInstant { state.value.now }

    // MARK: - For tasks of the cluster

    /// Starts a task of the cluster. `name` is the task's name, as debuggers show it.
    ///
    /// This is the only way to start a task: a bare `Task {}` would leave the executor.
    @discardableResult
    package func spawn(
        _ name: String, _ operation: @escaping @Sendable () async -> Void
    ) -> Task<Void, Never> {
        spawn(name, returning: Void.self, operation)
    }

    /// Like `spawn`, for a task that returns a value.
    package func spawn<Success: Sendable>(
        _ name: String, returning: Success.Type,
        _ operation: @escaping @Sendable () async -> Success
    ) -> Task<Success, Never> {
        if case .reconcile? = Cause.current {
            // A kubelet's sync starts a container, but is not the `Cause` of what the container's program does.
            return Cause.$current.withValue(nil) { spawn(name, returning: Success.self, operation) }
        }
        return executor.inventory.start(name, on: executor, operation)
    }

    /// Suspends the calling task for `duration` of the cluster's time.
    ///
    /// - Throws: `CancellationError` as soon as the task is cancelled.
    package func sleep(for duration: Duration) async throws(CancellationError) {
        try await sleep(until: now.advanced(by: duration))
    }

    /// Suspends the calling task until `instant`.
    package func sleep(until instant: SimulatedInstant) async throws(CancellationError) {
        let purpose: Timer.Purpose =
            Peek.current == .unrecorded ? .peek : hasChanged(since: now) ? .afterChange : .wait
        try await sleep(until: instant, purpose)
    }

    /// Suspends the calling task until it is cancelled.
    package func waitUntilCancelled() async {
        try? await WaitQueue(self).wait()
    }

    func sleep(until instant: SimulatedInstant, _ purpose: Timer.Purpose)
        async throws(CancellationError)
    {
        if Task.isCancelled { throw await cancellation() }
        let timer = Timer(executor, purpose)
        if !suspendIfSettled(timer) { state.value.timers.insert(timer, at: max(instant, now)) }
        let fired = await withTaskCancellationHandler {
            await timer.wait()
        } onCancel: {
            timer.end(fired: false)
        }
        if !fired { throw CancellationError() }
    }

    /// Sleeps for the time that a command spends computing, and adds it to `workTime`.
    ///
    /// - Throws: `CancellationError` as soon as the task is cancelled.
    package func work(for duration: Duration) async throws(CancellationError) {
        state.value.workTime += duration
        try await sleep(for: duration)
    }

    /// The processor time of all foreground commands since the start.
    ///
    /// If no user can press Ctrl-C, the driver limits a command by this time. `sleep` uses no processor time.
    package var workTime: Duration { state.value.workTime }

    /// Stops the whole cluster until the driver has an answer, such as the text from an editor.
    ///
    /// `ask` receives the function that delivers the answer. Until then, `advance` returns at once. The calling task
    /// then continues before any other task, so tasks run in the same order as in a replay, which knows the answer and
    /// does not stop. Do not use this method during `run`.
    package func standStill<Answer: Sendable>(
        _ ask: (_ deliver: @escaping @Sendable (Answer) -> Void) -> Void
    ) async -> Answer {
        await withCheckedContinuation { continuation in
            executor.halt()
            ask { [self] answer in
                let resumed = executor.proceed { continuation.resume(returning: answer) }
                // A replay does not suspend here, so do not count the job that resumes the task.
                state.value.work.add(jobs: -resumed)
                state.value.jobs -= resumed
            }
        }
    }

    /// Lets every other ready task run before the calling one goes on.
    package func yield() async { await Task.yield() }

    /// The random stream called `name`; the same object each time.
    package func random(_ name: String) -> RandomStream {
        if let stream = state.value.streams[name] { return stream }
        let stream = RandomStream(
            self, seed: seed, name: life == 0 ? name : "\(name) of life \(life)")
        state.value.streams[name] = stream
        return stream
    }

    /// Restarts all random streams, so that the next draws depend only on `seed`.
    package func restartRandomStreams(seed: UInt64) {
        for (name, stream) in state.value.streams { stream.restart(seed: seed, name: name) }
    }

    /// The random stream for keys, tokens and passwords.
    ///
    /// If the simulation `hasRealSecrets`, the values come from the operating system, so that nobody
    /// can compute them from the seed. Otherwise this is `random(name)`.
    package func secretRandom(_ name: String) -> RandomStream {
        hasRealSecrets ? .system : random(name)
    }

    /// Adds a message from `source` to the trace.
    package func note(_ source: String, _ message: String) {
        noteChange()
        trace.record(TraceEvent(instant: now, source: source, message: message))
    }

    /// Records that `component` is processing `object`, so that `EndlessWork` can name both.
    package func noteTurn(of component: String, at object: String) {
        state.value.work.addTurn(component, object)
    }

    // MARK: - For the driver

    /// Runs `body` as a task of the cluster, and advances time at full speed until `body` is done.
    ///
    /// When this method returns, the rest of the cluster pauses until the next run.
    ///
    /// - Throws: What `body` throws; `SimulationStalled` if nothing can ever happen again, or if
    ///   `limit` of the cluster's time passes first.
    package func run<Success: Sendable>(
        limit: Duration = .hours(24 * 365),
        _ body: @escaping @Sendable () async throws -> Success
    ) throws -> Success {
        try run(limit: limit, unless: { false }, body)
    }

    /// Like the other `run`, but cancels `body` and throws `SimulationStalled` as soon as `isGivenUp` returns true.
    ///
    /// `isGivenUp` is asked only at the end of an instant, so a replay can give up at the same point.
    package func run<Success: Sendable>(
        limit: Duration, unless isGivenUp: () -> Bool,
        _ body: @escaping @Sendable () async throws -> Success
    ) throws -> Success {
        if state.value.wallClock != nil { settle() }
        let outcome = Confined<Result<Success, any Error>?>(self, nil)
        let task = spawn("run") {
            do { outcome.value = .success(try await body()) } catch {
                outcome.value = .failure(error)
            }
        }
        let end = now.advanced(by: limit)
        try executor.drive {
            defer { checkpoint() }
            while outcome.value == nil {
                runInstant { outcome.value != nil }
                if outcome.value != nil { break }
                if isTimeHeld {
                    executor.awaitForeignJob()
                    continue
                }
                func giveUp() -> SimulationStalled {
                    task.cancel()
                    executor.runReadyJobs(limit: Defaults.jobsPerStep)
                    return SimulationStalled(at: now)
                }
                if nextTimer ?? .distantFuture > now, isGivenUp() { throw giveUp() }
                reviewSteadiness()
                let next = nextTimer
                if next == nil, state.value.outsideSources > 0 {
                    executor.awaitForeignJob()
                    continue
                }
                guard keepsPace(until: min(next ?? end, end)) else { continue }
                guard let next, next <= end else { throw giveUp() }
                fireTimers(of: next)
            }
        }
        guard let result = outcome.value else { throw SimulationStalled(at: now) }
        return try result.get()
    }

    /// Runs everything that is due until the clock shows `instant`, then returns.
    package func advance(to instant: SimulatedInstant) {
        advance(to: instant, until: { false })
    }

    /// Runs everything that is due up to `instant`, or until `isReached`, and returns.
    ///
    /// If the call ends early, the clock stays where it was at that moment. During endless work, the clock stays at the
    /// last step before `instant`. With `admittingOnce`, outside jobs are admitted only once, at `instant`. A request
    /// then never runs in the past, and a flood of requests cannot starve the cluster's own work. With `admittingOnce`,
    /// the call also never waits: if `isTimeHeld`, it returns without moving the clock.
    package func advance(
        to instant: SimulatedInstant, admittingOnce: Bool = false, until isReached: () -> Bool
    ) {
        if executor.isHalted { return }
        func isDone() -> Bool { executor.isHalted || isReached() }
        executor.drive {
            defer { checkpoint() }
            if !admittingOnce { executor.admitArrivals() }
            while true {
                // While time is held, admit outside jobs, because one of them delivers the awaited answer.
                runInstant(admitting: !admittingOnce || isTimeHeld, until: isDone)
                if isDone() { return }
                if isTimeHeld {
                    if admittingOnce { break }
                    executor.awaitForeignJob()
                    continue
                }
                reviewSteadiness()
                let next = nextTimer
                guard keepsPace(until: min(next ?? instant, instant)) else { continue }
                guard let next, next <= instant else { break }
                fireTimers(of: next)
            }
            if instant > now, !isInEndlessWork, !isTimeHeld { move(to: instant) }
            guard admittingOnce else { return }
            executor.admitArrivals()
            runInstant(admitting: isTimeHeld, until: isDone)
        }
    }

    /// Finishes the current instant.
    package func settle() { advance(to: max(now, state.value.wallClock?() ?? now)) }

    /// Ties the clock to `wallClock`, for programs that talk to a real cluster. `run` and `advance`
    /// then wait for the wall clock, and `settle` catches up with it.
    package func follow(_ wallClock: @escaping @Sendable () -> SimulatedInstant) {
        state.value.wallClock = wallClock
    }

    /// Whether the clock may move to `instant`. If not, waits briefly for real time to pass or for outside input.
    private func keepsPace(until instant: SimulatedInstant) -> Bool {
        guard let wallClock = state.value.wallClock, case let present = wallClock(),
            present < instant
        else { return true }
        executor.awaitForeignJob(atMost: present.duration(to: instant))
        let reached = min(wallClock(), instant)
        if reached > now { move(to: reached) }
        return false
    }

    /// How many jobs have run since the start. The number measures a replay's cost, and is the same on every machine.
    package var jobs: Int { state.value.jobs }

    /// How many objects, watchers and nodes the components have examined, for scalability tests.
    package var examined: Int {
        get { state.value.examined }
        set { state.value.examined = newValue }
    }

    /// The instant of the next timer, if any, or of the next clock step during endless work.
    package var nextTimer: SimulatedInstant? {
        let timer = nextDue
        guard isInEndlessWork else { return timer }
        let step = now.advanced(by: Defaults.endlessStep)
        return min(timer ?? step, step)
    }

    /// When the next timer fires, or a skipped routine resumes.
    private var nextDue: SimulatedInstant? {
        let timer = state.value.timers.first()?.instant
        let resumeAt = state.value.steadiness.resumeAt
        return resumeAt < timer ?? .distantFuture ? max(now, resumeAt) : timer
    }

    /// The job count of the busiest instant so far, for comparison with `jobsPerInstant`.
    package var jobsOfBusiestInstant: Int { state.value.work.most }

    /// Sets the handler for reports of endless work; it runs on the driving thread.
    package func onEndlessWork(_ tell: (@Sendable (EndlessWork) -> Void)?) {
        state.value.onEndlessWork = tell
    }

    /// Sets the handler that runs whenever `run` or `advance` returns, and in a long run after
    /// every `Defaults.jobsPerCheckpoint` jobs. It runs between jobs and must change nothing.
    package func onCheckpoint(_ handler: (@Sendable () -> Void)?) {
        state.value.onCheckpoint = handler
    }

    /// Sets the handler that runs when a thread other than the driver makes a task ready. The handler runs on that
    /// thread. While there is no driver, any thread that makes a task ready triggers the handler.
    package func onForeignWork(_ wake: (@Sendable () -> Void)?) { executor.onForeignJob(wake) }

    /// Starts a task of the cluster from any thread. This is how outside input arrives.
    ///
    /// After `shutDown` has begun, the method starts no task and returns false. The caller must then not wait.
    @discardableResult
    package func inject(_ operation: @escaping @Sendable () async -> Void) -> Bool {
        executor.inventory.admit(on: executor, operation)
    }

    /// Whether the simulation is waiting for an answer from the outside world.
    package var isTimeHeld: Bool { state.value.pendingAnswers > 0 }

    func changeOutsideSources(by difference: Int) { state.value.outsideSources += difference }

    func changeHolds(by difference: Int) {
        state.value.pendingAnswers += difference
        precondition(
            state.value.pendingAnswers >= 0, "time is released more often than it was held")
    }

    /// Runs the ready jobs, up to this instant's allowance.
    private func runInstant(admitting: Bool = true, until isDone: () -> Bool) {
        func run(_ limit: Int) {
            let count = executor.runReadyJobs(limit: limit, admitting: admitting, until: isDone)
            state.value.work.add(jobs: count)
            state.value.jobsSinceCheckpoint += count
            state.value.jobs += count
        }
        run(state.value.work.allowance)
        if isDone() { return }
        if state.value.work.isSuspicious, executor.hasReadyJobs {
            executor.beginCensus()
            run(state.value.work.censusAllowance)
            if isDone() { return }
        }
        if !executor.hasReadyJobs {
            if state.value.work.isSuspicious { _ = executor.endCensus() }
            // A timer that is due now belongs to the same instant.
            if (nextDue ?? .distantFuture) > now { state.value.work.end() }
        } else if state.value.work.isSuspicious {
            let tasks = executor.endCensus()
            guard let culprit = state.value.work.findCause(at: now, tasks: tasks) else { return }
            note("simulation", culprit.description)
            state.value.onEndlessWork?(culprit)
        } else if isTimeHeld {
            state.value.work.renew()
        }
    }

    /// Whether jobs are ready that must wait for the clock's next step.
    private var isInEndlessWork: Bool {
        state.value.work.allowance == 0 && executor.hasReadyJobs
    }

    private func checkpoint() {
        state.value.jobsSinceCheckpoint = 0
        let handler = state.value.onCheckpoint
        handler?()
    }

    func move(to instant: SimulatedInstant) {
        state.value.now = instant
        state.value.work.renew()
    }

    private func fireTimers(of instant: SimulatedInstant) {
        if state.value.jobsSinceCheckpoint >= Defaults.jobsPerCheckpoint { checkpoint() }
        if instant > now { move(to: instant) }
        if state.value.steadiness.resumeAt <= instant { resumeDueRoutines() }
        while let timer = state.value.timers.popDue(at: instant) {
            switch timer.purpose {
            case .afterChange:
                noteChange()
                state.value.steadiness.needsReview = true
            case .wait, .pass: state.value.steadiness.needsReview = true
            case .peek: break
            }
            timer.end(fired: true)
        }
    }
}

/// Thrown when a run cannot finish: nothing is left to happen, or its time limit has passed.
package struct SimulationStalled: Error, CustomStringConvertible {
    package var at: SimulatedInstant

    package var description: String {
        "nothing more can happen at \(CivilTime(at).rfc3339), and what was awaited has not come"
    }
}
