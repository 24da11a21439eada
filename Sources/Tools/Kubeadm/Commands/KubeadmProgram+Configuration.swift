import API
import Client
import ContainerRuntime
import Encoding
import Kubectl
import Machine
import Settings
import Userland

/// Where kubeadm finds its configuration, and `kubeadm config`.
///
/// Differs: of kubeadm's configuration files, only the fields that docs/reference/kubeadm.md lists act. Any other
/// field that was changed is refused if it decides what is installed, and is otherwise named at the prompt.
extension KubeadmProgram {
    typealias Document = KubeadmConfiguration.Document

    package static let adminKubeconfig = "/etc/kubernetes/admin.conf"

    /// A client with the kubeconfig at `path`.
    func client(_ path: String, _ call: Call) throws -> KubeClient {
        try cluster.client(
            cluster.kubeconfig(at: path, call.process), call.process,
            version: "\(version)")
    }

    /// Reads the ConfigMaps `kubeadm-config` and `kubelet-config`, and logs that under `phase`.
    func configuration(_ phase: String, with kubeconfig: String, _ call: Call) async throws
        -> KubeadmConfiguration
    {
        try await call.print([
            "[\(phase)] Reading configuration from the \"kubeadm-config\" ConfigMap in namespace \"kube-system\"...",
            "[\(phase)] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.",
        ])
        let client = try client(kubeconfig, call)
        let map: ConfigMap = try await client.get(namespace: "kube-system", name: "kubeadm-config")
        guard let found = try documents(in: map.data["ClusterConfiguration"] ?? "")[.cluster] else {
            throw KubeadmError("no ClusterConfiguration was found in the configuration")
        }
        var configuration = KubeadmConfiguration(node, cluster: found)
        do {
            let kubelets: ConfigMap = try await client.get(
                namespace: "kube-system", name: "kubelet-config")
            configuration.kubelet =
                try documents(in: kubelets.data["kubelet"] ?? "")[.kubelet] ?? configuration.kubelet
        } catch let status as Status where status.reason == .notFound {
            configuration.kubelet = cluster.readyConfiguration.kubelet
        }
        if !cluster.layout.isBare {
            configuration.criSocket = cluster.readyConfiguration.criSocket
        }
        let manifest = node.files.text(ControlPlanePods.directory + "/kube-apiserver.yaml")
        configuration.port =
            manifest?.firstMatch(of: /endpoint: [\d.]+:(\d+)/).flatMap { Int($0.1) }
            ?? configuration.port
        return configuration
    }

    /// Like `configuration`, but falls back to defaults if the cluster is not available.
    func configurationOrDefault(_ phase: String, _ call: Call) async throws -> KubeadmConfiguration
    {
        let found = try? await configuration(phase, with: Self.adminKubeconfig, call)
        if found == nil {
            try await call.print(
                "[\(phase)] Error reading configuration from the Cluster. Falling back to default configuration"
            )
        }
        try await call.print("")
        return found ?? KubeadmConfiguration(node, cluster: [:])
    }

    func documents(inFile path: String, _ call: Call) async throws -> [Document: Value] {
        guard let bytes = try? await call.content(path) else {
            throw KubeadmError(
                "unable to read config from \"\(path)\": open \(path): no such file or directory")
        }
        return try documents(in: Manifest.text(of: bytes))
    }

    private func documents(in text: String) throws -> [Document: Value] {
        let values: [Value]
        do { values = try Manifest.documents(text) } catch { throw KubeadmError(error.description) }
        var documents: [Document: Value] = [:]
        for value in values {
            let kind = value.text("kind")
            let version = value.text("apiVersion")
            guard !kind.isEmpty, !version.isEmpty else {
                throw KubeadmError(
                    "invalid configuration: kind and apiVersion is mandatory information that must be specified"
                )
            }
            guard let document = Document(rawValue: kind) else {
                throw KubeadmError("a document of the kind \(kind) is not supported by Kubarium")
            }
            let isOlder = version == "kubeadm.k8s.io/v1beta3"
            guard isOlder || version == document.defaults.text("apiVersion") else {
                throw KubeadmError("no kind \"\(kind)\" is registered for version \"\(version)\"")
            }
            documents[document] = isOlder ? Self.migrated(value) : value
            guard let simulated = Self.simulatedFields[document] else { continue }
            for field in Self.fields(
                of: documents[document], unlike: document.defaults, besides: simulated)
            {
                if Self.refusedFields.contains(where: { (field + ".").hasPrefix($0 + ".") }) {
                    throw KubeadmError("the field \(field) is not supported by Kubarium; remove it")
                }
                cluster.settingNotes.announce(field, of: "kubeadm")
            }
        }
        return documents
    }

