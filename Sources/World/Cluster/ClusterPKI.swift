import Encoding
package import PKI
import PodNetwork
package import Simulation

/// The authorities and the service account key with which a cluster starts, and the identities that no machine
/// has in a file. `NodeSetup` issues the others.
package struct ClusterPKI: Sendable {
    package let authority: CertificateAuthority
    package let etcdAuthority: CertificateAuthority
    package let frontProxyAuthority: CertificateAuthority
    package let serviceAccountKey: SignedTokenKey
    /// Signs Kubarium's own identities. Where kubeadm can make a new `authority` (`Topology.isStacked`), this is
    /// another one, which every API server trusts.
    let ownAuthority: CertificateAuthority
    /// What Kubarium itself shows to etcd; it lasts as long as the authority.
    let etcdOwner: Identity
    /// By `admin`, `super-admin` and `owner`, which is Kubarium's own.
    private let clients: [String: Identity]
    /// By the names of the machines; empty if etcd runs in pods.
    private let etcdMembers: [String: Identity]

    /// `birth` is the simulation of the cluster's first run: the CAs and the service account key
    /// come from it. All other certificates are issued at the current time.
    package init(
        topology: Topology, simulation: Simulation, birth: Simulation
    ) throws(PKIError) {
        func makeAuthority(_ name: String) throws(PKIError) -> CertificateAuthority {
            try CertificateAuthority(commonName: name, simulation: simulation, birth: birth)
        }
        let authority = try makeAuthority("kubernetes")
        let etcdAuthority = try makeAuthority("etcd-ca")
        (self.authority, self.etcdAuthority) = (authority, etcdAuthority)
        frontProxyAuthority = try makeAuthority("front-proxy-ca")
        serviceAccountKey = try SignedTokenKey(simulation: birth)
        ownAuthority = topology.isStacked ? try makeAuthority("kubarium") : authority
        let (name, masters) = ("kubernetes-super-admin", ["system:masters"])
        clients = [
            "admin": try authority.issue(
                commonName: "kubernetes-admin", organizations: [topology.adminGroup], for: .client),
            "super-admin": try authority.issue(
                commonName: name, organizations: masters, for: .client),
            "owner": try ownAuthority.issue(
                commonName: name, organizations: masters, for: .client,
                lifetime: PKI.Defaults.authorityLifetime),
        ]
        var etcdMembers: [String: Identity] = [:]
        for host in topology.etcdHosts {
            etcdMembers[host.name] = try etcdAuthority.issue(
                commonName: host.name, names: ["localhost", host.name],
                addresses: [host.address.description, "127.0.0.1"], for: .serverAndClient)
        }
        self.etcdMembers = etcdMembers
        etcdOwner = try etcdAuthority.issue(
            commonName: "kube-etcd-healthcheck-client", for: .client,
            lifetime: PKI.Defaults.authorityLifetime)
    }

    /// What the member on the machine `host` shows to its clients and to the other members.
    package func etcdMember(_ host: String) -> Identity? { etcdMembers[host] }

    package func client(_ name: String) -> Identity? { clients[name] }

    /// A new certificate for the kubelet of `node`.
    package func kubelet(_ node: String) throws(PKIError) -> Identity {
        try authority.issue(
            commonName: "system:node:\(node)", organizations: ["system:nodes"], for: .client)
    }

    /// A new certificate for a listener in front of the API server of `topology`.
    package func apiServer(of topology: Topology) throws(PKIError) -> Identity {
        let names = KubeadmConfiguration(topology).serverNames
        return try authority.issue(
            commonName: "kube-apiserver", names: names.dns, addresses: names.addresses, for: .server
        )
    }
}

extension Topology {
    /// The group of the user in `admin.conf`.
    var adminGroup: String { has(.adminGroup) ? "kubeadm:cluster-admins" : "system:masters" }
}
