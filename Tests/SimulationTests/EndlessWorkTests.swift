import Simulation
import TestSupport
import Testing

@Suite("work that does not end", .contained)
struct EndlessWorkTests {
    private let simulation = Simulation(seed: 1, jobsPerInstant: 50_000)

    private func told() -> Confined<[EndlessWork]> {
        let told = Confined<[EndlessWork]>(simulation, [])
        simulation.onEndlessWork { told.value.append($0) }
        return told
    }

    @Test("a task that never sleeps is reported once, and the clock still advances")
    func spinningTask() throws {
        let told = told()
        let task = simulation.spawn("spinner") { [simulation] in
            while !Task.isCancelled { await simulation.yield() }
        }
        let start = simulation.now
        try simulation.run { [simulation] in try await simulation.sleep(for: .seconds(2)) }
        #expect(start.duration(to: simulation.now) == .seconds(2))
        #expect(told.value.map(\.component) == [#"task "spinner""#])
        #expect(
            told.value.first?.description
                == #"the task "spinner" repeats itself without end at 22:10:00; the clock moves on"#
        )
        #expect(simulation.trace.all.contains { $0.message.contains("spinner") })
        task.cancel()
    }

    @Test("the report of an endless loop names the controller and the object")
    func spinningController() {
        let told = told()
        let task = simulation.spawn("worker") { [simulation] in
            while !Task.isCancelled {
                simulation.noteTurn(of: "web-controller", at: "default/web")
                try? await simulation.sleep(for: .zero)
            }
        }
        let end = simulation.now.advanced(by: .seconds(1))
        simulation.advance(to: end)
        #expect(told.value.map(\.component) == ["web-controller"])
        #expect(told.value.map(\.object) == ["default/web"])
        // The clock stops at the last step before `end`, and the loop is scheduled to run again.
        #expect(simulation.now <= end)
        #expect(simulation.nextTimer.map { $0 > simulation.now } ?? false)
        task.cancel()
    }

    @Test("pausing the driver during endless work does not change the timing of that work")
    func determinism() {
        func ticks(stops: Int) -> [Int64] {
            let simulation = Simulation(seed: 1, jobsPerInstant: 50_000)
            let log = Confined<[Int64]>(simulation, [])
            let count = Confined(simulation, 0)
            let task = simulation.spawn("spinner") {
                while !Task.isCancelled {
                    count.value += 1
                    if count.value % 1000 == 0 {
                        log.value.append(simulation.now.nanosecondsSinceEpoch)
                    }
                    await simulation.yield()
                }
            }
            let end = simulation.now.advanced(by: .seconds(1))
            for stop in 0..<stops {
                let limit = 25_000 + stop * 1_701
                simulation.advance(to: simulation.now.advanced(by: .milliseconds(7))) {
                    count.value > limit
                }
            }
            simulation.advance(to: end)
            task.cancel()
            return log.value
        }
        #expect(ticks(stops: 0) == ticks(stops: 20))
    }

    @Test("a large but finite amount of work at one instant does not advance the clock")
    func honestWork() throws {
        let told = told()
        let start = simulation.now
        try simulation.run { [simulation] in for _ in 0..<20_000 { await simulation.yield() } }
        #expect(simulation.now == start)
        #expect(told.value.isEmpty)
    }
}
