import API
import Encoding
import Etcd
import Kubeadm
import Machine
import PKI
import PodNetwork
import Settings
import Simulation
import Userland

/// The program `etcd`. In the static pod of a control-plane node, it serves `Cluster.store` or a
/// member of a stacked etcd. Anywhere else, it serves a separate store.
///
/// Upstream: etcd server/embed/config.go, etcd.go.
struct EtcdComponent: Component {
    static let table = SettingTable.etcd
    let start: ComponentStart

    init(_ start: ComponentStart) { self.start = start }

    private var cluster: Cluster { start.cluster }
    private var settings: Settings { start.settings }

    /// Returns the flags from the environment, followed by the arguments. For example, `ETCD_DATA_DIR` sets
    /// `--data-dir`.
    static func words(of process: Process, in cluster: Cluster) -> [String] {
        table.settings.filter { $0.name != "version" }.compactMap { flag in
            let variable = "ETCD_" + flag.name.uppercased().replacing("-", with: "_")
            return process.environment[variable].map { "\(flag.key)=\($0)" }
        } + process.arguments.dropFirst()
    }

    static func versionText(_: String) -> String { "etcd Version: " + Etcd.Defaults.version }

    static func lastLine(_ error: String, at now: SimulatedInstant) -> String {
        line("fatal", at: now, "etcdmain/etcd.go:183", "discovery failed", ["error": error])
    }

    private static func line(
        _ level: String, at now: SimulatedInstant, _ caller: String, _ message: String,
        _ fields: KeyValuePairs<String, String>
    ) -> String {
        var entry: Value = [
            "level": .string(level), "ts": .string(CivilTime(now).rfc3339(fractionDigits: 6)),
            "caller": .string(caller), "msg": .string(message),
        ]
        for (name, value) in fields { entry[name] = .string(value) }
        return JSONWriter.text(entry)
    }

    private func log(
        _ level: String, _ caller: String, _ message: String,
        _ fields: KeyValuePairs<String, String>
    ) async {
        await start.write(Self.line(level, at: cluster.simulation.now, caller, message, fields))
    }

