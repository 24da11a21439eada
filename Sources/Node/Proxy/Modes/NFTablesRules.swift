import Encoding
import PodNetwork

/// The table of the nftables mode. A single map lookup finds a Service, regardless of the number of Services.
///
/// Upstream: kubernetes pkg/proxy/nftables/proxier.go syncProxyRules.
struct NFTablesRules {
    private(set) var table = RuleTable()
    private let clusterCIDR: IPv4Block?

    static let tableName = "kube-proxy"
    private static let mark = Rule.Action.jump("mark-for-masquerade")

    /// Node ports are open only at `nodeIP`.
    init(
        _ ports: [ProxiedPort], nodeIP: IPv4Address, clusterCIDR: IPv4Block?, serviceCIDR: IPv4Block
    ) {
        self.clusterCIDR = clusterCIDR
        table.comment = "rules for kube-proxy"
        addSets()
        addBaseChains()
        addCommonChains(serviceCIDR)
        table.insert(Endpoint(nodeIP, 0), .tcp, into: "nodeport-ips")
        for port in ports {
            addFrontends(port)
            if !port.restrictedFrontends.isEmpty { addFirewall(port) }
            if port.usesAllEndpoints {
                balance(port.endpoints, "service", port, isInternal: !port.isInternalLocal)
            }
            if port.usesLocalEndpoints {
                balance(port.localEndpoints, "local", port, isInternal: port.isInternalLocal)
            }
            if port.isExternal, !port.endpoints.isEmpty { addExternalChain(port) }
        }
    }

    // MARK: - For each port

    private mutating func addFrontends(_ port: ProxiedPort) {
        let refusal: Rule.Action = port.endpoints.isEmpty ? .goto("reject-chain") : .drop
        table.insert(port.clusterIP, port.transport, into: "cluster-ips")
        if port.internalEndpoints.isEmpty {
            table.insert(
                port.clusterIP, port.transport, into: "no-endpoint-services", refusal,
                comment: port.name)
        } else {
            table.insert(
                port.clusterIP, port.transport, into: "service-ips",
                .goto(port.nftName(port.isInternalLocal ? "local" : "service")))
        }
        var frontends = port.externalFrontends.map { ($0, "service-ips", "no-endpoint-services") }
        if let number = port.nodePort {
            frontends.append((Endpoint(.any, number), "service-nodeports", "no-endpoint-nodeports"))
        }
        for (frontend, served, refused) in frontends {
            if !port.endpoints.isEmpty {
                table.insert(
                    frontend, port.transport, into: served, .goto(port.nftName("external")))
            }
            if port.externalEndpoints.isEmpty {
                table.insert(frontend, port.transport, into: refused, refusal, comment: port.name)
            }
        }
    }

    /// Adds rules that drop packets to the load balancer's addresses unless they come from an allowed source range.
    private mutating func addFirewall(_ port: ProxiedPort) {
        let chain = port.nftName("firewall")
        table[chain] = [Rule(port.sourceRanges.map { .not(.source($0)) }, .drop)]
        for frontend in port.restrictedFrontends {
            table.insert(
                frontend, port.transport, into: "firewall-ips", .goto(chain), comment: port.name)
        }
    }

    private mutating func balance(
        _ endpoints: [Endpoint], _ kind: String, _ port: ProxiedPort, isInternal: Bool
    ) {
        var rules: [Rule] = []
        if isInternal, let clusterCIDR {
            rules.append(
                Rule(
                    [.destination(port.clusterIP.address.block), .not(.source(clusterCIDR))],
                    Self.mark))
        }
        var chains: [String] = []
        for endpoint in endpoints.inRuleOrder {
            let chain = port.nftName("endpoint", endpoint)
            var translation = Rule([.transport(port.transport)], .dnat(endpoint))
            if let seconds = port.affinitySeconds {
                let list = port.nftName("affinity", endpoint)
                rules.append(Rule([.recent(list: list, seconds: seconds)], .goto(chain)))
                translation.matches.insert(.remember(list: list), at: 0)
            }
            table[chain] = [Rule([.source(endpoint.address.block)], Self.mark), translation]
            chains.append(chain)
        }
        table[port.nftName(kind)] = rules + [Rule([], .gotoRandom(chains))]
    }