    /// Converts part of a v1beta3 document to v1beta4, in which extra arguments are lists.
    private static func migrated(_ value: Value) -> Value {
        guard let fields = value.object else { return value }
        var new = value
        for (name, field) in fields {
            let pairs = ["extraArgs", "kubeletExtraArgs"].contains(name) ? field.object : nil
            new[name] =
                pairs.map { .array($0.map { ["name": .string($0), "value": $1] }) }
                ?? migrated(field)
        }
        if value["apiVersion"] != nil { new["apiVersion"] = "kubeadm.k8s.io/v1beta4" }
        return new
    }

    private static let registrationFields = [
        "name", "criSocket", "taints", "kubeletExtraArgs", "ignorePreflightErrors",
    ]
    .map { "nodeRegistration." + $0 }

    /// The simulated fields of each document. The kubelet and kube-proxy check their own documents.
    private static let simulatedFields: [Document: [String]] = [
        .cluster: [
            "kubernetesVersion", "certificateValidityPeriod", "clusterName", "controlPlaneEndpoint",
            "etcd.local.dataDir",
            "etcd.external", "networking.dnsDomain", "networking.podSubnet",
            "networking.serviceSubnet", "apiServer.certSANs",
        ]
            + ["apiServer", "controllerManager", "scheduler", "etcd.local"].flatMap {
                (part: String) -> [String] in ["\(part).extraArgs", "\(part).extraVolumes"]
            },
        .initial: registrationFields + [
            "bootstrapTokens", "certificateKey", "skipPhases", "localAPIEndpoint.advertiseAddress",
            "localAPIEndpoint.bindPort",
        ],
        .join: registrationFields + [
            "discovery.bootstrapToken", "discovery.tlsBootstrapToken",
            "controlPlane.certificateKey",
            "controlPlane.localAPIEndpoint.advertiseAddress",
            "controlPlane.localAPIEndpoint.bindPort",
        ],
    ]

    /// The fields that are refused, because ignoring them would build a different cluster than the file describes.
    private static let refusedFields: [String] =
        [
            "caCertPath", "certificatesDir", "discovery.file", "dns.disabled", "dryRun",
            "etcd.local.peerCertSANs", "etcd.local.serverCertSANs", "featureGates", "patches",
            "proxy.disabled", "skipPhases",
        ] + ["apiServer", "controllerManager", "scheduler", "etcd.local"].map { $0 + ".extraEnvs" }

    /// The paths of the fields below `path` that differ from `usual` but are not simulated.
    private static func fields(
        of value: Value?, unlike usual: Value?, besides simulated: [String], at path: [String] = []
    )
        -> [String]
    {
        let name = path.joined(separator: ".")
        if value == usual || value?.isNull == true || simulated.contains(name) { return [] }
        if usual == nil, value == false || value?.array?.isEmpty == true { return [] }
        guard let names = value?.object?.names else { return [name] }
        return names.flatMap {
            fields(of: value[$0], unlike: usual[$0], besides: simulated, at: path + [$0])
        }
    }

