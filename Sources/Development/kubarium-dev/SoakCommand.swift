import ArgumentParser
import Cluster
import PKI
import RaftSimulation
import RequestFuzz
import Simulation

/// Searches for seeds that cause a failure: Raft violates an invariant, a request breaks the API
/// server, manifests break a cluster, or a clock jump changes a result.
struct SoakCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "soak",
        abstract:
            "Run Raft under random faults, or send malformed requests to a cluster.",
        discussion: "Each seed is one run. A failure is printed with its seed; "
            + "--seed replays it and prints every event. With --requests each seed is a "
            + "thousand malformed requests to a booted cluster instead, with --manifests some minutes "
            + "with workloads that nobody would write, and with --jumps one generated cluster.")

    @Option(help: "How many seeds to run.")
    var seeds: UInt64 = 1000

    @Option(help: "The first seed.")
    var from: UInt64 = 1

    @Option(help: "Replay this seed and print every event.")
    var seed: UInt64?

    @Flag(help: "Send malformed requests to the API server instead.")
    var requests = false

    @Flag(help: "Give odd manifests to clusters instead.")
    var manifests = false

    @Flag(help: "Compare jumps of the clock with the slow way instead.")
    var jumps = false

    func run() throws {
        if jumps {
            let first = seed ?? from
            throw ExitCode(JumpSoak().run(seeds: first..<first + (seed == nil ? seeds : 1)) ? 0 : 1)
        }
        if requests { return try soakRequests() }
        if manifests {
            let soak = ManifestSoak(printsSteps: seed != nil)
            throw ExitCode(try soak.run(seeds: seed == nil ? seeds : 1, from: seed ?? from) ? 0 : 1)
        }
        if let seed {
            var swarm = Swarm(seed: seed)
            let report = swarm.run { print($0) }
            print(report.line)
            throw ExitCode(report.violation == nil ? 0 : 1)
        }
        let clock = ContinuousClock()
        let start = clock.now
        var steps = 0
        var answers = 0
        var failures = 0
        for offset in 0..<seeds {
            var swarm = Swarm(seed: from &+ offset)
            let report = swarm.run()
            steps += report.steps
            answers += report.operations
            if report.violation == nil { continue }
            failures += 1
            print(report.line)
        }
        let seconds = (clock.now - start).components.seconds
        print(
            "\(seeds) seeds, \(failures) violations, \(steps) steps, \(answers) requests "
                + "answered, \(seconds) s")
        throw ExitCode(failures == 0 ? 0 : 1)
    }

    /// Prints each seed before it runs, so that after a crash the last one printed is the cause.
    private func soakRequests() throws {
        var failures = 0
        let first = seed ?? from
        for offset in 0..<(seed == nil ? seeds : 1) {
            let seed = first &+ offset
            print("seed \(seed)")
            let fuzz = try Self.fuzz(seed: seed)
            for complaint in fuzz.complaints { print(complaint) }
            failures += fuzz.complaints.count
        }
        print("\(failures) requests were answered with an error of the server's own")
        throw ExitCode(failures == 0 ? 0 : 1)
    }

    private static func fuzz(seed: UInt64) throws -> FuzzRun {
        let cluster = try Cluster(simulation: Simulation(seed: seed))
        try cluster.boot()
        guard let admin = cluster.pki.client("admin"), let handle = cluster.apiHandler else {
            throw ClusterError("the cluster has no administrator or no API server")
        }
        return try cluster.simulation.run {
            var fuzz = FuzzRun()
            await fuzz.run(
                seed: seed, count: 1000, certificateChain: admin.chain, handle)
            return fuzz
        }
    }
}
