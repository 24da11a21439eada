import Synchronization

/// A `Confined` box, whatever the type of its value.
protocol Resettable: AnyObject, Sendable {
    /// Resets the box to its initial value.
    func reset()
}

/// The running tasks and live `Confined` boxes of one simulation, for `Simulation.shutDown`.
///
/// It is behind a lock because threads of the outside world start tasks and make boxes, too.
final class Inventory: Sendable {
    private struct Tasks {
        /// The tasks, keyed by the order in which they were started.
        var running: [Int: any Cancellable] = [:]
        var started = 0
    }

    private struct Boxes {
        var all: [WeakBox] = []
        /// When the number of boxes reaches this limit, the entries of freed boxes are removed.
        var limit = Defaults.boxesBeforeSweep
    }

    private struct WeakBox {
        weak let box: (any Resettable)?
    }

    private let tasks = Locked(Tasks())
    private let boxes = Locked(Boxes())
    private let closed = Atomic(false)

    /// Whether `cancelTasks` was called.
    var isClosed: Bool { closed.load(ordering: .relaxed) }

    var taskCount: Int { tasks.withLock { $0.running.count } }

    /// Starts a task and tracks it until it ends. After `cancelTasks`, new tasks start cancelled.
    func start<Success: Sendable>(
        _ name: String?, on executor: SimulationExecutor,
        _ operation: @escaping @Sendable () async -> Success
    ) -> Task<Success, Never> {
        tasks.withLock { start(name, in: &$0, on: executor, operation) }
    }

    /// Like `start`, but for other threads. Returns false after `cancelTasks`, because the task might never run.
    func admit(on executor: SimulationExecutor, _ operation: @escaping @Sendable () async -> Void)
        -> Bool
    {
        tasks.withLock { listed in
            guard !isClosed else { return false }
            _ = start(nil, in: &listed, on: executor, operation)
            return true
        }
    }

    /// Called under the lock, so that the driver cannot end the task before it is listed.
    private func start<Success: Sendable>(
        _ name: String?, in listed: inout Tasks, on executor: SimulationExecutor,
        _ operation: @escaping @Sendable () async -> Success
    ) -> Task<Success, Never> {
        let number = listed.started
        let task = Task(name: name, executorPreference: executor) {
            defer { _ = self.tasks.withLock { $0.running.removeValue(forKey: number) } }
            return await operation()
        }
        listed.running[number] = task
        listed.started = number + 1
        if isClosed { task.cancel() }
        return task
    }

    /// Cancels all tasks, the oldest first.
    func cancelTasks() {
        closed.store(true, ordering: .relaxed)
        let running = tasks.withLock { $0.running }
        for (_, task) in running.sorted(by: { $0.key < $1.key }) { task.cancel() }
    }

    /// Lists a box without keeping it alive. Amortized O(1).
    func add(_ box: any Resettable) {
        boxes.withLock { boxes in
            if boxes.all.count >= boxes.limit {
                boxes.all.removeAll { $0.box == nil }
                boxes.limit = max(Defaults.boxesBeforeSweep, 2 * boxes.all.count)
            }
            boxes.all.append(WeakBox(box: box))
        }
    }

    /// Resets all boxes to their initial values.
    func resetBoxes() {
        for entry in boxes.withLock({ exchange(&$0, with: Boxes()) }).all { entry.box?.reset() }
    }
}

/// A task, whatever the type of its result.
private protocol Cancellable: Sendable {
    func cancel()
}

extension Task: Cancellable {}
