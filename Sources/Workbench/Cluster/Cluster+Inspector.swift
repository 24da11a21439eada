package import Machine
import PKI

extension Cluster {
    /// Where `inspector(on:)` has its own files.
    private static let folder = "/.inspector"

    /// `master` with a private copy of its files, in which kubectl and etcdctl are as installed and
    /// have the administrator's credentials; and the variables that lead to them.
    ///
    /// Nothing that a user has done to `~/.kube/config`, PATH or those programs changes what a
    /// command finds there, and the command changes no file of the user's.
    package func inspector(on master: SimulatedMachine) throws(FileError) -> (
        machine: SimulatedMachine, variables: Environment
    ) {
        let files = FileSystem(copying: master.files)
        for mount in master.files.mounts {
            try files.mount(
                mount.source, from: mount.sourcePath, at: mount.path, device: mount.device,
                type: mount.type, isReadOnly: true)
        }
        try files.install(["kubectl", "etcdctl"], in: Self.folder)
        if let admin = pki.client("owner") {
            let config = KubeconfigText(
                server: topology.apiURL, authorityPEM: pki.authority.certificatePEM,
                user: "kubernetes-admin", identity: admin)
            try files.put(Self.folder + "/config", config.yaml)
        }
        try files.put(Self.folder + "/ca.crt", pki.etcdAuthority.certificatePEM)
        try files.put(Self.folder + "/client.crt", pki.etcdOwner.certificatePEM)
        try files.put(Self.folder + "/client.key", pki.etcdOwner.privateKeyPEM)
        let variables: Environment = [
            "PATH": Self.folder + ":/usr/sbin:/usr/bin:/usr/local/sbin:/usr/local/bin",
            "KUBECONFIG": Self.folder + "/config",
            "ETCDCTL_ENDPOINTS": topology.etcdURLs.joined(separator: ","),
            "ETCDCTL_CACERT": Self.folder + "/ca.crt", "ETCDCTL_CERT": Self.folder + "/client.crt",
            "ETCDCTL_KEY": Self.folder + "/client.key",
        ]
        return (master.with(files: files), variables)
    }
}
