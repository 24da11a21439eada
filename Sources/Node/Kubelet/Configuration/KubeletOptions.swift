package import Settings
import API
import Encoding
import Machine
import Simulation

/// The error that stops a kubelet from starting. It is logged after `"command failed"`.
package struct KubeletStartError: Error {
    package let text: String

    /// `text` is the error message of the real kubelet.
    package init(_ text: String) { self.text = text }
}

/// The kubelet's command line, and the file that `--config` names. A flag overrides the file.
///
/// Upstream: kubernetes cmd/kubelet/app/options/options.go, pkg/kubelet/kubeletconfig/configfiles.
package struct KubeletOptions {
    package private(set) var settings: Settings

    /// Reads the arguments after the program's name.
    package init(_ arguments: [String], notes: SettingNotes) throws(KubeletStartError) {
        do { settings = try Settings(.kubelet, arguments, notes: notes) } catch {
            throw KubeletStartError(error.text)
        }
    }

    /// Applies the settings of the file and the flags. Writes notes about the settings to the configuration's log.
    package mutating func apply(to configuration: inout KubeletConfiguration)
        throws(KubeletStartError)
    {
        let log = configuration.log
        for flag in settings.flagsForFields where flag != "--register-with-taints" {
            log.write(
                "Flag \(flag) has been deprecated, This parameter should be set via the config file specified by the Kubelet's --config flag."
            )
        }
        if let path = settings.text("--config") {
            let (file, unknown): (Value, [String])
            file = try Self.load(path, configuration.hostFiles)
            do { unknown = try settings.add(file: file) } catch { throw .invalid(error.text) }
            for name in unknown {
                log.info(
                    "codec.go:102", "Using lenient decoding as strict decoding failed",
                    ["err": "strict decoding error: unknown field \"\(name)\""])
            }
        }
        let unsimulated: [String]
        do { unsimulated = try settings.announceUnsimulated() } catch {
            throw KubeletStartError(error.text)
        }
        for key in unsimulated {
            log.info("options.go:1", "This setting is not simulated by Kubarium", ["setting": key])
        }
        try configuration.read(settings)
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
        let kind = file["kind"].string ?? ""
        let version = file["apiVersion"].string ?? ""
        guard kind == "KubeletConfiguration", version == "kubelet.config.k8s.io/v1beta1" else {
            throw failure(
                "failed to decode: no kind \"\(kind)\" is registered for version \"\(version)\"")
        }
        return file
    }
}

extension KubeletStartError {
    fileprivate static func invalid(_ text: String) -> KubeletStartError {
        KubeletStartError(
            "failed to validate kubelet configuration, error: invalid configuration: " + text)
    }
}

extension KubeletConfiguration {
    fileprivate mutating func read(_ settings: Settings) throws(KubeletStartError) {
        func field<Parsed>(_ name: String, _ parse: (Value) -> Parsed?) throws(KubeletStartError)
            -> Parsed?
        {
            guard let value = settings.value(name) else { return nil }
            guard let parsed = parse(value) else {
                throw .invalid("\(name) cannot be \(JSONWriter.text(value))")
            }
            return parsed
        }
        func period(_ name: String) -> Duration? {
            settings.duration(name).map { max($0, .seconds(1)) }
        }
        staticPodPath = settings.text("staticPodPath") ?? ""
        staticPodURL = settings.text("staticPodURL") ?? ""
        clusterDNS = settings.list("clusterDNS").map { Array($0.prefix(3)) } ?? clusterDNS
        clusterDomain = settings.text("clusterDomain") ?? clusterDomain
        podsMax =
            try field("maxPods") { $0.int.flatMap { $0 > 0 && $0 < 1 << 31 ? $0 : nil } } ?? podsMax
        fileCheckFrequency = period("fileCheckFrequency") ?? fileCheckFrequency
        httpCheckFrequency = period("httpCheckFrequency") ?? httpCheckFrequency
        evictionHard = try field("evictionHard", EvictionThreshold.all) ?? evictionHard
        pressureTransitionPeriod =
            period("evictionPressureTransitionPeriod") ?? pressureTransitionPeriod
        runtimeEndpoint = settings.text("containerRuntimeEndpoint") ?? runtimeEndpoint
        clientCAFile = settings.text("authentication.x509.clientCAFile") ?? ""
        acceptsAnonymous = settings.bool("authentication.anonymous.enabled") ?? false
        acceptsTokens = settings.bool("authentication.webhook.enabled") ?? true
        authorization =
            try field("authorization.mode") { $0.string.flatMap(Authorization.init) } ?? .webhook
        rotatesCertificate = settings.bool("rotateCertificates") ?? false
        let verbosity = settings.int("logging.verbosity")
        log.verbosity = settings.int("--v") ?? verbosity ?? 0
        isStandalone = !settings.has("--kubeconfig")
        for (key, value) in settings.map("--node-labels") { labels[key] = value }
        taints = try field("registerWithTaints", Self.taints) ?? []
        allowedUnsafeSysctls = settings.list("allowedUnsafeSysctls") ?? []
        hasSeccompDefault = settings.bool("seccompDefault") ?? false
        reserved = try reservation(settings)
        for (flag, own) in [("--hostname-override", nodeName), ("--node-ip", address.description)] {
            guard let given = settings.text(flag), given.lowercased() != own else { continue }
            throw KubeletStartError(
                "\(flag) with another value than the machine's own is not supported by Kubarium; set it to \(own)"
            )
        }
    }

    /// The sum of `kubeReserved` and `systemReserved`.
    ///
    /// Upstream: kubernetes pkg/kubelet/cm/node_container_manager_linux.go validateNodeAllocatable.
    private func reservation(_ settings: Settings) throws(KubeletStartError) -> [String: Quantity] {
        var sums: [String: Quantity] = [:]
        for (name, text) in settings.map("kubeReserved") + settings.map("systemReserved") {
            // Simulated nodes do not limit the number of processes.
            if name == "pid" { continue }
            guard name != "pods", let whole = capacity[name] else {
                throw KubeletStartError("cannot reserve \(GoText.quoted(name)) resource")
            }
            guard let amount = Quantity(text), amount >= .zero else {
                throw KubeletStartError(
                    "failed to parse quantity \(GoText.quoted(text)) for \(GoText.quoted(name)) resource"
                )
            }
            let sum = amount + (sums[name] ?? .zero)
            guard sum <= whole else {
                throw KubeletStartError(
                    "invalid Node Allocatable configuration. Resource \(GoText.quoted(name)) has a reservation of \(sum) but capacity of \(whole). Expected capacity >= reservation."
                )
            }
            sums[name] = sum
        }
        return sums
    }

    /// Parses taints, which are objects in the file and `KEY[=VALUE]:EFFECT` strings in a flag.
    private static func taints(_ list: Value) -> [Taint]? {
        let items = list.array ?? []
        let taints = items.compactMap { item -> Taint? in
            guard let text = item.string else { return Taint(item) }
            guard let (name, effect) = text.splitOnce(":") else { return nil }
            let (key, value) = name.splitOnce("=") ?? (name, "")
            return Taint(key: key, value: value, effect: effect)
        }
        return taints.count == items.count ? taints : nil
    }
}

extension Manifest.Failure {
    /// The parser's message, without the prefix that kubectl adds.
    var parserText: String {
        description.firstRange(of: "yaml: ").map { String(description[$0.lowerBound...]) }
            ?? description
    }
}
