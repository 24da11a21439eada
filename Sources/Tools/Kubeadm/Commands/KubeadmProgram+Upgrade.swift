import API
import Client
import ContainerRuntime
import Encoding
import Machine
import Simulation
import Userland

/// `kubeadm upgrade`: new manifests for the control plane, one component after another.
///
/// Upstream: kubernetes cmd/kubeadm/app/cmd/upgrade, app/phases/upgrade/staticpods.go.
/// Differs: `kubeadm upgrade` knows five patch releases of each minor version, and all have the same etcd and CoreDNS.
extension KubeadmProgram {
    func upgrade(_ arguments: [String], _ call: Call) async throws {
        let long: [String: Character] = [
            "yes": "y", "force": "f", "certificate-renewal": "r", "etcd-upgrade": "e",
        ]
        for word in arguments where word.hasPrefix("--") {
            let name = String(word.dropFirst(2).prefix { $0 != "=" })
            if long[name] == nil { throw AppletFailure.unsupported("the option --" + name) }
        }
        // In Go, a boolean flag does not take the next word as its value.
        let options = try Options(
            arguments.filter { !["--certificate-renewal", "--etcd-upgrade"].contains($0) },
            "yfr:e:", long: long)
        let target = try options.operands.dropFirst().first.map(cluster.version)
        switch options.operands.first {
        case "plan": try await plan(target, call)
        case "apply":
            guard let target else {
                throw KubeadmError(
                    "missing one or more required arguments. Required arguments: [version]")
            }
            try await apply(target, options, call)
        case "node": try await upgradeNode(options, call)
        case let other?: throw AppletFailure.unsupported("the command upgrade " + other)
        case nil: throw AppletFailure("", showsUsage: true)
        }
    }

    /// The value of a boolean flag that defaults to true.
    private static func isOn(_ text: String?) throws -> Bool {
        guard let text else { return true }
        guard let value = GoText.bool(text) else {
            throw KubeadmError("strconv.ParseBool: parsing \(GoText.quoted(text)): invalid syntax")
        }
        return value
    }

    /// Returns the nodes.
    ///
    /// - Throws: If a control-plane node is not Ready.
    func checkHealth(_ client: KubeClient, _ call: Call) async throws -> [Node] {
        try await call.print("[upgrade] Running cluster health checks")
        let nodes = try await client.list(Node.self).items
        let unready = nodes.filter {
            $0.metadata.label(KubeClient.controlPlaneLabels[0]) != nil
                && $0.status[condition: "Ready"]?.status != "True"
        }
        guard unready.isEmpty else {
            throw KubeadmError(
                "[preflight] Some fatal errors occurred:\n\t[ERROR ControlPlaneNodesReady]: there are NotReady control-planes in "
                    + "the cluster: [\(unready.map(\.metadata.name).joined(separator: " "))]")
        }
        return nodes
    }

    /// The image tag of a static pod on each node.
    func tags(of component: String, _ client: KubeClient) async throws -> [(
        node: String, tag: String
    )] {
        try await client.list(
            Pod.self, namespace: "kube-system", labelSelector: "component=" + component
        ).items.map {
            ($0.spec.nodeName ?? "", Self.tag($0.spec.containers.first?.image ?? ""))
        }
    }

    static func tag(_ image: String) -> String { image.parts(between: ":").last ?? "" }

    // MARK: - apply and node

    private func apply(_ target: KubernetesVersion, _ options: Options, _ call: Call) async throws {
        var configuration = try await configuration("upgrade", with: Self.adminKubeconfig, call)
        let admin = try client(Self.adminKubeconfig, call)
        try await call.print("[upgrade/preflight] Running preflight checks")
        try await phase("preflight") {
            _ = try await checkHealth(admin, call)
            try await call.print([
                "[upgrade/preflight] You have chosen to upgrade the cluster version to \"\(target)\"",
                "[upgrade/versions] Cluster version: \(configuration.version)",
                "[upgrade/versions] kubeadm version: \(version)",
            ])
            try checkSkew(to: target, isForced: options.has("f"))
            if !options.has("y"), !options.has("f"),
                try await !call.confirm(
                    "[upgrade] Are you sure you want to proceed? [y/N]: ", isNamed: false)
            {
                throw KubeadmError(
                    "won't proceed; the user didn't answer (Y|y) in order to continue")
            }
            configuration.cluster["kubernetesVersion"] = .string("\(target)")
            try await prepull("upgrade/preflight", configuration, call)
        }
        try await phase("control-plane") {
            try await upgradeControlPlane(to: configuration, options, call)
        }
        let objects = KubeadmObjects(configuration: configuration, layout: cluster.layout)
        let api = KubeadmAPI(client: admin, call: call)
        try await upload(objects, api)
        try await uploadKubelet(objects, api)
        try await upgradeKubeletConfiguration(configuration, call)
        try await configureBootstrapAccess(api)
        try await upgradeAddOns(objects, admin, call)
        try await call.print([
            "",
            "[upgrade] SUCCESS! A control plane node of your cluster was upgraded to \"\(target)\".",
            "",
            "[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.",
        ])
    }

