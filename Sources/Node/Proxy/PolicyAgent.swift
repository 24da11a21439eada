import API
package import Client
import Encoding
package import PodNetwork
import Simulation

/// Felix, the agent of calico-node: turns network policies into the packet filter of its node.
///
/// It watches pods and namespaces only once a policy exists, since most clusters have no policies.
/// It works out a pod's rules when a connection needs them, and keeps them until the next change.
package final class PolicyAgent: Sendable {
    private let policies: Informer<NetworkPolicy>
    private let informers: SharedInformers
    private let pods: Informer<Pod>
    private let namespaces: Informer<Namespace>
    private let host: NetworkNamespace
    /// The pods of this node, by their addresses.
    private let localPods: InformerIndex<Pod>
    private let known: Confined<[IPv4Address: PodPolicy?]>
    private let runner: ChangeRunner

    /// `host` is the node's own network namespace.
    package init(client: KubeClient, host: NetworkNamespace, nodeName: String) {
        self.host = host
        policies = Informer(client: client)
        informers = SharedInformers(client)
        pods = informers.make()
        namespaces = informers.make()
        localPods = InformerIndex(pods) {
            $0.spec.nodeName == nodeName ? PolicyPlan.address(of: $0) : nil
        }
        known = Confined(client.simulation, [:])
        runner = ChangeRunner(client.simulation)
    }

    /// Runs until the task is cancelled. The rules remain afterwards.
    package func run() async {
        let rules = host.network.rules(of: host)
        rules.policyAgents.insert(ObjectIdentifier(self))
        defer {
            // After a reboot, the agent and its rules have already been removed.
            if rules.policyAgents.remove(ObjectIdentifier(self)) != nil, rules.policyAgents.isEmpty
            {
                isolateLaterPods(in: rules)
            }
        }
        policies.onChange { [runner] _ in runner.changed() }
        policies.onChange { [known] _ in known.value = [:] }
        pods.onChange { [known] _ in known.value = [:] }
        namespaces.onChange { [known] _ in known.value = [:] }
        await withTaskGroup(of: Void.self) { group in
            group.addTask { [self] in await policies.run() }
            do {
                try await policies.waitUntilSynced()
                // An earlier agent may have left behind rules for policies that have since been deleted.
                if policies.count == 0 { rules.policy = { _ in nil } }
                while policies.count == 0 { try await runner.waitForChange() }
                informers.run(in: &group)
                try await informers.waitUntilSynced()
                rules.policy = { [self] in policy(at: $0) }
            } catch {
                group.cancelAll()
            }
        }
    }

    /// Felix's rules drop all traffic on Calico interfaces that are unknown to Felix. So if a pod starts while no agent
    /// is running, the pod gets an address but has no connectivity.
    private func isolateLaterPods(in rules: PacketRules) {
        let listed = Set(host.routes.map(\.device))
        let last = rules.policy
        rules.policy = { [host] address in
            let isUnlisted = host.routes.contains {
                $0.device.hasPrefix("cali") && $0.destination.contains(address)
                    && !listed.contains($0.device)
            }
            return isUnlisted ? PodPolicy(ingress: [], egress: []) : last(address)
        }
    }

    private func policy(at address: IPv4Address) -> PodPolicy? {
        if let policy = known.value[address] { return policy }
        let policy = ReconcileCost.ignoring {
            localPods[address.description].compactMap { pod in
                PolicyPlan(
                    policies: policies.list(namespace: pod.metadata.namespace), listPods: pods.list,
                    namespace: { [namespaces] in namespaces.get(name: $0) }
                ).policy(of: pod)
            }.last
        }
        known.value[address] = .some(policy)
        return policy
    }
}
