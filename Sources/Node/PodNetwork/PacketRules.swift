package import Encoding
import Simulation

/// The packet rules of one host: how addresses of Services become addresses of endpoints.
///
/// kube-proxy writes them, connections read them. Without a rule an address stays as it is.
/// Beside them stands the packet filter of the host's pods (`PodPolicy`), which Calico writes.
package final class PacketRules: Sendable {
    package enum Transport: String, Hashable, Sendable {
        case tcp = "TCP"
        case udp = "UDP"
    }

    /// One address and port of a Service, and where connections to it go.
    package struct ServiceRule: Hashable, Sendable {
        package var frontend: Endpoint
        package var transport: Transport
        /// Ready endpoints in order; none means that connections are rejected.
        package var backends: [Endpoint]
        /// Those for packets from outside the cluster, if they may only stay on this host
        /// (`externalTrafficPolicy: Local`).
        package var outsideBackends: [Endpoint]?
        /// The Service has endpoints, though perhaps none for this rule. Packets that find none then
        /// vanish instead of being rejected.
        package var hasEndpoints = false
        /// Sticks a client to its endpoint until it has been silent for so long
        /// (`sessionAffinity: ClientIP`); nil if any will do.
        package var affinityTimeout: Duration?
        /// `namespace/name:port`, for comments and traces.
        package var comment: String

        package init(
            frontend: Endpoint, transport: Transport, backends: [Endpoint],
            affinityTimeout: Duration? = nil, comment: String = ""
        ) {
            (self.frontend, self.transport, self.backends) = (frontend, transport, backends)
            (self.affinityTimeout, self.comment) = (affinityTimeout, comment)
        }
    }

    enum Decision {
        case unchanged
        case to(Endpoint)
        case reject
        /// Nobody will ever answer.
        case drop
    }

    private struct FrontendKey: Hashable {
        var endpoint: Endpoint
        var transport: Transport
    }
    private struct AffinityKey: Hashable {
        var frontend: FrontendKey
        var client: IPv4Address
    }
    private struct State {
        var rules: [FrontendKey: ServiceRule] = [:]
        /// Ports that are open on every address of the host (NodePort), by number.
        var nodePorts: [FrontendKey: ServiceRule] = [:]
        var policies: [IPv4Address: PodPolicy] = [:]
        var affinities: [AffinityKey: (backend: Endpoint, lastUse: SimulatedInstant)] = [:]
    }
    private let simulation: Simulation
    private let state: Confined<State>
    private let random: RandomStream

    init(_ simulation: Simulation) {
        self.simulation = simulation
        state = Confined(simulation, State())
        random = simulation.random("packet rules")
    }

    /// Replaces all rules: what kube-proxy does on each sync.
    ///
    /// `nodePorts` have `.any` as the frontend's address.
    package func replaceAll(services: [ServiceRule], nodePorts: [ServiceRule]) {
        var rules: [FrontendKey: ServiceRule] = [:]
        for rule in services {
            rules[FrontendKey(endpoint: rule.frontend, transport: rule.transport)] = rule
        }
        var ports: [FrontendKey: ServiceRule] = [:]
        for rule in nodePorts {
            let endpoint = Endpoint(.any, rule.frontend.port)
            ports[FrontendKey(endpoint: endpoint, transport: rule.transport)] = rule
        }
        state.value.rules = rules
        state.value.nodePorts = ports
    }

    /// All rules in the order of their frontends, for `iptables-save` and labs.
    package var all: [ServiceRule] {
        (Array(state.value.rules.values) + Array(state.value.nodePorts.values)).sorted {
            ($0.frontend, $0.transport.rawValue) < ($1.frontend, $1.transport.rawValue)
        }
    }

    /// The ingress and egress rules of the host's pods, by address; other pods are unrestricted.
    package var policies: [IPv4Address: PodPolicy] {
        get { state.value.policies }
        set { state.value.policies = newValue }
    }

    /// What becomes of a packet to `target` as it leaves this host.
    func rewrite(
        _ target: Endpoint, _ transport: Transport, from source: NetworkNamespace
    ) -> Decision {
        let key = FrontendKey(endpoint: target, transport: transport)
        guard let rule = state.value.rules[key] else { return .unchanged }
        return choose(rule, key, source, rule.backends)
    }

    /// What becomes of a packet that has come to `port` of this host.
    ///
    /// Pods, wherever they are, and the host itself are not outside.
    func receive(
        _ port: Int, _ transport: Transport, from source: NetworkNamespace
    ) -> Decision {
        let key = FrontendKey(endpoint: Endpoint(.any, port), transport: transport)
        guard let rule = state.value.nodePorts[key] else { return .unchanged }
        let isOutside = source.host == nil && source.network.rules(of: source) !== self
        return choose(
            rule, key, source, isOutside ? rule.outsideBackends ?? rule.backends : rule.backends)
    }

    /// A random ready endpoint, as iptables' statistic module picks one.
    private func choose(
        _ rule: ServiceRule, _ key: FrontendKey, _ source: NetworkNamespace, _ backends: [Endpoint]
    ) -> Decision {
        guard !backends.isEmpty else { return rule.hasEndpoints ? .drop : .reject }
        guard let timeout = rule.affinityTimeout, let client = source.addresses.first else {
            return .to(backends[random.int(in: 0..<backends.count)])
        }
        let affinity = AffinityKey(frontend: key, client: client)
        let now = simulation.now
        if let known = state.value.affinities[affinity], backends.contains(known.backend),
            known.lastUse.duration(to: now) < timeout
        {
            state.value.affinities[affinity]?.lastUse = now
            return .to(known.backend)
        }
        let chosen = backends[random.int(in: 0..<backends.count)]
        state.value.affinities[affinity] = (chosen, now)
        return .to(chosen)
    }
}
