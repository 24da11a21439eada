import Encoding
import PodNetwork

/// Programs one node for a list of Service ports, in the configured mode.
///
/// Differs: each sync of kube-proxy rewrites all its rules and removes those of the other modes;
/// upstream mostly rewrites only what changed, so a rule deleted by hand can stay away for longer.
struct Proxier: Sendable {
    private let configuration: ProxyConfiguration
    private let host: NetworkNamespace
    private let userspace: UserspaceProxy

    init(_ configuration: ProxyConfiguration, host: NetworkNamespace) {
        (self.configuration, self.host, userspace) = (configuration, host, UserspaceProxy(host))
        if configuration.mode != .ipvs {
            host.network.rules(of: host).virtualServices = []
            host.removeLink(IPVSRules.device)
        }
    }

    /// In the modes iptables and nftables, `ports` is called only when a packet or a reader needs the rules.
    func sync(numbers: Set<Int>, ports: @escaping @Sendable () -> [ProxiedPort]) {
        let (pods, nodeIP) = (configuration.clusterCIDR, host.addresses[0])
        switch configuration.mode {
        case .iptables:
            replaceRules(for: numbers) { IPTablesRules(clusterCIDR: pods).write(ports(), to: &$0) }
        case .nftables:
            // These rules also reject the other ports of a cluster IP.
            replaceRules(for: nil) { [services = configuration.serviceCIDR] in
                $0.nftables[NFTablesRules.tableName] =
                    NFTablesRules(ports(), nodeIP: nodeIP, clusterCIDR: pods, serviceCIDR: services)
                    .table
            }
        case .ipvs:
            let rules = IPVSRules(ports: ports(), clusterCIDR: pods)
            rules.writeServices(on: host)
            replaceRules(for: numbers) { rules.writeMasquerading(to: &$0.nat) }
        case .userspace:
            let served = userspace.serve(ports())
            replaceRules(for: numbers) { UserspaceProxy.write(served, nodeIP: nodeIP, to: &$0.nat) }
        }
    }

    /// Closes the process's own sockets. The rules stay in the kernel.
    func stop() { userspace.serve([]) }

    private func replaceRules(
        for ports: Set<Int>?, _ write: @escaping @Sendable (inout RuleSet) -> Void
    ) {
        host.network.rules(of: host).sync(ports: ports) { tables in
            tables.nat.removeChains { $0.hasPrefix("KUBE-") }
            tables.filter.removeChains { $0.hasPrefix("KUBE-") }
            tables.nftables[NFTablesRules.tableName] = nil
            write(&tables)
        }
    }
}
