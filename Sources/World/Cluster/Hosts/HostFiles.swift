import HAProxy
import Kubeadm
import Machine
import PKI
import PodNetwork
import Simulation
import Userland

/// The files of a host: kubeadm's files in `/etc/kubernetes`, and the standard Linux files.
struct HostFiles {
    private let topology: Topology
    private let pki: ClusterPKI
    /// The PEM certificate of the CA that hosts trust in addition to the cluster's CA.
    private let publicAuthority: String
    private let configuration: KubeadmConfiguration
    private let simulation: Simulation

    /// The programs that a bare machine lacks until their packages are installed.
    private static let ofPackages = [
        "containerd", "crictl", "ctr", "docker", "helm", "kubeadm", "kubelet", "nerdctl", "podman",
    ]

    init(_ cluster: Cluster) throws {
        topology = cluster.topology
        pki = cluster.pki
        simulation = cluster.simulation
        publicAuthority = try PublicAuthority.make().certificatePEM
        configuration = KubeadmConfiguration(topology)
    }

    /// The initial file system of all hosts, with an executable for each of `programs`.
    func system(programs: [String]) throws(FileError) -> FileSystem {
        let files = FileSystem(simulation)
        try files.install(
            programs.filter { !topology.isBare || !Self.ofPackages.contains($0) }, in: "/bin")
        if topology.hasRepositories {
            try files.put("/bin/gpg", "#!program \(HostFactory.dearmor)\n", mode: 0o755)
            for name in ["kubeadm", "kubelet"] where !topology.isBare {
                let program = Topology.program(name, topology.kubernetesVersion)
                try files.put("/bin/" + name, "#!program \(program)\n", mode: 0o755)
            }
        }
        try files.makeDirectory("/usr")
        try files.copy("/bin", of: files, to: "/usr/bin")
        try writeSystem(to: files)
        if topology.isBare {
            try files.put(
                "/etc/fstab",
                "/dev/sda1 / ext4 defaults 0 1\n\(HostKernel.swapArea.path) none swap sw 0 0\n")
            for path in [AptSources.lists, "/etc/apt/keyrings"] {
                try files.makeDirectory(path, withParents: true)
            }
            try HostKernel(files).boot()
            return files
        }
        if topology.hasRepositories, let version = KubernetesVersion(topology.kubernetesVersion) {
            try AptSources(files).subscribe(to: version.series)
        }
        for path in ["/var/lib/etcd", ControlPlanePods.directory] {
            try files.makeDirectory(path, withParents: true)
        }
        try HostPackage.containerd.install(in: files)
        try KubeletFiles.installKubelet(
            in: files, isStandalone: !topology.hasNodes, extras: "/etc/sysconfig/kubelet")
        return files
    }

    /// Writes the files that kubeadm leaves on a machine that has joined the cluster.
    func writeMember(_ node: Topology.Node, to files: FileSystem) throws {
        let setup = setup(of: node, files)
        let authority = pki.authority.certificatePEM
        if node.isControlPlane {
            try writeControlPlane(setup)
        } else {
            try files.put(KubeletFiles.authority, authority)
        }
        _ = try setup.writeKubeletFlags() + setup.writeKubeletConfiguration()
        try KubeletFiles.enable("kubelet", in: files)
        guard let identity = pki.kubelet(node.name) else { return }
        try KubeletFiles.store(
            identity,
            server: node.isControlPlane ? setup.configuration.localURL : topology.apiURL,
            authority: Array(authority.utf8), in: files)
    }

