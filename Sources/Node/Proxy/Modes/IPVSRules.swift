import Encoding
import PodNetwork

/// The ipvs mode: the node owns every Service address, and the kernel picks endpoints round-robin.
///
/// Masquerading uses a fixed number of iptables rules, which look up addresses in IP sets.
///
/// Upstream: kubernetes pkg/proxy/ipvs/proxier.go syncProxyRules.
/// Differs: mode ipvs has only the scheduler `rr`, and of upstream's ipsets only those that select
/// traffic to masquerade.
struct IPVSRules: Sendable {
    let ports: [ProxiedPort]
    let clusterCIDR: IPv4Block?

    /// The dummy interface that holds the Services' addresses.
    static let device = "kube-ipvs0"

    /// Replaces the host's virtual services. Existing ones keep their round-robin position and counters.
    func writeServices(on host: NetworkNamespace) {
        let rules = host.network.rules(of: host)
        let old = Dictionary(grouping: rules.virtualServices, by: \.frontend)
        rules.virtualServices = ports.flatMap { port in
            let nodePorts = port.nodePort.map { [Endpoint(host.addresses[0], $0)] } ?? []
            return ([port.clusterIP] + port.externalFrontends + nodePorts).map { frontend in
                var service =
                    old[frontend]?.first { $0.transport == port.transport }
                    ?? VirtualService(frontend, port.transport)
                service.servers =
                    frontend == port.clusterIP ? port.internalEndpoints : port.externalEndpoints
                service.persistence = port.affinitySeconds
                return service
            }
        }
        let addresses = ports.flatMap { [$0.clusterIP] + $0.externalFrontends }.map(\.address)
        host.addLink(Self.device, .dummy)
        host.setAddresses(Set(addresses).sorted(), of: Self.device)
    }

    /// Adds rules that drop packets to a load balancer's address unless they come from an allowed source range.
    func writeFirewall(to filter: inout RuleTable) {
        let chain = "KUBE-SOURCE-RANGES-FIREWALL"
        for port in ports {
            for frontend in port.restrictedFrontends {
                let matches = port.matches(frontend.address, comment: port.name)
                filter[chain] += port.sourceRanges.map { Rule([.source($0)] + matches, .return) }
                filter[chain].append(Rule(matches, .drop))
            }
        }
        guard filter.chains[chain] != nil else { return }
        filter["INPUT"].insert(Rule([], .jump(chain)), at: 0)
    }

    func writeMasquerading(to nat: inout RuleTable) {
        IPTablesRules.writeNATFrame(&nat)
        nat.sets = [
            .init("KUBE-CLUSTER-IP", .addressAndPort), .init("KUBE-EXTERNAL-IP", .addressAndPort),
            .init("KUBE-NODE-PORT", .port),
        ]
        for port in ports {
            nat.insert(port.clusterIP, port.transport, into: "KUBE-CLUSTER-IP")
            if port.isExternalLocal { continue }
            for frontend in port.externalFrontends {
                nat.insert(frontend, port.transport, into: "KUBE-EXTERNAL-IP")
            }
            if let number = port.nodePort {
                nat.insert(Endpoint(.any, number), port.transport, into: "KUBE-NODE-PORT")
            }
        }
        var masqueraded: [[Rule.Match]] = [
            [.member(.addressAndPort, set: "KUBE-EXTERNAL-IP")],
            [.localDestination, .member(.port, set: "KUBE-NODE-PORT")],
        ]
        if let clusterCIDR {
            masqueraded.insert(
                [.not(.source(clusterCIDR)), .member(.addressAndPort, set: "KUBE-CLUSTER-IP")],
                at: 0)
        }
        nat["KUBE-SERVICES"] = masqueraded.map { Rule($0, IPTablesRules.markForMasquerade) }
    }
}
