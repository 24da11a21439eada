import Encoding
import PodNetwork

/// The rules of the iptables mode: a chain for each Service port and one for each of its endpoints.
///
/// ```
///   KUBE-SERVICES ── cluster IP ──────────────▶ KUBE-SVC-… ──1/3──▶ KUBE-SEP-… DNAT
///         └─▶ KUBE-NODEPORTS ─▶ KUBE-EXT-… ──────┘          ├─1/2──▶ KUBE-SEP-… DNAT
///                                                           └─rest─▶ KUBE-SEP-… DNAT
/// ```
/// Upstream: kubernetes pkg/proxy/iptables/proxier.go syncProxyRules.
struct IPTablesRules {
    /// The pod network. Traffic from other sources is masqueraded, so that replies return through this node.
    let clusterCIDR: IPv4Block?
    /// The addresses at which node ports are open; nil for all addresses of the node.
    var nodePortIPs: [IPv4Address]?
    var hasLocalhostNodePorts = true

    static let markForMasquerade = Rule.Action.jump("KUBE-MARK-MASQ")
    private static let loopback = IPv4Block(.loopback, prefixLength: 8)

    func write(_ ports: [ProxiedPort], to tables: inout RuleSet) {
        Self.writeNATFrame(&tables.nat)
        Self.writeFilterFrame(&tables.filter)
        tables.nat.add("KUBE-NODEPORTS")
        for port in ports {
            Self.writeRefusals(port, &tables.filter)
            if port.endpoints.isEmpty { continue }
            writeInternal(port, &tables.nat)
            if port.isExternal { writeExternal(port, &tables.nat) }
            if !port.restrictedFrontends.isEmpty { Self.writeFirewall(port, &tables) }
            if port.usesAllEndpoints {
                Self.balance(port.endpoints, in: port.chain("SVC"), port, &tables.nat)
            }
            if port.usesLocalEndpoints {
                Self.balance(port.localEndpoints, in: port.chain("SVL"), port, &tables.nat)
            }
        }
        tables.nat["KUBE-SERVICES"] += nodePortMatches.map { Rule($0, .jump("KUBE-NODEPORTS")) }
    }

    private var nodePortMatches: [[Rule.Match]] {
        let note = Rule.Match.comment(
            "kubernetes service nodeports; NOTE: this must be the last rule in this chain")
        if let nodePortIPs {
            let addresses = nodePortIPs.filter { hasLocalhostNodePorts || !$0.isLoopback }
            return addresses.map { [.destination($0.block), note] }
        }
        if hasLocalhostNodePorts { return [[note, .localDestination]] }
        return [[.not(.destination(Self.loopback)), note, .localDestination]]
    }

    // MARK: - For each port

    private func writeInternal(_ port: ProxiedPort, _ nat: inout RuleTable) {
        guard !port.internalEndpoints.isEmpty else { return }
        let chain = port.chain(port.isInternalLocal ? "SVL" : "SVC")
        let matches = port.matches(port.clusterIP.address, comment: "\(port.name) cluster IP")
        nat["KUBE-SERVICES"].append(Rule(matches, .jump(chain)))
        if let clusterCIDR {
            nat[chain].append(Rule([.not(.source(clusterCIDR))] + matches, Self.markForMasquerade))
        }
    }

