import API
package import Client
package import PodNetwork
import Simulation

/// kube-proxy: turns services and their endpoints into the packet rules of its node.
///
/// ```
///   services ─┐
///             ├─▶ ProxyPlan ─▶ PacketRules.replaceAll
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

    /// `host` is the node's own network namespace.
    package init(client: KubeClient, host: NetworkNamespace, nodeName: String) {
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
    }

    /// Runs until the task is cancelled.
    package func run() async {
        services.onChange { [runner] _ in runner.changed() }
        slices.onChange { [runner] _ in runner.changed() }
        await withTaskGroup(of: Void.self) { group in
            informers.run(in: &group)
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
    }

    private func sync() {
        let plan = ProxyPlan(services: services.list(), slices: slices.list(), node: nodeName)
        host.network.rules(of: host).replaceAll(services: plan.services, nodePorts: plan.nodePorts)
        health.replaceAll(plan.healthChecks)
        simulation.note(
            name,
            "\(nodeName): \(plan.services.count) service rules, \(plan.nodePorts.count) node ports")
    }
}
