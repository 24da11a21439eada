import API
import APIServer
import AddOnSupport
import Client
import ContainerRuntime
import ControllerManager
import DNS
import Databases
import Encoding
import Etcd
import Helm
import Machine
import NodeTools
import PKI
import PodNetwork
import Scheduler
import Simulation
import Userland

/// The programs of the cluster's own images: each runs one component until it is killed.
enum SystemPrograms {
    /// What hosts have installed beyond the standard programs.
    static let tools = NodePrograms.portable + [("helm", HelmProgram())]

    /// What both hosts and containers can run.
    static let common = {
        var catalog = StandardPrograms.catalog
        for (name, program) in tools + DatabasePrograms.all { catalog[name] = program }
        catalog.declare(.looks, ["kubectl"])
        catalog.declare(.text, ["jq"])
        return catalog
    }()

    /// What containers can run: the standard programs and the components of `cluster`.
    static func catalog(of cluster: Cluster) -> ProgramCatalog {
        var catalog = common
        for (name, body) in bodies {
            catalog[name] = ComponentProgram(cluster: cluster, body: body)
        }
        for addOn in AddOns.all {
            for (name, body) in addOn.programs {
                catalog[name] = ComponentProgram(cluster: cluster) {
                    try await body(
                        AddOnContainer($1, client: inClusterClient($0, $1, direct: false)))
                }
            }
        }
        catalog["kubectl"] = KubectlProgram(cluster: cluster)
        return catalog
    }

    private typealias Body = ComponentProgram.Body

    private static let bodies: [(String, Body)] = [
        ("etcd", runEtcd), ("kube-apiserver", runAPIServer),
        ("kube-controller-manager", runControllerManager), ("kube-scheduler", runScheduler),
        ("kube-proxy", runProxy), (SystemImages.oldProxyProgram, runOldProxy), ("coredns", runDNS),
        ("calico-node", runCalicoNode),
        ("calico-kube-controllers", runUntilKilled), ("kube-sample-apiserver", runSample),
    ]

    // MARK: - The control plane

    /// Serves the member's data, and holds etcd's port, until it is killed; the data stay. In any
    /// other pod than the control plane's it is an etcd of that pod's own.
    private static func runEtcd(_ cluster: Cluster, _ process: Process) async throws {
        let quota = try quotaBytes(process)
        let listener = try process.listen(Defaults.etcdPort)
        defer { listener.close() }
        guard process.network === cluster.controlPlane.network else {
            return try await cluster.podEtcds.serve(
                in: process.network, cluster.simulation, quotaBytes: quota
            ) { while let connection = try? await listener.accept() { connection.close() } }
        }
        try cluster.store.start(quotaBytes: quota)
        defer { cluster.store.stop() }
        while let connection = try? await listener.accept() { connection.close() }
    }

    /// The value of `--quota-backend-bytes`; nil without it.
    ///
    /// **Throws** Go's flag error if the value is not a number.
    private static func quotaBytes(_ process: Process) throws -> Int64? {
        guard let word = process.flag("quota-backend-bytes").last else { return nil }
        guard let bytes = Int64(word) else {
            throw ClusterError(
                "invalid value \(GoText.quoted(word)) for flag -quota-backend-bytes: parse error")
        }
        return bytes
    }

    /// **Throws** for flags that it does not understand, in the words that upstream logs.
    private static func runAPIServer(_ cluster: Cluster, _ process: Process) async throws {
        var configuration = APIServerProcess.Configuration(
            clientAuthority: cluster.pki.authority.certificate,
            tokenKey: cluster.pki.serviceAccountKey)
        configuration.advertiseAddress = cluster.topology.controlPlane.address.description
        configuration.port = cluster.topology.apiPort
        configuration.hostname = process.network.name
        configuration.frontProxyAuthority = cluster.pki.frontProxyAuthority.certificate
        configuration.serviceCIDR = cluster.topology.serviceNetwork.description
        configuration.allowsEverything = process.flag("authorization-mode")
            .contains("AlwaysAllow")
        configuration.eventTimeToLive = try process.flag("event-ttl", GoDuration.parse)
        configuration.enableAdmissionPlugins = process.flag("enable-admission-plugins")
        configuration.disableAdmissionPlugins = process.flag("disable-admission-plugins")
        if let problem = AdmissionRegistry.problem(
            enable: configuration.enableAdmissionPlugins,
            disable: configuration.disableAdmissionPlugins)
        {
            throw ClusterError("\"command failed\" err=\(GoText.quoted(problem))")
        }
        if let path = process.flag("token-auth-file").last {
            let text = String(decoding: try process.files.read(path), as: UTF8.self)
            configuration.tokenFile = try TokenFileAuthenticator(text)
        }
        configuration.encryption =
            try process.configuration("encryption-provider-config", StorageEncryption.init)
            ?? StorageEncryption()
        configuration.audit = try auditLog(process)
        let server = APIServerProcess(
            simulation: cluster.simulation, store: cluster.etcd, configuration: configuration,
            kubelets: KubeletDirectory(
                cluster: cluster, simulation: cluster.simulation),
            webhooks: cluster.webhooks)
        await withTaskGroup(of: Void.self) { group in
            group.addTask { await server.run() }
            group.addTask {
                guard (try? await server.waitUntilReady()) != nil else { return }
                cluster.apiServer = server
                await APIListener(
                    certificateChain: cluster.pki.apiServer.chain, port: cluster.topology.apiPort
                ).run(on: process.network) { await server.handle($0) }
            }
        }
        cluster.apiServer = nil
    }

