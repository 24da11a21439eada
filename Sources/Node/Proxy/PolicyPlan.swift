package import API
import Encoding
package import PodNetwork

/// Computes a pod's packet filter from the network policies and the cluster's pods.
///
/// Example: a policy lets only `app=web` pods reach port 5432 of `app=db` pods. Each `app=db` pod then gets one ingress
/// rule with the addresses of all `app=web` pods.
///
/// Upstream: projectcalico felix, which computes the same rules; kubernetes network policies are
/// additive, and a pod that no policy selects is open.
package struct PolicyPlan {
    let policies: [NetworkPolicy]
    /// Lists all pods of the cluster; called only for a rule that has pods as its peers.
    let listPods: () -> [Pod]
    let namespace: (String) -> Namespace?

    package init(
        policies: [NetworkPolicy], listPods: @escaping () -> [Pod],
        namespace: @escaping (String) -> Namespace?
    ) {
        self.policies = policies
        self.listPods = listPods
        self.namespace = namespace
    }

    /// The pod's IP address; nil if policies do not apply to the pod.
    static func address(of pod: Pod) -> String? {
        pod.spec.hostNetwork || pod.isTerminal ? nil : pod.status.podIP
    }

    /// The packet filter for `pod`; nil if no policy selects the pod.
    package func policy(of pod: Pod) -> PodPolicy? {
        let own = policies.filter {
            $0.metadata.namespace == pod.metadata.namespace && $0.podSelector.selects(pod.metadata)
        }
        let taking = own.filter { $0.policyTypes.contains("Ingress") }
        let opening = own.filter { $0.policyTypes.contains("Egress") }
        if taking.isEmpty, opening.isEmpty { return nil }
        let ingress = taking.flatMap { policy in
            policy.ingress.flatMap { rules($0, of: policy, for: pod) }
        }
        let egress = opening.flatMap { policy in
            policy.egress.flatMap { rules($0, of: policy, for: nil) }
        }
        return PodPolicy(
            ingress: taking.isEmpty ? nil : ingress, egress: opening.isEmpty ? nil : egress)
    }

    private var pods: [Pod] { listPods().filter { Self.address(of: $0) != nil } }

    /// `destination` is the receiving pod, which defines the named ports. For egress it is nil, as the peers receive.
    private func rules(
        _ rule: NetworkPolicyRule, of policy: NetworkPolicy, for destination: Pod?
    ) -> [PodPolicy.Rule] {
        let isNamed = rule.ports.contains { $0["port"].string != nil }
        // A named port can have a different number in each pod, so each peer gets its own rule.
        if destination == nil, isNamed {
            let peers = rule.peers.isEmpty ? pods : rule.peers.flatMap { selected($0, policy) }
            return peers.map {
                PodPolicy.Rule(
                    peers: .addresses(addresses(of: [$0])), ports: ports(rule.ports, in: $0))
            }
        }
        let own = rule.ports.isEmpty ? nil : ports(rule.ports, in: destination)
        if rule.peers.isEmpty { return [PodPolicy.Rule(ports: own)] }
        return rule.peers.map { PodPolicy.Rule(peers: peers($0, policy), ports: own) }
    }

    private func ports(_ ports: [Value], in pod: Pod?) -> [PodPolicy.Ports] {
        ports.flatMap { port -> [PodPolicy.Ports] in
            let word = port["protocol"].string ?? "TCP"
            guard let transport = PacketRules.Transport(rawValue: word) else { return [] }
            if let name = port["port"].string {
                let declared = pod?.spec.containers.flatMap(\.ports) ?? []
                return declared.filter { $0.name == name && $0.protocol == word }.map {
                    PodPolicy.Ports(transport, $0.containerPort...$0.containerPort)
                }
            }
            guard let first = port["port"].int else {
                return [PodPolicy.Ports(transport, 0...65_535)]
            }
            return [PodPolicy.Ports(transport, first...max(first, port["endPort"].int ?? first))]
        }
    }

    private func peers(_ peer: NetworkPolicyPeer, _ policy: NetworkPolicy) -> PodPolicy.Peers {
        if let block = peer.ipBlock, let cidr = IPv4Block(block.cidr) {
            return .block(cidr, except: block.except.compactMap { IPv4Block($0) })
        }
        return .addresses(addresses(of: selected(peer, policy)))
    }

    private func addresses(of pods: [Pod]) -> Set<IPv4Address> {
        Set(pods.compactMap { $0.status.podIP.flatMap { IPv4Address($0) } })
    }

    private func selected(_ peer: NetworkPolicyPeer, _ policy: NetworkPolicy) -> [Pod] {
        if peer.ipBlock != nil { return [] }
        return pods.filter { pod in
            let home = pod.metadata.namespace
            let isThere =
                peer.namespaceSelector.map { $0.matches(namespace(home)?.metadata.labels ?? [:]) }
                ?? (home == policy.metadata.namespace)
            return isThere && (peer.podSelector?.selects(pod.metadata) ?? true)
        }
    }
}
