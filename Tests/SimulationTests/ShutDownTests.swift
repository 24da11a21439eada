import Synchronization
import TestSupport
import Testing

@testable import Simulation

@Suite("Shutting a simulation down", .contained)
struct ShutDownTests {
    /// An object that refers to itself, as components do through their handlers.
    private final class Part: Sendable {
        let partner: Confined<Part?>

        init(_ simulation: Simulation) {
            partner = Confined(simulation, nil)
            partner.value = self
        }
    }

    /// Returns a box that belongs to another simulation, because a shutdown resets the tested simulation's boxes.
    private func notebook<Value>(_ value: Value) -> Confined<Value> {
        Confined(Simulation(seed: 2), value)
    }

    @Test("shutdown cancels tasks in their start order, and does not advance the clock")
    func order() {
        let simulation = Simulation(seed: 1)
        let ended = notebook([Int]())
        let queue = WaitQueue(simulation)
        for number in 0..<20 {
            simulation.spawn("waiter") {
                try? await number % 2 == 0 ? queue.wait() : simulation.sleep(for: .hours(9))
                ended.value.append(number)
            }
        }
        let end = simulation.now.advanced(by: .minutes(1))
        simulation.advance(to: end)
        #expect(simulation.taskCount == 20)
        simulation.shutDown()
        #expect(ended.value == Array(0..<20))
        #expect(simulation.taskCount == 0)
        #expect(simulation.now == end)
    }

    @Test("a scope shuts down the simulations of its work, also when the work throws")
    func scope() {
        let outside = Simulation(seed: 1)
        var inside: [Simulation] = []
        #expect(throws: CancellationError.self) {
            try SimulationScope.run {
                inside = [Simulation(seed: 2), SimulationScope.run { Simulation(seed: 3) }]
                #expect(inside.map(\.isShutDown) == [false, true])
                throw CancellationError()
            }
        }
        #expect((inside + [outside]).map(\.isShutDown) == [true, true, false])
    }

    @Test("a simulation belongs to its test's scope, even if another thread creates it")
    func scopeOfTest() async throws {
        try await onOwnThread { _ = Simulation(seed: 7) }
        let scope = try #require(SimulationScope.current)
        #expect(scope.simulations.withLock { $0.map(\.seed) } == [7])
    }

    @Test("the simulation is freed, with what its tasks, handlers and cycles hold")
    func freed() {
        weak var weakSimulation: Simulation?
        weak var weakPart: Part?
        do {
            let simulation = Simulation(seed: 1)
            let part = Part(simulation)
            weakSimulation = simulation
            weakPart = part
            simulation.onEndlessWork { _ in _ = (part, simulation) }
            simulation.onForeignWork { _ = (part, simulation) }
            simulation.spawn("routine") {
                await Routine(simulation, every: .seconds(1)).run {
                    _ = part
                    return .repeats
                }
            }
            simulation.advance(to: simulation.now.advanced(by: .seconds(5)))
            simulation.inject { await simulation.waitUntilCancelled() }
            simulation.shutDown()
        }
        #expect(weakSimulation == nil)
        #expect(weakPart == nil)
    }

    @Test("a task that is started during the shutdown ends, too")
    func cleanUp() {
        let simulation = Simulation(seed: 1)
        simulation.spawn("server") {
            await simulation.waitUntilCancelled()
            await simulation.spawn("farewell") { try? await simulation.sleep(for: .hours(1)) }.value
        }
        simulation.settle()
        simulation.shutDown()
        #expect(simulation.taskCount == 0)
    }

    @Test("nothing is injected after the shutdown, since nobody would run it")
    func lateArrival() {
        let simulation = Simulation(seed: 1)
        #expect(simulation.inject {})
        simulation.shutDown()
        #expect(!simulation.inject {})
        #expect(simulation.taskCount == 0)
    }

    @Test("a task that ignores its cancellation, or starts itself again, is abandoned")
    func stubborn() {
        @Sendable func respawn(in simulation: Simulation) {
            simulation.spawn("again") {
                try? await simulation.sleep(for: .seconds(1))
                respawn(in: simulation)
            }
        }
        let simulation = Simulation(seed: 1)
        let queue = WaitQueue(simulation)
        simulation.spawn("sleeper") { while true { try? await simulation.sleep(for: .seconds(1)) } }
        simulation.spawn("waiter") { while true { try? await queue.wait() } }
        respawn(in: simulation)
        simulation.settle()
        simulation.shutDown()
        #expect(simulation.taskCount == 3)
    }

    @Test("a checkpoint occurs when the driver pauses, and periodically during a long run")
    func checkpoints() throws {
        let simulation = Simulation(seed: 1)
        let count = notebook(0)
        simulation.onCheckpoint { count.value += 1 }
        simulation.settle()
        #expect(count.value == 1)
        try simulation.run {
            while count.value == 1 { try await simulation.sleep(for: .seconds(1)) }
        }
        #expect(count.value == 3)
    }
}
