import API
import Client
import Encoding
import Simulation

/// The work queues of all running controllers, and the switches that put a controller on standby.
///
/// Upstream: kubernetes component-base/metrics/prometheus/workqueue/metrics.go.
final class ControllerQueues: Sendable {
    private let queues: Confined<[(name: String, queue: WorkQueue<NamespacedName>)]>

    private let loops: Confined<[ControllerName: [Controller]]>
    private let standbys: [ControllerName: Standby]
    private let starting: Confined<ControllerName?>

    init(_ simulation: Simulation) {
        queues = Confined(simulation, [])
        loops = Confined(simulation, [:])
        standbys = Dictionary(
            uniqueKeysWithValues: ControllerName.actors.map { ($0, Standby(simulation)) })
        starting = Confined(simulation, nil)
    }

    /// Runs `start`. Every control loop that `start` adds is assigned to the controller `name`.
    func addLoops(of name: ControllerName, _ start: () -> Void) {
        starting.value = name
        start()
        starting.value = nil
    }

    /// Registers a loop for the controller that is currently starting, and returns that controller's standby switch.
    func add(_ controller: Controller) -> Standby? {
        queues.value.append((Self.queueName(of: controller.name), controller.queue))
        guard let name = starting.value else { return nil }
        loops.value[name, default: []].append(controller)
        return standbys[name]
    }

    /// Nil for a controller that cannot be an actor of a race.
    func standby(of name: ControllerName) -> Standby? { standbys[name] }

    func dueKeys(of name: ControllerName) -> [History.Subject] {
        loops.value[name, default: []].flatMap(\.dueKeys)
    }

    func queue(of controller: String) -> WorkQueue<NamespacedName>? {
        queues.value.last { $0.name == Self.queueName(of: controller) }?.queue
    }

    private static func queueName(of controller: String) -> String {
        let suffix = "-controller"
        return controller.hasSuffix(suffix) ? String(controller.dropLast(suffix.count)) : controller
    }

    /// The metrics of each queue: the number of items added, and the current depth.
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
