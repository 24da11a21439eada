import API
import Client
import ContainerRuntime
import Digests
import Encoding
import Kubectl
import Kubelet
import Machine
import Simulation
import Userland

/// `kubeadm join`, for a worker or a further control-plane node.
///
/// The token lets the machine verify `cluster-info`, and authorizes the kubelet to request a
/// certificate (`KubeletCredentials`).
///
/// Differs: `kubeadm join` fails at once where the real one tries for five minutes to reach the cluster.
extension KubeadmProgram {
    func join(_ arguments: [String], _ call: Call) async throws {
        let (wish, ignored) = try await joinRequest(arguments, call)
        let isControlPlane = wish["controlPlane"] != nil
        let hadBootstrapFile = node.files.exists(KubeletFiles.bootstrapKubeconfig)
        defer { if !hadBootstrapFile { try? node.files.remove(KubeletFiles.bootstrapKubeconfig) } }
        let (configuration, authority) = try await phase("preflight") {
            try await prepareToJoin(wish, ignoring: ignored, call)
        }
        let setup = setup(configuration)
        if isControlPlane {
            try await prepareControlPlane(
                setup, key: wish["controlPlane"]["certificateKey"].string, call)
        }
        if !node.files.exists(KubeletFiles.authority) {
            try node.files.put(KubeletFiles.authority, String(decoding: authority, as: UTF8.self))
        }
        try await phase("kubelet-start") { try checkNameIsFree() }
        try await call.print(setup.writeKubeletConfiguration() + setup.writeKubeletFlags())
        try await restartKubelet(call)
        if isControlPlane {
            try await phase("etcd-join") {
                try await joinEtcd(setup, client(Self.adminKubeconfig, call), call)
            }
        }
        try await phase("kubelet-wait-bootstrap") {
            try await waitForKubelet(call)
            try await call.print(
                "[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap")
            guard try await wait(call, until: { node.files.exists(KubeletFiles.kubeconfig) }) != nil
            else {
                throw KubeadmError("timed out; see: journalctl -u kubelet")
            }
        }
        if isControlPlane { return try await finishControlPlane(setup, call) }
        try await call.print([
            "", "This node has joined the cluster:",
            "* Certificate signing request was sent to apiserver and a response was received.",
            "* The Kubelet was informed of the new secure connection details.", "",
            "Run 'kubectl get nodes' on the control-plane to see this node join the cluster.",
        ])
    }

    /// Returns the `JoinConfiguration`, built from the flags or read from `--config`, and the checks to ignore.
    private func joinRequest(_ arguments: [String], _ call: Call) async throws -> (Value, [String])
    {
        let flags: KeyValuePairs = [
            "token": "discovery.bootstrapToken.token",
            "discovery-token": "discovery.bootstrapToken.token",
            "certificate-key": "controlPlane.certificateKey",
            "apiserver-advertise-address": "controlPlane.localAPIEndpoint.advertiseAddress",
            "apiserver-bind-port": "controlPlane.localAPIEndpoint.bindPort",
        ]
        let pins = "discovery-token-ca-cert-hash"
        let unsafe = "discovery-token-unsafe-skip-ca-verification"
        let options = try Options(
            arguments,
            table: (flags.map(\.key) + Self.registrationFlags.map(\.key)).map { $0 + "= " }.joined()
                + "\(pins)= \(unsafe) control-plane config= ignore-preflight-errors=")
        if options.operands.first == "phase" {
            throw AppletFailure.unsupported("the command join phase")
        }
        try Self.checkUnmixed(flags.map(\.key) + [pins, unsafe, "control-plane"], options)
        var wish = Self.document(from: options, flags)
        if let path = options["config"] {
            guard let found = try await documents(inFile: path, call)[.join] else {
                throw KubeadmError("no JoinConfiguration found in the supplied config")
            }
            wish = found
        } else {
            wish["controlPlane"] = options.has("control-plane") ? wish["controlPlane"] ?? [:] : nil
            wish["discovery"]["bootstrapToken"]["apiServerEndpoint"] = options.operands.first.map(
                Value.string)
            wish["discovery"]["bootstrapToken"]["caCertHashes"] = .array(
                Self.list(pins, options).map(Value.string))
            wish["discovery"]["bootstrapToken"]["unsafeSkipCAVerification"] = .bool(
                options.has(unsafe))
        }
        let discovery = wish["discovery"]["bootstrapToken"]
        guard discovery["apiServerEndpoint"].string != nil, discovery["token"].string != nil else {
            throw AppletFailure(
                "get the whole command on the master: kubeadm token create --print-join-command")
        }
        guard
            discovery["unsafeSkipCAVerification"] == true
                || discovery?.texts("caCertHashes").isEmpty == false
        else {
            throw KubeadmError(
                "discovery.bootstrapToken.caCertHashes: Invalid value: \"\": using token-based discovery without caCertHashes can be "
                    + "unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --\(unsafe) flag to continue"
            )
        }
        wish = MergePatch.apply(Self.document(from: options, Self.registrationFlags), to: wish)
        return (wish, Self.ignoredChecks(wish, options))
    }

