import Encoding
import API

/// `kubectl config`: shows and changes the kubeconfig.
enum KubectlConfigCommand {
    static let spec = CommandSpec(
        "config", summary: "Modify kubeconfig files",
        subcommands: [
            CommandSpec(
                "view", summary: "Display merged kubeconfig settings",
                flags: [
                    .bool("raw"), .bool("minify"), .bool("flatten"), .bool("merge"),
                    .string("output", "o"), .string("template"),
                ],
                body: view),
            CommandSpec("current-context", summary: "Display the current-context", body: current),
            CommandSpec(
                "get-contexts", summary: "Describe one or many contexts",
                flags: [.string("output", "o"), .bool("no-headers")], body: contexts),
            CommandSpec("get-clusters", summary: "Display clusters defined in the kubeconfig") {
                (invocation) async throws(KubectlError) in
                let file = try Kubeconfig.load(
                    invocation.environment, invocation.flags, mayBeNew: true)
                let names = (file.value["clusters"].array ?? []).compactMap { $0["name"].string }
                try await invocation.print("NAME\n" + names.map { $0 + "\n" }.joined())
            },
            CommandSpec(
                "use-context", aliases: ["use"],
                summary: "Set the current-context in a kubeconfig file",
                body: use),
            CommandSpec(
                "set-context", summary: "Set a context entry in kubeconfig",
                flags: [
                    .bool("current"), .string("cluster"), .string("user"),
                    .string("namespace", "n"),
                ],
                body: set),
        ] + KubectlConfigEntries.specs)

    @Sendable private static func view(_ invocation: Invocation) async throws(KubectlError) {
        let flags = invocation.flags
        if !flags.bool("merge", default: true), !flags.isSet("kubeconfig") {
            throw .message("if merge==false a precise file must be specified")
        }
        let format = try OutputFormat.parse(invocation) ?? .yaml
        let file = try Kubeconfig.load(invocation.environment, flags, mayBeNew: true)
        var value = file.value
        if flags.bool("flatten") {
            value = try KubeconfigResolution(invocation.environment, flags).flattened()
        } else if !flags.bool("raw") {
            value = redacted(value)
        }
        if flags.bool("minify") {
            value = try minified(value, to: flags.string("context") ?? file.currentContext, file)
        }
        var printer = ObjectPrinter(format)
        try await invocation.printData(try printer.text(value, displayName: "config/<unknown>"))
    }

    /// Reduces a kubeconfig to one context, and to that context's cluster and user.
    private static func minified(
        _ value: Value, to name: String, _ file: Kubeconfig
    ) throws(KubectlError) -> Value {
        guard let context = file.entry("contexts", "context", named: name) else {
            throw .message("cannot locate context \(name)")
        }
        var value = value
        value["current-context"] = .string(name)
        for (list, name) in [
            ("contexts", name), ("clusters", context["cluster"].string ?? ""),
            ("users", context["user"].string ?? ""),
        ] {
            let chosen = (value[list].array ?? []).filter { $0["name"].string == name }
            value[list] = chosen.isEmpty ? .null : .array(chosen)
        }
        return value
    }

    /// Returns the kubeconfig with its certificates, keys and tokens hidden.
    private static func redacted(_ value: Value) -> Value {
        switch value {
        case .array(let items): return .array(items.map(redacted))
        case .object(let object):
            var result = Object()
            for (name, member) in object {
                if name.hasSuffix("-data"), member.string != nil {
                    result[name] = "DATA+OMITTED"
                } else if ["token", "password"].contains(name), member.string != nil {
                    result[name] = "REDACTED"
                } else {
                    result[name] = redacted(member)
                }
            }
            return .object(result)
        default: return value
        }
    }

    @Sendable private static func current(_ invocation: Invocation) async throws(KubectlError) {
        let file = try Kubeconfig.load(invocation.environment, invocation.flags, mayBeNew: true)
        guard !file.currentContext.isEmpty else { throw .message("current-context is not set") }
        try await invocation.print(file.currentContext + "\n")
    }

    @Sendable private static func contexts(_ invocation: Invocation) async throws(KubectlError) {
        let file = try Kubeconfig.load(invocation.environment, invocation.flags, mayBeNew: true)
        let wanted = invocation.arguments
        let all = (file.value["contexts"].array ?? []).filter {
            wanted.isEmpty || wanted.contains($0["name"].string ?? "")
        }
        if invocation.flags.string("output") == "name" {
            return try await invocation.print(all.map { ($0["name"].string ?? "") + "\n" }.joined())
        }
        var writer = TabWriter.table
        if !invocation.flags.bool("no-headers") {
            writer.write(row: ["CURRENT", "NAME", "CLUSTER", "AUTHINFO", "NAMESPACE"])
        }
        for one in all {
            let name = one["name"].string ?? ""
            let context = one["context"]
            writer.write(row: [
                name == file.currentContext ? "*" : "", name, context["cluster"].string ?? "",
                context["user"].string ?? "", context["namespace"].string ?? "",
            ])
        }
        try await invocation.print(writer.flush())
        let unknown = wanted.filter { file.entry("contexts", "context", named: $0) == nil }
        if let error = KubectlError.all(unknown.map { .message("context \($0) not found") }) {
            throw error
        }
    }

    @Sendable private static func use(_ invocation: Invocation) async throws(KubectlError) {
        guard invocation.arguments.count == 1, let name = invocation.arguments.first else {
            throw invocation.usage("unexpected args: \(invocation.arguments)")
        }
        var file = try Kubeconfig.load(invocation.environment, invocation.flags, mayBeNew: true)
        guard file.entry("contexts", "context", named: name) != nil else {
            throw .message("no context exists with the name: \"\(name)\"")
        }
        file.setCurrentContext(name)
        try file.save(invocation.environment)
        try await invocation.print("Switched to context \"\(name)\".\n")
    }

    @Sendable private static func set(_ invocation: Invocation) async throws(KubectlError) {
        var file = try Kubeconfig.load(invocation.environment, invocation.flags, mayBeNew: true)
        let isCurrent = invocation.flags.bool("current")
        guard let name = isCurrent ? file.currentContext : invocation.arguments.first, !name.isEmpty
        else {
            throw .message(
                isCurrent
                    ? "no current context is set"
                    : "you must specify a non-empty context name or --current")
        }
        let known = file.entry("contexts", "context", named: name)
        var context = known ?? [:]
        for member in ["cluster", "user", "namespace"] {
            if let text = invocation.flags.string(member) { context[member] = .string(text) }
        }
        file.put(context, as: name, in: "contexts", "context")
        try file.save(invocation.environment)
        try await invocation.print(
            "Context \"\(name)\" \(known == nil ? "created" : "modified").\n")
    }
}
