import API
import Encoding
package import Machine
import PKI
package import Simulation

/// The kubeadm phases that write a node's files. They also write the files of a cluster that starts ready.
///
/// Each function returns the lines that kubeadm prints for it.
///
/// Upstream: kubernetes cmd/kubeadm/app/phases.
package struct NodeSetup: Sendable {
    package let configuration: KubeadmConfiguration
    let layout: any ClusterLayout
    package let files: FileSystem
    let simulation: Simulation
    /// The keys of a ready cluster, which are used instead of new ones.
    let keys: (any ReadyKeys)?
    /// The folder to which a dry run writes all its files.
    var dryRunFolder: String?

    package init(
        configuration: KubeadmConfiguration, layout: any ClusterLayout, files: FileSystem,
        simulation: Simulation, keys: (any ReadyKeys)? = nil
    ) {
        self.configuration = configuration
        self.layout = layout
        self.files = files
        self.simulation = simulation
        self.keys = keys
    }

    package static let pki = "/etc/kubernetes/pki"
    /// The certificates, in the order in which `kubeadm init` creates them.
    package static let certificates = [
        "ca", "apiserver", "apiserver-kubelet-client", "front-proxy-ca", "front-proxy-client",
        "etcd/ca",
        "etcd/server", "etcd/peer", "etcd/healthcheck-client", "apiserver-etcd-client", "sa",
    ]
    package static let kubeconfigs = [
        "admin", "super-admin", "kubelet", "controller-manager", "scheduler",
    ]
    /// The files below `pki` that all control-plane nodes have in common.
    static let sharedFiles = [
        "ca.crt", "ca.key", "front-proxy-ca.crt", "front-proxy-ca.key", "etcd/ca.crt",
        "etcd/ca.key", "sa.key", "sa.pub",
    ]

    var pkiFolder: String { dryRunFolder ?? Self.pki }
    var kubeconfigFolder: String { dryRunFolder ?? "/etc/kubernetes" }
    var manifestFolder: String { dryRunFolder ?? ControlPlanePods.directory }

    /// Returns where to write the kubelet file `path`. A dry run writes the file to `dryRunFolder`.
    func place(of path: String) -> String {
        dryRunFolder.map { "\($0)/\(Path.name(path))" } ?? path
    }

    // MARK: - Certificates

    /// Creates one of `certificates`, unless it exists.
    package func makeCertificate(_ file: String) throws -> [String] {
        let path = "\(pkiFolder)/\(file)"
        if file == "sa" {
            if files.exists(path + ".key") { return ["[certs] Using the existing \"sa\" key"] }
            let key = try keys?.serviceAccountKey ?? SignedTokenKey(simulation: simulation)
            try files.put(path + ".key", key.privateKeyPEM, mode: 0o600)
            try files.put(path + ".pub", key.publicKeyPEM, mode: 0o600)
            return ["[certs] Generating \"sa\" key and public key"]
        }
        let generating = "[certs] Generating \"\(file)\" certificate and key"
        guard let certificate = KubeadmCertificate.all.first(where: { $0.file == file }) else {
            if files.exists(path + ".crt") {
                return ["[certs] Using existing \(file) certificate authority"]
            }
            let name = KubeadmCertificate.authorities[file] ?? file
            let authority =
                try readyAuthority(file)
                ?? CertificateAuthority(commonName: name, simulation: simulation)
            try putPair(path, authority.certificatePEM, authority.privateKeyPEM)
            return [generating]
        }
        if files.exists(path + ".crt"), files.exists(path + ".key") {
            return ["[certs] Using existing \(file) certificate and key on disk"]
        }
        let identity = try issue(certificate)
        try putPair(path, identity.certificatePEM, identity.privateKeyPEM)
        let (_, _, dns, addresses) = certificate.subject(configuration)
        guard !dns.isEmpty else { return [generating] }
        let shown = addresses + (certificate.component == "etcd" ? ["::1"] : [])
        return [
            generating,
            "[certs] \(file) serving cert is signed for DNS names [\(dns.joined(separator: " "))] and IPs [\(shown.joined(separator: " "))]",
        ]
    }

    /// Writes `PATH.crt` and `PATH.key`.
    func putPair(_ path: String, _ certificate: String, _ key: String) throws(FileError) {
        try files.put(path + ".key", key, mode: 0o600)
        try files.put(path + ".crt", certificate)
    }

    private func readyAuthority(_ file: String) -> CertificateAuthority? {
        [
            "ca": keys?.authority, "etcd/ca": keys?.etcdAuthority,
            "front-proxy-ca": keys?.frontProxyAuthority,
        ][file] ?? nil
    }

    /// The authority in the files `FILE.crt` and `FILE.key`.
    func authority(_ file: String) throws(KubeadmError) -> CertificateAuthority {
        if let ready = readyAuthority(file) { return ready }
        guard let certificate = files.text("\(pkiFolder)/\(file).crt"),
            let key = files.text("\(pkiFolder)/\(file).key"),
            let authority = try? CertificateAuthority(
                certificatePEM: certificate, keyPEM: key, simulation: simulation)
        else {
            throw KubeadmError(
                "couldn't load CA certificate \(file): couldn't load \(file) certificate authority from \(pkiFolder)"
            )
        }
        return authority
    }

    private func issue(_ certificate: KubeadmCertificate) throws -> Identity {
        try keys?.identity(certificate.file, on: configuration.name)
            ?? certificate.issue(by: authority(certificate.authority), configuration)
    }

    // MARK: - Kubeconfigs

    /// Creates one of `kubeconfigs`, unless it exists. Only users' kubeconfigs point to the load balancer.
    package func makeKubeconfig(_ name: String) throws -> [String] {
        let file = name + ".conf"
        let path = "\(kubeconfigFolder)/\(name).conf"
        let authority = files.text(pkiFolder + "/ca.crt") ?? ""
        if let text = files.text(path) {
            guard text.hasPart(Base64.encode(Array(authority.utf8))) else {
                throw KubeadmError(
                    "a kubeconfig file \"\(path)\" exists already but has got the wrong CA cert")
            }
            return ["[kubeconfig] Using existing kubeconfig file: \"\(path)\""]
        }
        let certificate = KubeadmCertificate.named(file)
        var text = KubeconfigText(
            server: name.hasSuffix("admin") ? configuration.clusterURL : configuration.localURL,
            authorityPEM: authority, user: certificate.subject(configuration).name,
            identity: try issue(certificate))
        text.cluster = configuration.clusterName
        try files.put(path, text.yaml, mode: 0o600)
        return ["[kubeconfig] Writing \"\(file)\" kubeconfig file"]
    }

    // MARK: - Static pods and the kubelet

    var pods: ControlPlanePods { ControlPlanePods(layout: layout, configuration: configuration) }

    func writeManifest(_ pod: StaticPod) throws(FileError) -> [String] {
        try files.put("\(manifestFolder)/\(pod.name).yaml", pod.yaml, mode: 0o600)
        return [
            pod.name == "etcd"
                ? "[etcd] Creating static Pod manifest for local etcd in \"\(manifestFolder)\""
                : "[control-plane] Creating static Pod manifest for \"\(pod.name)\""
        ]
    }

    /// Writes the manifests of all control-plane pods. `etcdPeers` has the `NAME=URL` of etcd's other members.
    package func writeManifests(etcdPeers: [String]) throws(FileError) {
        var pods = pods
        pods.etcdPeers = etcdPeers
        for pod in pods.all { _ = try writeManifest(pod) }
    }

    package func writeKubeletFlags() throws(FileError) -> [String] {
        let path = place(of: KubeletFiles.flags)
        let words = configuration.kubeletArguments.joined(separator: " ")
        try files.put(path, "KUBELET_KUBEADM_ARGS=\"\(words)\"\n")
        return ["[kubelet-start] Writing kubelet environment file with flags to file \"\(path)\""]
    }

    /// Writes this node's own kubelet settings, then the cluster's kubelet configuration with those settings merged in.
    package func writeKubeletConfiguration() throws(FileError) -> [String] {
        let own = place(of: KubeletFiles.instance)
        let whole = place(of: KubeletFiles.configuration)
        let instance: Value = ["containerRuntimeEndpoint": .string(configuration.criSocket)]
        try files.put(own, YAMLWriter.write(instance))
        try files.put(
            whole, YAMLWriter.write(MergePatch.apply(instance, to: configuration.kubelet)))
        return [
            "[kubelet-start] Writing kubelet configuration to file \"\(own)\"",
            "[patches] Applied patch of type \"application/strategic-merge-patch+json\" to target \"kubeletconfiguration\"",
            "[kubelet-start] Writing kubelet configuration to file \"\(whole)\"",
        ]
    }
}