    func run() async throws {
        for key in try settings.announceUnsimulated() {
            await log("warn", "etcdmain/config.go:1", "not simulated by Kubarium", ["setting": key])
        }
        let advertised = settings.list("--advertise-client-urls")
        if advertised == nil, settings.has("--listen-client-urls") {
            throw ClusterError(
                "--advertise-client-urls is required when --listen-client-urls is set explicitly")
        }
        let peerTLS = try tls("--peer-", requiresClients: true)
        let clientTLS = try tls("--")
        let peers = try listen(
            "--listen-peer-urls", "peer", peerTLS, default: ComponentPorts.etcdPeer)
        let clients = try listen(
            "--listen-client-urls", "client", clientTLS, default: ComponentPorts.etcd)
        let metrics = try listen("--listen-metrics-urls", "metrics", clientTLS, default: nil)
        let name = settings.text("--name") ?? "default"
        let path = start.process.resolve(settings.text("--data-dir") ?? name + ".etcd")
        let directory = EtcdDirectory(files: start.process.files, path: path)
        try checkMembers(name, isNew: directory.isEmpty)
        await log(
            "info", "etcdmain/etcd.go:73", "starting an etcd server",
            ["name": name, "data-dir": path])
        let stacked = try openStacked(directory, name: name)
        let member = try stacked?.member ?? open(directory)
        let isClusters = member === cluster.store
        try member.start(
            quotaBytes: settings.int("--quota-backend-bytes").map(Int64.init), name: name,
            clientURL: advertised?.first)
        let trust = stacked == nil ? nil : cluster.etcdGroup?.wires.trust
        trust?.setPort(peerPort, of: member.configuration.memberID)
        if stacked != nil { cluster.etcdGroup?.wires.note(.start(start.process.network.name)) }
        defer {
            trust?.setPort(nil, of: member.configuration.memberID)
            if let stacked { cluster.stackedEtcd?.stop(stacked.disk) }
            if !isClusters, stacked == nil, let file = try? member.snapshotFile() {
                try? directory.write(file)
            }
            member.stop()
        }
        let service = isClusters ? cluster.etcd : member
        for (listener, tls) in clients {
            listener.offer.value = EtcdPort(
                service: service, clusterService: service, tls: tls,
                dataNumber: stacked?.disk ?? (isClusters ? cluster.storeReplacements.value : -1))
            await log(
                "info", "embed/serve.go:283", "serving client traffic",
                ["address": "\(listener.local)"])
        }
        if isClusters || stacked != nil { cluster.etcdStarts.wakeAll() }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (ports, hasKeys) in [(clients, true), (peers + metrics, false)] {
                let pages = EtcdHTTP(
                    service: service, hasKeys: hasKeys, needsQuorum: stacked != nil)
                for (listener, tls) in ports { group.addTask { await serve(pages, listener, tls) } }
            }
            defer { group.cancelAll() }
            if let stacked {
                try await waitForRemoval(of: stacked.disk)
            } else {
                try await group.waitForAll()
            }
        }
    }

    /// - Throws: When this member has been removed from the etcd cluster.
    private func waitForRemoval(of disk: Int) async throws {
        let checks = Routine(cluster.simulation, .check, every: .seconds(1))
        repeat {
            try await checks.awaitNextLook()
        } while cluster.stackedEtcd?.isRemoved(disk) == false
        throw ComponentExit(
            line: Self.line(
                "warn", at: cluster.simulation.now, "etcdserver/server.go:1145", "server error",
                ["error": "the member has been permanently removed from the cluster"]), status: 0)
    }

    // MARK: - Ports

    /// The TLS settings from the flags that begin with `prefix`; nil if those flags are not set.
    private func tls(_ prefix: String, requiresClients: Bool = false) throws -> EtcdTLS? {
        let identity = try start.identity(prefix + "cert-file", prefix + "key-file")
        let authorities = try start.authorities(prefix + "trusted-ca-file")
        let asks = requiresClients || settings.bool("--client-cert-auth") == true
        return identity.map {
            EtcdTLS(
                chain: $0.chain, clientAuthorities: asks || !authorities.isEmpty ? authorities : nil
            )
        }
    }

    /// The peer port that this member of a stacked etcd presents to the other members.
    private var peerPort: PeerTrust.Port? {
        guard let node = stackedNode else { return nil }
        return PeerTrust.Port(
            address: node.plan.address,
            readTLS: { TypedWork.apart { try? tls("--peer-", requiresClients: true) } },
            logRejection: { peer, reason in
                cluster.simulation.spawn("etcd log") {
                    await log(
                        "warn", "embed/config_logging.go:170",
                        "rejected connection on peer endpoint",
                        ["remote-addr": "\(peer)", "error": reason])
                }
            })
    }

    private func listen(_ flag: String, _ kind: String, _ tls: EtcdTLS?, default port: Int?) throws
        -> [(listener: Listener, tls: EtcdTLS?)]
    {
        let urls = settings.list(flag) ?? port.map { ["http://localhost:\($0)"] } ?? []
        return try urls.map { url in
            guard let place = ServerAddress(url),
                let address = place.host == "localhost" ? .loopback : IPv4Address(place.host)
            else { throw ClusterError("expected IP in URL for binding (\(url))") }
            if place.isSecure, tls == nil {
                let prefix = kind == "peer" ? "--peer-" : "--"
                throw ClusterError(
                    "TLS key/cert (\(prefix)cert-file, \(prefix)key-file) must be provided for "
                        + "\(kind) url \(url) with HTTPS scheme")
            }
            return (try start.listen(place.port, on: address), place.isSecure ? tls : nil)
        }
    }

    private func serve(_ pages: EtcdHTTP, _ listener: Listener, _ tls: EtcdTLS?) async {
        let simulation = cluster.simulation
        let options = tls.map {
            TLSServerOptions(certificateChain: $0.chain, requestsClientCertificate: true)
        }
        await HTTPServer(simulation, tls: options) { request, connection in
            let chain = connection.tlsSession?.peerCertificateChain ?? []
            // A client without a valid certificate gets no response.
            do { _ = try tls?.name(ofClient: chain, now: simulation.now) } catch {
                return HTTPResponse(status: 0)
            }
            return await pages.answer(request.method, request.path, body: request.body).repeatable
        }.serve(listener)
    }

    // MARK: - Data

    /// Checks `--initial-cluster` for a new data directory. An existing directory already stores its members.
    private func checkMembers(_ name: String, isNew: Bool) throws {
        let own = settings.list("--initial-advertise-peer-urls") ?? ["http://localhost:2380"]
        guard let list = settings.text("--initial-cluster"), isNew else { return }
        let members = list.parts(between: ",").compactMap { $0.splitOnce("=") }
        let urls = members.filter { $0.0 == name }.map(\.1)
        if urls.isEmpty {
            throw ClusterError(
                "couldn't find local name \(GoText.quoted(name)) in the initial cluster configuration"
            )
        }
        guard Set(urls) == Set(own) else {
            throw ClusterError(
                "--initial-cluster has \(name)=\(urls[0]) but missing from "
                    + "--initial-advertise-peer-urls=\(own.joined(separator: ","))")
        }
        if urls.count < members.count, stackedNode == nil {
            settings.announce("--initial-cluster with several members")
        }
    }

    /// The node of this process, if the process is a stacked etcd member on the host network.
    private var stackedNode: ClusterNode? {
        guard cluster.stackedEtcd != nil, let node = cluster.node(start.process.network.name),
            node.network === start.process.network
        else { return nil }
        let url = "https://\(node.plan.address):\(ComponentPorts.etcdPeer)"
        return settings.list("--initial-advertise-peer-urls") == [url] ? node : nil
    }

    private func openStacked(_ directory: EtcdDirectory, name: String) throws -> (
        member: EtcdMember, disk: Int
    )? {
        let joins = settings.text("--initial-cluster-state") == "existing"
        let token = settings.text("--initial-cluster-token")
        guard let node = stackedNode else {
            if joins { settings.announce("--initial-cluster-state=existing") }
            if token != nil { settings.announce("--initial-cluster-token") }
            return nil
        }
        var own = Topology.etcdConfiguration(of: .init(name: name, address: node.plan.address))
        own.clusterToken = token ?? own.clusterToken
        return try cluster.stackedEtcd?.open(
            directory, as: own, initial: own.members(in: settings.text("--initial-cluster") ?? ""),
            joins: joins, on: node)
    }

    /// Returns an etcd member that serves the data in `directory`.
    private func open(_ directory: EtcdDirectory) throws -> EtcdMember {
        let store = cluster.store
        do {
            guard start.process.network === cluster.controlPlane.network, !store.isRunning,
                cluster.etcdGroup == nil
            else {
                let member = try EtcdMember(simulation: cluster.simulation, dataDirectory: nil)
                try member.replaceData(by: directory.snapshot())
                return member
            }
            if cluster.isOnExternalStore { return store }
            if !directory.isLive { try replaceStore(by: directory.snapshot()) }
            try directory.show(store)
            return store
        } catch let error as FileError {
            throw ClusterError(
                "cannot access data directory: \(directory.path): \(error.text.lowercased())")
        }
    }

    /// Saves the store's current data in its live data directories, then loads `snapshot` into the store.
    private func replaceStore(by snapshot: [UInt8]?) throws {
        if let snapshot { _ = try SnapshotStatus(of: snapshot) }
        let own = try cluster.store.snapshotFile()
        for directory in EtcdDirectory.live(in: cluster.controlPlane.files) {
            try directory.write(own)
        }
        if let problem = cluster.saveDisks() { throw ClusterError(problem) }
        try cluster.store.replaceData(by: snapshot)
        cluster.storeReplacements.value += 1
    }
}
