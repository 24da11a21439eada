package import API
package import Simulation

/// The result of reconciling one object.
package enum ReconcileResult: Sendable {
    case done
    /// Look again after this time, for a deadline that no event announces.
    case requeue(after: Duration)
}

/// Brings the actual state in line with one object's desired state; called until they match.
///
/// It gets a name, not an object, so it always acts on the state at the time of the call.
package protocol Reconciler: Sendable {
    func reconcile(_ name: NamespacedName) async throws(Status) -> ReconcileResult
}

/// The loop that all controllers share: passes queued names to the reconciler and requeues
/// failures.
package struct Controller: Sendable {
    package let name: String
    package let queue: WorkQueue<NamespacedName>
    private let simulation: Simulation
    private let reconciler: any Reconciler

    package init(
        _ name: String, simulation: Simulation, reconciler: any Reconciler,
        queue: WorkQueue<NamespacedName>? = nil
    ) {
        self.name = name
        self.simulation = simulation
        self.reconciler = reconciler
        self.queue = queue ?? WorkQueue(simulation)
    }

    private static let source = "controller.go:1"

    /// Works until the task is cancelled.
    ///
    /// Differs: with `--v=4` all controllers log their syncs in the same words; upstream's each have
    /// their own.
    package func run() async {
        while true {
            let name: NamespacedName
            do { name = try await queue.next() } catch { return }
            simulation.noteTurn(of: self.name, at: name.description)
            await Klog.info(4, Self.source, "Started syncing", ["logger": self.name, "key": name])
            do throws(Status) {
                switch try await reconciler.reconcile(name) {
                case .done: queue.forget(name)
                case .requeue(let delay):
                    queue.forget(name)
                    queue.add(name, after: delay)
                }
            } catch {
                simulation.note(self.name, "\(name): \(error.message)")
                await Klog.info(
                    2, Self.source, "Error syncing, requeuing",
                    ["logger": self.name, "key": name, "err": error.message])
                queue.addRateLimited(name)
            }
            await Klog.info(4, Self.source, "Finished syncing", ["logger": self.name, "key": name])
            queue.done(name)
        }
    }
}
