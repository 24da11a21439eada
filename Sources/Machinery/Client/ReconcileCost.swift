import Simulation

/// Counts the objects that one reconcile looks at, so that a large reconcile takes simulated time.
///
/// A real controller needs time for a thousand pods, and its queue merges the events that arrive meanwhile. Simulated
/// code takes no time, so without a pause each pod's event would cause a scan of all pods.
///
/// Differs: after a reconcile of more than 200 objects, the same object is reconciled again only after 2 ms
/// for each further one, at most 30 s.
package final class ReconcileCost: Sendable {
    @TaskLocal static var current: ReconcileCost?
    private let objects: Confined<Int>

    init(_ simulation: Simulation) { objects = Confined(simulation, 0) }

    /// Adds to the cost of the reconcile that is running, if any. Informers call this when they list objects.
    package static func add(objects count: Int) { current?.objects.value += count }

    /// Runs `body` without adding to the cost. Use it where one component's deferred work may run on another
    /// component's task.
    package static func ignoring<Result>(_ body: () -> Result) -> Result {
        $current.withValue(nil, operation: body)
    }

    /// The pause before the same object may be reconciled again; nil for a small reconcile.
    var pause: Duration? {
        let further = objects.value - Defaults.freeObjects
        return further > 0 ? min(Defaults.timePerObject * further, Defaults.reconcilePauseMax) : nil
    }
}
