import Cluster
import Simulation
import TestSupport
import Testing

@testable import Session

@Suite("A cluster whose etcd skips idle heartbeats", .contained)
struct RestingEtcdTests {
    /// Random faults of `machines`, each followed by a write and by queries of the members' state.
    private func story(seed: UInt64, machines: [String], stop: String, start: String) -> [String] {
        var random = SeededGenerator(seed: seed)
        return (0..<3).flatMap { round in
            let chosen = machines.shuffled(using: &random)
            let faults = [
                ("partition \(chosen[0])", "heal"),
                ("partition --one-way \(chosen[0]) \(chosen[1])", "heal"),
                ("\(stop) \(chosen[0])", "\(start) \(chosen[0])"),
            ]
            let (fault, repair) = faults[Int.random(in: faults.indices, using: &random)]
            let pause = "sleep \(Double(Int.random(in: 1...8000, using: &random)) / 1000)"
            return [
                "\(pause); \(fault)", pause, "kubectl create configmap c\(round) -o yaml",
                "draw raft", "\(repair); sleep 10",
            ]
        } + ["timeline", "draw raft", "kubectl get leases -A -o yaml"]
    }

    private func expectSameBytes(_ lines: [String], seed: UInt64, on topology: Topology) throws {
        var jobs: [Int] = []
        func play(rests: Bool) throws -> [String] {
            let simulation = Simulation(seed: seed)
            simulation.skipsPeriodicWork = rests
            let console = SessionConsole(
                try LearnerSession(.init(simulation: simulation, topology: topology)))
            let output = lines.flatMap { console.type($0) }
            jobs.append(simulation.jobs)
            let record = try #require(console.session.cluster.etcdGroup).record
            return output
                + record.entries.map { entry in
                    "\(entry.event) \(entry.state.members.sorted { $0.key < $1.key })"
                }
        }
        let resting = try play(rests: true)
        let restless = try play(rests: false)
        #expect(jobs[0] < jobs[1] - 1000)
        #expect(restless.contains { $0.contains("renewTime") })
        #expect(!restless.contains { $0.contains("usage:") || $0.contains("command not found") })
        #expect(resting.count == restless.count)
        #expect(zip(resting, restless).first { $0 != $1 } == nil)
    }

    @Test(
        "skipping idle heartbeats does not change the output of a five-member external etcd",
        arguments: 1...UInt64(3))
    func external(seed: UInt64) throws {
        let lines = story(
            seed: seed, machines: (1...5).map { "etcd\($0)" }, stop: "crash", start: "restart")
        try expectSameBytes(lines, seed: seed, on: Topology(nodeCount: 2, etcdMembers: 5))
    }

    @Test(
        "skipping idle heartbeats does not change the output of a three-member stacked etcd",
        arguments: 1...UInt64(2))
    func stacked(seed: UInt64) throws {
        let lines = story(
            seed: seed, machines: ["cp1", "cp2", "cp3"], stop: "power off", start: "power on")
        try expectSameBytes(lines, seed: seed, on: Profile(builtIn: "ha").topology)
    }
}
