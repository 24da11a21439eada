import API
import APIServer
import Client
import Encoding
import Machine
import PKI
import PodNetwork
import Settings
import Simulation

/// Converts the API server's flags to its configuration. Errors have upstream's wording.
///
/// Upstream: kubernetes cmd/kube-apiserver/app/options/validation.go, pkg/kubeapiserver/options.
extension APIServerComponent {
    typealias Configuration = APIServerProcess.Configuration

    private var settings: Settings { start.settings }

    func configuration() async throws -> Configuration {
        var configuration = try tokenConfiguration()
        configuration.version = start.version
        if start.cluster.topology.isStacked {
            configuration.hasPeers = true
            configuration.hiddenAuthorities = [start.cluster.pki.ownAuthority.certificate]
        }
        try readAddresses(into: &configuration)
        try readAuthentication(into: &configuration)
        configuration.authorizationModes = try authorizationModes()
        if configuration.acceptsAnonymous, configuration.authorizationModes.contains(.alwaysAllow) {
            configuration.acceptsAnonymous = false
            await start.log(
                .warning, "authentication.go:804",
                "AnonymousAuth is not allowed with the AlwaysAllow authorizer. Resetting "
                    + "AnonymousAuth to false. You should use a different authorizer")
        }
        try readAdmission(into: &configuration)
        try readStorage(into: &configuration)
        configuration.audit = try auditLog()
        return configuration
    }

    /// Returns a configuration that has the issuer and the keys for service account tokens.
    private func tokenConfiguration() throws -> Configuration {
        let together =
            "--service-account-signing-key-file, --service-account-issuer, and --api-audiences "
            + "should be specified together"
        guard let issuers = settings.list("--service-account-issuer"), let issuer = issuers.first
        else { throw ClusterError("[service-account-issuer is a required flag, \(together)]") }
        if issuers.count > 1 { settings.announce("a second --service-account-issuer") }
        guard let path = settings.text("--service-account-signing-key-file") else {
            throw ClusterError(together)
        }
        let text = try start.read(
            path, context: "failed to parse service-account-issuer-key-file: ")
        var configuration = Configuration(
            clientAuthority: nil, tokenKey: try SignedTokenKey(pem: text))
        configuration.issuer = issuer
        configuration.extendsTokenExpiration =
            settings.bool("--service-account-extend-token-expiration") ?? true
        guard let paths = settings.list("--service-account-key-file") else {
            throw ClusterError(
                "either `--service-account-key-file` or `--service-account-signing-endpoint` must be set"
            )
        }
        configuration.tokenPublicKeys = try paths.flatMap { path in
            let keys = SignedTokenKey.publicKeys(in: try start.read(path))
            guard keys.isEmpty else { return keys }
            throw ClusterError(
                "error reading public key file \(path): data does not contain any valid RSA or ECDSA public keys"
            )
        }
        return configuration
    }

    private func readAddresses(into configuration: inout Configuration) throws {
        let network = start.process.network
        configuration.hostname = network.name
        configuration.advertiseAddress =
            settings.text("--advertise-address")
            ?? (network.addresses.first ?? .loopback).description
        configuration.port = settings.int("--secure-port") ?? configuration.port
        configuration.nodePorts =
            settings.ports("--service-node-port-range") ?? configuration.nodePorts
        let ranges = (settings.text("--service-cluster-ip-range") ?? "10.0.0.0/24").parts(
            between: ",")
        guard ranges[0].contains("/"), let range = IPv4Block(ranges[0]) else {
            throw ClusterError("service-cluster-ip-range[0] is not a valid cidr")
        }
        guard (8...29).contains(range.prefixLength) else {
            throw ClusterError("the service cluster IP range must have 8 to 29 bits in front")
        }
        if ranges.count > 1 { settings.announce("a second --service-cluster-ip-range") }
        if range != start.cluster.topology.serviceNetwork, !start.cluster.topology.isBare {
            settings.announce("the ServiceCIDR that a real server prefers to a changed range")
        }
        configuration.serviceCIDR = range.description
    }