    /// Checks the machine, discovers the cluster, and writes the bootstrap kubeconfig. Also returns the CA as PEM.
    private func prepareToJoin(_ wish: Value, ignoring ignored: [String], _ call: Call) async throws
        -> (KubeadmConfiguration, [UInt8])
    {
        let registration = wish["nodeRegistration"]
        let plane = wish["controlPlane"]
        var configuration = KubeadmConfiguration(node, cluster: [:])
        try register(registration, endpoint: plane["localAPIEndpoint"], in: &configuration)
        try await call.print("[preflight] Running pre-flight checks")
        var checks = Preflight(node)
        checks.checkJoining(socket: configuration.criSocket, asControlPlane: plane != nil)
        try await checks.report(ignoring: ignored, call)
        let discovery = wish["discovery"]["bootstrapToken"] ?? [:]
        let server = "https://" + discovery.text("apiServerEndpoint")
        let token = discovery.text("token")
        let found = try await discover(
            server, token: token, pins: discovery.texts("caCertHashes"), call)
        try node.files.put(
            KubeletFiles.bootstrapKubeconfig,
            KubeconfigText.yaml(
                server: found.server, authority: found.authority, user: "tls-bootstrap-token-user",
                credentials: ["token": wish["discovery"]["tlsBootstrapToken"].string ?? token]),
            mode: 0o600)
        do {
            configuration = try await self.configuration(
                "preflight", with: KubeletFiles.bootstrapKubeconfig, call)
        } catch let status as Status {
            throw KubeadmError(
                "unable to fetch the kubeadm-config ConfigMap: failed to get config map: "
                    + status.message)
        }
        try register(registration, endpoint: plane["localAPIEndpoint"], in: &configuration)
        guard let plane else { return (configuration, found.authority) }
        try checkRoom(in: configuration, hasKey: plane["certificateKey"] != nil)
        try await call.print(
            "[preflight] Running pre-flight checks before initializing the new control plane instance"
        )
        checks = Preflight(node)
        checks.checkControlPlane(configuration, kubeadm: version, isFirst: false)
        try await checks.report(ignoring: ignored, call)
        try await prepull("preflight", configuration, call)
        return (configuration, found.authority)
    }

    private func object(_ kind: String, _ namespace: String, _ name: String) -> Value? {
        ResourceCatalog.shared.resource(called: kind).flatMap {
            cluster.cachedObject($0, namespace: namespace, name: name)
        }
    }

    /// - Throws: If a Node with this machine's name is Ready, as it still is for a while after `kubeadm reset`.
    private func checkNameIsFree() throws(KubeadmError) {
        let name = node.machine.hostname
        guard object("nodes", "", name).map(Node.init)?.status[condition: "Ready"]?.status == "True"
        else { return }
        throw KubeadmError(
            "a Node with name \"\(name)\" and status \"Ready\" already exists in the cluster. "
                + "You must delete the existing Node or change the name of this new joining Node")
    }

    private func isUnsigned(_ id: String) -> Bool {
        object("secrets", "kube-system", "bootstrap-token-" + id) != nil
            && object("configmaps", "kube-public", "cluster-info")["data"]["jws-kubeconfig-" + id]
                == nil
    }

    /// Reads `cluster-info` anonymously, verifies it with the token and the pins, and returns its address and CA.
    private func discover(_ server: String, token: String, pins: [String], _ call: Call)
        async throws -> (server: String, authority: [UInt8])
    {
        func failure(_ text: String) -> KubeadmError {
            KubeadmError("couldn't validate the identity of the API Server: " + text)
        }
        let (id, secret) = try Self.parts(of: token)
        let client = try cluster.client(
            KubectlConfig(server: server, insecureSkipTLSVerify: true), call.process, version: nil)
        // Signing with a new token takes a moment, or up to a minute if the controller manager is still starting. The
        // real kubeadm retries for five minutes, but here a nonexistent token is refused at once.
        try await call.sleep(.seconds(1))
        for _ in 0..<12 where isUnsigned(id) { try await call.sleep(.seconds(5)) }
        let info: ConfigMap
        do { info = try await client.get(namespace: "kube-public", name: "cluster-info") } catch {
            throw failure("failed to request the cluster-info ConfigMap: \(error.message)")
        }
        guard let signature = info.data["jws-kubeconfig-" + id],
            let kubeconfig = info.data["kubeconfig"]
        else {
            throw failure(
                "could not find a JWS signature in the cluster-info ConfigMap for token ID \"\(id)\""
            )
        }
        guard
            signature
                == DetachedSignature.make(
                    of: Array(kubeconfig.utf8), keyID: id, secret: Array(secret.utf8))
        else {
            throw failure(
                "failed to verify JWS signature of received cluster info object, can't trust this API Server"
            )
        }
        let entry = (try? Manifest.documents(kubeconfig))?.first["clusters"].array?.first
        let authority =
            Base64.decode(entry["cluster"]["certificate-authority-data"].string ?? "") ?? []
        guard pins.isEmpty || pins.contains(Self.pin(authority)) else {
            throw failure(
                "cluster CA found in cluster-info ConfigMap is invalid: none of the public keys \"\(Self.pin(authority))\" are pinned"
            )
        }
        return (entry["cluster"]["server"].string ?? server, authority)
    }

