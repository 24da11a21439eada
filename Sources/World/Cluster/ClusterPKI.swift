import Encoding
package import PKI
import PodNetwork
package import Simulation

/// All keys and certificates of a cluster, as kubeadm lays them out under `/etc/kubernetes/pki`.
package struct ClusterPKI: Sendable {
    package let authority: CertificateAuthority
    package let etcdAuthority: CertificateAuthority
    package let frontProxyAuthority: CertificateAuthority
    package let serviceAccountKey: SignedTokenKey
    package let apiServer: Identity
    package let etcdServer: Identity
    package let etcdHealthcheck: Identity
    package let etcdPeer: Identity
    /// What Kubarium itself shows to etcd; it lasts as long as the authority.
    let etcdOwner: Identity
    package let apiServerEtcdClient: Identity
    package let apiServerKubeletClient: Identity
    /// What the API server shows to extension API servers.
    package let frontProxyClient: Identity
    /// The identities of components and people, by what they are: `admin`, `super-admin`,
    /// `kube-controller-manager`, `kubelet server5-node1`. `owner` is Kubarium's own, which no file holds.
    private let clients: [String: Identity]
    /// By the names of the machines; empty if etcd is a pod of the master.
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
        let master = topology.controlPlane
        apiServer = try authority.issue(
            commonName: "kube-apiserver", names: topology.apiServerNames,
            addresses: topology.apiServerAddresses, for: .server)
        etcdServer = try etcdAuthority.issue(
            commonName: master.name, names: ["localhost", master.name],
            addresses: [master.address.description, "127.0.0.1"], for: .serverAndClient)
        etcdHealthcheck = try etcdAuthority.issue(
            commonName: "kube-etcd-healthcheck-client", for: .client)
        apiServerEtcdClient = try etcdAuthority.issue(
            commonName: "kube-apiserver-etcd-client", for: .client)
        apiServerKubeletClient = try authority.issue(
            commonName: "kube-apiserver-kubelet-client",
            organizations: ["kubeadm:cluster-admins"], for: .client)
        var clients: [String: Identity] = [:]
        clients["admin"] = try authority.issue(
            commonName: "kubernetes-admin",
            organizations: [
                topology.has(.adminGroup) ? "kubeadm:cluster-admins" : "system:masters"
            ],
            for: .client)
        for name in ["kube-controller-manager", "kube-scheduler"] {
            clients[name] = try authority.issue(commonName: "system:\(name)", for: .client)
        }
        for node in topology.nodes {
            clients["kubelet \(node.name)"] = try authority.issue(
                commonName: "system:node:\(node.name)", organizations: ["system:nodes"],
                for: .client)
        }
        for (name, lifetime) in [
            ("super-admin", PKI.Defaults.leafLifetime), ("owner", PKI.Defaults.authorityLifetime),
        ] {
            clients[name] = try authority.issue(
                commonName: "kubernetes-super-admin", organizations: ["system:masters"],
                for: .client, lifetime: lifetime)
        }
        self.clients = clients
        var etcdMembers: [String: Identity] = [:]
        for host in topology.etcdHosts {
            etcdMembers[host.name] = try etcdAuthority.issue(
                commonName: host.name, names: ["localhost", host.name],
                addresses: [host.address.description, "127.0.0.1"], for: .serverAndClient)
        }
        self.etcdMembers = etcdMembers
        etcdPeer = try etcdAuthority.issue(
            commonName: master.name, names: ["localhost", master.name],
            addresses: [master.address.description, "127.0.0.1"], for: .serverAndClient)
        etcdOwner = try etcdAuthority.issue(
            commonName: "kube-etcd-healthcheck-client", for: .client,
            lifetime: PKI.Defaults.authorityLifetime)
        frontProxyClient = try frontProxyAuthority.issue(
            commonName: "front-proxy-client", for: .client)
    }

    /// What the member on the machine `host` shows to its clients and to the other members.
    package func etcdMember(_ host: String) -> Identity? { etcdMembers[host] }

    package func client(_ name: String) -> Identity? { clients[name] }
    package func kubelet(_ node: String) -> Identity? { clients["kubelet \(node)"] }
}

extension Topology {
    /// The DNS names under which the API server is reached.
    var apiServerNames: [String] {
        [
            "kubernetes", "kubernetes.default", "kubernetes.default.svc",
            "kubernetes.default.svc.\(clusterDomain)", "localhost", controlPlane.name,
        ]
    }

    /// The addresses under which it is reached, as dotted quads.
    var apiServerAddresses: [String] {
        [kubernetesService.description, controlPlane.address.description, "127.0.0.1"]
    }
}
