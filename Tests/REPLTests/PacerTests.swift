import Simulation
import Testing

@testable import REPL

@Suite("Pacer")
struct PacerTests {
    @Test("the clock rests after 30 minutes without input, and goes on from there")
    func rests() {
        var wall = ContinuousClock.now
        let start = SimulatedInstant(nanosecondsSinceEpoch: 0)
        var pacer = Pacer(from: start) { wall }
        func minutes(after more: Int) -> Double {
            wall = wall.advanced(by: .seconds(more * 60))
            return start.duration(to: pacer.now) / .seconds(60)
        }
        #expect(minutes(after: 20) == 20 && !pacer.isResting)
        pacer.wake()
        #expect(minutes(after: 29) == 49 && !pacer.isResting)
        #expect(minutes(after: 14 * 60) == 50 && pacer.isResting)
        pacer.restart(at: pacer.now)
        #expect(minutes(after: 5) == 50)
        pacer.wake()
        #expect(minutes(after: 1) == 51 && !pacer.isResting)
    }
}
