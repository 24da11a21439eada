import API
import Client
import Encoding
import Simulation

/// The work queues of all running controllers, for `/metrics`.
///
/// Upstream: kubernetes component-base/metrics/prometheus/workqueue/metrics.go.
final class ControllerQueues: Sendable {
    private let queues: Confined<[(name: String, queue: WorkQueue<NamespacedName>)]>

    init(_ simulation: Simulation) { queues = Confined(simulation, []) }

    func add(_ controller: Controller) {
        let suffix = "-controller"
        let name =
            controller.name.hasSuffix(suffix)
            ? String(controller.name.dropLast(suffix.count)) : controller.name
        queues.value.append((name, controller.queue))
    }

    /// How much has come to each queue, and how much waits there.
    var families: [MetricFamily] {
        func family(_ name: String, _ kind: MetricFamily.Kind, _ help: String) -> MetricFamily {
            MetricFamily("workqueue_" + name, kind, labels: ["name"], help: "[ALPHA] " + help)
        }
        var adds = family("adds_total", .counter, "Names that have come to a queue.")
        var depth = family("depth", .gauge, "Names that wait in a queue.")
        var retries = family("retries_total", .counter, "Names that were put off.")
        for (name, queue) in queues.value {
            let totals = queue.totals
            adds.add(Double(totals.adds), [name])
            depth.add(Double(queue.count), [name])
            retries.add(Double(totals.retries), [name])
        }
        return [adds, depth, retries]
    }
}
