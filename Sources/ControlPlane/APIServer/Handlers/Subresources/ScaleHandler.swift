import API
import Encoding
import Simulation

/// The `scale` subresource: current and desired replicas, in the same form for every scalable kind.
///
/// Upstream: kubernetes pkg/registry/apps/deployment/storage ScaleREST.
struct ScaleHandler: Sendable {
    let writer: ResponseWriter

    static let kind = GroupVersionKind(apiVersion: "autoscaling/v1", kind: "Scale")

    func handle(
        _ context: RequestContext, _ target: ResourceHandler.Target
    ) async throws(Status) -> APIResponse {
        if context.info.verb == "get" {
            let object = try await target.store.get(
                namespace: target.namespace, name: target.name)
            return respond(try Self.scale(of: object, target.resource), target)
        }
        let resource = target.resource
        let kindOfOptions = context.info.verb == "patch" ? "PatchOptions" : "UpdateOptions"
        let options = try RequestOptions(context.request, kind: kindOfOptions)
        if context.request.isApply { return try await apply(context, target, options) }
        let decoder = BodyDecoder(
            kind: Self.kind, validation: options.validation, warnings: context.warnings)
        let change: @Sendable (Value) throws(Status) -> Value
        if context.info.verb == "patch" {
            let (patch, _) = try PatchHandler.patch(context.request)
            change = { (scale: Value) throws(Status) -> Value in
                let patched = try patch.apply(
                    to: scale, type: Schema.shared.type(of: Self.kind), in: Schema.shared)
                return try decoder.canonicalPatched(patched, of: scale)
            }
        } else {
            let scale = try decoder.decode(context.request)
            change = { (_: Value) throws(Status) -> Value in scale }
        }
        let name = target.name
        let result = try await target.store.update(
            namespace: target.namespace, name: name, subresource: "scale",
            options: writeOptions(context, options)
        ) { (old: Value?) throws(Status) -> Value in
            guard let old else { throw target.store.notFound(name) }
            let scale = try change(try Self.scale(of: old, resource, mayLackReplicas: true))
            return try Self.apply(scale, to: old, name: name, resource)
        }
        return respond(try Self.scale(of: result.object, resource), target)
    }

    /// Server-side apply of a Scale, which applies the replica count to the scaled object.
    private func apply(
        _ context: RequestContext, _ target: ResourceHandler.Target,
        _ options: RequestOptions
    ) async throws(Status) -> APIResponse {
        let patch = try ApplyPatch(
            context, options, kind: Self.kind, resource: target.resource, subresource: "scale",
            now: target.store.timestamp)
        var write = writeOptions(context, options)
        write.isApply = true
        let name = target.name
        let resource = target.resource
        let result = try await target.store.update(
            namespace: target.namespace, name: name, subresource: "scale", options: write
        ) { (old: Value?) async throws(Status) -> Value in
            guard let old else { throw target.store.notFound(name) }
            _ = try Self.apply(patch.config, to: old, name: name, resource)
            var config: Value = .object(
                Object([("apiVersion", old["apiVersion"] ?? ""), ("kind", old["kind"] ?? "")]))
            if let replicas = patch.config["spec"]["replicas"] {
                let paths = resource.custom?.scale ?? .builtIn
                config = ScalePaths.set(replicas, at: paths.specReplicas[...], in: config)
            }
            return try await patch.with(config).apply(to: old)
        }
        return respond(try Self.scale(of: result.object, resource), target)
    }

    private func respond(
        _ scale: Value, _ target: ResourceHandler.Target
    ) -> APIResponse {
        var shown = scale
        // Skip the representer for plain output: it sorts the fields of custom resources, but a
        // Scale is built in.
        if target.representer.representation != .object {
            shown = target.representer.object(scale)
        }
        return writer.object(shown, negotiation: target.negotiation)
    }

    /// Returns the object with its replica count set from `scale`.
    ///
    /// - Throws: 400 if `scale` names another object, 422 for negative replicas.
    static func apply(
        _ scale: Value, to object: Value, name: String, _ resource: ServedResource
    ) throws(Status) -> Value {
        let given = scale["metadata"]["name"].string ?? ""
        guard given.isEmpty || given == name else {
            throw .badRequest(
                "the name of the object (\(given)) does not match the name on the URL (\(name))")
        }
        let replicas = scale["spec"]["replicas"].int ?? 0
        // For a custom resource, the schema validates the replica count like any other field.
        guard replicas >= 0 || resource.custom != nil else {
            throw .invalid(
                kind, name,
                [
                    .invalid(
                        "spec.replicas", .int(Int64(replicas)),
                        "must be greater than or equal to 0")
                ])
        }
        let paths = resource.custom?.scale ?? .builtIn
        var object = ScalePaths.set(
            .int(Int64(replicas)), at: paths.specReplicas[...], in: object)
        // Copy the Scale's identity and version, so that they act as preconditions for the update.
        for member in ["namespace", "uid", "resourceVersion"] {
            guard let text = scale["metadata"][member].string, !text.isEmpty else { continue }
            object["metadata"][member] = .string(text)
        }
        return object
    }

    /// Builds the Scale from an object's fields.
    ///
    /// - Throws: 500 if a custom resource lacks a desired replica count and the request does not
    ///   set one.
    static func scale(
        of object: Value, _ resource: ServedResource, mayLackReplicas: Bool = false
    ) throws(Status) -> Value {
        let paths = resource.custom?.scale ?? .builtIn
        let wanted = ScalePaths.find(paths.specReplicas, in: object)?.int
        if resource.custom != nil, wanted == nil, !mayLackReplicas {
            let path = "." + paths.specReplicas.joined(separator: ".")
            throw .internalError("the spec replicas field \(GoText.quoted(path)) does not exist")
        }
        let metadata = object["metadata"]
        var shown = Object()
        for name in ["name", "namespace", "uid", "resourceVersion", "creationTimestamp"] {
            shown[name] = metadata[name]
        }
        var status: Value = [
            "replicas": ScalePaths.find(paths.statusReplicas, in: object) ?? 0
        ]
        let custom = paths.selector.flatMap { ScalePaths.find($0, in: object)?.string }
        if let selector = resource.custom == nil ? selector(object) : custom {
            status["selector"] = .string(selector)
        }
        var spec = Object()
        if let wanted, wanted != 0 { spec["replicas"] = .int(Int64(wanted)) }
        return [
            "kind": "Scale", "apiVersion": "autoscaling/v1", "metadata": .object(shown),
            "spec": .object(spec), "status": status,
        ]
    }

    private static func selector(_ object: Value) -> String? {
        let selector = object["spec"]["selector"]
        // The selector of a ReplicationController is a plain map.
        if object["kind"].string == "ReplicationController" {
            return Selector(matching: selector.stringMap ?? [:]).description
        }
        guard let selector else { return nil }
        return (try? LabelSelector(selector).selector())?.description
    }
}
