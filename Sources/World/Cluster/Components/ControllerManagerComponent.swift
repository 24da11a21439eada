import API
import Client
import ControllerManager
import Encoding
import Kubeadm
import Kubectl
import Machine
import PKI
import PodNetwork
import Settings
import Simulation

/// The program `kube-controller-manager`.
///
/// Upstream: kubernetes cmd/kube-controller-manager/app/controllermanager.go.
struct ControllerManagerComponent: Component {
    static let table = SettingTable.controllerManager
    let start: ComponentStart

    init(_ start: ComponentStart) { self.start = start }

    private var settings: Settings { start.settings }

    func run() async throws {
        try await start.announceUnsimulated()
        let options = try options()
        let config = try settings.text("--kubeconfig").map { try start.kubeconfig($0) }
        let counter = RequestCounter(start.process.simulation, server: start.cluster.apiEndpoint)
        let manager = counter.counting(try start.client(config))
        _ = try start.authorities("--requestheader-client-ca-file")
        let server = try ComponentServer(start, defaultPort: ComponentPorts.controllerManager)
        let component: ControllerManagerProcess
        do { component = try controllers(options, manager, config, counter) } catch {
            let text = Klog.structured("Error starting controllers", ["err": "\(error)"])
            throw ComponentExit(
                line: Klog.line(
                    .error, at: manager.simulation.now, "controllermanager.go:265", text))
        }
        let election = LeaderElection(
            LeaderElector.Configuration(
                lease: settings.text("--leader-elect-resource-name") ?? component.name,
                component: component.name, host: start.process.network.name, releasesLease: false),
            start.process, client: manager, isWanted: settings.bool("--leader-elect") ?? true,
            lossMessage: ("controllermanager.go:343", "\"leaderelection lost\""))
        try await server.serve(
            reports: { [("healthz", [(name: "leaderElection", isOK: true)])] },
            metrics: { component.metrics + [counter.metrics, election.metrics] },
            during: { try await election.run { await lead(component) } })
    }

    private func lead(_ component: ControllerManagerProcess) async {
        start.cluster.controllerManagers.value.append(component)
        await start.cluster.actors.offer(component.raceHosts) { await component.run() }
        start.cluster.controllerManagers.value.removeAll { $0 === component }
    }

    private func options() throws -> ControllerOptions {
        var options = ControllerOptions()
        let (running, unsimulated) = try ControllerName.selection(
            settings.list("--controllers") ?? ["*"])
        options.controllers = running
        for name in unsimulated { settings.announce("--controllers=\(name)") }
        if settings.bool("--allocate-node-cidrs") != true { options.controllers.remove(.nodeIPAM) }
        options.terminatedPodThreshold =
            settings.int("--terminated-pod-gc-threshold") ?? options.terminatedPodThreshold
        options.downscaleWindow =
            settings.duration("--horizontal-pod-autoscaler-downscale-stabilization")
            ?? options.downscaleWindow
        options.requestsPerSecond =
            settings.number("--kube-api-qps").map(Self.requestLimit) ?? options.requestsPerSecond
        options.requestBurst = settings.int("--kube-api-burst") ?? options.requestBurst
        let periods = [
            ("--node-monitor-period", \ControllerOptions.nodeMonitorPeriod),
            ("--node-monitor-grace-period", \.nodeMonitorGracePeriod),
            ("--node-startup-grace-period", \.nodeStartupGracePeriod),
            ("--cluster-signing-duration", \.certificateLifetime),
        ]
        for (flag, field) in periods {
            guard let period = settings.duration(flag) else { continue }
            options[keyPath: field] = max(period, .seconds(1))
        }
        return options
    }

    /// The value of `--kube-api-qps` in whole requests. In client-go 0 means 5, and a negative
    /// number means no limit.
    private static func requestLimit(_ perSecond: Double) -> Int {
        let unlimited = 1_000_000.0
        return perSecond == 0
            ? 5 : Int(perSecond < 0 ? unlimited : min(perSecond.rounded(.up), unlimited))
    }

    private func controllers(
        _ options: ControllerOptions, _ manager: KubeClient, _ config: KubectlConfig?,
        _ counter: RequestCounter
    ) throws -> ControllerManagerProcess {
        var options = options
        if options.controllers.contains(.nodeIPAM) { options.podRanges = try podRanges() }
        let root = try settings.text("--root-ca-file").map {
            try start.read($0, context: "error parsing root-ca-file at \($0): ")
        }
        let key = try settings.text("--service-account-private-key-file").map {
            try SignedTokenKey(
                pem: start.read(
                    $0, context: "error reading key for service account token controller: "))
        }
        var nameless = config
        nameless?.clientCertificate = nil
        nameless?.token = nil
        nameless?.tokenFile = nil
        let usesAccounts = settings.bool("--use-service-account-credentials") == true
        let base = usesAccounts ? try nameless.map(start.client)?.transport : nil
        return ControllerManagerProcess(
            client: manager,
            rootAuthority: root
                ?? String(decoding: config?.certificateAuthority ?? [], as: UTF8.self),
            signer: try signer(), tokenSigner: { try? key?.sign(claims: $0) }, options: options,
            clientFor: { account in
                guard let base else { return manager }
                return KubeClient(
                    transport: counter.counting(
                        ControllerCredentials(account: account, base: base, manager: manager)),
                    simulation: manager.simulation, userAgent: manager.userAgent)
            })
    }

    /// The pod CIDRs for nodes. These are the first blocks of `--cluster-cidr` that do not overlap the Service range.
    private func podRanges() throws -> [String] {
        let text = settings.text("--cluster-cidr") ?? ""
        guard text.contains("/"), let block = IPv4Block(text) else {
            throw ClusterError("invalid CIDR[0]: <nil> (invalid CIDR address: \(text))")
        }
        let length = settings.int("--node-cidr-mask-size") ?? 24
        guard (block.prefixLength...32).contains(length) else {
            throw ClusterError(
                "Controller: Invalid --cluster-cidr, mask size of cluster CIDR must be less than or "
                    + "equal to --node-cidr-mask-size configured for CIDR family")
        }
        let services = settings.text("--service-cluster-ip-range").flatMap { IPv4Block($0) }
        let size = 1 << (32 - length)
        return (0..<min(Defaults.podRangesMax, block.count / size))
            .map { IPv4Block(block[$0 * size], prefixLength: length) }
            .filter { services?.overlaps($0) != true }.map(\.description)
    }

    private func signer() throws -> AuthoritySigner? {
        let key = settings.text("--cluster-signing-key-file")
        guard let path = settings.text("--cluster-signing-cert-file"), let key else { return nil }
        let context = "failed to start kubernetes.io/kubelet-serving certificate controller: "
        let reading = context + "error reading CA cert file \(GoText.quoted(path)): "
        let texts = (try start.read(path, context: reading), try start.read(key, context: reading))
        do {
            return AuthoritySigner(
                authority: try CertificateAuthority(
                    certificatePEM: texts.0, keyPEM: texts.1, simulation: start.process.simulation))
        } catch { throw ClusterError(reading + "\(error)") }
    }
}