    private static func runControllerManager(
        _ cluster: Cluster, _ process: Process
    ) async throws {
        let agent = "kube-controller-manager/\(cluster.topology.kubernetesVersion)"
        let counter = RequestCounter(cluster.simulation, server: cluster.apiEndpoint)
        let manager = counted(
            cluster.client("kube-controller-manager", userAgent: agent), counter)
        let base = cluster.transport(from: process.network)
        let component = ControllerManagerProcess(
            client: manager, rootAuthority: cluster.pki.authority.certificatePEM,
            signer: AuthoritySigner(authority: cluster.pki.authority),
            tokenSigner: { [key = cluster.pki.serviceAccountKey] in try? key.sign(claims: $0) },
            podRanges: cluster.topology.nodePodRanges,
            terminatedPodThreshold: try process.flag("terminated-pod-gc-threshold") { Int($0) },
            requestsPerSecond: try process.flag("kube-api-qps") {
                Double($0).flatMap(requestLimit)
            },
            requestBurst: try process.flag("kube-api-burst") { Int($0) },
            clientFor: { account in
                KubeClient(
                    transport: counter.counting(
                        ControllerCredentials(account: account, base: base, manager: manager)),
                    simulation: manager.simulation, userAgent: agent)
            })
        let election = LeaderElection(
            LeaderElector.Configuration(
                lease: component.name, component: component.name, host: process.network.name,
                releasesLease: false),
            process, client: manager,
            farewell: ("controllermanager.go:343", "\"leaderelection lost\""))
        let server = ComponentServer(
            process: process, client: manager, pki: cluster.pki, started: manager.simulation.now,
            reports: { [("healthz", [(name: "leaderElection", isOK: true)])] },
            metrics: { component.metrics + [counter.metrics, election.metrics] })
        try await serve(server, port: Defaults.controllerManagerPort) {
            try await election.run { await component.run() }
        }
    }

    /// The value of `--kube-api-qps` in whole requests. In client-go 0 means 5, and a negative
    /// number means no limit.
    private static func requestLimit(_ perSecond: Double) -> Int? {
        guard perSecond.isFinite else { return nil }
        let unlimited = 1_000_000.0
        return perSecond == 0
            ? 5 : Int(perSecond < 0 ? unlimited : min(perSecond.rounded(.up), unlimited))
    }

    /// Lets `server` answer as long as `work` goes on.
    static func serve(
        _ server: ComponentServer, port: Int, during work: () async throws -> Void
    ) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await server.run(port: port) }
            defer { group.cancelAll() }
            try await work()
        }
    }

    static func counted(_ client: KubeClient, _ counter: RequestCounter) -> KubeClient {
        KubeClient(
            transport: counter.counting(client.transport), simulation: client.simulation,
            userAgent: client.userAgent, headers: client.headers)
    }

    // MARK: - Add-ons

    private static func runDNS(_ cluster: Cluster, _ process: Process) async throws {
        let container = DNSServerProcess.Container(
            network: process.network,
            read: { [files = process.files] path in
                (try? files.read(path)).map { String(decoding: $0, as: UTF8.self) }
            },
            write: { [output = process.output] line in
                try? await output.write(Array("\(line)\n".utf8))
            })
        try await DNSServerProcess(
            client: inClusterClient(cluster, process, direct: false), container: container
        ).run()
    }

    private static func runSample(_ cluster: Cluster, _ process: Process) async throws {
        try await SampleAPIServer(
            cluster: cluster, process: process,
            client: inClusterClient(cluster, process, direct: false)
        ).run()
    }

    private static func runUntilKilled(_ cluster: Cluster, _ process: Process) async {
        await cluster.simulation.waitUntilCancelled()
    }

    /// A client with the pod's own service account, as client libraries make it in a pod.
    ///
    /// kube-proxy goes to the server's own address (`direct`), since it is what makes the
    /// Service's address work.
    static func inClusterClient(
        _ cluster: Cluster, _ process: Process, direct: Bool
    ) -> KubeClient {
        let service = PodNetwork.Endpoint(cluster.topology.kubernetesService, 443)
        let transport = cluster.transport(
            from: process.network, to: direct ? cluster.apiEndpoint : service)
        let name = process.arguments.first?.split(separator: "/").last.map(String.init) ?? "pod"
        return KubeClient(
            transport: ServiceAccountTransport(base: transport, files: process.files),
            simulation: cluster.simulation,
            userAgent: "\(name)/\(cluster.topology.kubernetesVersion)")
    }
}

/// Runs one component as a container's program.
private struct ComponentProgram: Program {
    let cluster: Cluster
    let body: Body

    /// **Throws** what keeps the component from starting.
    typealias Body = @Sendable (Cluster, Process) async throws -> Void

    func run(_ process: Process) async -> Int32 {
        process.endOnRequest()
        do {
            try await Klog.$output.withValue(process.log) { try await body(cluster, process) }
        } catch {
            if error is CancellationError { return 0 }
            try? await process.error.write("\(error)\n")
            return 1
        }
        return 0
    }
}

/// Adds the token that the kubelet keeps fresh in a pod's files.
struct ServiceAccountTransport: APITransport {
    let base: ComponentTransport
    let files: FileSystem

    func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        var request = request
        let path = "/var/run/secrets/kubernetes.io/serviceaccount/token"
        if let token = try? files.read(path) {
            request.headers["Authorization"] = "Bearer " + String(decoding: token, as: UTF8.self)
        }
        return try await base.send(request)
    }
}
