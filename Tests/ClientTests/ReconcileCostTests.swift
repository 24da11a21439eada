import API
import Simulation
import TestSupport
import Testing

@testable import Client

@Suite("The cost of a reconcile", .contained)
struct ReconcileCostTests {
    private struct Scanner: Reconciler {
        let pods: Confined<Int>
        let looks: Confined<[Int]>

        func reconcile(_ name: NamespacedName) -> ReconcileResult {
            ReconcileCost.add(objects: pods.value)
            looks.value.append(pods.value)
            return .done
        }
    }

    /// Adds `count` pods, twenty per second, and returns how many pods each reconcile saw.
    private func looks(at count: Int) throws -> [Int] {
        let simulation = Simulation(seed: 1)
        return try simulation.run {
            let scanner = Scanner(pods: Confined(simulation, 0), looks: Confined(simulation, []))
            let controller = Controller(
                "test", of: "Pod", simulation: simulation, reconciler: scanner)
            let task = simulation.spawn("controller") { await controller.run() }
            defer { task.cancel() }
            for _ in 0..<count {
                scanner.pods.value += 1
                controller.queue.add(NamespacedName(namespace: "", name: "all"))
                try await simulation.sleep(for: .milliseconds(50))
            }
            try await simulation.sleep(for: .seconds(30))
            return scanner.looks.value
        }
    }

    @Test("work grows no faster than the number of pods, and the last change is seen")
    func growth() throws {
        let small = try looks(at: 200)
        let large = try looks(at: 2000)
        #expect(small == Array(1...200))
        #expect(large.last == 2000)
        #expect(large.reduce(0, +) < 10 * small.reduce(0, +))
    }
}
