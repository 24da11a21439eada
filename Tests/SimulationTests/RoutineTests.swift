import TestSupport
import Testing

@testable import Simulation

@Suite("Routines", .contained)
struct RoutineTests {
    /// The times of the passes that really ran, and the total number of passes, including skipped ones.
    private struct Record {
        var passes: [SimulatedInstant] = []
        var count = 0
    }

    private func start(
        _ routine: Routine, in simulation: Simulation,
        _ outcome: @escaping @Sendable () async -> Routine.Outcome = { .repeats }
    ) -> Confined<Record> {
        let record = Confined(simulation, Record())
        simulation.spawn("loop") {
            await routine.run {
                record.value.passes.append(simulation.now)
                record.value.count += 1
                Routine.pass?.onSkip { record.value.count += $0.count }
                return await outcome()
            }
        }
        return record
    }

    private func jump(_ simulation: Simulation, by duration: Duration) throws {
        try simulation.run { try await simulation.jump(to: simulation.now.advanced(by: duration)) }
    }

    @Test(
        "after a jump, each loop has the same pass count and timing as without skipping",
        arguments: 1...UInt64(20))
    func phases(seed: UInt64) throws {
        func play(skips: Bool) throws -> [Record] {
            var random = SeededGenerator(seed: seed)
            let simulation = Simulation(seed: seed)
            simulation.skipsPeriodicWork = skips
            let records = [Routine.Kind.renewal, .poll, .poll, .check].map { kind in
                let jitter = Routine.Jitter(upTo: 0.5, SeededGenerator(seed: random.next()))
                let routine = Routine(
                    simulation, kind,
                    every: .milliseconds(Int.random(in: 900...60_000, using: &random)),
                    jitter: Bool.random(using: &random) ? jitter : nil)
                return start(routine, in: simulation)
            }
            try jump(simulation, by: .seconds(Int.random(in: 3_000...30_000, using: &random)))
            try simulation.run { try await simulation.sleep(for: .seconds(300)) }
            simulation.noteInput()
            return records.map(\.value)
        }
        for (fast, slow) in zip(try play(skips: true), try play(skips: false)) {
            #expect(fast.count == slow.count)
            #expect(fast.passes.count < slow.passes.count)
            #expect(Set(fast.passes).isSubset(of: slow.passes))
        }
    }

    @Test(
        "no pass is skipped unless the loop returns `repeats`",
        arguments: [Routine.Outcome.changed, .undecided])
    func unsettled(outcome: Routine.Outcome) throws {
        let simulation = Simulation(seed: 1)
        let record = start(Routine(simulation, .check, every: .seconds(7)), in: simulation) {
            outcome
        }
        try jump(simulation, by: .seconds(7_001))
        #expect(record.value.passes.count == 1_000)
    }

    @Test(
        "a write during a pass prevents skipping, unless the pass declares it as repeating",
        arguments: [Routine.Write.file, .commit])
    func writes(repeated: Routine.Write) throws {
        let simulation = Simulation(seed: 1)
        let record = start(Routine(simulation, every: .seconds(7)), in: simulation) {
            await Routine.repeating(repeated) { simulation.noteWrite(.commit) }
            return .repeats
        }
        try jump(simulation, by: .seconds(7_001))
        #expect(record.value.passes.count == (repeated == .commit ? 1 : 1_000))
    }

    @Test("a routine runs again after another task wakes from its sleep")
    func changeInMemory() throws {
        let simulation = Simulation(seed: 1)
        let start = simulation.now
        let record = self.start(Routine(simulation, every: .hours(1)), in: simulation)
        simulation.noteInput()
        simulation.spawn("program") { try? await simulation.sleep(for: .minutes(630)) }
        try jump(simulation, by: .minutes(6_030))
        #expect(record.value.passes.map { start.duration(to: $0) } == [.hours(1), .hours(11)])
    }

    @Test("a routine resumes at its first pass after `repeatsUntil`")
    func until() throws {
        let simulation = Simulation(seed: 1)
        let end = simulation.now.advanced(by: .seconds(5_005))
        let record = start(Routine(simulation, every: .seconds(10)), in: simulation) {
            simulation.now < end ? .repeatsUntil(end) : .repeats
        }
        try jump(simulation, by: .seconds(9_005))
        #expect(record.value.passes.dropFirst() == [end.advanced(by: .seconds(5))])
    }

    @Test("when a steady cluster gets input, an overdue renewal runs before any poll")
    func catchUp() throws {
        let simulation = Simulation(seed: 1)
        let renewals = start(Routine(simulation, .renewal, every: .seconds(10)), in: simulation)
        let polls = start(Routine(simulation, every: .milliseconds(300)), in: simulation)
        simulation.noteInput()
        let input = simulation.now.advanced(by: .seconds(7_203))
        simulation.advance(to: input)
        #expect(simulation.isSteady)
        simulation.noteInput()
        simulation.advance(to: input.advanced(by: .seconds(8)))
        #expect(renewals.value.passes.suffix(2) == [input, input.advanced(by: .seconds(7))])
        #expect(
            polls.value.passes.first { $0 >= input } ?? input >= input.advanced(by: .seconds(1)))
    }
}
