import Encoding
import Kubeadm
package import PKI
import PodNetwork
package import Simulation

/// The server and client certificates used on real sockets.
///
/// Pods, hosts and labs do not use these certificates. They use those of `ClusterPKI`.
package struct SocketPKI: Sendable {
    package let authority: SocketAuthority
    package let etcdAuthority: SocketAuthority
    package let apiServer: Identity
    /// A client identity in the group `system:masters`, for use in a kubeconfig.
    package let admin: Identity
    package let etcdServer: Identity
    package let etcdClient: Identity
    /// The DER CAs whose client certificates the API server accepts, including the cluster's own CAs.
    package let clientAuthorities: [[UInt8]]
    /// The DER CAs whose client certificates etcd accepts.
    package let etcdClientAuthorities: [[UInt8]]

    /// `clientsNow` is the time on the clients' clock, which may differ from the cluster's clock.
    package init(
        _ pki: ClusterPKI, _ topology: Topology, clientsNow: SimulatedInstant
    ) throws(PKIError) {
        authority = try SocketAuthority(beside: pki.authority, clientsNow: clientsNow)
        etcdAuthority = try SocketAuthority(beside: pki.etcdAuthority, clientsNow: clientsNow)
        let names = KubeadmConfiguration(topology).serverNames
        apiServer = try authority.issue(
            commonName: "kube-apiserver", names: names.dns, addresses: names.addresses, for: .server
        )
        admin = try authority.issue(
            commonName: "kubernetes-admin", organizations: ["system:masters"], for: .client)
        let master = topology.controlPlane
        etcdServer = try etcdAuthority.issue(
            commonName: master.name, names: ["localhost", master.name],
            addresses: [master.address.description, "127.0.0.1"], for: .serverAndClient)
        etcdClient = try etcdAuthority.issue(
            commonName: "kube-etcd-healthcheck-client", for: .client)
        clientAuthorities = [
            authority.certificate, pki.authority.certificate, pki.frontProxyAuthority.certificate,
        ]
        etcdClientAuthorities = [etcdAuthority.certificate, pki.etcdAuthority.certificate]
    }
}
