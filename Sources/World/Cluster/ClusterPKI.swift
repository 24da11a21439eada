import Encoding
import Kubeadm
package import PKI
import PodNetwork
package import Simulation

/// The authorities, the service account key and the identities with which a cluster starts.
package struct ClusterPKI: Sendable {
    private struct Place: Hashable {
        let file: String
        let node: String
    }

    package let authority: CertificateAuthority
    package let etcdAuthority: CertificateAuthority
    package let frontProxyAuthority: CertificateAuthority
    package let serviceAccountKey: SignedTokenKey
    /// The CA that signs Kubarium's own identities. If kubeadm can replace `authority`
    /// (`Topology.isStacked`), this is a separate CA that every API server trusts.
    let ownAuthority: CertificateAuthority
    /// Kubarium's own client certificate for etcd. It expires together with its CA.
    let etcdOwner: Identity
    private let owner: Identity
    /// The certificates for all kubelets and for the first control-plane node.
    private let ready: [Place: Identity]
    private let firstNode: String
    /// The etcd members' identities, by machine name. Empty if etcd runs in pods.
    private let etcdMembers: [String: Identity]

    /// `birth` is the simulation of the cluster's first run. The CAs and the service account key are derived from
    /// `secret`, or from `birth` if `secret` is nil. All other certificates are issued at the current time.
    package init(
        topology: Topology, simulation: Simulation, birth: Simulation, secret: ClusterSecret?
    ) throws(PKIError) {
        func makeAuthority(_ name: String) throws(PKIError) -> CertificateAuthority {
            try CertificateAuthority(
                commonName: name, simulation: simulation, birth: birth, secret: secret)
        }
        let authority = try makeAuthority("kubernetes")
        let etcdAuthority = try makeAuthority("etcd-ca")
        self.authority = authority
        self.etcdAuthority = etcdAuthority
        frontProxyAuthority = try makeAuthority("front-proxy-ca")
        serviceAccountKey = try SignedTokenKey(simulation: birth, secret: secret)
        ownAuthority = topology.isStacked ? try makeAuthority("kubarium") : authority
        // A CA takes its keys from a random stream, so changing this order changes a seed's keys.
        let first = KubeadmConfiguration(topology)
        var ready: [Place: Identity] = [:]
        func issue(
            _ files: [String], by issuer: CertificateAuthority, on node: KubeadmConfiguration
        )
            throws(PKIError)
        {
            for file in files {
                ready[Place(file: file, node: node.name)] = try KubeadmCertificate.named(file)
                    .issue(by: issuer, node)
            }
        }
        try issue(
            [
                "apiserver", "apiserver-kubelet-client", "admin.conf", "controller-manager.conf",
                "scheduler.conf",
            ], by: authority, on: first)
        for node in topology.nodes {
            try issue(["kubelet.conf"], by: authority, on: first.on(node))
        }
        try issue(["super-admin.conf"], by: authority, on: first)
        owner = try ownAuthority.issue(
            commonName: "kubernetes-super-admin", organizations: ["system:masters"], for: .client,
            lifetime: PKI.Defaults.authorityLifetime)
        try issue(
            ["etcd/server", "etcd/healthcheck-client", "apiserver-etcd-client"], by: etcdAuthority,
            on: first)
        var etcdMembers: [String: Identity] = [:]
        for host in topology.etcdHosts {
            etcdMembers[host.name] = try etcdAuthority.issue(
                commonName: host.name, names: ["localhost", host.name],
                addresses: [host.address.description, "127.0.0.1"], for: .serverAndClient)
        }
        try issue(["etcd/peer"], by: etcdAuthority, on: first)
        etcdOwner = try etcdAuthority.issue(
            commonName: "kube-etcd-healthcheck-client", for: .client,
            lifetime: PKI.Defaults.authorityLifetime)
        self.ready = ready
        self.etcdMembers = etcdMembers
        firstNode = first.name
    }

    /// The identity for one of kubeadm's files on `node`; nil if `NodeSetup` has to issue it.
    package func identity(_ file: String, on node: String) -> Identity? {
        ready[Place(file: file, node: node)]
    }

    /// The certificate that the etcd member on `host` presents to clients and to other members.
    package func etcdMember(_ host: String) -> Identity? { etcdMembers[host] }

    /// Returns a client identity. `name` is a kubeconfig's name, such as `admin`, or `owner` for Kubarium itself.
    package func client(_ name: String) -> Identity? {
        name == "owner" ? owner : identity(name + ".conf", on: firstNode)
    }

    package func kubelet(_ node: String) -> Identity? { identity("kubelet.conf", on: node) }

    package var apiServer: Identity? { identity("apiserver", on: firstNode) }
}
