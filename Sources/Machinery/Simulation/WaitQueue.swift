/// A queue of tasks that wait for something to change. Tasks are woken in the order in which they began to wait.
///
/// The caller owns the condition, and checks it again after each wake-up:
/// ```swift
/// while buffer.value.isEmpty { try await readers.wait() }
/// ```
@usableFromInline
package final class WaitQueue: Sendable {
    private let simulation: Simulation
    private let waiting: Confined<[Timer]>

    package init(_ simulation: Simulation) {
        self.simulation = simulation
        waiting = Confined(simulation, [])
    }

    /// Suspends the calling task until it is woken.
    ///
    /// - Throws: `CancellationError` as soon as the task is cancelled.
    @usableFromInline package func wait() async throws(CancellationError) {
        if Task.isCancelled { throw await simulation.cancellation() }
        let waiter = Timer(simulation.executor)
        waiting.value.append(waiter)
        let woken = await withTaskCancellationHandler {
            await waiter.wait()
        } onCancel: {
            waiter.end(fired: false)
        }
        if !woken {
            waiting.value.removeAll { $0 === waiter }
            throw CancellationError()
        }
    }

    /// Like `wait`, but returns false after `duration` if nobody woke the task.
    package func wait(for duration: Duration) async throws(CancellationError) -> Bool {
        try await wait { [simulation] in try await simulation.sleep(for: duration) }
    }

    /// Like `wait`, but returns false when the next pass of `routine` is due.
    package func wait(forPassOf routine: Routine) async throws(CancellationError) -> Bool {
        try await wait { try await routine.awaitPass() }
    }

    private func wait(limit: @escaping @Sendable () async throws -> Void)
        async throws(CancellationError) -> Bool
    {
        let waiter = Timer(simulation.executor)
        waiting.value.append(waiter)
        let alarm = simulation.spawn("wait limit") {
            do { try await limit() } catch { return }
            waiter.expire()
        }
        defer { alarm.cancel() }
        let woken = await withTaskCancellationHandler {
            await waiter.wait()
        } onCancel: {
            waiter.end(fired: false)
        }
        if woken { return true }
        waiting.value.removeAll { $0 === waiter }
        if waiter.hasExpired { return false }
        throw await simulation.cancellation()
    }

    /// Whether no task waits.
    package var isEmpty: Bool { waiting.value.isEmpty }

    /// Wakes all waiting tasks.
    package func wakeAll() {
        // Woken tasks run later, so no waiter is added during this loop. The array keeps its capacity.
        for waiter in waiting.value { waiter.end(fired: true) }
        waiting.value.removeAll(keepingCapacity: true)
    }

    /// Wakes the task that has waited longest and was not cancelled.
    @usableFromInline package func wakeOne() {
        while !waiting.value.isEmpty {
            let waiter = waiting.value.removeFirst()
            if waiter.isCancelled { continue }
            waiter.end(fired: true)
            return
        }
    }
}
