import Dispatch
import Synchronization

/// The run queue of one cluster. All tasks of the cluster run here, one at a time.
///
/// Jobs run in the order in which they were made ready; task priorities are ignored, because an order that depends on
/// priorities would make traces hard to follow.
///
/// **Invariants**
/// 1. At most one thread runs jobs at any time (`driver`).
/// 2. A job made ready while another runs goes to the end of the queue, never in front.
/// 3. Jobs from outside wait in a separate queue until the driver admits them, so that outside
///    requests cannot starve the cluster's own work.
///
/// The queue is behind a lock for one reason only: a thread of the outside world (a socket, a
/// signal) may add a job. Inside the cluster nobody ever waits for that lock.
final class SimulationExecutor: TaskExecutor, Sendable {
    private struct State {
        var ready: [UnownedJob] = []
        /// The jobs that threads other than the driver have added.
        var arrivals: [UnownedJob] = []
        var wake: (@Sendable () -> Void)?
        /// How often each task has woken another, by task name; nil while no census is running.
        var census: [String: Int]?
        /// The name of the driver's own task, if any. Between jobs, that task is the current task.
        var driverName: String?
        var isStopped = false
    }

    let inventory = Inventory()
    private let state = Locked(State())
    /// The thread now driving, as `currentThreadIdentity()` names it; 0 while nobody drives.
    private let driver = Atomic<UInt>(0)
    /// Whether the driving thread sleeps until a foreign thread adds a job.
    private let isAwaited = Atomic<Bool>(false)
    /// Whether no job may run until `proceed` is called.
    private let halted = Atomic<Bool>(false)
    private let arrival = DispatchSemaphore(value: 0)

    func enqueue(_ job: consuming ExecutorJob) {
        let unowned = UnownedJob(job)
        guard !isDriving else {
            return state.withLock { state in
                state.ready.append(unowned)
                guard state.census != nil, let name = Task.name, name != state.driverName else {
                    return
                }
                state.census?[name, default: 0] += 1
            }
        }
        let wake = state.withLock { state -> (@Sendable () -> Void)? in
            if !state.isStopped { state.arrivals.append(unowned) }
            return state.wake
        }
        if isAwaited.load(ordering: .acquiring) { arrival.signal() }
        wake?()
    }

    /// Sets the handler that runs when a thread other than the driver adds a job. It runs on that thread.
    func onForeignJob(_ wake: (@Sendable () -> Void)?) {
        state.withLock { $0.wake = wake }
    }

    /// Lets the driving thread sleep until a foreign thread has added a job, or a moment of real
    /// time has passed.
    func awaitForeignJob(atMost limit: Duration = .seconds(1)) {
        isAwaited.store(true, ordering: .releasing)
        // A job that was added before the flag became visible did not send a signal, so check again.
        if state.withLock({ $0.ready.isEmpty && $0.arrivals.isEmpty }) {
            _ = arrival.wait(
                timeout: .now() + .nanoseconds(Int(min(limit, .milliseconds(50)).nanoseconds)))
        }
        isAwaited.store(false, ordering: .releasing)
    }

    /// Stops the executor: no job runs after this.
    func stop() { state.withLock { $0 = State(isStopped: true) } }

    var isHalted: Bool { halted.load(ordering: .relaxed) }

    /// Asks the driver to run no further job until `proceed` is called.
    func halt() { halted.store(true, ordering: .relaxed) }

    /// Ends a halt. The jobs that `wake` makes ready run first. Returns the number of those jobs.
    func proceed(after wake: () -> Void) -> Int {
        let others = state.withLock { exchange(&$0.ready, with: []) }
        drive(wake)
        halted.store(false, ordering: .relaxed)
        return state.withLock { state in
            defer { state.ready += others }
            return state.ready.count
        }
    }

    /// Whether the calling thread is the driver.
    var isDriving: Bool { driver.load(ordering: .relaxed) == currentThreadIdentity() }

    /// Whether the calling thread may access the cluster: it is the driver, or there is no driver.
    var isCurrent: Bool {
        let identity = driver.load(ordering: .relaxed)
        return identity == 0 || identity == currentThreadIdentity()
    }

    /// Makes the calling thread the driver while `body` runs.
    func drive<Result>(_ body: () throws -> Result) rethrows -> Result {
        let identity = currentThreadIdentity()
        let previous = driver.exchange(identity, ordering: .acquiringAndReleasing)
        precondition(
            previous == 0 || previous == identity, "two threads drive one simulation at a time")
        defer { driver.store(previous, ordering: .releasing) }
        return try body()
    }

    /// Moves the jobs that have arrived from outside into the run queue.
    func admitArrivals() {
        state.withLock { state in
            state.ready += state.arrivals
            state.arrivals.removeAll(keepingCapacity: true)
        }
    }

    /// Whether any jobs are ready, not counting outside jobs that have not been admitted.
    var hasReadyJobs: Bool { state.withLock { !$0.ready.isEmpty } }

    /// Starts counting how often each task makes another task ready.
    func beginCensus() {
        state.withLock { state in
            if state.census == nil {
                state.census = [:]
                state.driverName = Task.name
            }
        }
    }

    /// Ends the census, and returns the counts by task name. Unnamed tasks are left out.
    func endCensus() -> [String: Int] {
        state.withLock { state in
            defer { state.census = nil }
            return state.census ?? [:]
        }
    }

    /// Runs the ready jobs, and the jobs that they make ready, until none is left, `limit` is
    /// reached or `isDone` returns true. Returns the number of jobs run.
    ///
    /// Jobs that arrive from outside meanwhile run only if `admitting`.
    @discardableResult
    func runReadyJobs(
        limit: Int, admitting: Bool = true, until isDone: () -> Bool = { false }
    ) -> Int {
        var count = 0
        var batch: [UnownedJob] = []
        while count < limit {
            batch.removeAll(keepingCapacity: true)
            state.withLock { state in
                swap(&state.ready, &batch)
                guard admitting, !state.arrivals.isEmpty else { return }
                batch += state.arrivals
                state.arrivals.removeAll(keepingCapacity: true)
            }
            if batch.isEmpty { return count }
            for (position, job) in batch.enumerated() {
                job.runSynchronously(on: asUnownedTaskExecutor())
                count += 1
                if count == limit || isDone() {
                    let rest = batch[(position + 1)...]
                    state.withLock { $0.ready.insert(contentsOf: rest, at: 0) }
                    return count
                }
            }
        }
        return count
    }
}
