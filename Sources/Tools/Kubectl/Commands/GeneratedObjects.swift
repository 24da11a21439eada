import API

/// What `create`, `run`, `expose` and `autoscale` do with an object that they have built from flags.
extension Invocation {
    /// `object` with the namespace from `-n`. The context's namespace is never written into the object.
    func withNamespaceOfFlag(_ object: Value) -> Value {
        guard let namespace = globalFlags.string("namespace"), !namespace.isEmpty else {
            return object
        }
        var object = object
        object["metadata"]["namespace"] = .string(namespace)
        return object
    }

    /// `object` with the annotation that `--save-config` asks for, in the field order of its Go type.
    func withSavedConfiguration(_ object: Value, of mapping: ResourceMapping) -> Value {
        guard flags.bool("save-config") else { return object }
        let typed = try? Schema.shared.decode(object, as: mapping.groupVersionKind)
        var object = object
        object["metadata"]["annotations"][LastApplied.annotation] = .string(
            JSONWriter.text(typed?.value ?? object) + "\n")
        return object
    }

    /// Creates `object` in the command's namespace, and returns the server's answer.
    ///
    /// A client-side dry run returns `object` itself.
    func create(
        generated object: Value, as mapping: ResourceMapping, manager: String
    ) async throws(KubectlError) -> Value {
        guard try dryRun() != .client else { return object }
        return try await client().value(
            "POST", mapping.path(namespace: try namespace()),
            query: try changeQuery(manager: manager),
            body: withSavedConfiguration(object, of: mapping))
    }
}