    private func readAuthentication(into configuration: inout Configuration) throws {
        configuration.clientAuthorities = try start.authorities("--client-ca-file")
        configuration.frontProxyAuthorities = try start.authorities(
            "--requestheader-client-ca-file")
        configuration.acceptsAnonymous = settings.bool("--anonymous-auth") ?? true
        configuration.acceptsBootstrapTokens =
            settings.bool("--enable-bootstrap-token-auth") ?? false
        if let path = settings.text("--token-auth-file") {
            configuration.tokenFile = try TokenFileAuthenticator(try start.read(path))
        }
        configuration.onBadCertificate = { [start] failure in
            let text = Klog.structured(
                "Unable to authenticate the request", ["err": failure.x509Text])
            await start.log(.error, "authentication.go:75", text)
        }
    }

    private func authorizationModes() throws -> [AuthorizationMode] {
        let names =
            settings.list("--authorization-mode") ?? [AuthorizationMode.alwaysAllow.rawValue]
        if names.isEmpty { throw ClusterError("at least one authorization-mode must be passed") }
        guard Set(names).count == names.count else {
            let list = names.map { GoText.quoted($0) }.joined(separator: " ")
            throw ClusterError("authorization-mode [\(list)] has mode specified more than once")
        }
        return try names.map { name in
            if let mode = AuthorizationMode(rawValue: name) { return mode }
            let files = [
                "Webhook": ("--authorization-webhook-config-file", "config"),
                "ABAC": ("--authorization-policy-file", "policy"),
            ]
            guard let (flag, kind) = files[name] else {
                throw ClusterError("authorization-mode \(GoText.quoted(name)) is not a valid mode")
            }
            throw ClusterError(
                settings.has(flag)
                    ? "authorization-mode \(name) is not supported by Kubarium"
                    : "authorization-mode \(name)'s authorization \(kind) file not passed")
        }
    }

    private func readAdmission(into configuration: inout Configuration) throws {
        let enable = settings.list("--enable-admission-plugins") ?? []
        let disable = settings.list("--disable-admission-plugins") ?? []
        if let problem = AdmissionRegistry.problem(enable: enable, disable: disable) {
            throw ClusterError(problem)
        }
        configuration.enableAdmissionPlugins = enable
        configuration.disableAdmissionPlugins = disable
        let usual = configuration.tolerationSeconds
        configuration.tolerationSeconds = (
            settings.int("--default-not-ready-toleration-seconds") ?? usual.notReady,
            settings.int("--default-unreachable-toleration-seconds") ?? usual.unreachable
        )
    }

    private func readStorage(into configuration: inout Configuration) throws {
        let runtime = try RuntimeConfig(settings.map("--runtime-config"))
        configuration.catalog = runtime.catalog
        for key in runtime.missing { settings.announce("--runtime-config=\(key)") }
        configuration.eventTimeToLive = settings.duration("--event-ttl")
        guard let path = settings.text("--encryption-provider-config") else { return }
        configuration.encryption = try parse(
            path, context: "error while parsing file: ",
            reading:
                "error while loading file: error reading encryption provider configuration file",
            StorageEncryption.init)
    }

    /// Returns the audit log set by `--audit-policy-file` and `--audit-log-path`. The path `-` is standard output.
    private func auditLog() throws -> AuditLog? {
        let process = start.process
        let target = settings.text("--audit-log-path")
        guard let path = settings.text("--audit-policy-file") else { return nil }
        let policy = try parse(
            path, context: "loading audit policy file: ", reading: "failed to read file path",
            AuditPolicy.init)
        guard let target else { return nil }
        if target == "-" { return AuditLog(policy) { try? await process.output.write($0) } }
        let file = process.resolve(target)
        do throws(FileError) {
            if !process.files.exists(file) { try process.files.put(file, "", mode: 0o600) }
        } catch {
            throw ClusterError("ensureLogFile: open \(target): \(error.text.lowercased())")
        }
        return AuditLog(policy) { try? process.files.append(file, $0) }
    }

    /// Parses the YAML file at `path`. Each error message begins with `context`. If the file cannot be read, the
    /// message continues with `reading` and the path.
    private func parse<Parsed>(
        _ path: String, context: String, reading: String, _ parse: (Value) throws -> Parsed
    ) throws -> Parsed {
        let text = try start.read(path, context: "\(context)\(reading) \(GoText.quoted(path)): ")
        do { return try parse(Manifest.documents(text).first ?? [:]) } catch {
            throw ClusterError(context + ((error as? Status)?.message ?? "\(error)"))
        }
    }
}
