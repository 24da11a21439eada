import Dispatch
import Gateway
import Simulation
import Synchronization
import TestSupport
import Testing

@Suite("The driver of a served cluster", .contained)
struct RealTimeDriverTests {
    /// A wall clock that a test can advance.
    private final class Wall: Sendable {
        private let slept = Mutex(Duration.zero)

        var now: ContinuousClock.Instant {
            ContinuousClock().now.advanced(by: slept.withLock { $0 })
        }

        func sleep(for duration: Duration) { slept.withLock { $0 += duration } }
    }

    @Test("after the machine has slept the cluster catches up, with requests in between")
    func sleepingMachine() throws {
        let simulation = Simulation(seed: 1)
        let wall = Wall()
        let start = simulation.now
        let driver = RealTimeDriver(simulation) { wall.now }
        // A periodic task of the cluster.
        let ticks = Confined(simulation, 0)
        simulation.spawn("ticks") {
            while (try? await simulation.sleep(for: .seconds(1))) != nil { ticks.value += 1 }
        }
        let answered = Mutex<SimulatedInstant?>(nil)
        driver.inject {
            wall.sleep(for: .hours(8))
            driver.inject { answered.withLock { $0 = simulation.now } }
        }
        driver.run { simulation.now >= start.advanced(by: .hours(8)) }
        #expect(ticks.value >= 8 * 3600 - 1)
        let answer = try #require(answered.withLock { $0 })
        #expect(start.duration(to: answer) < .minutes(2))
    }

    @Test(
        "a cluster that cannot keep up with real time answers requests, and the driver reports the lag"
    )
    func busyCluster() {
        let simulation = Simulation(seed: 1)
        let wall = Wall()
        let driver = RealTimeDriver(simulation) { wall.now }
        let answered = Mutex<Int?>(nil)
        let ticks = Confined(simulation, 0)
        simulation.spawn("busy") {
            while (try? await simulation.sleep(for: .microseconds(1))) != nil {
                ticks.value += 1
                if ticks.value == 1 {
                    wall.sleep(for: .seconds(20))
                    driver.inject { answered.withLock { $0 = ticks.value } }
                }
                wall.sleep(for: .microseconds(100))
            }
        }
        var isSlow = false
        driver.run(until: { answered.withLock { $0 != nil } && isSlow }, onSlow: { isSlow = true })
        #expect(answered.withLock { $0 ?? .max } < 10_000_000)
    }
}
