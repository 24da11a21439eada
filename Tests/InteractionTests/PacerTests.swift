import Simulation
import TestSupport
import Testing

@testable import Interaction

@Suite("Pacer", .contained)
struct PacerTests {
    @Test("the clock pauses after 30 minutes without input, and resumes from the same time")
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

    @Test(
        "a cluster that falls behind real time is reported once, and one that catches up is not reported"
    )
    func busy() {
        for (speed, sleep, told) in [(0.5, 0, 1), (20.0, 100, 0)] {
            var wall = ContinuousClock.now
            var reached = SimulatedInstant(nanosecondsSinceEpoch: 0)
            var pacer = Pacer(from: reached) { wall }
            wall = wall.advanced(by: .seconds(sleep))
            let news = (0..<600).count { _ in
                wall = wall.advanced(by: .milliseconds(100))
                reached = min(pacer.now, reached.advanced(by: .milliseconds(100) * speed))
                return pacer.noteReached(reached)
            }
            #expect(news == told)
            #expect(reached.duration(to: pacer.now) <= .seconds(1))
        }
    }
}
