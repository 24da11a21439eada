import AddOnSupport
import Encoding
import Machine
import PKI

/// The files that make a host's kubelet run: its packages' units, and what kubeadm writes.
enum KubeletFiles {
    static let configuration = "/var/lib/kubelet/config.yaml"
    static let flags = "/var/lib/kubelet/kubeadm-flags.env"
    static let kubeconfig = "/etc/kubernetes/kubelet.conf"
    static let bootstrapKubeconfig = "/etc/kubernetes/bootstrap-kubelet.conf"
    static let certificate = "/var/lib/kubelet/pki/kubelet-client-current.pem"
    static let authority = "/etc/kubernetes/pki/ca.crt"
    private static let units = "/usr/lib/systemd/system"

    /// Writes the units of containerd and the kubelet; only containerd is enabled.
    static func installUnits(in files: FileSystem, isStandalone: Bool) throws(FileError) {
        for (name, description, pause) in [
            ("containerd", "containerd container runtime", 5),
            ("kubelet", "kubelet: The Kubernetes Node Agent", 10),
        ] {
            let text = """
                [Unit]
                Description=\(description)

                [Service]
                ExecStart=/usr/bin/\(name)
                Restart=always
                RestartSec=\(pause)

                [Install]
                WantedBy=multi-user.target

                """
            try files.put("\(units)/\(name).service", text)
        }
        let access = "--bootstrap-kubeconfig=\(bootstrapKubeconfig) --kubeconfig=\(kubeconfig)"
        let dropIn = """
            [Service]
            Environment="KUBELET_KUBECONFIG_ARGS=\(isStandalone ? "" : access)"
            Environment="KUBELET_CONFIG_ARGS=--config=\(configuration)"
            EnvironmentFile=-\(flags)
            EnvironmentFile=-/etc/sysconfig/kubelet
            ExecStart=
            ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS \
            $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS

            """
        try files.put(units + "/kubelet.service.d/10-kubeadm.conf", dropIn)
        try files.put("/etc/sysconfig/kubelet", "KUBELET_EXTRA_ARGS=\n")
        try files.makeDirectory(ServiceManager.wanted, withParents: true)
        try enable("containerd", in: files)
    }

    /// Makes a service start at boot.
    static func enable(_ name: String, in files: FileSystem) throws(FileError) {
        try files.link("\(ServiceManager.wanted)/\(name).service", to: "\(units)/\(name).service")
    }

    /// Writes the configuration and the flags, as `kubeadm init` and `kubeadm join` do.
    static func configure(_ node: Topology.Node, of topology: Topology, in files: FileSystem)
        throws(FileError)
    {
        let text = Embedded.kubeletConfig.filling([
            "AUTHORITY_FILE": authority,
            "DNS_SERVICE": "\(topology.dnsService)",
            "CLUSTER_DOMAIN": topology.clusterDomain,
        ])
        try files.put(configuration, text)
        let taint = "--register-with-taints=node-role.kubernetes.io/control-plane:NoSchedule"
        let isTainted = node.isControlPlane && topology.profile?.taintsControlPlane != false
        try files.put(flags, "KUBELET_KUBEADM_ARGS=\"\(isTainted ? taint : "")\"\n")
    }

    /// Stores the kubelet's certificate and key, and a kubeconfig at `path` that names them.
    static func store(
        _ identity: Identity, server: String, authority: [UInt8], at path: String = kubeconfig,
        in files: FileSystem
    ) throws(FileError) {
        try files.put(certificate, identity.certificatePEM + identity.privateKeyPEM, mode: 0o600)
        let user = ["client-certificate": certificate, "client-key": certificate]
        try files.put(
            path,
            KubeconfigText.yaml(
                server: server, authority: authority, user: "default-auth", credentials: user),
            mode: 0o600)
    }
}
