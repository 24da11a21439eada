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
import Ingress
import Kubeadm
import Machine
import NodeTools
import PKI
import PodNetwork
import Scheduler
import Settings
import Simulation
import Userland

/// The programs of the cluster's own images: each runs one component until it is killed.
enum SystemPrograms {
    /// The programs that hosts have in addition to the standard programs.
    static let tools = NodePrograms.portable + [("helm", HelmProgram())]

    /// The programs that both hosts and containers can run.
    static let common = {
        var catalog = StandardPrograms.catalog
        for (name, program) in tools + DatabasePrograms.all { catalog[name] = program }
        catalog.declare(.looks, ["kubectl", "helm"])
        catalog.declare(.text, ["jq", "yq"])
        return catalog
    }()

    /// Returns the programs that containers can run: the standard programs and the components of `cluster`.
    static func catalog(of cluster: Cluster) -> ProgramCatalog {
        var catalog = common
        for (name, body) in bodies {
            catalog[name] = AddOnProgram(cluster: cluster, body: body)
        }
        func add<Kind: Component>(_: Kind.Type, _ versions: [String]) {
            for version in versions {
                catalog[Topology.program(Kind.table.program, version)] =
                    ComponentRunner<Kind>(cluster: cluster, version: version)
            }
        }
        let versions = cluster.topology.versions.map(\.description)
        add(EtcdComponent.self, [Schema.kubernetesVersion])
        add(APIServerComponent.self, versions)
        add(ControllerManagerComponent.self, versions)
        add(SchedulerComponent.self, versions)
        add(ProxyComponent.self, versions + [ProxyComponent.oldVersion])
        catalog["etcdctl"] = EtcdctlProgram(cluster: cluster)
        catalog["etcdutl"] = EtcdutlProgram(cluster.topology)
        for addOn in AddOns.all + [.traefik] {
            for (name, body) in addOn.programs {
                catalog[name] = AddOnProgram(cluster: cluster) {
                    cluster, process in
                    let client = inClusterClient(cluster, process, direct: false)
                    let container = AddOnContainer(process, client: client) {
                        cluster.settingNotes.announce($0, of: addOn.name)
                    }
                    // Check only the container's main process. A tool that a user runs there checks
                    // its own flags.
                    if process.id == 1, let flags = addOn.flags {
                        container.announceFlags(besides: flags)
                    }
                    guard name == "csi-provisioner" else { return try await body(container) }
                    try await offer("provisioner", in: cluster, client) {
                        try await body(container)
                    }
                }
            }
        }
        catalog["kubectl"] = KubectlProgram(cluster: cluster)
        catalog.addStartUpSteps()
        return catalog
    }

    private typealias Body = AddOnProgram.Body

    private static let bodies: [(String, Body)] = [
        ("coredns", runDNS), ("calico-node", runCalicoNode), ("flanneld", runFlannel),
        ("calico-kube-controllers", runUntilKilled), ("kube-sample-apiserver", runSample),
    ]

    // MARK: - Add-ons

    /// Runs an add-on's controller. During a race, the actor `name` replaces the controller.
    private static func offer(
        _ name: String, in cluster: Cluster, _ client: KubeClient,
        _ controller: @escaping @Sendable () async throws -> Void
    ) async throws {
        let failure = Confined<(any Error)?>(cluster.simulation, nil)
        await cluster.actors.run(
            RaceHost(name, standby: Standby(cluster.simulation), client: { client }) {
                do { try await controller() } catch {
                    if !Task.isCancelled { failure.value = error }
                }
            })
        if let error = failure.value { throw error }
    }

    private static func runDNS(_ cluster: Cluster, _ process: Process) async throws {
        var container = DNSServerProcess.Container(
            network: process.network,
            read: { [files = process.files] path in
                (try? files.read(path)).map { String(decoding: $0, as: UTF8.self) }
            },
            write: { [output = process.output] line in
                try? await output.write(Array("\(line)\n".utf8))
            })
        container.announce = { cluster.settingNotes.announce($0, of: "CoreDNS") }
        let server = try DNSServerProcess(
            client: inClusterClient(cluster, process, direct: false), container: container)
        process.handle(.terminate) { server.shutDown() }
        if let fatal = await server.run() { throw ClusterError(fatal) }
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

    /// Returns a client that uses the pod's service account, like a client library's in-cluster configuration.
    ///
    /// kube-proxy connects to the server's own address (`direct`), because the Service address
    /// works only after kube-proxy has started.
    static func inClusterClient(
        _ cluster: Cluster, _ process: Process, direct: Bool
    ) -> KubeClient {
        let address = process.environment["KUBERNETES_SERVICE_HOST"].flatMap { IPv4Address($0) }
        let service = PodNetwork.Endpoint(address ?? cluster.topology.kubernetesService, 443)
        let transport = cluster.transport(
            from: process.network, to: direct ? cluster.apiEndpoint(of: process.network) : service)
        let name = process.arguments.first?.split(separator: "/").last.map(String.init) ?? "pod"
        return KubeClient(
            transport: ServiceAccountTransport(base: transport, files: process.files),
            simulation: cluster.simulation,
            userAgent: "\(name)/\(cluster.topology.kubernetesVersion)")
    }
}

/// Runs an add-on as a container's program.
private struct AddOnProgram: Program {
    let cluster: Cluster
    let body: Body

    /// - Throws: If the component cannot start.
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

/// Adds the pod's service account token, which the kubelet renews, to each request.
struct ServiceAccountTransport: APITransport {
    static let tokenFile = AddOnContainer.accountDirectory + "/token"
    let base: ComponentTransport
    let files: FileSystem

    func send(_ request: APIRequest) async throws(TransportError) -> APIResponse {
        var request = request
        if let token = try? files.read(Self.tokenFile) {
            request.headers["Authorization"] = "Bearer " + String(decoding: token, as: UTF8.self)
        }
        return try await base.send(request)
    }
}
