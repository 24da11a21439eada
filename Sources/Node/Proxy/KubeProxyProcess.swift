import API
package import Client
import Encoding
package import PodNetwork
import Simulation

/// kube-proxy: turns services and their endpoints into the packet rules of its node.
///
/// ```
///   services ─┐
///             ├─▶ ProxyPlan ─▶ Proxier ─▶ iptables, nftables, ipvs or userspace
///   slices  ──┘
/// ```
/// Like real iptables rules, the rules remain after the process ends.
///
/// A sync reads the caches once, at its start. Packets follow the old rules until the sync ends, and the next sync
/// waits for `minSyncPeriod`. That is why a rollout can lose requests.
///
/// Differs: a sync of kube-proxy always takes 50 ms, however many Services there are.
package final class KubeProxyProcess: Sendable {
    package let name = "kube-proxy"
    private let informers: SharedInformers
    private let services: Informer<Service>
    private let slices: Informer<EndpointSlice>
    /// Watches this node to learn its zone. The watch starts when a Service has a `trafficDistribution`.
    private let ownNode: Informer<Node>
    private let zoneNeeds: WaitQueue
    private let host: NetworkNamespace
    private let health: HealthCheckPorts
    private let nodeName: String
    private let simulation: Simulation
    private let runner: ChangeRunner
    private let configuration: ProxyConfiguration
    private let proxier: Proxier
    /// An index of the Services that have a health check port. All of them are stored under the empty key.
    private let checkedServices: InformerIndex<Service>
    private let state: Confined<State>

    /// The inputs of the last sync, apart from the Services and EndpointSlices.
    private struct LastSync {
        let numbers: Set<Int>
        let zone: String?
        var time: SimulatedInstant

        /// Accounts for skipped periodic passes. Advances `time` to the moment of the last full sync that would have
        /// run before `end`.
        mutating func skipFullSyncs(upTo end: SimulatedInstant, passesEvery period: Duration) {
            let cycle = period * Int((Defaults.fullSyncPeriod / period).rounded(.up))
            time = time.advanced(by: cycle * Int(time.duration(to: end) / cycle))
        }
    }

    private struct State {
        var ports = ServicePortCounts()
        var services = ChangeTracker<Service>()
        var slices = ChangeTracker<EndpointSlice>()
        /// The inputs of the last sync; nil before the first sync.
        var written: LastSync?
        var needsZone = false
        var zone: String?
    }

    /// `host` is the node's own network namespace.
    package init(
        _ configuration: ProxyConfiguration, client: KubeClient, host: NetworkNamespace,
        nodeName: String
    ) {
        self.host = host
        self.nodeName = nodeName
        simulation = client.simulation
        // Objects with one of these labels belong to another proxy, or need no proxy.
        let selector =
            "!service.kubernetes.io/service-proxy-name,!service.kubernetes.io/headless"
        informers = SharedInformers(client)
        services = informers.make(labelSelector: selector)
        slices = informers.make(labelSelector: selector)
        ownNode = Informer(client: client, fieldSelector: "metadata.name=\(nodeName)")
        zoneNeeds = WaitQueue(client.simulation)
        health = HealthCheckPorts(host)
        runner = ChangeRunner(simulation)
        self.configuration = configuration
        proxier = Proxier(configuration, host: host)
        checkedServices = InformerIndex(services) {
            $0.spec.healthCheckNodePort ?? 0 > 0 ? "" : nil
        }
        state = Confined(simulation, State())
    }

    /// Runs until the task is cancelled.
    package func run() async {
        await Klog.info(0, "server_linux.go:132", "Using \(configuration.mode) Proxier", [:])
        services.onChange { [runner, state, zoneNeeds] change in
            state.value.ports.apply(change)
            state.value.services.record(change)
            if change.object.spec.trafficDistribution != nil {
                state.value.needsZone = true
                zoneNeeds.wakeAll()
            }
            runner.changed()
        }
        slices.onChange { [runner, state] change in
            state.value.slices.record(change)
            runner.changed()
        }
        await withTaskGroup(of: Void.self) { group in
            informers.run(in: &group)
            group.addTask { [self] in await serveMode() }
            group.addTask { [self] in await followZone() }
            group.addTask { [self] in await rewritePeriodically() }
            group.addTask { [self] in
                do {
                    try await informers.waitUntilSynced()
                    runner.changed()
                    while true {
                        try await runner.waitForChange()
                        try await sync()
                        try await simulation.sleep(for: configuration.minSyncPeriod)
                    }
                } catch { return }
            }
        }
        health.replaceAll([])
        proxier.stop()
    }

    private func serveMode() async {
        guard let listener = try? host.listen(Defaults.metricsPort, on: .loopback) else { return }
        defer { listener.close() }
        let pages = ["/proxyMode": configuration.mode.rawValue, "/healthz": "ok"]
        await HTTPServer(simulation) { request, _ in
            pages[request.target].map { .health(isHealthy: true, $0) } ?? HTTPResponse(status: 404)
        }.serve(listener)
    }

    private func followZone() async {
        while !state.value.needsZone {
            guard (try? await zoneNeeds.wait()) != nil else { return }
        }
        ownNode.onChange { [runner, state] change in
            let zone = change.object.metadata.label("topology.kubernetes.io/zone")
            guard zone != state.value.zone else { return }
            state.value.zone = zone
            runner.changed()
        }
        await ownNode.run()
    }

    /// Periodically rewrites the rules, which undoes changes that other programs have made.
    private func rewritePeriodically() async {
        let period = max(configuration.syncPeriod, .milliseconds(1))
        await Routine(simulation, every: period).run {
            guard let written = state.value.written else { return .repeats }
            if proxier.isDue(after: written.time.duration(to: simulation.now)) {
                write(numbers: written.numbers, zone: written.zone)
            } else if host.network.rules(of: host).hasOtherWriters {
                guard !simulation.hasChanged(since: written.time) else {
                    return .repeatsUntil(written.time.advanced(by: Defaults.fullSyncPeriod))
                }
            } else {
                return .repeats
            }
            Routine.pass?.onSkip { [state] in
                state.value.written?.skipFullSyncs(upTo: $0.last, passesEvery: period)
            }
            return .repeats
        }
    }

    /// Installs the rules. They are computed on first use, because most nodes see no traffic before
    /// the next sync.
    private func write(numbers: Set<Int>, zone: String?) {
        state.value.written = LastSync(numbers: numbers, zone: zone, time: simulation.now)
        proxier.sync(numbers: numbers) { [state, nodeName] in
            ProxyPlan(
                services: state.value.services.objects, slices: state.value.slices.objects,
                node: nodeName, zone: zone
            ).ports
        }
    }

    /// Upstream: kubernetes pkg/proxy/runner/bounded_frequency_runner.go.
    private func sync() async throws(CancellationError) {
        let serviceChanges = state.value.services.takeChanges()
        let sliceChanges = state.value.slices.takeChanges()
        let numbers = state.value.ports.numbers
        let zone = state.value.zone
        try await simulation.sleep(for: Defaults.syncTime)
        state.value.services.apply(serviceChanges)
        state.value.slices.apply(sliceChanges)
        write(numbers: numbers, zone: zone)
        host.network.noteChange()
        let checked = checkedServices[""]
        health.replaceAll(checked.isEmpty ? [] : plan(for: checked).healthChecks)
        simulation.note(name, "\(nodeName): \(services.count) services")
    }

    private func plan(for services: [Service]) -> ProxyPlan {
        ProxyPlan(services: services, slices: slices.list(), node: nodeName)
    }
}