    /// Checks the version skew rules that can fail between two adjacent minor versions.
    ///
    /// Upstream: kubernetes cmd/kubeadm/app/phases/upgrade/policy.go.
    private func checkSkew(to target: KubernetesVersion, isForced: Bool) throws(KubeadmError) {
        let named = "Specified version to upgrade to \"\(target)\" is "
        if target.minor > version.minor {
            throw KubeadmError(
                "the version argument is invalid due to these fatal errors:\n\n\t- \(named)at least one minor release higher than the "
                    + "kubeadm minor release (\(target.minor) > \(version.minor)). Such an upgrade is not supported\n\n"
                    + "Please fix the misalignments highlighted above and try upgrading again")
        }
        guard !isForced, target > version || target.minor < version.minor else { return }
        let problem =
            target > version
            ? named
                + "higher than the kubeadm version \"\(version)\". Upgrade kubeadm first using the tool you used to install kubeadm"
            : "Kubeadm version \(version) can only be used to upgrade to Kubernetes version \(version.series)"
        throw KubeadmError(
            "the version argument is invalid due to these errors:\n\n\t- \(problem)\n\nCan be bypassed if you pass the --force flag"
        )
    }

    /// kube-proxy must not be newer than any API server, so the add-ons wait for the last control-plane node.
    private func upgradeAddOns(_ objects: KubeadmObjects, _ admin: KubeClient, _ call: Call)
        async throws
    {
        let api = KubeadmAPI(client: admin, call: call)
        let behind = try await api.retrying { try await tags(of: "kube-apiserver", admin) }.filter {
            $0.node != node.name && $0.tag != objects.configuration.version
        }
        guard behind.isEmpty else {
            return try await call.print(
                "[upgrade/addon] Skipping upgrade of addons because control plane instances [\(behind.map(\.node).joined(separator: " "))] have not been upgraded"
            )
        }
        try await applyDNS(objects, api)
        try await applyProxy(objects, replacesConfiguration: false, api)
    }

    private func upgradeNode(_ options: Options, _ call: Call) async throws {
        let isControlPlane = node.hostsControlPlane
        let configuration = try await configuration(
            "upgrade", with: isControlPlane ? Self.adminKubeconfig : KubeletFiles.kubeconfig, call)
        try await call.print("[upgrade/preflight] Running pre-flight checks")
        guard isControlPlane else {
            try await call.print(
                [
                    "preflight] Skipping prepull", "control-plane] Skipping phase",
                    "kubeconfig] Skipping phase",
                ].map {
                    "[upgrade/\($0). Not a control plane node."
                })
            return try await upgradeKubeletConfiguration(configuration, call)
        }
        try await phase("preflight") { try await prepull("upgrade/preflight", configuration, call) }
        try await phase("control-plane") {
            try await upgradeControlPlane(to: configuration, options, call)
        }
        try await upgradeKubeletConfiguration(configuration, call)
        try await upgradeAddOns(
            KubeadmObjects(configuration: configuration, layout: cluster.layout),
            client(Self.adminKubeconfig, call), call)
    }

    /// Backs up and rewrites the kubelet's configuration file. The kubelet's flags do not change.
    private func upgradeKubeletConfiguration(_ configuration: KubeadmConfiguration, _ call: Call)
        async throws
    {
        let backup = backupFolder("kubeadm-kubelet-config") + "/config.yaml"
        try node.files.put(backup, node.files.text(KubeletFiles.configuration) ?? "", mode: 0o600)
        try await call.print(
            ["[upgrade] Backing up kubelet config file to \(backup)"]
                + setup(configuration).writeKubeletConfiguration().suffix(2)
                + [
                    "[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!"
                ])
    }

    private func backupFolder(_ name: String) -> String {
        "/etc/kubernetes/tmp/\(name)-"
            + TimeFormat.render(CivilTime(cluster.simulation.now), "%Y-%m-%d-%H-%M-%S")
    }