    private func writeExternal(_ port: ProxiedPort, _ nat: inout RuleTable) {
        let chain = port.chain("EXT")
        let all = Rule.Action.jump(port.chain("SVC"))
        let balancerChain = port.sourceRanges.isEmpty ? chain : port.chain("FW")
        nat["KUBE-SERVICES"] += port.externalIPs.map {
            Rule(port.matches($0, comment: "\(port.name) external IP"), .jump(chain))
        }
        nat["KUBE-SERVICES"] += port.loadBalancerIPs.map {
            Rule(port.matches($0, comment: "\(port.name) loadbalancer IP"), .jump(balancerChain))
        }
        if let number = port.nodePort {
            let matches = port.matches(port: number, comment: port.name)
            let counted =
                [.destination(Self.loopback)] + matches + [
                    .accounting("localhost_nps_accepted_pkts")
                ]
            nat["KUBE-NODEPORTS"] += [Rule(counted, .jump(chain)), Rule(matches, .jump(chain))]
        }
        func comment(_ what: String) -> Rule.Match {
            .comment("\(what) traffic for \(port.name) external destinations")
        }
        guard port.isExternalLocal else {
            nat[chain] = [Rule([comment("masquerade")], Self.markForMasquerade), Rule([], all)]
            return
        }
        if let clusterCIDR { nat[chain].append(Rule([.source(clusterCIDR), comment("pod")], all)) }
        nat[chain].append(
            Rule([comment("masquerade LOCAL"), .localSource], Self.markForMasquerade))
        nat[chain].append(Rule([comment("route LOCAL"), .localSource], all))
        if port.usesLocalEndpoints { nat[chain].append(Rule([], .jump(port.chain("SVL")))) }
    }

    /// Translates only packets from the allowed source ranges. Other packets keep the load balancer's address as their
    /// destination, so the `filter` table drops them.
    private static func writeFirewall(_ port: ProxiedPort, _ tables: inout RuleSet) {
        let chain = port.chain("FW")
        tables.nat[chain] = port.sourceRanges.map {
            Rule([.source($0), .comment("\(port.name) loadbalancer IP")], .jump(port.chain("EXT")))
        }
        let comment = "\(port.name) traffic not accepted by \(chain)"
        tables.filter["KUBE-PROXY-FIREWALL"] += port.loadBalancerIPs.map {
            Rule(port.matches($0, comment: comment), .drop)
        }
    }

    /// Balances traffic over n endpoints: the first gets 1/n of the connections, the second 1/(n-1) of the rest, etc.
    private static func balance(
        _ endpoints: [Endpoint], in chain: String, _ port: ProxiedPort, _ nat: inout RuleTable
    ) {
        var choices: [Rule] = []
        for (index, endpoint) in endpoints.inRuleOrder.enumerated() {
            let own = port.chain("SEP", endpoint.description)
            let comment = Rule.Match.comment("\(port.name) -> \(endpoint)")
            var translation: [Rule.Match] = [.transport(port.transport), .comment(port.name)]
            if let seconds = port.affinitySeconds {
                nat[chain].append(
                    Rule([comment, .recent(list: own, seconds: seconds)], .jump(own)))
                translation.append(.remember(list: own))
            }
            let left = endpoints.count - index
            choices.append(Rule(left > 1 ? [comment, .one(in: left)] : [comment], .jump(own)))
            nat[own] = [
                // Masquerade traffic that a pod sends to itself through its Service, so that the source address differs
                // from the destination.
                Rule([.source(endpoint.address.block), .comment(port.name)], markForMasquerade),
                Rule(translation + [.port(port.transport, nil)], .dnat(endpoint)),
            ]
        }
        nat[chain] += choices
    }

    /// Adds rules for a Service that lacks endpoints. If it has no endpoints at all, connections are rejected. If it
    /// needs a local endpoint and has none, connections are dropped.
    private static func writeRefusals(_ port: ProxiedPort, _ filter: inout RuleTable) {
        if let number = port.healthCheckNodePort {
            filter["KUBE-NODEPORTS"].append(
                Rule(
                    port.matches(port: number, comment: "\(port.name) health check node port"),
                    .accept))
        }
        let action: Rule.Action = port.endpoints.isEmpty ? .reject : .drop
        let comment = "\(port.name) has no \(port.endpoints.isEmpty ? "" : "local ")endpoints"
        if port.internalEndpoints.isEmpty {
            filter["KUBE-SERVICES"].append(
                Rule(port.matches(port.clusterIP.address, comment: comment), action))
        }
        guard port.externalEndpoints.isEmpty else { return }
        var refused = port.externalFrontends.map { port.matches($0.address, comment: comment) }
        if let number = port.nodePort {
            refused.append([
                .transport(port.transport), .comment(comment), .localDestination,
                .port(port.transport, number),
            ])
        }
        filter["KUBE-EXTERNAL-SERVICES"] += refused.map { Rule($0, action) }
    }

