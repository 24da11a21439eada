import Cluster
import Forking
import Foundation
import ManifestFuzz
import PKI
import Simulation

/// Sends unusual manifests from many seeds to forks of one booted cluster, one process per seed.
///
/// A seed fails if its process crashes, uses too much time or memory, or leaves the cluster unhealthy. The manifests of
/// a failed seed are printed, and `--seed` repeats the seed step by step in this process.
struct ManifestSoak {
    /// Whether seeds run in this process, and each step is printed before it is taken.
    let printsSteps: Bool

    private static let steps = 40
    private static let afterwards = Duration.minutes(3)
    /// The processor time limit for each seed, in seconds. The heaviest seeds, in which a Job
    /// constantly replaces failing pods, need half of this time on a slow machine.
    private static let secondsMax = 300

    /// Returns whether every seed left the cluster healthy.
    func run(seeds: UInt64, from first: UInt64) throws -> Bool {
        let cluster = try Cluster(simulation: Simulation(seed: 1))
        try cluster.boot()
        if printsSteps {
            let complaints = try Self.complaints(first, cluster) { print($0) }
            for complaint in complaints { print(complaint) }
            print("busiest instant: \(cluster.simulation.jobsOfBusiestInstant) jobs")
            return complaints.isEmpty
        }
        var failures = 0
        let pool = ForkPool(
            limits: ForkPool.Limits(seconds: Self.secondsMax),
            width: ProcessInfo.processInfo.activeProcessorCount)
        pool.run(Int(clamping: seeds)) { index in
            let seed = first &+ UInt64(index)
            do {
                return Array(try Self.complaints(seed, cluster).joined(separator: "\n").utf8)
            } catch {
                return Array("\(error)".utf8)
            }
        } finished: { index, answer in
            guard let problem = Self.problem(answer) else { return }
            failures += 1
            let seed = first &+ UInt64(index)
            print("seed \(seed): \(problem)")
            for line in ManifestRun.script(seed: seed, count: Self.steps) { print("  " + line) }
            fflush(nil)
        }
        print("\(seeds) seeds of manifests, \(failures) that a cluster could not bear")
        return failures == 0
    }

    private static func problem(_ answer: ForkPool.Answer) -> String? {
        switch answer {
        case .bytes(let bytes): bytes.isEmpty ? nil : String(decoding: bytes, as: UTF8.self)
        case .late: "took more than \(secondsMax) s"
        case .crashed(let signal): "crashed with signal \(signal)"
        }
    }

    private static func complaints(
        _ seed: UInt64, _ cluster: Cluster, note: @escaping @Sendable (String) -> Void = { _ in }
    ) throws -> [String] {
        guard let admin = cluster.pki.client("admin"), let handle = cluster.apiHandler else {
            throw ClusterError("the cluster has no administrator or no API server")
        }
        let simulation = cluster.simulation
        return try simulation.run {
            var run = ManifestRun()
            try await run.run(
                seed: seed, count: steps, afterwards: afterwards, certificateChain: admin.chain,
                simulation, note: note, handle)
            return run.complaints
        }
    }
}