    /// Copies this node's settings from an `InitConfiguration` or a `JoinConfiguration` to `configuration`.
    func register(
        _ registration: Value?, endpoint: Value?, in configuration: inout KubeadmConfiguration
    ) throws {
        if let name = registration["name"].string, name != node.name {
            throw KubeadmError(
                "the node name \"\(name)\" is not supported by Kubarium; use the host name, \(node.name)"
            )
        }
        if let socket = registration["criSocket"].string {
            configuration.criSocket = socket.hasPrefix("/") ? "unix://" + socket : socket
        }
        configuration.taints = registration["taints"].array ?? configuration.taints
        configuration.kubeletArguments = (registration["kubeletExtraArgs"].array ?? []).map {
            "--\($0.text("name"))=\(GoText.plain($0["value"] ?? ""))"
        }
        if let text = endpoint["advertiseAddress"].string {
            guard let address = IPv4Address(text) else {
                throw KubeadmError(
                    "couldn't use \"\(text)\" as \"apiserver-advertise-address\", must be ipv4 or ipv6 address"
                )
            }
            if address != .any { configuration.address = address }
        }
        guard let port = endpoint["bindPort"].map(GoText.plain) else { return }
        guard let number = Int(port), (1...65_535).contains(number) else {
            throw KubeadmError(
                "localAPIEndpoint.bindPort: Invalid value: \(port): port number is not valid")
        }
        configuration.port = number
    }

    /// Builds a document from the given flags. `flags` maps each flag's name to the path of its field.
    static func document(from options: Options, _ flags: KeyValuePairs<String, String>) -> Value {
        flags.reduce([:]) { document, flag in
            guard let text = options[flag.key] else { return document }
            let field = flag.value.parts(between: ".").reversed().reduce(Value.string(text)) {
                inner, name in
                var outer: Value = [:]
                outer[name] = inner
                return outer
            }
            return MergePatch.apply(field, to: document)
        }
    }

    /// All values of a flag that takes a list.
    static func list(_ flag: String, _ options: Options) -> [String] {
        options.all(flag).flatMap { $0.parts(between: ",", omittingEmpty: true) }
    }

    /// - Throws: If one of `flags` is given together with `--config`.
    static func checkUnmixed(_ flags: [String], _ options: Options) throws(KubeadmError) {
        let mixed = flags.filter(options.has).sorted()
        guard options.has("config"), !mixed.isEmpty else { return }
        throw KubeadmError(
            "can not mix '--config' with arguments [\(mixed.joined(separator: " "))]")
    }

    // MARK: - kubeadm config

    func config(_ arguments: [String], _ call: Call) async throws {
        let options = try Options(
            arguments,
            table: "kubernetes-version= config= component-configs= cri-socket= image-repository=")
        switch options.operands {
        case ["print", "init-defaults"]:
            let usual = KubeadmConfiguration(
                node, cluster: ["kubernetesVersion": .string(version.series + ".0")])
            var documents = [Document.initial.defaults, usual.cluster]
            for kind in Self.list("component-configs", options) {
                guard kind == Document.kubelet.rawValue else {
                    throw AppletFailure.unsupported("printing the \(kind)")
                }
                documents.append(usual.kubelet)
            }
            try await call.write(
                documents.map { YAMLWriter.write($0) }.joined(separator: "---\n").utf8)
        case ["print", "join-defaults"]:
            var document = Document.join.defaults
            document["nodeRegistration"]["name"] = .string(node.name)
            try await call.write(YAMLWriter.write(document).utf8)
        case ["validate"]:
            guard options.has("config") else {
                throw KubeadmError("the --config flag is mandatory")
            }
            _ = try await request(options, call)
            try await call.print("ok")
        case ["images", "list"]:
            // This command accepts any version, even one whose images do not exist here.
            let named = options["kubernetes-version"].flatMap(KubernetesVersion.init)?.description
            let asked =
                if let named { named } else {
                    try await request(options, call).configuration.version
                }
            try await call.print(KubeadmImages.all(version: asked))
        case ["images", "pull"]:
            for image in try await pullImages(for: request(options, call).configuration) {
                try await call.print("[config/images] Pulled " + image)
            }
        default:
            throw AppletFailure.unsupported(
                "the command config " + options.operands.joined(separator: " "))
        }
    }

    /// Returns the names of the control plane's images.
    @discardableResult
    func pullImages(for configuration: KubeadmConfiguration) async throws -> [String] {
        if let problem = node.runtimeProblem(at: configuration.criSocket) {
            throw KubeadmError("failed to create new CRI runtime service: " + problem)
        }
        let images = KubeadmImages.all(version: configuration.version)
        for image in images where node.runtime.imageStatus(image) == nil {
            do { _ = try await node.runtime.pullImage(image) } catch {
                throw KubeadmError("failed to pull image \(image): \(error.message)")
            }
        }
        return images
    }
}
