import Machine
import PKI
import PodNetwork
import Simulation
import Userland

/// The files of a host: kubeadm's files in `/etc/kubernetes`, and the standard Linux files.
struct HostFiles {
    let topology: Topology
    let pki: ClusterPKI
    /// PEM of the authority that hosts trust besides the cluster's.
    let publicAuthority: String

    /// The installed system that all hosts begin with, with files for `programs`.
    func system(_ simulation: Simulation, programs: [String]) throws(FileError) -> FileSystem {
        let files = FileSystem(simulation)
        try files.install(programs, in: "/bin")
        try files.makeDirectory("/usr")
        try files.copy("/bin", of: files, to: "/usr/bin")
        try writeSystem(to: files)
        try KubeletFiles.installUnits(in: files, isStandalone: !topology.hasNodes)
        return files
    }

    /// Writes what kubeadm has left on a machine that is in the cluster.
    func writeMember(_ node: Topology.Node, to files: FileSystem) throws(FileError) {
        let authority = pki.authority.certificatePEM
        try files.put(KubeletFiles.authority, authority)
        try KubeletFiles.configure(node, of: topology, in: files)
        try KubeletFiles.enable("kubelet", in: files)
        if let identity = pki.kubelet(node.name) {
            try KubeletFiles.store(
                identity, server: topology.apiURL, authority: Array(authority.utf8), in: files)
        }
        if node.isControlPlane { try writeControlPlane(to: files) }
    }

    private func writeSystem(to files: FileSystem) throws(FileError) {
        var hosts = "127.0.0.1   localhost localhost.localdomain\n"
        for other in topology.machines { hosts += "\(other.address) \(other.name)\n" }
        for host in topology.etcdHosts { hosts += "\(host.address) \(host.name)\n" }
        try files.put("/etc/hosts", hosts)
        try files.put("/etc/resolv.conf", "nameserver \(topology.nameServer)\n")
        let release =
            "NAME=\"CentOS Linux\"\nVERSION=\"7 (Core)\"\nID=\"centos\"\n"
            + "PRETTY_NAME=\"CentOS Linux 7 (Core)\"\n"
        try files.put("/etc/os-release", release)
        try files.put("/etc/passwd", "root:x:0:0:root:/root:/bin/bash\n")
        try files.put("/etc/group", "root:x:0:\n")
        // Gives a bash that is not a login shell the same prompt and aliases.
        try files.put("/etc/bashrc", "if [ -f /etc/profile ]; then . /etc/profile; fi\n")
        try files.put(PublicAuthority.hostBundle, publicAuthority)
        for directory in [
            "/root", "/tmp", "/var/log", "/var/lib/etcd", "/etc/kubernetes/manifests",
            "/etc/cni/net.d", "/home", "/lib", "/media", "/mnt", "/opt", "/srv", "/usr/local/bin",
            "/var/tmp", "/var/lib/kubelet", "/etc/bash_completion.d", "/etc/sysctl.d",
            "/etc/modules-load.d", "/etc/apt/sources.list.d",
        ] {
            try files.makeDirectory(directory, withParents: true)
        }
        try files.setMode("/tmp", 0o1777)
        try files.makeDirectory("/dev", withParents: true)
        try files.addNull("/dev/null")
    }

    private func writeControlPlane(to files: FileSystem) throws(FileError) {
        for (file, yaml) in StaticPods.manifests(topology) {
            try files.put("\(StaticPods.directory)/\(file)", yaml, mode: 0o600)
        }
        if let tokens = topology.tokenFile {
            try files.put(StaticPods.tokenFile, tokens, mode: 0o600)
        }
        for (name, key) in [
            ("ca", pki.authority.privateKeyPEM), ("etcd/ca", pki.etcdAuthority.privateKeyPEM),
            ("front-proxy-ca", pki.frontProxyAuthority.privateKeyPEM),
            ("sa", pki.serviceAccountKey.privateKeyPEM),
        ] {
            try files.put("/etc/kubernetes/pki/\(name).key", key, mode: 0o600)
        }
        try files.put("/etc/kubernetes/pki/sa.pub", pki.serviceAccountKey.publicKeyPEM, mode: 0o600)
        // The kubelet would make them, and a data folder would then count the machine as changed.
        for path in StaticPods.hostDirectories { try files.makeDirectory(path, withParents: true) }
        try putIdentity("apiserver", pki.apiServer, into: files)
        try putIdentity("apiserver-etcd-client", pki.apiServerEtcdClient, into: files)
        try putIdentity("apiserver-kubelet-client", pki.apiServerKubeletClient, into: files)
        if topology.etcdHosts.isEmpty {
            try putIdentity("etcd/server", pki.etcdServer, into: files)
            try putIdentity("etcd/peer", pki.etcdPeer, into: files)
            try EtcdDirectory(files: files, path: "/var/lib/etcd").markAsLive()
        }
        try putIdentity("etcd/healthcheck-client", pki.etcdHealthcheck, into: files)
        try files.put("/etc/kubernetes/pki/etcd/ca.crt", pki.etcdAuthority.certificatePEM)
        try files.put(
            "/etc/kubernetes/pki/front-proxy-ca.crt", pki.frontProxyAuthority.certificatePEM)
        try putIdentity("front-proxy-client", pki.frontProxyClient, into: files)
        if let admin = pki.client("admin") {
            try putConfig("admin.conf", "kubernetes-admin", admin, into: files)
            try files.makeDirectory("/root/.kube", withParents: true)
            let text = config("kubernetes-admin", admin)
            try files.put("/root/.kube/config", text, mode: 0o600)
        }
        for (file, name, user) in [
            (
                "controller-manager.conf", "kube-controller-manager",
                "system:kube-controller-manager"
            ),
            ("scheduler.conf", "kube-scheduler", "system:kube-scheduler"),
            ("super-admin.conf", "super-admin", "kubernetes-super-admin"),
        ] {
            if let identity = pki.client(name) { try putConfig(file, user, identity, into: files) }
        }
    }

    private func config(_ user: String, _ identity: Identity) -> String {
        KubeconfigText(
            server: topology.apiURL, authorityPEM: pki.authority.certificatePEM, user: user,
            identity: identity
        ).yaml
    }

    private func putConfig(
        _ file: String, _ user: String, _ identity: Identity, into files: FileSystem
    ) throws(FileError) {
        try files.put("/etc/kubernetes/" + file, config(user, identity), mode: 0o600)
    }

    private func putIdentity(
        _ name: String, _ identity: Identity, into files: FileSystem
    ) throws(FileError) {
        try files.put("/etc/kubernetes/pki/\(name).crt", identity.certificatePEM)
        try files.put("/etc/kubernetes/pki/\(name).key", identity.privateKeyPEM, mode: 0o600)
    }

}
