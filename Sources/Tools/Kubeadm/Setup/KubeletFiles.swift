import Encoding
package import Machine
package import PKI

/// The files that make a host's kubelet run: its packages' units, and what kubeadm writes.
package enum KubeletFiles {
    static let configuration = "/var/lib/kubelet/config.yaml"
    static let instance = "/var/lib/kubelet/instance-config.yaml"
    static let flags = "/var/lib/kubelet/kubeadm-flags.env"
    package static let kubeconfig = "/etc/kubernetes/kubelet.conf"
    static let bootstrapKubeconfig = "/etc/kubernetes/bootstrap-kubelet.conf"
    static let certificate = "/var/lib/kubelet/pki/kubelet-client-current.pem"
    package static let authority = "/etc/kubernetes/pki/ca.crt"
    private static let units = "/usr/lib/systemd/system"

    /// Writes the unit of a service that runs `command`. `pause` is the restart delay in seconds.
    package static func installUnit(
        _ name: String, _ description: String, _ command: String, pause: Int, in files: FileSystem
    )
        throws(FileError)
    {
        let text = """
            [Unit]
            Description=\(description)

            [Service]
            ExecStart=/usr/bin/\(command)
            Restart=always
            RestartSec=\(pause)

            [Install]
            WantedBy=multi-user.target

            """
        try files.put("\(units)/\(name).service", text)
        try files.makeDirectory(ServiceManager.wanted, withParents: true)
    }

    /// Writes the kubelet's unit with kubeadm's drop-in. `extras` is the file for the administrator's own flags.
    package static func installKubelet(
        in files: FileSystem, isStandalone: Bool = false, extras: String
    )
        throws(FileError)
    {
        try installUnit(
            "kubelet", "kubelet: The Kubernetes Node Agent", "kubelet", pause: 10, in: files)
        let access = "--bootstrap-kubeconfig=\(bootstrapKubeconfig) --kubeconfig=\(kubeconfig)"
        let dropIn = """
            [Service]
            Environment="KUBELET_KUBECONFIG_ARGS=\(isStandalone ? "" : access)"
            Environment="KUBELET_CONFIG_ARGS=--config=\(configuration)"
            EnvironmentFile=-\(flags)
            EnvironmentFile=-\(extras)
            ExecStart=
            ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS \
            $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS

            """
        try files.put(units + "/kubelet.service.d/10-kubeadm.conf", dropIn)
        try files.put(extras, "KUBELET_EXTRA_ARGS=\n")
    }

    /// Makes a service start at boot.
    package static func enable(_ name: String, in files: FileSystem) throws(FileError) {
        let link = "\(ServiceManager.wanted)/\(name).service"
        if !files.exists(link) { try files.link(link, to: "\(units)/\(name).service") }
    }

    /// Stores the certificate and the key with which the kubelet serves its port.
    ///
    /// Differs: a kubelet writes a new `kubelet.crt` at each start, and does not read the old one.
    package static func store(serving identity: Identity, in files: FileSystem) throws(FileError) {
        try files.put("/var/lib/kubelet/pki/kubelet.crt", identity.certificatePEM)
        try files.put("/var/lib/kubelet/pki/kubelet.key", identity.privateKeyPEM, mode: 0o600)
    }

    /// Stores the kubelet's certificate and key, and a kubeconfig at `path` that names them.
    package static func store(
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