    // MARK: - Static pods

    /// A component whose manifest is unchanged is not restarted, and keeps its certificates. The exception is etcd: its
    /// manifest seldom changes, so it is also restarted whenever the API server's manifest changes.
    private func upgradeControlPlane(
        to configuration: KubeadmConfiguration, _ options: Options, _ call: Call
    ) async throws {
        let renewed = try Self.isOn(options["r"]) ? KubeadmCertificate.all : []
        let upgradesEtcd = try Self.isOn(options["e"])
        try await call.print(
            "[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "
                + "\"\(configuration.version)\" (timeout: \(GoDuration.text(Defaults.upgradeLimit)))..."
        )
        let pods = setup(configuration).pods.all.filter { $0.name != "etcd" || upgradesEtcd }
        let changed = pods.filter { node.files.text($0.path) != $0.yaml }.map(\.name)
        let backups = backupFolder("kubeadm-backup-manifests")
        var replaced: [(path: String, text: String)] = []
        for pod in pods {
            if pod.name == "etcd" { try await backUpEtcd(configuration, call) }
            try await call.print("[upgrade/staticpods] Preparing for \"\(pod.name)\" upgrade")
            guard
                changed.contains(pod.name)
                    || pod.name == "etcd" && changed.contains("kube-apiserver")
            else {
                try await call.print(
                    "[upgrade/staticpods] Current and new manifests of \(pod.name) are equal, skipping upgrade"
                )
                continue
            }
            for certificate in renewed where certificate.component == pod.name {
                guard try renew(certificate, as: configuration, call) else { continue }
                try await call.print(
                    "[upgrade/staticpods] Renewing \(certificate.name) certificate")
            }
            replaced.append((pod.path, node.files.text(pod.path) ?? ""))
            guard try await replace(pod, backups: backups, call) else {
                for (path, text) in replaced { try node.files.put(path, text, mode: 0o600) }
                throw KubeadmError(
                    "couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. "
                        + "Errors faced: timed out waiting for the static pod \(pod.name)")
            }
        }
        for certificate in renewed where certificate.component == nil {
            try renew(certificate, as: configuration, call)
        }
        try await call.print(
            "[upgrade/control-plane] The control plane instance for this node was successfully upgraded!"
        )
    }

    private func backUpEtcd(_ configuration: KubeadmConfiguration, _ call: Call) async throws {
        if cluster.layout.isStacked {
            try await checkEtcd(client(Self.adminKubeconfig, call), call)
        }
        guard let data = try? node.files.read(configuration.etcdDirectory + "/member/snap/db")
        else { return }
        try cluster.writeEtcdDirectory(
            data, at: backupFolder("kubeadm-backup-etcd") + "/etcd", in: node.files)
    }

    /// Starts `pod` from its new manifest, and returns whether it is ready in time.
    private func replace(_ pod: StaticPod, backups: String, _ call: Call) async throws -> Bool {
        let name = "\(pod.name)-\(node.name)"
        let backup = "\(backups)/\(pod.name).yaml"
        let old = node.files.text(pod.path) ?? ""
        let since = call.simulation.now
        try node.files.put(backup, old, mode: 0o600)
        if old != pod.yaml {
            try node.files.put(pod.path, pod.yaml, mode: 0o600)
            try await call.print(
                "[upgrade/staticpods] Moving new manifest to \"\(pod.path)\" and backing up old manifest to \"\(backup)\""
            )
        } else {
            try await call.print(
                "[upgrade/staticpods] Restarting the \(pod.name) static pod and backing up its manifest to \"\(backup)\""
            )
            for sandbox in node.runtime.podSandboxes(ofPod: nil) where sandbox.config.name == name {
                await node.runtime.stopPodSandbox(sandbox.id)
            }
        }
        try await call.print([
            "[upgrade/staticpods] Waiting for the kubelet to restart the component",
            "[upgrade/staticpods] This can take up to \(GoDuration.text(Defaults.upgradeLimit))",
        ])
        let time = try await wait(call, limit: Defaults.upgradeLimit) {
            let mirror = try? await client(Self.adminKubeconfig, call).get(
                Pod.self, namespace: "kube-system", name: name)
            return mirror.map { $0.isReady && $0.runsOnlyContainers(startedSince: since) } ?? false
        }
        if time != nil {
            try await call.print(
                "[upgrade/staticpods] Component \"\(pod.name)\" upgraded successfully!")
        }
        return time != nil
    }
}
