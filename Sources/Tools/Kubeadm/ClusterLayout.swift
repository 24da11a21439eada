/// The settings from Kubarium's command line and profile that affect what kubeadm writes.
package protocol ClusterLayout: Sendable {
    /// Whether the machines start without a cluster.
    var isBare: Bool { get }
    /// Whether control-plane nodes can join and leave, each with a member of etcd.
    var isStacked: Bool { get }
    /// False for a control plane without nodes and without a scheduler.
    var hasNodes: Bool { get }
    /// Whether the cluster needs higher limits than kubeadm's defaults.
    var isLarge: Bool { get }
    /// Whether etcd runs on machines of its own, and not in a static pod.
    var hasExternalEtcd: Bool { get }
    var etcdURLs: [String] { get }
    var etcdQuotaBytes: Int64? { get }
    var authorizationModes: [String] { get }
    var enableAdmissionPlugins: [String] { get }
    var disableAdmissionPlugins: [String] { get }
    /// The content of the API server's `--token-auth-file`; nil for none.
    var tokenFile: String? { get }

    /// Returns the CPU request for a system pod, given kubeadm's default request of `millicores`.
    func systemRequest(_ millicores: Int) -> String
}
