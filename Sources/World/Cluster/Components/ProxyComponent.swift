import API
import Client
import Machine
import PodNetwork
import Proxy
import Settings
import Simulation

/// The program `kube-proxy`.
///
/// Upstream: kubernetes cmd/kube-proxy/app/server.go.
struct ProxyComponent: Component {
    static let table = SettingTable.proxy
    /// The last version of kube-proxy that has the userspace mode.
    static let oldVersion = "v1.25.16"
    let start: ComponentStart

    init(_ start: ComponentStart) { self.start = start }

    func run() async throws {
        var start = start
        let cluster = start.cluster
        let process = start.process
        let host = start.process.network
        guard host.host == nil else { throw ClusterError("kube-proxy needs hostNetwork: true") }
        if let path = start.settings.text("--config") {
            // With a configuration file, the corresponding flags are ignored.
            start.settings.dropFlagsForFields()
            for name in try add(start.read(path, context: "failed complete: "), to: &start.settings)
            {
                let problem = "strict decoding error: unknown field \"\(name)\""
                let text = Klog.structured(
                    "Using lenient decoding as strict decoding failed", ["err": problem])
                await start.log(.info, "options.go:465", text)
            }
        }
        try await start.announceUnsimulated()
        let configuration = try ProxyConfiguration(
            start.settings,
            modes: [.iptables, .ipvs, start.version == Self.oldVersion ? .userspace : .nftables],
            serviceCIDR: cluster.topology.serviceNetwork)
        await KubeProxyProcess(
            configuration, client: SystemPrograms.inClusterClient(cluster, process, direct: true),
            host: host, nodeName: host.name
        ).run()
    }

    /// Adds the configuration in `text` to `settings`. Returns the fields that kube-proxy does not know.
    private func add(_ text: String, to settings: inout Settings) throws -> [String] {
        do { return try settings.add(file: Manifest.documents(text).first ?? [:]) } catch {
            let why = (error as? SettingError)?.text ?? "\(error)"
            throw ClusterError("failed complete: failed to decode: " + why)
        }
    }
}
