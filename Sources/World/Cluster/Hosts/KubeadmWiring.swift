import API
import Client
package import Encoding
import Etcd
import Kubeadm
import Kubectl
import Machine
import Settings
import Simulation

/// Gives kubeadm its access to the cluster.
struct KubeadmWiring: KubeadmCluster {
    let cluster: Cluster

    var simulation: Simulation { cluster.simulation }
    var layout: any ClusterLayout { cluster.topology }
    var readyConfiguration: KubeadmConfiguration { KubeadmConfiguration(cluster.topology) }
    var settingNotes: SettingNotes { cluster.settingNotes }

    func version(_ text: String) throws(KubeadmError) -> KubernetesVersion {
        do { return try cluster.topology.version(text) } catch {
            throw KubeadmError(error.description)
        }
    }

    func kubeconfig(at path: String, _ process: Process) throws(KubectlError) -> KubectlConfig {
        try KubectlProgram.config(at: path, cluster, process)
    }

    func client(_ config: KubectlConfig, _ process: Process, version: String?)
        throws(KubectlError) -> KubeClient
    {
        try KubectlProgram.client(config, cluster, process, version: version)
    }

    func cachedObject(_ resource: APIResource, namespace: String, name: String) -> Value? {
        cluster.cachedObject(resource, namespace: namespace, name: name)
    }

    func etcdMember(
        at hostAndPort: String, chain: [[UInt8]], authorities: [[UInt8]], _ process: Process
    ) -> (any EtcdService)? {
        let dialer = EtcdDialer(
            cluster: cluster, process: process, chain: chain, authorities: authorities)
        return try? dialer.dial(hostAndPort, usesTLS: true).port.service
    }

    func forgetEtcdMember(on host: String) { cluster.etcdGroup?.vacate(host) }

    func writeEtcdDirectory(_ snapshot: [UInt8], at path: String, in files: FileSystem)
        throws(FileError)
    {
        try EtcdDirectory(files: files, path: path).write(snapshot)
    }
}

extension ClusterNode: KubeadmHost {
    package var name: String { plan.name }
    package var address: IPv4Address { plan.address }
    package var isPlannedForControlPlane: Bool { plan.isControlPlane }
}

extension Topology: ClusterLayout {
    package var hasExternalEtcd: Bool { !etcdHosts.isEmpty }
}

extension ClusterPKI: ReadyKeys {}

extension KubeadmConfiguration {
    /// Creates the configuration that was used to set up a preinstalled cluster's first control-plane node.
    init(_ topology: Topology) {
        var cluster = Document.cluster.defaults
        cluster["kubernetesVersion"] = .string(topology.kubernetesVersion)
        cluster["controlPlaneEndpoint"] = topology.controlPlaneEndpoint.map(Value.string)
        cluster["networking"] = [
            "dnsDomain": .string(topology.clusterDomain),
            "podSubnet": .string("\(topology.podNetwork)"),
            "serviceSubnet": .string("\(topology.serviceNetwork)"),
        ]
        self.init(
            readyNode: topology.controlPlane.name, address: topology.controlPlane.address,
            cluster: cluster, isStacked: topology.isStacked)
        port = topology.apiPort
        if topology.profile?.taintsControlPlane == false { taints = [] }
    }

    /// Returns this configuration, adapted to `node`.
    func on(_ node: Topology.Node) -> KubeadmConfiguration {
        var other = self
        other.name = node.name
        other.address = node.address
        return other
    }
}
