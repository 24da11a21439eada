package import Encoding
package import Settings

/// The settings of kube-proxy.
package struct ProxyConfiguration: Sendable {
    /// How connections to a Service reach its endpoints.
    package enum Mode: String, Sendable { case iptables, ipvs, nftables, userspace }

    /// The error that kube-proxy logs when it cannot start.
    package struct Failure: Error, CustomStringConvertible { package let description: String }

    let mode: Mode
    let clusterCIDR: IPv4Block?
    let serviceCIDR: IPv4Block
    var syncPeriod = Defaults.syncPeriod
    var minSyncPeriod = Defaults.minSyncPeriod
    /// The address ranges in which node ports are open, or `primary`; empty for all addresses.
    var nodePortAddresses: [String] = []
    /// Whether the iptables mode opens node ports at the loopback address.
    var hasLocalhostNodePorts = true

    /// Whether `nodePortAddresses` admits `address` on a node whose first address is `primary`.
    func takesNodePorts(at address: IPv4Address, primary: IPv4Address) -> Bool {
        nodePortAddresses.isEmpty
            || nodePortAddresses.contains {
                $0 == "primary" ? address == primary : IPv4Block($0)?.contains(address) == true
            }
    }
}

extension ProxyConfiguration {
    /// Reads `settings`. `modes` are the modes that this version of kube-proxy supports.
    package init(_ settings: Settings, modes: [Mode], serviceCIDR: IPv4Block) throws(Failure) {
        let name = settings.text("mode") ?? ""
        guard let mode = name.isEmpty ? .iptables : Mode(rawValue: name), modes.contains(mode)
        else {
            throw Failure(
                description:
                    "failed validate: KubeProxyConfiguration.Mode.ProxyMode: Invalid value: "
                    + "\(GoText.quoted(name)): must be \(modes.map(\.rawValue).joined(separator: ", ")) "
                    + "or blank (blank means the best-available proxy [currently iptables])")
        }
        if let scheduler = settings.text("ipvs.scheduler"), mode == .ipvs, scheduler != "rr" {
            throw Failure(
                description: "ipvs.scheduler \(scheduler) is not supported by Kubarium; use rr")
        }
        self.init(
            mode: mode, clusterCIDR: settings.text("clusterCIDR").flatMap { IPv4Block($0) },
            serviceCIDR: serviceCIDR)
        nodePortAddresses = settings.list("nodePortAddresses") ?? []
        for (index, range) in nodePortAddresses.enumerated()
        where range != "primary" && !range.contains(":") && IPv4Block(range) == nil {
            throw Failure(
                description:
                    "failed validate: KubeProxyConfiguration.NodePortAddresses[\(index)]: "
                    + "Invalid value: \(GoText.quoted(range)): must be a valid CIDR")
        }
        hasLocalhostNodePorts = settings.bool("iptables.localhostNodePorts") ?? true
        let minSyncPeriods: [Mode: Duration?] = [
            .iptables: settings.duration("iptables.minSyncPeriod"),
            .ipvs: settings.duration("ipvs.minSyncPeriod"),
            .nftables: settings.duration("nftables.minSyncPeriod"),
        ]
        if case let period?? = minSyncPeriods[mode] { minSyncPeriod = max(period, .zero) }
        let periods = (
            settings.duration("iptables.syncPeriod"), settings.duration("ipvs.syncPeriod")
        )
        if let period = mode == .ipvs ? periods.1 : periods.0, period > .zero {
            syncPeriod = max(period, .seconds(1))
        }
    }
}
