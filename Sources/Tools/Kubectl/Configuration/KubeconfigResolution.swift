import API
import Encoding

/// Resolves the server and credentials from the kubeconfig, the flags and the in-cluster config.
///
/// kubectl reports a missing context or cluster with the same text in every command;
/// upstream's text depends on what the command reads first. kubectl never prompts for credentials.
///
/// Upstream: client-go tools/clientcmd/client_config.go, validation.go.
struct KubeconfigResolution {
    private let kubeconfig: Kubeconfig
    private let environment: KubectlEnvironment
    private let flags: FlagValues

    static let serviceAccount = "/var/run/secrets/kubernetes.io/serviceaccount"

    init(_ environment: KubectlEnvironment, _ flags: FlagValues) throws(KubectlError) {
        self.environment = environment
        self.flags = flags
        kubeconfig = try Kubeconfig.load(environment, flags)
    }

    /// The effective configuration. Without a cluster, kubectl uses the in-cluster config, or else
    /// `localhost:8080`.
    func config() throws(KubectlError) -> KubectlConfig {
        let context = try context()
        let (clusterName, cluster) = try entry("cluster", "clusters", "cluster", context)
        if cluster == nil, flags.string("server") == nil, let inPod = try inCluster() {
            return inPod
        }
        let (userName, user) = try entry("user", "users", "auth info", context)
        var config = KubectlConfig(server: cluster["server"].string ?? "http://localhost:8080")
        if let cluster { try apply(cluster: cluster, clusterName, to: &config) }
        if let user { try apply(user: user, userName, to: &config) }
        if let namespace = context["namespace"].string, !namespace.isEmpty {
            config.namespace = namespace
        }
        try override(&config)
        try check(config, userName)
        return config
    }

    // MARK: - Entries

    private func context() throws(KubectlError) -> Value? {
        let demanded = flags.string("context")
        let name = demanded ?? kubeconfig.currentContext
        if let context = kubeconfig.entry("contexts", "context", named: name) { return context }
        if demanded != nil { throw .message("context \(GoText.quoted(name)) does not exist") }
        guard !name.isEmpty else { return nil }
        throw .bare(
            "Error in configuration: context was not found for specified context: \(name)")
    }

    /// The entry selected by a flag, or else by the context. Throws if the flag names an entry that does not exist.
    private func entry(
        _ member: String, _ list: String, _ word: String, _ context: Value?
    ) throws(KubectlError) -> (name: String, entry: Value?) {
        let demanded = flags.string(member)
        let name = demanded ?? context[member].string ?? ""
        let entry = kubeconfig.entry(list, member, named: name)
        if let demanded, !demanded.isEmpty, entry == nil {
            throw .message("\(word) \(GoText.quoted(name)) does not exist")
        }
        return (name, entry)
    }

    private func apply(
        cluster: Value, _ name: String, to config: inout KubectlConfig
    ) throws(KubectlError) {
        if let proxy = cluster["proxy-url"].string {
            throw .message(
                "cluster \(GoText.quoted(name)) is behind the proxy \(proxy) (proxy-url), which this"
                    + " kubectl does not use")
        }
        config.certificateAuthority = try bytes(cluster, "certificate-authority", name, "clusters")
        config.insecureSkipTLSVerify = cluster["insecure-skip-tls-verify"].bool ?? false
        config.tlsServerName = cluster["tls-server-name"].string
    }

    private func apply(
        user: Value, _ name: String, to config: inout KubectlConfig
    ) throws(KubectlError) {
        try refusePlugins(of: user, name)
        config.clientCertificate = try bytes(user, "client-certificate", name, "users")
        config.clientKey = try bytes(user, "client-key", name, "users")
        config.token = user["token"].string
        if user["username"] != nil || user["password"] != nil {
            config.basicAuthentication =
                "\(user["username"].string ?? ""):\(user["password"].string ?? "")"
        }
        if config.token == nil, let path = user["tokenFile"].string {
            let absolute = absolute(path, of: name, in: "users")
            do { config.token = Formats.text(try environment.files.read(absolute)).trimmed } catch {
                throw .message("open \(absolute): \(error)")
            }
            config.tokenFile = absolute
        }
        config.impersonation = Impersonation(
            user: user["as"].string, uid: user["as-uid"].string,
            groups: user["as-groups"].array?.compactMap(\.string) ?? [],
            extra: (user["as-user-extra"].object ?? Object()).flatMap { key, values in
                (values.array ?? []).map { "\(key)=\($0.string ?? "")" }
            })
    }

    /// Refuses credentials that would come from an exec plugin or a cloud's auth provider.
    private func refusePlugins(of user: Value, _ name: String) throws(KubectlError) {
        let hasOwn = ["token", "client-certificate", "username"].contains { flags.isSet($0) }
        if hasOwn { return }
        let instead = "; give the user a token or a client certificate"
        if let plugin = user["exec"] {
            throw .message(
                "user \(GoText.quoted(name)) gets credentials from the program"
                    + " \(GoText.quoted(plugin["command"].string ?? "")) (exec), which is not"
                    + " supported by Kubarium" + instead)
        }
        if let provider = user["auth-provider"] {
            throw .message(
                "user \(GoText.quoted(name)) gets credentials from the auth-provider"
                    + " \(GoText.quoted(provider["name"].string ?? "")), which is not"
                    + " supported by Kubarium" + instead)
        }
    }

    // MARK: - Files

    /// Makes `path` absolute. A relative path is resolved against the folder of the kubeconfig that has the entry.
    private func absolute(_ path: String, of name: String, in list: String) -> String {
        if path.hasPrefix("/") { return path }
        let origin = environment.absolute(kubeconfig.origin(of: name, in: list) ?? "")
        return FilePath.parent(origin) + "/" + path
    }

