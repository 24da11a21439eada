import Simulation

/// Batches all changes of one instant into one sync, as upstream's bounded-frequency runner batches
/// a burst.
final class ChangeRunner: Sendable {
    private let simulation: Simulation
    private let isDirty: Confined<Bool>
    private let changes: WaitQueue

    init(_ simulation: Simulation) {
        self.simulation = simulation
        isDirty = Confined(simulation, false)
        changes = WaitQueue(simulation)
    }

    /// Asks for a sync; one that is asked for already serves this change, too.
    func changed() {
        isDirty.value = true
        changes.wakeAll()
    }

    /// Waits for a change that has had no sync yet.
    func waitForChange() async throws(CancellationError) {
        while !isDirty.value { try await changes.wait() }
        // What else happens in this moment belongs to the same sync.
        await simulation.yield()
        isDirty.value = false
    }
}