    // MARK: - A further control-plane node

    /// - Throws: If the cluster cannot take another control-plane node, or this node cannot get the
    ///   shared keys.
    private func checkRoom(in configuration: KubeadmConfiguration, hasKey: Bool)
        throws(KubeadmError)
    {
        let missing = NodeSetup.sharedFiles.map { "\(NodeSetup.pki)/\($0)" }.first {
            !hasKey && !node.files.exists($0)
        }
        let problem =
            configuration.endpoint == nil
            ? "unable to add a new control plane instance to a cluster that doesn't have a stable controlPlaneEndpoint address"
            : missing.map {
                "failure loading certificate for CA: open \($0): no such file or directory"
            }
        if let problem {
            throw KubeadmError(
                "\nOne or more conditions for hosting a new control plane instance is not satisfied.\n\n\(problem)\n\n"
                    + "Please ensure that:\n* The cluster has a stable controlPlaneEndpoint address.\n"
                    + "* The certificates that must be shared among control plane instances are provided.\n\n"
            )
        }
        guard cluster.layout.isStacked else {
            throw KubeadmError(
                "a further control-plane node in this cluster is not supported by Kubarium; start with --profile ha or --profile bare"
            )
        }
    }

    private func prepareControlPlane(_ setup: NodeSetup, key: String?, _ call: Call) async throws {
        if let key {
            try await phase("control-plane-prepare/download-certs") {
                try await downloadCertificates(
                    key: key, client(KubeletFiles.bootstrapKubeconfig, call), call)
            }
        }
        try await phase("control-plane-prepare/certs") {
            try await call.print("[certs] Using certificateDir folder \"\(NodeSetup.pki)\"")
            for file in NodeSetup.certificates where KubeadmCertificate.authorities[file] == nil {
                if file == "sa" {
                    try await call.print(
                        "[certs] Valid certificates and keys now exist in \"\(NodeSetup.pki)\"")
                }
                try await call.print(setup.makeCertificate(file))
            }
        }
        try await phase("control-plane-prepare/kubeconfig") {
            try await call.print([
                "[kubeconfig] Generating kubeconfig files",
                "[kubeconfig] Using kubeconfig folder \"\(setup.kubeconfigFolder)\"",
            ])
            for name in ["admin", "controller-manager", "scheduler"] {
                try await call.print(setup.makeKubeconfig(name))
            }
        }
        try await call.print("[control-plane] Using manifest folder \"\(setup.manifestFolder)\"")
        for pod in setup.pods.all where pod.name != "etcd" {
            try await call.print(setup.writeManifest(pod))
        }
        try await phase("check-etcd") {
            try await call.print("[check-etcd] Checking that the etcd cluster is healthy")
            try await checkEtcd(client(Self.adminKubeconfig, call), call)
        }
    }

    private func finishControlPlane(_ setup: NodeSetup, _ call: Call) async throws {
        try await phase("control-plane-join/mark-control-plane") {
            try await KubeadmAPI(client: client(Self.adminKubeconfig, call), call: call)
                .markControlPlane(setup.configuration)
        }
        try await phase("wait-control-plane") {
            try await waitForComponents(setup.configuration, call)
        }
        // From now on the kubelet talks to the API server on its own node.
        let text = node.files.text(KubeletFiles.kubeconfig) ?? ""
        try node.files.put(
            KubeletFiles.kubeconfig,
            text.replacing(/server: .*/, with: "server: " + setup.configuration.localURL),
            mode: 0o600)
        await node.services.stop("kubelet")
        node.services.start("kubelet")
        try await call.print(
            [
                "",
                "This node has joined the cluster and a new control plane instance was created:",
                "",
                "* Certificate signing request was sent to apiserver and approval was received.",
                "* The Kubelet was informed of the new secure connection details.",
                "* Control plane label and taint were applied to the new node.",
                "* The Kubernetes control plane instances scaled up.",
                "* A new etcd member was added to the local/stacked etcd cluster.", "",
                "To start administering your cluster from this node, you need to run the following as a regular user:",
                "",
            ] + Self.kubeconfigCommands(setup).map { "\t" + $0 } + [
                "", "Run 'kubectl get nodes' to see this node join the cluster.", "",
            ])
    }
}
