/// Shuts a simulation down, so that its memory can be freed.
///
/// ```
///   cancel all tasks ──▶ run jobs until none is left ──▶ give each `Confined` its first value
/// ```
/// A suspended task retains everything that it uses, and components refer to each other. Without `shutDown`, a
/// simulation is therefore never freed.
extension Simulation {
    /// Whether `shutDown` has begun. If so, code must not show or store anything outside the simulation.
    package var isShutDown: Bool { executor.inventory.isClosed }

    /// How many tasks have been started and have not ended; child tasks are not counted.
    package var taskCount: Int { executor.inventory.taskCount }

    /// Ends all tasks and breaks all reference cycles. The clock keeps its time.
    ///
    /// New tasks are cancelled at once. The shutdown runs at most `Defaults.shutdownJobsPerTask` jobs per task. Tasks
    /// that have not ended by then are abandoned, and stay in `taskCount`.
    ///
    /// Only the owner may call this method, never a task. Afterwards, no part of the simulation may be used.
    package func shutDown() {
        guard !isShutDown else { return }
        precondition(!executor.isDriving, "a simulation cannot be shut down while it is driven")
        SimulationScope.current?.remove(self)
        onForeignWork(nil)
        executor.drive {
            let end = now
            let limit = (taskCount + 1) * Defaults.shutdownJobsPerTask
            executor.inventory.cancelTasks()
            executor.runReadyJobs(limit: limit)
            for _ in 0..<Defaults.shutdownWaits where isTimeHeld && taskCount > 0 {
                executor.awaitForeignJob()
                executor.runReadyJobs(limit: limit)
            }
            executor.stop()
            executor.inventory.resetBoxes()
            move(to: end)
        }
    }

    /// Returns the error to throw when a cancelled task tries to wait.
    ///
    /// During a shutdown, the task yields first. Otherwise a loop that ignores the error would never suspend, and would
    /// block the driver.
    func cancellation() async -> CancellationError {
        if isShutDown { await yield() }
        return CancellationError()
    }
}
