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
/// The rules stay when the process ends, as iptables' do.
package final class KubeProxyProcess: Sendable {
    package let name = "kube-proxy"
    private let informers: SharedInformers
    private let services: Informer<Service>
    private let slices: Informer<EndpointSlice>
    private let host: NetworkNamespace
    private let health: HealthCheckPorts
    private let nodeName: String
    private let simulation: Simulation
    private let runner: ChangeRunner
    private let configuration: ProxyConfiguration
    private let proxier: Proxier
    /// As of the last change; nil before the first sync.
    private let plan: Confined<ProxyPlan?>

    /// `host` is the node's own network namespace.
    package init(
        _ configuration: ProxyConfiguration, client: KubeClient, host: NetworkNamespace,
        nodeName: String
    ) {
        (self.host, self.nodeName) = (host, nodeName)
        simulation = client.simulation
        // Objects with one of these labels belong to another proxy, or need no proxy.
        let selector =
            "!service.kubernetes.io/service-proxy-name,!service.kubernetes.io/headless"
        informers = SharedInformers(client)
        services = informers.make(labelSelector: selector)
        slices = informers.make(labelSelector: selector)
        health = HealthCheckPorts(host)
        runner = ChangeRunner(simulation)
        self.configuration = configuration
        proxier = Proxier(configuration, host: host)
        plan = Confined(simulation, nil)
    }

    /// Runs until the task is cancelled.
    package func run() async {
        await Klog.info(0, "server_linux.go:132", "Using \(configuration.mode) Proxier", [:])
        services.onChange { [runner] _ in runner.changed() }
        slices.onChange { [runner] _ in runner.changed() }
        await withTaskGroup(of: Void.self) { group in
            informers.run(in: &group)
            group.addTask { [self] in await serveMode() }
            group.addTask { [self] in
                await Routine(simulation, every: self.configuration.syncPeriod).run {
                    writeRules()
                }
            }
            group.addTask { [self] in
                do {
                    try await informers.waitUntilSynced()
                    runner.changed()
                    while true {
                        try await runner.waitForChange()
                        sync()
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

    private func writeRules() {
        guard let plan = plan.value else { return }
        proxier.sync(numbers: plan.portNumbers) { plan.ports }
    }

    private func sync() {
        let plan = ProxyPlan(
            services: services.list(), slices: slices.list(), node: nodeName,
            previous: self.plan.value)
        self.plan.value = plan
        writeRules()
        health.replaceAll(plan.healthChecks)
        simulation.note(
            name,
            "\(nodeName): \(plan.services.count) services")
    }
}
