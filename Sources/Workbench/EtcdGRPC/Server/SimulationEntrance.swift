import Etcd
import Simulation

/// Carries a request from an outside thread into the simulation, and its result back.
struct SimulationEntrance: Sendable {
    let simulation: Simulation

    /// Runs `body` as a task in the simulation. Cancelling the calling task also cancels that task.
    ///
    /// Waits until somebody drives the simulation.
    func ask<Answer: Sendable>(
        _ body: @escaping @Sendable () async throws(EtcdError) -> Answer
    ) async throws(EtcdError) -> Answer {
        let visit = Visit(simulation)
        let result: Result<Answer, EtcdError> = await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let isAdmitted = simulation.inject {
                    visit.begin {
                        do throws(EtcdError) {
                            continuation.resume(returning: .success(try await body()))
                        } catch {
                            continuation.resume(returning: .failure(error))
                        }
                    }
                }
                if !isAdmitted { continuation.resume(returning: .failure(.cancelled)) }
            }
        } onCancel: {
            // Cancel inside the simulation, because only its thread may touch the task's state.
            simulation.inject { visit.cancel() }
        }
        return try result.get()
    }

    /// One request's task, which may be cancelled before it has begun.
    private final class Visit: Sendable {
        private let simulation: Simulation
        private let task: Confined<Task<Void, Never>?>
        private let isCancelled: Confined<Bool>

        init(_ simulation: Simulation) {
            self.simulation = simulation
            task = Confined(simulation, nil)
            isCancelled = Confined(simulation, false)
        }

        func begin(_ operation: @escaping @Sendable () async -> Void) {
            let task = simulation.spawn("etcd request", operation)
            self.task.value = task
            if isCancelled.value { task.cancel() }
        }

        func cancel() {
            isCancelled.value = true
            task.value?.cancel()
        }
    }
}
