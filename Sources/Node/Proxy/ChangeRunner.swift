import Simulation

/// Batches simultaneous changes into one sync, like upstream's bounded-frequency runner.
final class ChangeRunner: Sendable {
    private let simulation: Simulation
    private let isDirty: Confined<Bool>
    private let changes: WaitQueue

    init(_ simulation: Simulation) {
        self.simulation = simulation
        isDirty = Confined(simulation, false)
        changes = WaitQueue(simulation)
    }

    /// Requests a sync. If a sync is already pending, that sync also covers this change.
    func changed() {
        isDirty.value = true
        changes.wakeAll()
    }

    /// Waits until there is a change that has not been synced.
    func waitForChange() async throws(CancellationError) {
        while !isDirty.value { try await changes.wait() }
        // Let other changes at the same instant join this sync.
        await simulation.yield()
        isDirty.value = false
    }
}