    /// The contents of `<member>-data`, or of the file that `<member>` names.
    private func bytes(
        _ entry: Value, _ member: String, _ name: String, _ list: String
    ) throws(KubectlError) -> [UInt8]? {
        if let data = entry[member + "-data"].string {
            return environment.memory.decoded(data, of: member)
        }
        guard let path = entry[member].string else { return nil }
        return try file(absolute(path, of: name, in: list), member, of: name)
    }

    private func file(
        _ path: String, _ member: String, of name: String
    ) throws(KubectlError) -> [UInt8] {
        do { return try environment.files.read(path) } catch {
            let word = member == "client-certificate" ? "client-cert" : member
            throw .message(
                "unable to read \(word) \(path) for \(name) due to open \(path): \(error)")
        }
    }

    /// All entries, with file references replaced by the files' contents.
    func flattened() throws(KubectlError) -> Value {
        var result = kubeconfig.value
        for (list, member, names) in [
            ("clusters", "cluster", ["certificate-authority"]),
            ("users", "user", ["client-certificate", "client-key"]),
        ] {
            guard var entries = result[list].array else { continue }
            for index in entries.indices {
                let owner = entries[index]["name"].string ?? ""
                for name in names {
                    guard let path = entries[index][member][name].string else { continue }
                    let absolute = absolute(path, of: owner, in: list)
                    let data: [UInt8]
                    do { data = try environment.files.read(absolute) } catch {
                        throw .message("open \(absolute): \(error)")
                    }
                    entries[index][member][name + "-data"] = .string(Base64.encode(data))
                    entries[index][member][name] = nil
                }
            }
            result[list] = .array(entries)
        }
        return result
    }

    // MARK: - Flags

    private func override(_ config: inout KubectlConfig) throws(KubectlError) {
        if let server = flags.string("server") {
            config.server = server.contains("://") ? server : "http://" + server
        }
        if let token = flags.string("token") {
            config.token = token
            config.tokenFile = nil
        }
        let user = flags.string("username")
        let password = flags.string("password")
        if user != nil || password != nil {
            config.basicAuthentication = "\(user ?? ""):\(password ?? "")"
        }
        config.requestTimeout = try Deadline.parse(flags.string("request-timeout") ?? "")
        if let namespace = flags.string("namespace"), !namespace.isEmpty {
            config.namespace = namespace
        }
        func given(_ name: String) throws(KubectlError) -> [UInt8]? {
            guard let path = flags.string(name) else { return nil }
            return try file(environment.absolute(path), name, of: "")
        }
        if let bytes = try given("certificate-authority") { config.certificateAuthority = bytes }
        if let bytes = try given("client-certificate") { config.clientCertificate = bytes }
        if let bytes = try given("client-key") { config.clientKey = bytes }
        if flags.bool("insecure-skip-tls-verify") { config.insecureSkipTLSVerify = true }
        if let name = flags.string("tls-server-name") { config.tlsServerName = name }
        if let user = flags.string("as") { config.impersonation.user = user }
        if let uid = flags.string("as-uid") { config.impersonation.uid = uid }
        if flags.isSet("as-group") { config.impersonation.groups = flags.list("as-group") }
        if flags.isSet("as-user-extra") { config.impersonation.extra = flags.list("as-user-extra") }
    }

    /// - Throws: If the credentials contradict each other or cannot be read.
    private func check(_ config: KubectlConfig, _ user: String) throws(KubectlError) {
        if config.basicAuthentication != nil, config.token?.isEmpty == false {
            throw .message(
                "more than one authentication method found for \(user);"
                    + " found [token basicAuth], only one is allowed")
        }
        guard config.server.hasPrefix("https://") else { return }
        if let certificate = config.clientCertificate, !certificate.isEmpty {
            guard let key = config.clientKey, !key.isEmpty else {
                throw .message(
                    "client-key-data or client-key must be specified for \(user) to use the"
                        + " clientCert authentication method.")
            }
            for (text, name) in [(certificate, "certificate"), (key, "key")] where !Self.isPEM(text)
            {
                throw .message("tls: failed to find any PEM data in \(name) input")
            }
        }
        if let authority = config.certificateAuthority, !authority.isEmpty, !Self.isPEM(authority) {
            throw .message(
                "unable to load root certificates: unable to parse bytes as PEM block")
        }
    }

    private static func isPEM(_ bytes: [UInt8]) -> Bool { bytes.hasPart("-----BEGIN ") }

    // MARK: - In a pod

    /// The in-cluster config, from the environment and the service account's files.
    private func inCluster() throws(KubectlError) -> KubectlConfig? {
        let variables = environment.variables
        let files = environment.files
        guard let host = variables["KUBERNETES_SERVICE_HOST"],
            let port = variables["KUBERNETES_SERVICE_PORT"],
            let token = try? files.read(Self.serviceAccount + "/token")
        else { return nil }
        var config = KubectlConfig(server: "https://\(host):\(port)")
        config.token = Formats.text(token).trimmed
        config.tokenFile = Self.serviceAccount + "/token"
        config.certificateAuthority = try? files.read(Self.serviceAccount + "/ca.crt")
        if let namespace = try? files.read(Self.serviceAccount + "/namespace") {
            config.namespace = Formats.text(namespace).trimmed
        }
        try override(&config)
        return config
    }
}

extension KubectlConfig {
    /// Loads the current context of the kubeconfig that `environment` names. Programs other than kubectl use this.
    package static func load(in environment: KubectlEnvironment) throws(KubectlError)
        -> KubectlConfig
    {
        try KubeconfigResolution(environment, FlagValues()).config()
    }
}
