import API
import Encoding

/// `kubectl config set-cluster`, `set-credentials` and the other commands that change one entry.
///
/// Upstream: kubectl pkg/cmd/config. Entries are kept by name.
enum KubectlConfigEntries {
    /// A kind of entry: the list it is in, the member that holds it, and kubectl's word for it.
    private struct Kind {
        var list: String
        var member: String
        var word: String

        static let cluster = Kind(list: "clusters", member: "cluster", word: "cluster")
        static let context = Kind(list: "contexts", member: "context", word: "context")
        static let user = Kind(list: "users", member: "user", word: "user")
    }

    static let specs: [CommandSpec] = [
        CommandSpec(
            "set-cluster", summary: "Set a cluster entry in kubeconfig",
            flags: [
                .string("server"), .string("certificate-authority"), .bool("embed-certs"),
                .bool("insecure-skip-tls-verify"), .string("tls-server-name"),
                .string("proxy-url").refused("kubectl reaches its server directly"),
            ], body: setCluster),
        CommandSpec(
            "set-credentials", summary: "Set a user entry in kubeconfig",
            flags: [
                .string("client-certificate"), .string("client-key"), .bool("embed-certs"),
                .string("token"), .string("username"), .string("password"),
            ]
                + [
                    "exec-command", "exec-api-version", "exec-arg", "exec-env",
                    "exec-interactive-mode", "auth-provider", "auth-provider-arg",
                ].map {
                    Flag.string($0).refused(
                        "kubectl runs no credential plugins; use --token or a certificate")
                }, body: setUser),
        CommandSpec("get-users", summary: "Display users defined in the kubeconfig") {
            (invocation) async throws(KubectlError) in
            let file = try Kubeconfig.load(invocation.environment, invocation.flags)
            let names = (file.value["users"].array ?? []).compactMap { $0["name"].string }
            try await invocation.print("NAME\n" + names.map { $0 + "\n" }.joined())
        },
        deletion(of: .cluster), deletion(of: .context), deletion(of: .user),
        CommandSpec(
            "rename-context", summary: "Rename a context from the kubeconfig file", body: rename),
        CommandSpec(
            "set", summary: "Set an individual value in a kubeconfig file",
            flags: [.bool("set-raw-bytes")], body: setProperty),
        CommandSpec(
            "unset", summary: "Unset an individual value in a kubeconfig file",
            body: unsetProperty),
    ]

    // MARK: - Whole entries

    @Sendable private static func setCluster(_ invocation: Invocation) async throws(KubectlError) {
        let flags = invocation.flags
        if flags.bool("insecure-skip-tls-verify"), flags.isSet("certificate-authority") {
            throw .message(
                "you cannot specify a certificate authority and insecure mode at the same time")
        }
        try await change(.cluster, "Cluster", invocation) {
            (cluster, path) throws(KubectlError) in
            if cluster["server"] == nil { cluster["server"] = "" }
            for name in ["server", "tls-server-name"] {
                if let text = flags.string(name) { cluster[name] = .string(text) }
            }
            if flags.isSet("insecure-skip-tls-verify") {
                let isInsecure = flags.bool("insecure-skip-tls-verify")
                cluster["insecure-skip-tls-verify"] = isInsecure ? true : nil
                if isInsecure {
                    cluster["certificate-authority"] = nil
                    cluster["certificate-authority-data"] = nil
                }
            }
            try put(file: "certificate-authority", into: &cluster, of: path, invocation)
        }
    }

    @Sendable private static func setUser(_ invocation: Invocation) async throws(KubectlError) {
        let flags = invocation.flags
        let hasPassword = flags.isSet("username") || flags.isSet("password")
        if flags.isSet("token"), hasPassword {
            throw .message(
                "you cannot specify more than one authentication method at the same time:"
                    + " --token, --username/--password")
        }
        try await change(.user, "User", invocation) { (user, path) throws(KubectlError) in
            for name in ["token", "username", "password"] {
                if let text = flags.string(name) { user[name] = .string(text) }
            }
            // A password and a token exclude each other.
            if hasPassword { user["token"] = nil }
            if flags.isSet("token") {
                user["username"] = nil
                user["password"] = nil
            }
            try put(file: "client-certificate", into: &user, of: path, invocation)
            try put(file: "client-key", into: &user, of: path, invocation)
        }
    }

    /// Changes the entry that the argument names, or creates it.
    private static func change(
        _ kind: Kind, _ title: String, _ invocation: Invocation,
        _ edit: (inout Value, _ path: String) throws(KubectlError) -> Void
    ) async throws(KubectlError) {
        guard invocation.arguments.count == 1, let name = invocation.arguments.first else {
            throw .message("unexpected args: [\(invocation.arguments.joined(separator: " "))]")
        }
        var file = try Kubeconfig.load(
            invocation.environment, invocation.globalFlags, mayBeNew: true)
        var entry = file.entry(kind.list, kind.member, named: name) ?? [:]
        try edit(&entry, file.origin(of: name, in: kind.list) ?? file.path)
        file.put(entry, as: name, in: kind.list, kind.member)
        try file.save(invocation.environment)
        try await invocation.print("\(title) \"\(name)\" set.\n")
    }

