package import API
package import Client
package import Etcd
package import Kubectl
package import Machine
package import Settings
package import Simulation

/// The parts of the simulated cluster that kubeadm needs outside its own machine.
package protocol KubeadmCluster: Sendable {
    var simulation: Simulation { get }
    var layout: any ClusterLayout { get }
    /// The configuration of the first control-plane node in a cluster that is already set up at the start.
    var readyConfiguration: KubeadmConfiguration { get }
    /// Where kubeadm reports a setting that has no effect.
    var settingNotes: SettingNotes { get }

    /// Returns the release that `text` names, if the cluster has its images.
    func version(_ text: String) throws(KubeadmError) -> KubernetesVersion

    /// Reads the kubeconfig at `path`.
    func kubeconfig(at path: String, _ process: Process) throws(KubectlError) -> KubectlConfig

    /// Connects to the API server of `config`. The user agent names `version`, or else the cluster's version.
    func client(_ config: KubectlConfig, _ process: Process, version: String?)
        throws(KubectlError) -> KubeClient

    /// Returns an object from the API server's cache, without a request.
    func cachedObject(_ resource: APIResource, namespace: String, name: String) -> Value?

    /// Connects to etcd with certificates in DER; nil if no member answers.
    func etcdMember(
        at hostAndPort: String, chain: [[UInt8]], authorities: [[UInt8]], _ process: Process
    ) -> (any EtcdService)?

    /// Forgets the etcd member of a machine that kubeadm has reset.
    func forgetEtcdMember(on host: String)

    /// Writes a data directory of etcd that holds `snapshot`.
    func writeEtcdDirectory(_ snapshot: [UInt8], at path: String, in files: FileSystem)
        throws(FileError)
}
