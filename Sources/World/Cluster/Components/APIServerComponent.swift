import API
import APIServer
import Client
import Encoding
import Etcd
import Etcdctl
import HAProxy
import Kubeadm
import Machine
import PKI
import PodNetwork
import Settings
import Simulation

/// The program `kube-apiserver`.
///
/// Upstream: kubernetes cmd/kube-apiserver/app/server.go.
/// Differs: kube-apiserver exits when its etcd starts again with other data, or where it cannot reach
/// it. Upstream's fails its liveness probe, or serves from stale caches until somebody restarts it.
/// After a restore it also makes its clients list again; upstream's clients must be restarted, too.
struct APIServerComponent: Component {
    static let table = SettingTable.apiServer
    static let leastMemory = 128 << 20
    let start: ComponentStart

    init(_ start: ComponentStart) { self.start = start }

    private var cluster: Cluster { start.cluster }

    /// The network of the machine from which the API server calls kubelets and webhooks.
    private var host: NetworkNamespace { start.process.network.host ?? start.process.network }

    func run() async throws {
        try await start.announceUnsimulated()
        if let own = KubernetesVersion(start.version), own.minor != KubernetesVersion.usual.minor {
            cluster.settingNotes.announce(
                "its differences from the API of v\(KubernetesVersion.usual.series)",
                of: "Kubernetes v\(own.series)")
        }
        let configuration = try await configuration()
        let certificate = try ServingCertificate(start)
        let etcdClient = try etcdClient()
        let kubelets = KubeletDirectory(
            cluster: cluster, origin: host, simulation: cluster.simulation,
            kubeletClient: try start.identity(
                "--kubelet-client-certificate", "--kubelet-client-key",
                context: "problem initializing API group \"\": ")?.chain ?? [],
            frontProxyClient: try start.identity(
                "--proxy-client-cert-file", "--proxy-client-key-file")?.chain ?? [])
        // The port stays closed until the server is ready.
        try start.listenSecurely(on: configuration.port).close()
        await start.log(.info, "server.go:150", "Version: \(start.version)")
        let etcd = try await connect(etcdClient)
        var store: any KeyValueStore = etcd.clusterService
        // With external etcd members, the client chooses a route for each request instead.
        if let route = etcd.route, cluster.etcdGroup?.isStacked != false {
            store = ConnectedStore(base: store, route: route)
        }
        let server = APIServerProcess(
            simulation: cluster.simulation,
            store: cluster.topology.isStacked
                ? RetryingStore(base: store, simulation: cluster.simulation) : store,
            configuration: configuration, kubelets: kubelets,
            webhooks: cluster.webhooks.calling(from: host),
            traces: cluster.sharedTraces)
        announceFields(of: server)
        defer { cluster.servers.value.removeAll { $0.server === server } }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { await server.run() }
            group.addTask { try await serve(APIPort(server, certificate)) }
            group.addTask { try await follow(etcd, etcdClient, for: server) }
            defer { group.cancelAll() }
            try await group.next()
        }
    }

    private func serve(_ port: APIPort) async throws {
        try await port.server.waitUntilReady()
        let listener = try start.listenSecurely(on: port.server.configuration.port)
        listener.offer.value = port
        cluster.servers.value.append((start.process.network.name, port.server))
        await start.log(.info, "secure_serving.go:211", "Serving securely on \(listener.local)")
        await APIListener(cluster.simulation, certificateChain: { port.certificate.chain })
            .serve(listener) { await port.server.handle($0) }
    }

    /// Tells the prompt about fields and kinds that are stored but not simulated.
    private func announceFields(of server: APIServerProcess) {
        server.registry.onNewCustomSpec { [notes = cluster.settingNotes] object in
            let kind = GroupVersionKind(
                apiVersion: object.text("apiVersion"), kind: object.text("kind"))
            if UnsimulatedKinds.contains(kind) { notes.announce(kind.kind, of: kind.group) }
        }
        for fields in UnsimulatedFields.all {
            server.registry.onNewSpec(of: fields.resource) {
                [notes = cluster.settingNotes] object in
                // Kubarium's own manifests also use such fields; do not report those to the learner.
                if ["kube-system", "csi"].contains(object["metadata"]["namespace"]) { return }
                for name in fields.used(by: object) { notes.announce(name, of: fields.kind) }
            }
        }
    }

    // MARK: - etcd

    private func etcdClient() throws -> EtcdDialer {
        var dialer = EtcdDialer(cluster: cluster, process: start.process)
        dialer.chain = try start.identity("--etcd-certfile", "--etcd-keyfile")?.chain ?? []
        dialer.authorities = try start.authorities("--etcd-cafile")
        if etcdURLs.isEmpty { throw ClusterError("--etcd-servers must be specified") }
        if cluster.topology.isStacked, etcdURLs.count > 1 {
            start.settings.announce("a change between several --etcd-servers")
        } else if cluster.etcdGroup?.isStacked == false,
            Set(etcdURLs) != Set(cluster.topology.etcdURLs)
        {
            start.settings.announce("--etcd-servers without some members")
        }
        return dialer
    }

    private var etcdURLs: [String] { start.settings.list("--etcd-servers") ?? [] }

    /// Returns the first of `--etcd-servers` that responds, and logs each failure.
    private func dial(_ dialer: EtcdDialer) async -> EtcdPort? {
        for url in etcdURLs {
            let address = url.splitOnce("://")?.1 ?? url
            do {
                return try dialer.dial(address, usesTLS: !url.hasPrefix("http://")).port
            } catch {
                await start.log(
                    .warning, "logging.go:55",
                    "[core] grpc: addrConn.createTransport failed to connect to {Addr: "
                        + "\(GoText.quoted(address))}. Err: connection error: desc = "
                        + GoText.quoted(error.description))
            }
        }
        return nil
    }

    /// Connects to etcd, and retries with gRPC's back-off.
    private func connect(_ dialer: EtcdDialer) async throws -> EtcdPort {
        let simulation = cluster.simulation
        let deadline = simulation.now.advanced(by: Defaults.etcdDialTimeout)
        var pause = Duration.seconds(1)
        while simulation.now < deadline {
            if let port = await dial(dialer) { return port }
            try await simulation.sleep(until: min(simulation.now.advanced(by: pause), deadline))
            pause = pause * 1.6
        }
        throw ClusterError("context deadline exceeded")
    }

    /// - Throws: If a restarted etcd is unreachable, or its data differs from the data of `first`.
    private func follow(_ first: EtcdPort, _ dialer: EtcdDialer, for server: APIServerProcess)
        async throws
    {
        while true {
            try await cluster.etcdStarts.wait()
            guard let port = await dial(dialer) else {
                // In a stacked etcd, the member that just started may be on another node, so keep waiting.
                if cluster.topology.isStacked { continue }
                throw ClusterError("lost the connection to etcd")
            }
            if port.dataNumber != first.dataNumber {
                server.expireWatches()
                throw ClusterError("etcd has other data now; the caches must be filled again")
            }
        }
    }
}

