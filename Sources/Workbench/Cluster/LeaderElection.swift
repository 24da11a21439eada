import API
import Client
import Encoding
import Machine
import Simulation

/// Has a component of the control plane work only while it leads, as `--leader-elect=true` says:
/// of several control planes only one may schedule a pod. Without the flag it works at once.
///
/// Upstream: kubernetes cmd/kube-scheduler/app/server.go,
/// cmd/kube-controller-manager/app/controllermanager.go.
struct LeaderElection: Sendable {
    private let process: Process
    private let configuration: LeaderElector.Configuration
    private let elector: LeaderElector?
    /// What is logged when leadership is lost, with its place in upstream's code.
    private let farewell: (source: String, text: String)

    init(
        _ configuration: LeaderElector.Configuration, _ process: Process, client: KubeClient,
        farewell: (source: String, text: String)
    ) {
        (self.process, self.configuration, self.farewell) = (process, configuration, farewell)
        let isWanted = process.arguments.contains("--leader-elect=true")
        elector =
            isWanted
            ? LeaderElector(configuration, client: client) { line in
                try? await process.error.write("\(line)\n")
            }
            : nil
    }

    /// Whether it still waits until another is gone.
    var isWaiting: Bool { elector.map { !$0.isLeader } ?? false }

    var metrics: MetricFamily {
        var family = MetricFamily(
            "leader_election_master_status", .gauge, labels: ["name"],
            help: "[ALPHA] Whether this process is the leader (1) or waits (0), by lease.")
        if elector != nil { family.set(isWaiting ? 0 : 1, [configuration.lease]) }
        return family
    }

    /// Runs `work` until the process ends.
    ///
    /// **Throws** when the lease is lost: the process must end, since another may work already.
    func run(_ work: @escaping @Sendable () async -> Void) async throws(ClusterError) {
        guard let elector else { return await work() }
        if configuration.releasesLease {
            // Who gives the lease back does not just die of these.
            for signal in [Signal.terminate, .interrupt] {
                process.handle(signal) { elector.resign() }
            }
        }
        guard await elector.run(work) == .lost else { return }
        throw ClusterError(
            Klog.line(.error, at: process.simulation.now, farewell.source, farewell.text))
    }
}
