import Userland
import API
import Client
import Encoding
import Machine
import Simulation

/// Runs a control plane component only while it is the leader (`--leader-elect=true`), so that only
/// one of several control planes schedules a pod. With `--leader-elect=false` it starts at once.
///
/// Upstream: kubernetes cmd/kube-scheduler/app/server.go,
/// cmd/kube-controller-manager/app/controllermanager.go.
struct LeaderElection: Sendable {
    private let process: Process
    private let configuration: LeaderElector.Configuration
    private let elector: LeaderElector?
    /// The message that is logged when leadership is lost, and its source location in upstream's code.
    private let lossMessage: (source: String, text: String)

    init(
        _ configuration: LeaderElector.Configuration, _ process: Process, client: KubeClient,
        isWanted: Bool,
        lossMessage: (source: String, text: String)
    ) {
        self.process = process
        self.configuration = configuration
        self.lossMessage = lossMessage

        elector =
            isWanted
            ? LeaderElector(configuration, client: client) { line in
                try? await process.error.write("\(line)\n")
            }
            : nil
    }

    /// Whether this process has reached the API server and is waiting for another process's lease to end.
    var isWaiting: Bool { elector?.isFollower ?? false }

    var metrics: MetricFamily {
        var family = MetricFamily(
            "leader_election_master_status", .gauge, labels: ["name"],
            help: "[ALPHA] Whether this process is the leader (1) or waits (0), by lease.")
        if let elector { family.set(elector.isLeader ? 1 : 0, [configuration.lease]) }
        return family
    }

    /// Runs `work` until the process ends.
    ///
    /// - Throws: When the lease is lost. The process must exit, since a new leader may be active.
    func run(_ work: @escaping @Sendable () async -> Void) async throws(ComponentExit) {
        guard let elector else { return await work() }
        if configuration.releasesLease {
            // Handle these signals, so that the lease is released before the process exits.
            for signal in [Signal.terminate, .interrupt] {
                process.handle(signal) { elector.resign() }
            }
        }
        guard await elector.run(work) == .lost else { return }
        throw ComponentExit(
            line: Klog.line(
                .error, at: process.simulation.now, lossMessage.source, lossMessage.text))
    }
}