/// The interface that the API server's listener offers to components, which send whole messages instead of bytes.
final class APIPort: HealthCheckTarget {
    let server: APIServerProcess
    let certificate: ServingCertificate

    init(_ server: APIServerProcess, _ certificate: ServingCertificate) {
        self.server = server
        self.certificate = certificate
    }

    func status(ofGet path: String) async -> Int {
        await server.handle(APIRequest(method: "GET", path: path)).status
    }
}

/// The API server's own certificate, which it reads again when the files change.
final class ServingCertificate: Sendable {
    private let start: ComponentStart
    private let loaded: Confined<(text: String?, chain: [[UInt8]])>
    private static let flags = ("--tls-cert-file", "--tls-private-key-file")

    init(_ start: ComponentStart) throws {
        self.start = start
        let simulation = start.process.simulation
        let identity =
            try start.identity(Self.flags.0, Self.flags.1)
            ?? Identity.selfMade(for: "localhost", addresses: ["127.0.0.1"], simulation)
        loaded = Confined(simulation, (Self.text(start), identity.chain))
    }

    /// DER, leaf first. If the certificate and key files do not match, the last valid chain is kept.
    var chain: [[UInt8]] {
        TypedWork.apart {
            let text = Self.text(start)
            if text != loaded.value.text, let new = try? start.identity(Self.flags.0, Self.flags.1)
            {
                loaded.value = (text, new.chain)
            }
            return loaded.value.chain
        }
    }

    private static func text(_ start: ComponentStart) -> String? {
        start.settings.text(flags.0).flatMap { try? start.read($0) }
    }
}
