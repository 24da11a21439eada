import API
import Simulation

/// Runs a piece of work again whenever the objects it depends on change.
///
/// If an object changes while the work is running, the work runs once more.
final class Follower: Sendable {
    private let simulation: Simulation
    private let isDue: Confined<Bool>
    private let waiters: WaitQueue

    init(_ simulation: Simulation) {
        self.simulation = simulation
        isDue = Confined(simulation, true)
        waiters = WaitQueue(simulation)
    }

    func wake() {
        isDue.value = true
        waiters.wakeAll()
    }

    /// Runs until the task is cancelled. Failed work is retried after a second.
    func run(_ work: @Sendable () async throws(Status) -> Void) async {
        while !Task.isCancelled {
            do {
                while !isDue.value { try await waiters.wait() }
            } catch { return }
            isDue.value = false
            do throws(Status) { try await work() } catch {
                wake()
                do { try await simulation.sleep(for: .seconds(1)) } catch { return }
            }
        }
    }
}

/// A control loop that runs inside the API server.
protocol ServerController: Sendable {
    /// Subscribes to the caches. Call it before they are filled.
    func follow()
    /// Runs until the task is cancelled. Call it after the bootstrap objects have been created.
    func run() async
}