    /// Stores the path from a flag, or with `--embed-certs` the contents of that file.
    private static func put(
        file flag: String, into entry: inout Value, of kubeconfig: String,
        _ invocation: Invocation
    ) throws(KubectlError) {
        guard let path = invocation.flags.string(flag) else { return }
        let absolute = invocation.environment.absolute(path)
        guard invocation.flags.bool("embed-certs") else {
            // A file in the kubeconfig's folder gets a relative path, so that both files can be moved together.
            let folder = FilePath.parent(invocation.environment.absolute(kubeconfig)) + "/"
            let isBeside = absolute.hasPrefix(folder)
            entry[flag] = .string(isBeside ? String(absolute.dropFirst(folder.count)) : absolute)
            entry[flag + "-data"] = nil
            return
        }
        do {
            let bytes = try invocation.environment.files.read(absolute)
            entry[flag + "-data"] = .string(Base64.encode(bytes))
            entry[flag] = nil
        } catch { throw .message("could not stat \(flag) file \(path): stat \(path): \(error)") }
    }

    private static func deletion(of kind: Kind) -> CommandSpec {
        let summary = "Delete the specified \(kind.word) from the kubeconfig"
        return CommandSpec("delete-\(kind.word)", summary: summary) {
            (invocation) async throws(KubectlError) in
            var file = try Kubeconfig.load(invocation.environment, invocation.flags, mayBeNew: true)
            guard invocation.arguments.count == 1, let name = invocation.arguments.first else {
                throw invocation.usage("one \(kind.word) must be named")
            }
            guard file.entry(kind.list, kind.member, named: name) != nil else {
                throw .message("cannot delete \(kind.word) \(name), not in \(file.path)")
            }
            if kind.word == "context", name == file.currentContext {
                try await invocation.printError(
                    "warning: this removed your active context, use \"kubectl config use-context\""
                        + " to select a different one\n")
            }
            file.remove(name, from: kind.list)
            try file.save(invocation.environment)
            try await invocation.print("deleted \(kind.word) \(name) from \(file.path)\n")
        }
    }

    @Sendable private static func rename(_ invocation: Invocation) async throws(KubectlError) {
        let words = invocation.arguments
        guard words.count == 2 else {
            throw .message("Unexpected args: [\(words.joined(separator: " "))]")
        }
        var file = try Kubeconfig.load(invocation.environment, invocation.flags, mayBeNew: true)
        let problem = "cannot rename the context \"\(words[0])\","
        guard file.entry("contexts", "context", named: words[0]) != nil else {
            throw .message("\(problem) it's not in \(file.path)")
        }
        guard file.entry("contexts", "context", named: words[1]) == nil else {
            throw .message(
                "\(problem) the context \"\(words[1])\" already exists in \(file.path)")
        }
        if file.currentContext == words[0] { file.setCurrentContext(words[1]) }
        file.rename(words[0], to: words[1], in: "contexts")
        try file.save(invocation.environment)
        try await invocation.print("Context \"\(words[0])\" renamed to \"\(words[1])\".\n")
    }

    // MARK: - Single properties

    @Sendable private static func setProperty(_ invocation: Invocation) async throws(KubectlError) {
        let words = invocation.arguments
        guard words.count == 2 else {
            throw .message("Unexpected args: [\(words.joined(separator: " "))]")
        }
        var text = words[1]
        if words[0].hasSuffix("-data"), invocation.flags.bool("set-raw-bytes") {
            text = Base64.encode(Array(text.utf8))
        }
        let isSwitch = words[0].hasSuffix(".insecure-skip-tls-verify")
        let value = isSwitch ? GoText.bool(text).map(Value.bool) : .string(text)
        try change(property: words[0], to: value, invocation)
        try await invocation.print("Property \"\(words[0])\" set.\n")
    }

    @Sendable private static func unsetProperty(
        _ invocation: Invocation
    ) async throws(KubectlError) {
        guard invocation.arguments.count == 1, let property = invocation.arguments.first else {
            throw .message("Unexpected args: [\(invocation.arguments.joined(separator: " "))]")
        }
        try change(property: property, to: nil, invocation)
        try await invocation.print("Property \"\(property)\" unset.\n")
    }

    /// Sets a property such as `users.ann.token` or `current-context`; nil removes it.
    private static func change(
        property: String, to value: Value?, _ invocation: Invocation
    ) throws(KubectlError) {
        var file = try Kubeconfig.load(invocation.environment, invocation.flags, mayBeNew: true)
        let parts = property.split(separator: ".", maxSplits: 2).map(String.init)
        let kind = [Kind.cluster, .context, .user].first { $0.list == parts.first }
        if property == "current-context" {
            file.setCurrentContext(value.string ?? "")
        } else if let kind, parts.count == 3 {
            var entry = file.entry(kind.list, kind.member, named: parts[1]) ?? [:]
            entry[parts[2]] = value
            if value != nil || file.entry(kind.list, kind.member, named: parts[1]) != nil {
                file.put(entry, as: parts[1], in: kind.list, kind.member)
            }
        } else if let kind, parts.count == 2, value == nil {
            file.remove(parts[1], from: kind.list)
        } else {
            throw .message("unable to parse \(property) after [] at api.Config")
        }
        try file.save(invocation.environment)
    }
}
