import Simulation
import TestSupport
import Testing

@testable import Etcd

@Suite("A group at rest", .contained)
struct RestingGroupTests {
    /// A request or a fault, which the seed chooses.
    private enum Action: CaseIterable {
        case write, read, lease, renewal, handOver, isolation, oneWayCut, crash, repair

        static let pool = allCases + [.write, .read, .repair, .repair, .repair]
    }

    private func perform(
        _ action: Action, on member: EtcdMember, _ other: EtcdMember, in bed: Testbed
    ) async throws -> Any {
        switch action {
        case .write: return try await member.transaction(put("k", "v")).revision
        case .read: return try await member.value("k") ?? ""
        case .lease: return try await member.grantLease(timeToLive: 3, id: 7).header
        case .renewal: return try await member.keepLeaseAlive(7).header
        case .handOver: return try await member.moveLeader(to: other.configuration.memberID)
        case .isolation: bed.part([member], from: bed.all.filter { $0 !== member })
        case .oneWayCut: bed.cut(from: member, to: other)
        case .crash: member.stop()
        case .repair:
            bed.heal()
            try bed.start()
        }
        return "done"
    }

    /// Returns a random pause that usually ends at a tick, or while that tick's heartbeats are in flight.
    private func pause(_ random: inout SeededGenerator) -> Duration {
        .milliseconds(100 * Int.random(in: 0...25, using: &random))
            + .microseconds(500 * Int.random(in: 0...5, using: &random))
    }

    /// Everything that a client or an observer sees during the actions of `seed`, with timestamps.
    private func play(seed: UInt64, rests: Bool) throws -> (seen: [String], jobs: Int) {
        var random = SeededGenerator(seed: seed)
        let bed = try Testbed([1, 3, 3, 5][Int(seed % 4)])
        let simulation = bed.simulation
        simulation.skipsPeriodicWork = rests
        let seen = Confined<[String]>(simulation, [])
        let note: @Sendable (String) -> Void = {
            seen.value.append("\(simulation.now) \($0) \(bed.all.map(\.details))")
        }
        try simulation.run { try bed.start() }
        var second = simulation.now
        for _ in 0..<40 {
            let action = try #require(Action.pool.randomElement(using: &random))
            let member = try #require(bed.all.randomElement(using: &random))
            let other = try #require(bed.all.randomElement(using: &random))
            let due = second.advanced(by: pause(&random))
            let look = second.advanced(by: pause(&random))
            simulation.noteInput()
            simulation.spawn("observer") {
                try? await simulation.sleep(until: look)
                note("look")
            }
            simulation.spawn("client") {
                do {
                    try await simulation.sleep(until: due)
                    note("\(action)")
                    note("\(try await perform(action, on: member, other, in: bed))")
                } catch { note("\(error)") }
            }
            second = second.advanced(by: .seconds(3))
            simulation.advance(to: second)
        }
        return (seen.value + bed.log, simulation.jobs)
    }

    @Test(
        "under random requests and faults, skipping heartbeats does not change the behaviour",
        arguments: 1...UInt64(24))
    func sameAsRestless(seed: UInt64) throws {
        let resting = try play(seed: seed, rests: true)
        let restless = try play(seed: seed, rests: false)
        #expect(resting.jobs < restless.jobs - 300)
        #expect(resting.seen.count == restless.seen.count)
        #expect(zip(resting.seen, restless.seen).first { $0 != $1 } == nil)
    }

    @Test("an idle group skips almost all heartbeats, and still revokes an expired lease")
    func skipsAll() throws {
        let bed = try Testbed(3)
        let simulation = bed.simulation
        try simulation.run {
            try bed.start()
            let leader = try await bed.leader()
            _ = try await leader.grantLease(timeToLive: 30, id: 7)
            try await simulation.sleep(for: .milliseconds(1050))
            let before = bed.sentMessages
            try await simulation.sleep(for: .seconds(60))
            // Without skipping, the heartbeats and their answers would be 2,400 messages.
            #expect(bed.sentMessages - before < 60)
            #expect(try await leader.leases().ids.isEmpty)
        }
    }
}
