import API
import Encoding
import Machine
import Simulation

/// Why a kubelet does not start, as it logs it after `"command failed"`.
package struct KubeletStartError: Error {
    package let text: String

    /// `text` is upstream's.
    package init(_ text: String) { self.text = text }
}

/// The kubelet's command line, and the file that `--config` names. A flag overrides the file.
///
/// Upstream: kubernetes cmd/kubelet/app/options/options.go, pkg/kubelet/kubeletconfig/configfiles.
/// Differs: the kubelet acts on the settings listed in `docs/reference/nodes.md`, and logs that others have no effect.
package struct KubeletOptions {
    private var flags: [String: String] = [:]

    /// Flags that the file has replaced, with the field that each one sets.
    private static let deprecated = [
        "pod-manifest-path": "staticPodPath", "manifest-url": "staticPodURL",
        "cluster-dns": "clusterDNS",
        "cluster-domain": "clusterDomain", "max-pods": "maxPods",
        "file-check-frequency": "fileCheckFrequency",
        "http-check-frequency": "httpCheckFrequency",
        "container-runtime-endpoint": "containerRuntimeEndpoint",
    ]
    private static let otherFlags = [
        "config", "kubeconfig", "bootstrap-kubeconfig", "node-labels", "register-with-taints", "v",
    ]
    private static let otherFields = [
        "apiVersion", "kind", "authentication", "authorization", "cgroupDriver", "evictionHard",
        "evictionPressureTransitionPeriod", "logging",
    ]

    /// Reads the arguments after the program's name.
    package init(_ arguments: ArraySlice<String>) throws(KubeletStartError) {
        var rest = arguments
        while let word = rest.popFirst() {
            guard word.hasPrefix("-") else { throw KubeletStartError("unknown command \(word)") }
            let parts = word.drop { $0 == "-" }.split(
                separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let isSwitch = KnownSettings.switches.contains(parts[0])
            guard isSwitch || KnownSettings.flags.contains(parts[0]) else {
                throw KubeletStartError("failed to parse kubelet flag: unknown flag: --\(parts[0])")
            }
            guard
                let value = parts.count == 2
                    ? String(parts[1]) : isSwitch ? "true" : rest.popFirst()
            else {
                throw KubeletStartError(
                    "failed to parse kubelet flag: flag needs an argument: \(word)")
            }
            flags[String(parts[0])] = value
        }
    }

    /// The value of a flag, by its name without dashes.
    package subscript(flag: String) -> String? { flags[flag] }

    /// Sets what the file and the flags say; notes about them go to the configuration's log.
    package func apply(to configuration: inout KubeletConfiguration) throws(KubeletStartError) {
        let log = configuration.log
        var file =
            try flags["config"].map { path throws(KubeletStartError) in
                try Self.load(path, configuration.hostFiles)
            } ?? [:]
        for name in file.object?.names ?? []
        where !Self.otherFields.contains(name) && !Self.deprecated.values.contains(name) {
            if KnownSettings.fields.contains(name[...]) {
                log.info("options.go:1", "This field has no effect in Kubarium", ["field": name])
            } else {
                log.info(
                    "codec.go:102", "Using lenient decoding as strict decoding failed",
                    ["err": "strict decoding error: unknown field \"\(name)\""])
            }
        }
        for (flag, value) in flags.sorted(by: <) where !Self.otherFlags.contains(flag) {
            guard let field = Self.deprecated[flag] else {
                log.info(
                    "options.go:1", "This flag has no effect in Kubarium", ["flag": "--" + flag])
                continue
            }
            log.write(
                "Flag --\(flag) has been deprecated, This parameter should be set via the config file specified by the Kubelet's --config flag."
            )
            file[field] =
                field == "clusterDNS"
                ? [.string(value)] : Int64(value).map(Value.int) ?? .string(value)
        }
        try configuration.read(file)
        if let level = flags["v"].flatMap({ Int($0) }) { configuration.log.verbosity = level }
        configuration.isStandalone = flags["kubeconfig"] == nil
        for parts in items("node-labels", "=") {
            configuration.labels[parts[0]] = parts.count > 1 ? parts[1] : ""
        }
        configuration.taints = items("register-with-taints", "=:").map { parts in
            Taint(
                key: parts[0], value: parts.count > 2 ? parts[1] : "",
                effect: parts[parts.count - 1])
        }
    }

    /// The comma-separated items of a flag, each split at `separators`.
    private func items(_ flag: String, _ separators: String) -> [[String]] {
        (flags[flag] ?? "").split(separator: ",").map {
            $0.split(omittingEmptySubsequences: false, whereSeparator: separators.contains).map(
                String.init)
        }
    }

    private static func load(_ path: String, _ files: FileSystem) throws(KubeletStartError) -> Value
    {
        func failure(_ text: String) -> KubeletStartError {
            KubeletStartError(
                "failed to load kubelet config file, path: \(path), error: failed to load Kubelet config file \(path), error \(text)"
            )
        }
        let clean = path.hasSuffix("/") ? String(path.dropLast()) : path
        let (bytes, file): ([UInt8], Value?)
        do { bytes = try files.read(path) } catch {
            let call = error == .isDirectory ? "read" : "open"
            throw failure(
                "failed to read kubelet config file \"\(clean)\", error: \(call) \(clean): \(error.text.lowercased())"
            )
        }
        do { file = try Manifest.documents(bytes).first } catch {
            throw failure("failed to decode: \(error.parserText)")
        }
        guard let file else { throw failure("kubelet config file \"\(clean)\" was empty") }
        let (kind, version) = (file["kind"].string ?? "", file["apiVersion"].string ?? "")
        guard kind == "KubeletConfiguration", version == "kubelet.config.k8s.io/v1beta1" else {
            throw failure(
                "failed to decode: no kind \"\(kind)\" is registered for version \"\(version)\"")
        }
        return file
    }
}

extension KubeletConfiguration {
    fileprivate mutating func read(_ file: Value) throws(KubeletStartError) {
        func field<Parsed>(_ name: String, _ parse: (Value) -> Parsed?) throws(KubeletStartError)
            -> Parsed?
        {
            guard let value = file[name], value != .null, value != "0s", value != "" else {
                return nil
            }
            guard let parsed = parse(value) else {
                throw KubeletStartError(
                    "failed to validate kubelet configuration, error: invalid configuration: \(name) cannot be \(JSONWriter.text(value))"
                )
            }
            return parsed
        }
        func period(_ value: Value) -> Duration? {
            value.string.flatMap(GoDuration.parse).map { max($0, .seconds(1)) }
        }
        staticPodPath = try field("staticPodPath", \.string) ?? ""
        staticPodURL = try field("staticPodURL", \.string) ?? ""
        clusterDNS = try field("clusterDNS") { $0.array?.first?.string } ?? clusterDNS
        clusterDomain = try field("clusterDomain", \.string) ?? clusterDomain
        podsMax =
            try field("maxPods") { $0.int.flatMap { $0 > 0 && $0 < 1 << 31 ? $0 : nil } } ?? podsMax
        fileCheckFrequency = try field("fileCheckFrequency", period) ?? fileCheckFrequency
        httpCheckFrequency = try field("httpCheckFrequency", period) ?? httpCheckFrequency
        evictionHard = try field("evictionHard", EvictionThreshold.all) ?? evictionHard
        pressureTransitionPeriod =
            try field("evictionPressureTransitionPeriod", period) ?? pressureTransitionPeriod
        runtimeEndpoint = try field("containerRuntimeEndpoint", \.string) ?? runtimeEndpoint
        clientCAFile = file["authentication"]["x509"]["clientCAFile"].string ?? clientCAFile
        log.verbosity = file["logging"]["verbosity"].int ?? 0
    }
}

extension Manifest.Failure {
    /// Without the words that kubectl puts before the parser's message.
    var parserText: String {
        description.firstRange(of: "yaml: ").map { String(description[$0.lowerBound...]) }
            ?? description
    }
}
