package import PKI

/// A certificate that kubeadm keeps below `/etc/kubernetes`, in a pair of files or in a kubeconfig.
package struct KubeadmCertificate: Sendable {
    /// The path below `pki` without an extension, or the name of a kubeconfig.
    let file: String
    /// The `file` of the CA that signs this certificate.
    let authority: String
    let purpose: CertificateAuthority.Purpose
    /// The static pod that uses the certificate and is restarted during an upgrade; nil for a user's certificate.
    let component: String?
    /// The description that `kubeadm certs renew` prints after `certificate `.
    let title: String

    /// The name that kubeadm's commands use.
    var name: String { file.replacing("/", with: "-") }
    var isKubeconfig: Bool { file.hasSuffix(".conf") }

    private init(
        _ file: String, _ component: String?, _ title: String, by authority: String = "ca",
        for purpose: CertificateAuthority.Purpose = .client
    ) {
        self.file = file
        self.component = component
        self.title = title
        self.authority = authority
        self.purpose = purpose
    }

    private static let embedded = "embedded in the kubeconfig file for the"

    /// The `file` and the common name of each CA.
    static let authorities = [
        "ca": "kubernetes", "front-proxy-ca": "front-proxy-ca", "etcd/ca": "etcd-ca",
    ]

    /// kubeadm does not renew this certificate, because the kubelet rotates its own.
    static let kubelet = KubeadmCertificate("kubelet.conf", nil, "")

    /// The certificate in `all` with this `file`, or else the kubelet's certificate.
    package static func named(_ file: String) -> KubeadmCertificate {
        all.first { $0.file == file } ?? kubelet
    }

    /// Issues this certificate with a new key, for the node of `configuration`.
    package func issue(by issuer: CertificateAuthority, _ configuration: KubeadmConfiguration)
        throws(PKIError) -> Identity
    {
        let subject = subject(configuration)
        return try issuer.issue(
            commonName: subject.name, organizations: subject.groups, names: subject.dns,
            addresses: subject.addresses, for: purpose,
            lifetime: configuration.certificateLifetime ?? PKI.Defaults.leafLifetime)
    }

    /// The certificate's subject on the node of `configuration`.
    func subject(_ configuration: KubeadmConfiguration) -> (
        name: String, groups: [String], dns: [String], addresses: [String]
    ) {
        let node = configuration.name
        return switch file {
        case "apiserver":
            (
                "kube-apiserver", [], configuration.serverNames.dns,
                configuration.serverNames.addresses
            )
        case "etcd/server", "etcd/peer":
            (node, [], ["localhost", node].sorted(), ["\(configuration.address)", "127.0.0.1"])
        case "apiserver-kubelet-client": ("kube-" + name, ["kubeadm:cluster-admins"], [], [])
        case "front-proxy-client": (name, [], [], [])
        case "admin.conf": ("kubernetes-admin", ["kubeadm:cluster-admins"], [], [])
        case "super-admin.conf": ("kubernetes-super-admin", ["system:masters"], [], [])
        case "kubelet.conf": ("system:node:" + node, ["system:nodes"], [], [])
        default: (isKubeconfig ? "system:" + (component ?? "") : "kube-" + name, [], [], [])
        }
    }

    /// The certificates, sorted by name.
    static let all: [KubeadmCertificate] = [
        .init("admin.conf", nil, "\(embedded) admin to use and for kubeadm itself"),
        .init("apiserver", "kube-apiserver", "for serving the Kubernetes API", for: .server),
        .init(
            "apiserver-etcd-client", "kube-apiserver", "the apiserver uses to access etcd",
            by: "etcd/ca"),
        .init(
            "apiserver-kubelet-client", "kube-apiserver", "for the API server to connect to kubelet"
        ),
        .init(
            "controller-manager.conf", "kube-controller-manager",
            "\(embedded) controller manager to use"),
        .init(
            "etcd/healthcheck-client", "etcd", "for liveness probes to healthcheck etcd",
            by: "etcd/ca"),
        .init(
            "etcd/peer", "etcd", "for etcd nodes to communicate with each other", by: "etcd/ca",
            for: .serverAndClient),
        .init("etcd/server", "etcd", "for serving etcd", by: "etcd/ca", for: .serverAndClient),
        .init(
            "front-proxy-client", "kube-apiserver", "for the front proxy client",
            by: "front-proxy-ca"),
        .init("scheduler.conf", "kube-scheduler", "\(embedded) scheduler manager to use"),
        .init("super-admin.conf", nil, "\(embedded) super-admin"),
    ]
}
