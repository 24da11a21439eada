import API

/// The subcommands of `create`: each makes one object from its flags and sends it.
///
/// Each subcommand words a server error differently, as upstream does.
enum CreateGenerators {
    static let specs: [CommandSpec] =
        CreateData.specs + CreateAccess.specs + CreateWorkloads.specs + [CreateService.spec]
        + CreatePolicies.specs + [CreateIngress.spec]

    /// A subcommand that takes one NAME and makes one object.
    ///
    /// `failure` is a prefix for the server's error message; nil leaves the message unchanged.
    static func generator(
        _ name: String, aliases: [String] = [], summary: String, resource: String,
        isNamespaced: Bool = true, flags: [Flag],
        required: [String] = [], failure: String?,
        make: @escaping @Sendable (String, Invocation) async throws(KubectlError) -> Value
    ) -> CommandSpec {
        CommandSpec(
            name, aliases: aliases, summary: summary,
            flags: Invocation.changeFlags
                + [Invocation.validateFlag, Invocation.saveConfigFlag] + flags,
            required: required
        ) { (invocation) async throws(KubectlError) in
            let given = invocation.arguments.prefix(invocation.argumentsBeforeDash ?? .max)
            guard
                given.count == 1
                    || (invocation.argumentsBeforeDash == nil && name == "job" && !given.isEmpty)
            else {
                throw invocation.usage("exactly one NAME is required, got \(given.count)")
            }
            var object = try await make(given[given.startIndex], invocation)
            if invocation.flags.bool("append-hash") { object = DataHash.appended(to: object) }
            let mapping: ResourceMapping
            do throws(KubectlError) {
                mapping = try await invocation.mapper().resource(named: resource)
            } catch {
                // A client-side dry run works even if the API server is down.
                guard try invocation.dryRun() == .client else { throw error }
                let kind = GroupVersionKind(
                    apiVersion: object.text("apiVersion"), kind: object.text("kind"))
                mapping = ResourceMapping(withoutServer: kind, isNamespaced: isNamespaced)
            }
            try await send(object, mapping, failure, invocation)
        }
    }

    private static func send(
        _ made: Value, _ mapping: ResourceMapping, _ failure: String?, _ invocation: Invocation
    ) async throws(KubectlError) {
        var object = mapping.isNamespaced ? invocation.withNamespaceOfFlag(made) : made
        object = invocation.withSavedConfiguration(object, of: mapping)
        if try invocation.dryRun() != .client {
            do {
                object = try await invocation.client().value(
                    "POST", mapping.path(namespace: try invocation.namespace()),
                    query: try invocation.changeQuery(manager: "kubectl-create", validates: true),
                    body: object)
            } catch {
                guard let failure else { throw error }
                throw error.wrapped(failure)
            }
        }
        var report = try Report(invocation)
        try await report.done(mapping, object, "created")
    }

    static func object(_ apiVersion: String, _ kind: String, _ name: String) -> Value {
        [
            "apiVersion": .string(apiVersion), "kind": .string(kind),
            "metadata": ["name": .string(name)],
        ]
    }

    /// An entry of a container's `env`. Go's encoder leaves an empty value out.
    static func variable(_ name: String, _ value: String) -> Value {
        value.isEmpty ? ["name": .string(name)] : ["name": .string(name), "value": .string(value)]
    }

    static func strings(_ texts: [String]) -> Value { .array(texts.map(Value.string)) }
}
