/// Calls to the outside world, which has its own threads and runs in real time.
///
/// ```
///   cluster's time  ────────●                     ●────────▶
///                           │ outside { ... }     │ answer
///   real time       ────────┴─────────────────────┴────────▶
/// ```
/// A call takes no simulated time, so no timeout in the cluster can expire during it. Results
/// differ from run to run: a simulation that calls outside is not reproducible.
extension Simulation {
    /// Runs `body` on threads outside the simulation, while the cluster's time stands still.
    ///
    /// `body` must end in bounded real time. Cancelling the calling task also cancels `body`.
    package func outside<Answer: Sendable>(
        on executor: (any TaskExecutor)? = nil,
        _ body: @escaping @Sendable () async -> Answer
    ) async -> Answer {
        holdTime()
        defer { releaseTime() }
        let task = Task.detached(executorPreference: executor) { [isShutDown] in
            // After a shutdown, cancel the call at once, so that it changes nothing outside.
            if isShutDown { withUnsafeCurrentTask { $0?.cancel() } }
            return await body()
        }
        return await withTaskCancellationHandler {
            await task.value
        } onCancel: {
            task.cancel()
        }
    }

    /// Stops the cluster's clock until every call is matched by a `releaseTime`.
    ///
    /// The caller must release the clock within bounded real time.
    package func holdTime() { changeHolds(by: 1) }

    package func releaseTime() { changeHolds(by: -1) }

    /// Declares that outside input may arrive at any moment, until `removeOutsideSource`. A run
    /// with nothing left to do then waits for input instead of giving up.
    package func addOutsideSource() { changeOutsideSources(by: 1) }

    package func removeOutsideSource() { changeOutsideSources(by: -1) }
}
