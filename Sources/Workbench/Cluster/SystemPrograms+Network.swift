import Userland
import CNI
import Client
import Machine
import PodNetwork
import Proxy
import Simulation

/// The programs that set up a node's network: kube-proxy and calico-node.
extension SystemPrograms {
    static func runProxy(_ cluster: Cluster, _ process: Process) async throws {
        try await runProxy(cluster, process, modes: [.iptables, .ipvs, .nftables])
    }

    /// kube-proxy 1.25, the last with mode userspace.
    static func runOldProxy(_ cluster: Cluster, _ process: Process) async throws {
        try await runProxy(cluster, process, modes: [.iptables, .ipvs, .userspace])
    }

    private static func runProxy(
        _ cluster: Cluster, _ process: Process, modes: [ProxyConfiguration.Mode]
    ) async throws {
        func failure(_ text: String) -> ClusterError {
            ClusterError(
                Klog.line(
                    .error, at: process.simulation.now, "run.go:72",
                    Klog.structured("command failed", ["err": text])))
        }
        let host = process.network
        guard host.host == nil else { throw failure("kube-proxy needs hostNetwork: true") }
        var file = "mode: \(process.flag("proxy-mode").last ?? "iptables")"
        if let path = process.flag("config").last {
            guard let text = process.files.text(path) else {
                throw failure("failed complete: open \(path): no such file or directory")
            }
            file = text
        }
        let configuration: ProxyConfiguration
        do {
            configuration = try ProxyConfiguration(
                Array(file.utf8), modes: modes, serviceCIDR: cluster.topology.serviceNetwork)
        } catch { throw failure(error.text) }
        await Klog.$output.withValue(
            process.log ?? Klog.Output(verbosity: 0, process.simulation, to: process.error)
        ) {
            await KubeProxyProcess(
                configuration, client: inClusterClient(cluster, process, direct: true), host: host,
                nodeName: host.name
            ).run()
        }
    }

    /// Writes the node's CNI configuration at each start, then enforces the network policies.
    static func runCalicoNode(_ cluster: Cluster, _ process: Process) async throws {
        guard let node = cluster.node(process.network.name) else { return }
        try node.files.put(CNINetwork.configurations + "/10-calico.conflist", calicoNetwork)
        await PolicyAgent(
            client: inClusterClient(cluster, process, direct: true), host: process.network,
            nodeName: process.network.name
        ).run()
    }

    private static let calicoNetwork = """
        {
          "name": "k8s-pod-network",
          "cniVersion": "1.0.0",
          "plugins": [
            {"type": "calico", "ipam": {"type": "calico-ipam"}},
            {"type": "portmap", "capabilities": {"portMappings": true}}
          ]
        }

        """
}
