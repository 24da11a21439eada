package import Simulation

/// A first-in, first-out queue of names to process, without duplicates.
///
/// **Invariants**
/// 1. A name is being processed by at most one worker at a time.
/// 2. If a name is added while a worker has it, the name is processed once more afterwards.
/// 3. A name added several times before it is taken is processed once.
///
/// Upstream: kubernetes client-go/util/workqueue.
package final class WorkQueue<Name: Hashable & Sendable>: Sendable {
    private struct State {
        /// A slice, so that the first name can be removed without moving the others.
        var waiting: ArraySlice<Name> = []
        /// All names that need processing, now or after their worker is done. Each name keeps the cause of its first
        /// `add`.
        var dirty: [Name: Cause?] = [:]
        var processing: [Name: Cause?] = [:]
        var failures: [Name: Int] = [:]
        var totals = Totals()
    }

    /// Counts of adds and retries since the queue was created.
    package struct Totals: Sendable {
        package var adds = 0
        /// The number of delayed adds, after a failure or for a later reconcile.
        package var retries = 0
    }
    private let simulation: Simulation
    private let state: Confined<State>
    private let workers: WaitQueue
    private let firstRetry: Duration
    private let retryLimit: Duration

    /// A failed name is retried after `firstRetry`. The delay doubles up to `retryLimit`.
    package init(
        _ simulation: Simulation, firstRetry: Duration = .milliseconds(5),
        retryLimit: Duration = .seconds(1000)
    ) {
        self.simulation = simulation
        self.firstRetry = firstRetry
        self.retryLimit = retryLimit
        state = Confined(simulation, State())
        workers = WaitQueue(simulation)
    }

    package func add(_ name: Name) {
        guard state.value.dirty[name] == nil else { return }
        state.value.dirty[name] = .some(Cause.current)
        state.value.totals.adds += 1
        guard state.value.processing[name] == nil else { return }
        state.value.waiting.append(name)
        workers.wakeOne()
    }

    /// Adds a name after `delay`.
    package func add(_ name: Name, after delay: Duration) {
        guard delay > .zero else { return add(name) }
        state.value.totals.retries += 1
        simulation.spawn("work queue delay") { [self, cause = Cause.current] in
            do { try await simulation.sleep(for: delay) } catch { return }
            Cause.$current.withValue(cause) { add(name) }
        }
    }

    /// Requeues a failed name, with a delay that grows with each failure.
    ///
    /// An actor of a race retries when it gets a move, so it has no back-off.
    package func addRateLimited(_ name: Name) {
        if RaceActor.current?.isSyncingInScope == true { return add(name) }
        let failures = state.value.failures[name, default: 0]
        state.value.failures[name] = failures + 1
        add(name, after: min(firstRetry * (1 << min(failures, 18)), retryLimit))
    }

    /// Resets the failure count of a name.
    package func forget(_ name: Name) { state.value.failures[name] = nil }

    package var count: Int { state.value.waiting.count }

    /// The names that a worker will take. These are the waiting names, and the names that were added again while in
    /// progress.
    package var dueNames: [Name] {
        let again = state.value.processing.keys.filter { state.value.dirty[$0] != nil }
        return state.value.waiting + again.sorted { "\($0)" < "\($1)" }
    }

    /// The names in progress, followed by the waiting names.
    package var unfinishedNames: [Name] {
        state.value.processing.keys.sorted { "\($0)" < "\($1)" } + state.value.waiting
    }

    /// Whether a worker has taken `name`, and has not finished with it.
    package func isInProgress(_ name: Name) -> Bool { state.value.processing[name] != nil }

    package var totals: Totals { state.value.totals }

    /// Takes the next name. The caller must call `done` afterwards.
    package func next() async throws(CancellationError) -> Name {
        while state.value.waiting.isEmpty { try await workers.wait() }
        let name = state.value.waiting.removeFirst()
        state.value.processing[name] = state.value.dirty.removeValue(forKey: name)
        return name
    }

    /// Like ``next()``, but an actor waits for its move, and a replaced worker waits until `standby` is off.
    ///
    /// - Parameters:
    ///   - standby: The switch that stops the worker.
    ///   - subject: Returns the object that a name stands for.
    package func next(
        unless standby: Standby?, subject: @escaping @Sendable (Name) -> History.Subject?
    ) async throws(CancellationError) -> Name {
        if let actor = RaceActor.current {
            while state.value.waiting.isEmpty { try await workers.wait() }
            try await actor.awaitMove { [self] in state.value.waiting.first.flatMap(subject) }
        }
        let name = try await next()
        try await standby?.waitUntilOff()
        return name
    }

    /// The cause for which `name` was added. `name` must be in progress.
    package func cause(of name: Name) -> Cause? { state.value.processing[name] ?? nil }

    package func done(_ name: Name) {
        state.value.processing[name] = nil
        if state.value.dirty[name] != nil {
            state.value.waiting.append(name)
            workers.wakeOne()
        }
    }
}
