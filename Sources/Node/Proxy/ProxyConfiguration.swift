import API
package import Encoding
import Simulation

/// What kube-proxy reads from its `KubeProxyConfiguration`.
///
/// Differs: kube-proxy reads only `mode`, `clusterCIDR`, `ipvs.scheduler` and the mode's `syncPeriod`.
package struct ProxyConfiguration: Sendable {
    /// How connections to a Service reach its endpoints.
    package enum Mode: String, Sendable { case iptables, ipvs, nftables, userspace }

    /// Why kube-proxy does not start, as it logs it.
    package struct Failure: Error { package let text: String }

    let mode: Mode
    let clusterCIDR: IPv4Block?
    let serviceCIDR: IPv4Block
    let syncPeriod: Duration

    /// Reads the file `bytes` for a release of kube-proxy that has `modes`.
    package init(_ bytes: [UInt8], modes: [Mode], serviceCIDR: IPv4Block) throws(Failure) {
        let file: Value?
        do { file = try Manifest.documents(bytes).first } catch {
            throw Failure(text: "failed complete: failed to decode: \(error)")
        }
        let name = file["mode"].string ?? ""
        guard let mode = name.isEmpty ? .iptables : Mode(rawValue: name), modes.contains(mode)
        else {
            throw Failure(
                text: "failed validate: KubeProxyConfiguration.Mode.ProxyMode: Invalid value: "
                    + "\(GoText.quoted(name)): must be \(modes.map(\.rawValue).joined(separator: ", ")) "
                    + "or blank (blank means the best-available proxy [currently iptables])")
        }
        if mode == .ipvs, let scheduler = file["ipvs"]["scheduler"].string,
            !["", "rr"].contains(scheduler)
        {
            throw Failure(text: "ipvs.scheduler \(scheduler) is not supported by Kubarium; use rr")
        }
        (self.mode, self.serviceCIDR) = (mode, serviceCIDR)
        clusterCIDR = file["clusterCIDR"].string.flatMap { IPv4Block($0) }
        let period = file[mode.rawValue]["syncPeriod"].string.flatMap(GoDuration.parse) ?? .zero
        syncPeriod = period > .zero ? max(period, .seconds(1)) : Defaults.syncPeriod
    }
}