    /// Installs HAProxy on the load balancer's machine, plus an administrator's files for kubectl and etcdctl.
    func writeBalancer(_ node: Topology.Node, to files: FileSystem) throws {
        try HostPackage.haproxy.install(in: files)
        let servers = topology.controlPlanes.map {
            "    server \($0.name) \($0.address):\(topology.apiPort) check check-ssl verify none\n"
        }
        try files.put(
            HAProxyProgram.file,
            HAProxyProgram.packagedConfiguration + "\n" + Embedded.haproxyApiServers
                + servers.joined())
        try files.put(NodeSetup.pki + "/etcd/ca.crt", pki.etcdAuthority.certificatePEM)
        _ = try setup(of: node, files).makeCertificate("etcd/healthcheck-client")
        guard let admin = pki.client("admin") else { return }
        let text = KubeconfigText(
            server: topology.apiURL, authorityPEM: pki.authority.certificatePEM,
            user: "kubernetes-admin", identity: admin)
        try files.put(Self.ownKubeconfig, text.yaml, mode: 0o600)
    }

    private static let ownKubeconfig = "/root/.kube/config"

    private func setup(of node: Topology.Node, _ files: FileSystem) -> NodeSetup {
        NodeSetup(
            configuration: configuration.on(node), layout: topology, files: files,
            simulation: simulation, keys: pki)
    }

    private func writeSystem(to files: FileSystem) throws(FileError) {
        var hosts = "127.0.0.1   localhost localhost.localdomain\n"
        for other in topology.machines { hosts += "\(other.address) \(other.name)\n" }
        for host in topology.etcdHosts { hosts += "\(host.address) \(host.name)\n" }
        try files.put("/etc/hosts", hosts)
        try files.put("/etc/resolv.conf", "nameserver \(topology.nameServer)\n")
        let release = """
            PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"
            NAME="Debian GNU/Linux"
            VERSION_ID="12"
            VERSION="12 (bookworm)"
            VERSION_CODENAME=bookworm
            ID=debian

            """
        try files.put("/etc/os-release", release)
        try files.put("/etc/passwd", "root:x:0:0:root:/root:/bin/bash\n")
        try files.put("/etc/group", "root:x:0:\n")
        // Give non-login bash shells the same prompt and aliases as login shells.
        try files.put("/etc/bashrc", "if [ -f /etc/profile ]; then . /etc/profile; fi\n")
        try files.put(PublicAuthority.hostBundle, publicAuthority)
        for directory in [
            "/root", "/tmp", "/var/log",
            "/etc/cni/net.d", "/home", "/lib", "/media", "/mnt", "/opt", "/proc", "/srv",
            "/usr/local/bin",
            "/var/tmp", "/var/lib/kubelet", "/etc/bash_completion.d", "/etc/sysctl.d",
            "/etc/modules-load.d", "/etc/apt/sources.list.d",
        ] {
            try files.makeDirectory(directory, withParents: true)
        }
        try files.setMode("/tmp", 0o1777)
        try files.makeDirectory("/dev", withParents: true)
        try files.addNull("/dev/null")
    }

    private func writeControlPlane(_ setup: NodeSetup) throws {
        let files = setup.files
        let ofOwnEtcd = topology.etcdHosts.isEmpty ? [] : ["etcd/server", "etcd/peer"]
        for file in NodeSetup.certificates where !ofOwnEtcd.contains(file) {
            _ = try setup.makeCertificate(file)
        }
        for name in NodeSetup.kubeconfigs where name != "kubelet" {
            _ = try setup.makeKubeconfig(name)
        }
        try files.put(
            Self.ownKubeconfig, files.text(KubeadmProgram.adminKubeconfig) ?? "", mode: 0o600)
        let peers = topology.controlPlanes.prefix { $0.name != setup.configuration.name }.map {
            "\($0.name)=https://\($0.address):\(ComponentPorts.etcdPeer)"
        }
        try setup.writeManifests(etcdPeers: peers)
        if let tokens = topology.tokenFile {
            try files.put(ControlPlanePods.tokenFile, tokens, mode: 0o600)
        }
        // Create these now. If the kubelet created them later, a data folder would record the machine as changed.
        for path in ControlPlanePods.hostDirectories {
            try files.makeDirectory(path, withParents: true)
        }
        if topology.etcdHosts.isEmpty {
            try EtcdDirectory(files: files, path: configuration.etcdDirectory).markAsLive()
        }
    }
}
