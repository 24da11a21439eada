import API
import Client
import Kubeadm
import Machine
import Scheduler
import Settings
import Simulation

/// The program `kube-scheduler`, in the control plane's static pod or in any other pod.
///
/// Upstream: kubernetes cmd/kube-scheduler/app/server.go.
struct SchedulerComponent: Component {
    static let table = SettingTable.scheduler
    let start: ComponentStart

    init(_ start: ComponentStart) { self.start = start }

    func run() async throws {
        var start = start
        if let path = start.settings.text("--config") {
            let fields = try SchedulerConfiguration.fields(in: start.read(path))
            do { _ = try start.settings.add(file: fields) } catch { throw ClusterError(error.text) }
        }
        try await start.announceUnsimulated()
        let settings = start.settings
        let host = start.process.machine.hostname
        let configuration = try SchedulerConfiguration(profiles: settings.value("profiles"))
        let path = settings.text("clientConnection.kubeconfig") ?? settings.text("--kubeconfig")
        let counter = RequestCounter(start.process.simulation, server: start.cluster.apiEndpoint)
        let client = counter.counting(try start.client(path.map { try start.kubeconfig($0) }))
        let server = try ComponentServer(start, defaultPort: ComponentPorts.scheduler)
        let component = SchedulerProcess(client: client, configuration: configuration, host: host)
        let election = LeaderElection(
            LeaderElector.Configuration(
                lease: settings.text("leaderElection.resourceName") ?? component.name,
                component: configuration.profiles[0].name, host: host, releasesLease: true),
            start.process, client: client,
            isWanted: settings.bool("leaderElection.leaderElect") ?? true,
            lossMessage: ("server.go:319", "\"Leaderelection lost\""))
        try await server.serve(
            reports: { Self.reports(isSynced: election.isWaiting || component.isReady) },
            metrics: { component.metrics + [counter.metrics, election.metrics] },
            during: { [actors = start.cluster.actors] in
                try await election.run {
                    await actors.offer([component.raceHost]) { await component.run() }
                }
            })
    }

    private static func reports(isSynced: Bool) -> [ComponentServer.Report] {
        let leads = (name: "leaderElection", isOK: true)
        return [
            ("healthz", [leads]), ("livez", [("ping", true)]),
            ("readyz", [leads, ("shutdown", true), ("sched-handler-sync", isSynced)]),
        ]
    }
}
