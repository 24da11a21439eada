import Encoding
import PodNetwork

/// Writes one node's rules for a list of Service ports, using the configured mode.
///
/// Differs: each sync of kube-proxy rewrites all its rules and removes those of the other modes;
/// upstream mostly rewrites only the chains of the Service that has changed.
struct Proxier: Sendable {
    private let configuration: ProxyConfiguration
    private let host: NetworkNamespace
    private let userspace: UserspaceProxy

    init(_ configuration: ProxyConfiguration, host: NetworkNamespace) {
        self.configuration = configuration
        self.host = host
        userspace = UserspaceProxy(host)
        if configuration.mode != .ipvs {
            host.network.rules(of: host).virtualServices = []
            host.removeLink(IPVSRules.device)
        }
    }

    /// In the iptables and nftables modes, `ports` is called only when a packet or a command such as `iptables-save`
    /// needs the rules.
    func sync(numbers: Set<Int>, ports: @escaping @Sendable () -> [ProxiedPort]) {
        let pods = configuration.clusterCIDR
        let nodeIP = host.addresses[0]
        let nodePortIPs = (host.addresses + [.loopback]).filter {
            configuration.takesNodePorts(at: $0, primary: nodeIP)
        }
        // All modes except iptables open node ports only at the node's first address.
        let portsAtNodeIP: @Sendable () -> [ProxiedPort] = {
            nodePortIPs.contains(nodeIP) ? ports() : ports().map(\.withoutNodePort)
        }
        switch configuration.mode {
        case .iptables:
            let rules = IPTablesRules(
                clusterCIDR: pods,
                nodePortIPs: configuration.nodePortAddresses.isEmpty ? nil : nodePortIPs,
                hasLocalhostNodePorts: configuration.hasLocalhostNodePorts)
            replaceRules(for: numbers) { rules.write(ports(), to: &$0) }
        case .nftables:
            // Pass nil, because these rules also reject traffic to a cluster IP's other ports.
            replaceRules(for: nil) { [services = configuration.serviceCIDR] in
                $0.nftables[NFTablesRules.tableName] =
                    NFTablesRules(
                        portsAtNodeIP(), nodeIP: nodeIP, clusterCIDR: pods, serviceCIDR: services
                    )
                    .table
            }
        case .ipvs:
            let rules = IPVSRules(ports: portsAtNodeIP(), clusterCIDR: pods)
            rules.writeServices(on: host)
            replaceRules(for: numbers) {
                rules.writeMasquerading(to: &$0.nat)
                rules.writeFirewall(to: &$0.filter)
            }
        case .userspace:
            let served = userspace.serve(portsAtNodeIP())
            replaceRules(for: numbers) { UserspaceProxy.write(served, nodeIP: nodeIP, to: &$0.nat) }
        }
    }

    /// Closes the process's own sockets. The rules stay in the kernel.
    func stop() { userspace.serve([]) }

    private func replaceRules(
        for ports: Set<Int>?, _ write: @escaping @Sendable (inout RuleSet) -> Void
    ) {
        host.network.rules(of: host).sync(ports: ports) { tables in
            let old = tables
            tables.nat.removeChains { $0.hasPrefix("KUBE-") }
            tables.filter.removeChains { $0.hasPrefix("KUBE-") }
            tables.nftables[NFTablesRules.tableName] = nil
            write(&tables)
            tables.nat.keepOrderOfBaseChains(in: old.nat)
            tables.filter.keepOrderOfBaseChains(in: old.filter)
        }
    }

    /// Whether a periodic pass must rewrite unchanged rules. `age` is the time since they were written.
    ///
    /// Upstream: kubernetes pkg/util/iptables/iptables.go Monitor.
    func isDue(after age: Duration) -> Bool {
        if [.ipvs, .userspace].contains(configuration.mode) { return true }
        let rules = host.network.rules(of: host)
        guard rules.hasOtherWriters else { return false }
        return age >= Defaults.fullSyncPeriod
            || configuration.mode == .iptables
                && rules.tables.nat.chains["KUBE-PROXY-CANARY"] == nil
    }
}

extension RuleTable {
    /// Keeps the rule order that each base chain has in `old`, and inserts missing jumps at the top.
    fileprivate mutating func keepOrderOfBaseChains(in old: RuleTable) {
        func target(_ rule: Rule) -> String? {
            if case .jump(let chain) = rule.action, chain.hasPrefix("KUBE-") { chain } else { nil }
        }
        for base in bases {
            let kept = old[base.chain].filter { target($0).map { chains[$0] != nil } ?? true }
            let present = Set(kept.compactMap(target))
            let missing = self[base.chain].filter {
                target($0).map { !present.contains($0) } ?? false
            }
            self[base.chain] = missing + kept
        }
    }
}
