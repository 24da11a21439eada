import API
package import Client
package import PodNetwork
import Simulation

/// Felix, the agent of calico-node: turns network policies into the packet filter of its node.
///
/// It watches pods and namespaces only once a policy exists, since most clusters have no policies.
package final class PolicyAgent: Sendable {
    private let policies: Informer<NetworkPolicy>
    private let informers: SharedInformers
    private let pods: Informer<Pod>
    private let namespaces: Informer<Namespace>
    private let host: NetworkNamespace
    private let nodeName: String
    private let runner: ChangeRunner

    /// `host` is the node's own network namespace.
    package init(client: KubeClient, host: NetworkNamespace, nodeName: String) {
        (self.host, self.nodeName) = (host, nodeName)
        policies = Informer(client: client)
        informers = SharedInformers(client)
        pods = informers.make()
        namespaces = informers.make()
        runner = ChangeRunner(client.simulation)
    }

    /// Runs until the task is cancelled; the rules stay.
    package func run() async {
        policies.onChange { [runner] _ in runner.changed() }
        await withTaskGroup(of: Void.self) { group in
            group.addTask { [self] in await policies.run() }
            do {
                while policies.list().isEmpty { try await runner.waitForChange() }
                pods.onChange { [runner] _ in runner.changed() }
                namespaces.onChange { [runner] _ in runner.changed() }
                informers.run(in: &group)
                try await informers.waitUntilSynced()
                runner.changed()
                while true {
                    try await runner.waitForChange()
                    sync()
                }
            } catch {
                group.cancelAll()
            }
        }
    }

    private func sync() {
        host.network.rules(of: host).policies =
            PolicyPlan(
                policies: policies.list(), pods: pods.list(), namespaces: namespaces.list(),
                node: nodeName
            ).policies
    }
}
