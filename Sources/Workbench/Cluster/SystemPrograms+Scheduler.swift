import Userland
import API
import Client
import Encoding
import Machine
import PodNetwork
import Scheduler
import Simulation

/// The program `kube-scheduler`, in the control plane's static pod or in any other pod.
extension SystemPrograms {
    static func runScheduler(_ cluster: Cluster, _ process: Process) async throws {
        let counter = RequestCounter(cluster.simulation, server: cluster.apiEndpoint)
        let (configuration, client): (SchedulerConfiguration, KubeClient)
        do throws(SchedulerConfiguration.Problem) {
            configuration = try schedulerConfiguration(process)
            let kubeconfig = configuration.kubeconfig ?? process.flag("kubeconfig").last
            client = counted(try schedulerClient(kubeconfig, cluster, process), counter)
        } catch {
            let text = Klog.structured("command failed", ["err": error.text])
            throw ClusterError(Klog.line(.error, at: process.simulation.now, "run.go:72", text))
        }
        let host = process.machine.hostname
        let component = SchedulerProcess(client: client, configuration: configuration, host: host)
        let election = LeaderElection(
            LeaderElector.Configuration(
                lease: configuration.lease, component: configuration.profiles[0].name,
                host: host, releasesLease: true),
            process, client: client, byDefault: configuration.leaderElect,
            farewell: ("server.go:319", "\"Leaderelection lost\""))
        let server = ComponentServer(
            process: process, client: client, pki: cluster.pki, started: client.simulation.now,
            reports: {
                let leads = (name: "leaderElection", isOK: true)
                let knows = election.isWaiting || component.isReady
                return [
                    ("healthz", [leads]), ("livez", [(name: "ping", isOK: true)]),
                    (
                        "readyz",
                        [
                            leads, (name: "shutdown", isOK: true),
                            (name: "sched-handler-sync", isOK: knows),
                        ]
                    ),
                ]
            }, metrics: { component.metrics + [counter.metrics, election.metrics] })
        try await serve(server, port: Defaults.schedulerPort) {
            try await election.run { await component.run() }
        }
    }

    /// The configuration that `--config` names, or else the default one.
    private static func schedulerConfiguration(_ process: Process) throws(SchedulerConfiguration
        .Problem) -> SchedulerConfiguration
    {
        guard let path = process.flag("config").last else { return SchedulerConfiguration() }
        return try SchedulerConfiguration(parsing: read(path, process))
    }

    /// A client with the credentials of `kubeconfig`, or else with the pod's service account.
    ///
    /// Differs: the only kubeconfig that kube-scheduler accepts is `/etc/kubernetes/scheduler.conf`.
    private static func schedulerClient(
        _ kubeconfig: String?, _ cluster: Cluster, _ process: Process
    ) throws(SchedulerConfiguration.Problem) -> KubeClient {
        guard let kubeconfig else { return inClusterClient(cluster, process, direct: false) }
        guard try !read(kubeconfig, process).isEmpty, kubeconfig == "/etc/kubernetes/scheduler.conf"
        else {
            throw .init(unsupported: "a kubeconfig other than the master's scheduler.conf")
        }
        return cluster.client(
            "kube-scheduler", userAgent: "kube-scheduler/\(cluster.topology.kubernetesVersion)")
    }

    private static func read(_ path: String, _ process: Process) throws(SchedulerConfiguration
        .Problem) -> String
    {
        do throws(FileError) {
            let bytes = try process.files.read(process.resolve(path))
            return SavedText.decode(bytes) ?? String(decoding: bytes, as: UTF8.self)
        } catch { throw .init("open \(path): \(error.text.lowercased())") }
    }
}