    private mutating func addExternalChain(_ port: ProxiedPort) {
        let chain = port.nftName("external")
        let all = Rule.Action.goto(port.nftName("service"))
        guard port.isExternalLocal else {
            table[chain] = [Rule([], Self.mark), Rule([], all)]
            return
        }
        if let clusterCIDR {
            table[chain].append(
                Rule([.source(clusterCIDR), .comment("short-circuit pod traffic")], all))
        }
        table[chain].append(Rule([.localSource, .comment("masquerade local traffic")], Self.mark))
        table[chain].append(Rule([.localSource, .comment("short-circuit local traffic")], all))
        if port.usesLocalEndpoints { table[chain].append(Rule([], .goto(port.nftName("local")))) }
    }

    // MARK: - The same on every node

    private mutating func addSets() {
        func refusing(_ what: String) -> String {
            "vmap to drop or reject packets to \(what) with no endpoints"
        }
        table.sets = [
            .init("cluster-ips", .address, comment: "Active ClusterIPs"),
            .init("nodeport-ips", .address, comment: "IPs that accept NodePort traffic"),
            .init(
                "no-endpoint-services", .addressAndPort, isMap: true, comment: refusing("services")),
            .init(
                "no-endpoint-nodeports", .port, isMap: true, comment: refusing("service nodeports")),
            .init(
                "firewall-ips", .addressAndPort, isMap: true,
                comment: "destinations that are subject to LoadBalancerSourceRanges"),
            .init(
                "service-ips", .addressAndPort, isMap: true,
                comment: "ClusterIP, ExternalIP and LoadBalancer IP traffic"),
            .init("service-nodeports", .port, isMap: true, comment: "NodePort traffic"),
        ]
    }

    private mutating func addBaseChains() {
        let bases: [(name: String, hook: Hook, priority: Int, targets: [String])] = [
            ("filter-prerouting-pre-dnat", .prerouting, -110, ["firewall-check"]),
            ("filter-output-pre-dnat", .output, -110, ["firewall-check"]),
            ("filter-input", .input, 0, ["nodeport-endpoints-check", "service-endpoints-check"]),
            ("filter-forward", .forward, 0, ["service-endpoints-check", "cluster-ips-check"]),
            ("filter-output", .output, 0, ["service-endpoints-check", "cluster-ips-check"]),
            ("nat-prerouting", .prerouting, -100, ["services"]),
            ("nat-output", .output, -100, ["services"]),
            ("nat-postrouting", .postrouting, 100, ["masquerading"]),
        ]
        for (name, hook, priority, targets) in bases {
            table.attach(name, to: hook, priority: priority)
            table[name] = targets.map {
                Rule(name.hasPrefix("nat") ? [] : [.state(["NEW"])], .jump($0))
            }
        }
    }

    private mutating func addCommonChains(_ serviceCIDR: IPv4Block) {
        let toNode = Rule.Match.member(.address, set: "nodeport-ips")
        table["nodeport-endpoints-check"] = [
            Rule([toNode], .lookUp(.port, map: "no-endpoint-nodeports"))
        ]
        table["service-endpoints-check"] = [
            Rule([], .lookUp(.addressAndPort, map: "no-endpoint-services"))
        ]
        table["firewall-check"] = [Rule([], .lookUp(.addressAndPort, map: "firewall-ips"))]
        table["services"] = [
            Rule([], .lookUp(.addressAndPort, map: "service-ips")),
            Rule([toNode], .lookUp(.port, map: "service-nodeports")),
        ]
        table["masquerading"] = [
            Rule([.not(.mark(Defaults.masqueradeMark))], .return),
            Rule([], .toggleMark(Defaults.masqueradeMark)),
            Rule([], .masquerade(randomPort: true)),
        ]
        table["cluster-ips-check"] = [
            Rule(
                [
                    .member(.address, set: "cluster-ips"),
                    .comment("Reject traffic to invalid ports of ClusterIPs"),
                ], .reject),
            Rule(
                [.destination(serviceCIDR), .comment("Drop traffic to unallocated ClusterIPs")],
                .drop),
        ]
        table["mark-for-masquerade"] = [Rule([], .setMark(Defaults.masqueradeMark))]
        table.add(
            "reject-chain", comment: "helper for @no-endpoint-services / @no-endpoint-nodeports")
        table["reject-chain"] = [Rule([], .reject)]
    }
}

extension ProxiedPort {
    /// A chain name such as `service-SUSTUHLJ-default/web/tcp/http`.
    fileprivate func nftName(_ kind: String, _ endpoint: Endpoint? = nil) -> String {
        let path =
            "\(service)/\(transport.name)/\(portName)"
            + (endpoint.map { "__\($0.address)/\($0.port)" } ?? "")
        return "\(kind)-\(Self.hash(path, length: 8))-\(path)"
    }
}
