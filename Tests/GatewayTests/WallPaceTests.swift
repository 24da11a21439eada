import Foundation
import Simulation
import TestSupport
import Testing

@testable import Gateway

@Suite("WallPace", .contained)
struct WallPaceTests {
    @Test("the clock advances even if requests use up every turn")
    func flood() {
        let simulation = Simulation(seed: 1)
        var wall = ContinuousClock.now
        var pace = WallPace(simulation, clock: { wall }, onSlow: {})
        var instants: Set<SimulatedInstant> = []
        for _ in 0..<20 {
            wall += .milliseconds(20)
            simulation.inject { usleep(15_000) }
            _ = pace.takeTurn { false }
            instants.insert(simulation.now)
        }
        #expect(instants.count > 1)
    }
}
