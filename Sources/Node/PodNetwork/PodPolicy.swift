package import Encoding

/// The ingress and egress rules of one pod, which Calico writes into its host's packet filter.
///
/// If the rules for a direction are nil, all traffic in that direction is allowed. Otherwise, traffic that no rule
/// allows is silently dropped.
package struct PodPolicy: Hashable, Sendable {
    package var ingress: [Rule]?
    package var egress: [Rule]?

    package init(ingress: [Rule]? = nil, egress: [Rule]? = nil) {
        self.ingress = ingress
        self.egress = egress
    }

    /// Whether the pod may open a connection to `target`.
    package func allowsEgress(to target: Endpoint, _ transport: PacketRules.Transport) -> Bool {
        egress?.contains { $0.allows(target.address, target.port, transport) } ?? true
    }

    /// Whether the pod accepts a connection from `source` on `port`.
    package func allowsIngress(
        from source: IPv4Address, port: Int, _ transport: PacketRules.Transport
    ) -> Bool {
        ingress?.contains { $0.allows(source, port, transport) } ?? true
    }

    /// Allows traffic with the given peers on the given ports.
    package struct Rule: Hashable, Sendable {
        /// The allowed peers; nil allows all peers.
        package var peers: Peers?
        /// The allowed ports; nil allows all ports.
        package var ports: [Ports]?

        package init(peers: Peers? = nil, ports: [Ports]? = nil) {
            self.peers = peers
            self.ports = ports
        }

        func allows(
            _ peer: IPv4Address, _ port: Int, _ transport: PacketRules.Transport
        ) -> Bool {
            (peers?.contains(peer) ?? true)
                && (ports?.contains { $0.transport == transport && $0.range.contains(port) } ?? true)
        }
    }

    package struct Ports: Hashable, Sendable {
        package var transport: PacketRules.Transport
        package var range: ClosedRange<Int>

        package init(_ transport: PacketRules.Transport, _ range: ClosedRange<Int>) {
            self.transport = transport
            self.range = range
        }
    }

    package enum Peers: Hashable, Sendable {
        case addresses(Set<IPv4Address>)
        case block(IPv4Block, except: [IPv4Block])

        func contains(_ address: IPv4Address) -> Bool {
            switch self {
            case .addresses(let all): all.contains(address)
            case .block(let block, let except):
                block.contains(address) && !except.contains { $0.contains(address) }
            }
        }
    }
}

extension SimulatedNetwork {
    /// Finds the egress or ingress policy that blocks a connection, if any. `target` is the destination after DNAT.
    ///
    /// Ingress rules match `seenAs`, the packet's source address on the pod's host. `seenAs` is nil if no rule could
    /// have changed that address. A pod's own host can always reach the pod, because probes would fail otherwise.
    func policyObstacle(
        from source: NetworkNamespace, seenAs: IPv4Address?, to target: Endpoint,
        in pod: NetworkNamespace, _ transport: PacketRules.Transport
    ) -> Journey.End? {
        guard let address = source.addresses.first else { return nil }
        if source.host != nil, let policy = rules(of: source).policy(address),
            !policy.allowsEgress(to: target, transport)
        {
            return .egressPolicy(host: source.hostName)
        }
        guard pod.host != nil, pod.host !== source,
            let policy = rules(of: pod).policy(target.address)
        else { return nil }
        let isAllowed = policy.allowsIngress(from: seenAs ?? address, port: target.port, transport)
        return isAllowed ? nil : .ingressPolicy(host: pod.hostName)
    }
}