    // MARK: - The same on every node

    /// Writes the masquerade rules and the jumps from the built-in chains. The ipvs mode also uses these rules.
    static func writeNATFrame(_ nat: inout RuleTable) {
        for chain in ["KUBE-SERVICES", "KUBE-PROXY-CANARY"] { nat.add(chain) }
        for chain in ["PREROUTING", "OUTPUT"] {
            nat[chain].insert(
                Rule([.comment("kubernetes service portals")], .jump("KUBE-SERVICES")), at: 0)
        }
        nat["POSTROUTING"].insert(
            Rule([.comment("kubernetes postrouting rules")], .jump("KUBE-POSTROUTING")), at: 0)
        nat["KUBE-MARK-MASQ"] = [Rule([], .setMark(Defaults.masqueradeMark))]
        nat["KUBE-POSTROUTING"] = [
            Rule([.not(.mark(Defaults.masqueradeMark))], .return),
            Rule([], .toggleMark(Defaults.masqueradeMark)),
            Rule(
                [.comment("kubernetes service traffic requiring SNAT")],
                .masquerade(randomPort: true)),
        ]
    }

    private static func writeFilterFrame(_ filter: inout RuleTable) {
        func jump(_ chain: String, _ comment: String, onlyNew: Bool = true) -> Rule {
            filter.add(chain)
            return Rule(
                (onlyNew ? [.state(["NEW"])] : []) + [.comment("kubernetes " + comment)],
                .jump(chain))
        }
        let balancers = jump("KUBE-PROXY-FIREWALL", "load balancer firewall")
        let services = jump("KUBE-SERVICES", "service portals")
        let external = jump("KUBE-EXTERNAL-SERVICES", "externally-visible service portals")
        let health = jump("KUBE-NODEPORTS", "health check service ports", onlyNew: false)
        let forward = jump("KUBE-FORWARD", "forwarding rules", onlyNew: false)
        let firewall = Rule([], .jump("KUBE-FIREWALL"))
        filter.add("KUBE-PROXY-CANARY")
        filter["INPUT"].insert(contentsOf: [balancers, health, external, firewall], at: 0)
        filter["FORWARD"].insert(contentsOf: [balancers, forward, services, external], at: 0)
        filter["OUTPUT"].insert(contentsOf: [balancers, services, firewall], at: 0)
        filter["KUBE-FIREWALL"] = [
            Rule(
                [
                    .not(.source(loopback)), .destination(loopback),
                    .comment("block incoming localnet connections"),
                    .not(.state(["RELATED", "ESTABLISHED", "DNAT"])),
                ], .drop)
        ]
        filter["KUBE-FORWARD"] = [
            Rule([.state(["INVALID"]), .accounting("ct_state_invalid_dropped_pkts")], .drop),
            Rule(
                [.comment("kubernetes forwarding rules"), .mark(Defaults.masqueradeMark)], .accept),
            Rule(
                [
                    .comment("kubernetes forwarding conntrack rule"),
                    .state(["RELATED", "ESTABLISHED"]),
                ], .accept),
        ]
    }
}

extension ProxiedPort {
    /// A chain name such as `KUBE-SVC-CDGGSHYLG3RE2FKL`.
    fileprivate func chain(_ kind: String, _ endpoint: String = "") -> String {
        "KUBE-\(kind)-" + Self.hash(name + transport.name + endpoint, length: 16)
    }

    /// The iptables matches for packets to the Service's port at `address`.
    func matches(_ address: IPv4Address, comment: String) -> [Rule.Match] {
        [.destination(address.block)] + matches(port: clusterIP.port, comment: comment)
    }

    /// The iptables matches for packets to `port` at any address.
    func matches(port: Int, comment: String) -> [Rule.Match] {
        [.transport(transport), .comment(comment), .port(transport, port)]
    }
}
