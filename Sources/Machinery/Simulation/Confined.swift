/// State that only the simulation's one thread may touch, shared without a lock.
///
/// A cluster has one thread, so its objects need no locks; but the compiler cannot know that. `Confined` turns the rule
/// into a check: every access asserts that the calling thread drives the simulation. Any thread passes while there is
/// no driver, as before the start or after a run has returned.
///
/// ```swift
/// package final class ProcessTable: Sendable {
///     private let processes: Confined<[ProcessID: Process]>
///     func remove(_ id: ProcessID) { processes.value[id] = nil }
/// }
/// ```
///
/// Rules for the caller: use it for state that several tasks read and write *between* two awaits,
/// like a kernel's tables. Use an `actor` for state with asynchronous operations.
///
/// `Simulation.shutDown` resets each box to its initial value. That value was created before the box and cannot refer
/// to the box, so no reference cycle remains. The initial value lives as long as the box, so assign a large or
/// short-lived value after creating the box.
@usableFromInline
package final class Confined<Value>: @unchecked Sendable {
    private let executor: SimulationExecutor
    @usableFromInline var storage: Value
    private let first: Value

    package convenience init(_ simulation: Simulation, _ value: Value) {
        self.init(simulation.executor, value)
    }

    /// For the simulation's own parts, which are created before the simulation is initialized.
    init(_ executor: SimulationExecutor, _ value: Value) {
        self.executor = executor
        storage = value
        first = value
        executor.inventory.add(self)
    }

    /// Inlined, because a call to generic code allocates memory for each access.
    @inlinable package var value: Value {
        _read {
            assert(isOnDrivingThread, "cluster state touched from outside its simulation")
            yield storage
        }
        _modify {
            assert(isOnDrivingThread, "cluster state touched from outside its simulation")
            yield &storage
        }
    }

    @usableFromInline var isOnDrivingThread: Bool { executor.isCurrent }
}

extension Confined: Resettable {
    func reset() { storage = first }
}
