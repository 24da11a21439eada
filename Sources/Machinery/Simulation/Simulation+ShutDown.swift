/// The end of a simulation, after which its memory can be freed.
///
/// ```
///   cancel all tasks ──▶ run jobs until none is left ──▶ give each `Confined` its first value
/// ```
/// A suspended task holds all that it uses, and components refer to each other. Without
/// `shutDown`, a simulation is therefore never freed.
extension Simulation {
    /// Whether `shutDown` has begun. Code that shows or stores something outside must then do nothing.
    package var isShutDown: Bool { executor.inventory.isClosed }

    /// How many tasks have been started and have not ended; child tasks are not counted.
    package var taskCount: Int { executor.inventory.taskCount }

    /// Ends all tasks and breaks all reference cycles. The clock keeps its time.
    ///
    /// A task that starts meanwhile starts cancelled. A task that still runs after
    /// `Defaults.shutdownJobsPerTask` jobs for each task is abandoned and stays in `taskCount`.
    ///
    /// Order: The owner calls it, never a task. Afterwards nothing of the simulation may be used.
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

    /// The error of a wait in a cancelled task.
    ///
    /// During a shutdown the task yields first. A loop that ignores the error would otherwise never
    /// suspend, and so block the driver.
    func cancellation() async -> CancellationError {
        if isShutDown { await yield() }
        return CancellationError()
    }
}
