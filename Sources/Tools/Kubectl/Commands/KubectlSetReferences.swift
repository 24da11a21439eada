import API

/// `kubectl set selector` and `set subject`: change a Service's selector or a binding's subjects.
enum KubectlSetReferences {
    static let specs: [CommandSpec] = [
        CommandSpec(
            "selector", summary: "Set the selector on a resource",
            flags: flags + [.string("resource-version")], body: selector),
        CommandSpec(
            "subject",
            summary:
                "Update the user, group, or service account in a role binding or cluster role binding",
            flags: flags + [
                .string("selector", "l"), .array("user"), .array("group"), .array("serviceaccount"),
            ], body: subject),
    ]

    private static let flags: [Flag] =
        Invocation.fileFlags + Invocation.changeFlags + [
            Invocation.recordFlag, .bool("all"), .bool("local"),
        ]

    @Sendable private static func selector(_ invocation: Invocation) async throws(KubectlError) {
        guard let text = invocation.arguments.last else {
            throw .message(
                "one or more resources must be specified as <resource> <name> or "
                    + "<resource>/<name>")
        }
        let labels = Value(stringMap: try Pairs.labels(text))
        let words = Array(invocation.arguments.dropLast())
        if words.count == 1, !words[0].contains("/"), !invocation.flags.bool("all") {
            throw .message("resource(s) were provided, but no name was specified")
        }
        try await change(invocation, words, "selector updated") { (info) throws(KubectlError) in
            guard info.mapping.kind == "Service" else {
                throw .message("setting a selector is only supported for Services")
            }
            var object = info.object
            object["spec"]["selector"] = labels
            if let version = invocation.flags.string("resource-version") {
                object["metadata"]["resourceVersion"] = .string(version)
            }
            return object
        }
    }

    @Sendable private static func subject(_ invocation: Invocation) async throws(KubectlError) {
        let wanted = try CreateAccess.subjects(invocation.flags)
        guard !wanted.isEmpty else {
            throw .message("you must specify at least one value of user, group or serviceaccount")
        }
        try await change(invocation, invocation.arguments, "subjects updated") {
            (info) throws(KubectlError) in
            guard ["RoleBinding", "ClusterRoleBinding"].contains(info.mapping.kind) else {
                throw .message(
                    "\(info.displayName) setting subjects is only supported for "
                        + "RoleBinding/ClusterRoleBinding")
            }
            let known = info.object["subjects"].array ?? []
            let new = wanted.filter { !known.contains($0) }
            guard !new.isEmpty else { return nil }
            var object = info.object
            object["subjects"] = .array(known + new)
            return object
        }
    }

    /// Applies `edit` to each object and sends the result. If `edit` returns nil, silently skips the object.
    private static func change(
        _ invocation: Invocation, _ words: [String], _ outcome: String,
        _ edit: (ResourceInfo) throws(KubectlError) -> Value?
    ) async throws(KubectlError) {
        let selection = try await invocation.select(arguments: words)
        var report = try Report(invocation)
        try await invocation.forEach(selection) { (info) async throws(KubectlError) in
            guard var object = try edit(info) else { return }
            object = invocation.recorded(object)
            if try invocation.dryRun() != .client, !invocation.flags.bool("local") {
                object = try await KubectlSet.send(
                    info, object, invocation, manager: "kubectl-set")
            }
            try await report.done(info.mapping, object, outcome)
        }
    }
}
