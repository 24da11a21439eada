import API
import Kinds
import Simulation

/// Handles resource requests: resolves the path, then calls the handler of the verb.
///
/// Upstream: kubernetes apiserver/pkg/endpoints/installer.go registerResourceHandlers.
final class ResourceHandler: Sendable {
    let registry: Registry
    let writer: ResponseWriter
    let simulation: Simulation
    let subresources: SubresourceHandler
    let reviews: ReviewHandler

    init(
        registry: Registry, writer: ResponseWriter, subresources: SubresourceHandler,
        reviews: ReviewHandler
    ) {
        self.registry = registry
        self.writer = writer
        simulation = registry.simulation
        self.subresources = subresources
        self.reviews = reviews
    }

    /// A request for a stored resource's objects, with the data that the verb handlers need.
    struct Target: Sendable {
        var resource: ServedResource
        var store: ResourceStore
        var namespace: String
        /// Empty for the whole collection.
        var name: String
        var negotiation: Negotiation
        var representer: Representer
    }

    func handle(_ context: RequestContext) async throws(Status) -> APIResponse {
        let info = context.info
        let resource = try find(info)
        let isCollection = info.parts.count == 1
        let subresource = info.parts.count > 2 ? info.parts[2] : ""
        try checkMethod(context.request.method, info, resource, isCollection, subresource)
        if let deprecation = resource.traits.deprecation {
            registry.metrics.askedDeprecated(info)
            context.warnings.add([deprecation])
        }
        if let custom = resource.custom { warn(context, of: custom) }
        if let response = try await reviews.handle(context, resource: resource) { return response }
        guard let store = registry.store(info.groupVersionResource) else {
            return try await subresources.handleUnstored(context, resource: resource)
        }
        // The content type of a stream is not negotiated.
        let negotiation =
            info.isStream
            ? .json
            : try Negotiation(
                context.request, hasProtobuf: resource.type != nil,
                isRouted: resource.custom == nil,
                hasStreams: context.request.method == "GET" && isCollection
                    && resource.verbs.contains("watch"))
        let target = Target(
            resource: resource, store: store, namespace: info.namespaceOfObject(resource),
            name: isCollection ? "" : info.name, negotiation: negotiation,
            representer: Representer(
                resource: resource, representation: negotiation.representation,
                includeObject: context.request.parameter("includeObject") ?? "Metadata",
                simulation: simulation))
        if !subresource.isEmpty, !Self.wholeObjects.contains(subresource) {
            return try await subresources.handle(context, target: target, name: subresource)
        }
        return try await carryOut(context, target, subresource: subresource)
    }

    private func carryOut(
        _ context: RequestContext, _ target: Target, subresource: String
    ) async throws(Status) -> APIResponse {
        switch context.info.verb {
        case "list": return try await list(context, target)
        case "watch": return try await watch(context, target)
        case "get": return try await get(context, target)
        case "create": return try await create(context, target)
        case "update": return try await update(context, target, subresource: subresource)
        case "patch":
            return try await PatchHandler(writer: writer, authorizer: reviews.authorizer)
                .handle(context, target, subresource: subresource)
        case "delete": return try await delete(context, target)
        case "deletecollection": return try await deleteCollection(context, target)
        default: throw .methodNotAllowed
        }
    }

    // MARK: - What the path means

    private func find(_ info: RequestInfo) throws(Status) -> ServedResource {
        guard let resource = registry.resource(info.groupVersionResource) else {
            throw .noSuchResource
        }
        let hasNamespace = !info.namespace.isEmpty && info.resource != "namespaces"
        if resource.isNamespaced {
            // Only a list request may span all namespaces.
            guard hasNamespace || info.parts.count == 1 && resource.verbs.contains("list") else {
                throw .noSuchResource
            }
        } else if hasNamespace {
            throw .noSuchResource
        }
        if info.parts.count > 2, resource.subresources[info.parts[2]] == nil {
            // Upstream's separate handler for custom resources returns this error.
            if resource.custom != nil { throw .notFound(resource.groupResource, info.name) }
            throw .noSuchResource
        }
        return resource
    }

    private func warn(_ context: RequestContext, of custom: CustomKind) {
        guard let warning = custom.deprecationWarning else { return }
        registry.metrics.askedDeprecated(context.info)
        context.warnings.add([warning])
    }

    /// The subresources whose body is the whole object. The kind's strategy decides which fields a request may change.
    private static let wholeObjects = ["status", "approval", "ephemeralcontainers", "resize"]

    private func checkMethod(
        _ method: String, _ info: RequestInfo, _ resource: ServedResource, _ isCollection: Bool,
        _ subresource: String
    ) throws(Status) {
        if !subresource.isEmpty, let sub = resource.subresources[subresource] {
            // A proxy forwards every HTTP method.
            guard subresource == "proxy" || method != "HEAD" && sub.verbs.contains(info.verb) else {
                throw .methodNotAllowed
            }
            return
        }
        let isAllowed =
            switch method {
            case "GET", "DELETE": true
            case "POST": isCollection
            case "PUT", "PATCH": !isCollection
            default: false
            }
        guard isAllowed, resource.verbs.contains(info.verb) else { throw .methodNotAllowed }
        // A request across all namespaces can only read.
        if ["create", "deletecollection"].contains(info.verb), resource.isNamespaced,
            info.namespace.isEmpty
        {
            throw .methodNotAllowed
        }
    }

    // MARK: - Verbs

    private func get(
        _ context: RequestContext, _ target: Target
    ) async throws(Status) -> APIResponse {
        if try ListOptions.flag(context.request.parameter("export")) == true {
            throw .badRequest(
                "the export parameter, deprecated since v1.14, is no longer supported")
        }
        let object = try await target.store.get(
            namespace: target.namespace, name: target.name,
            resourceVersion: context.request.parameter("resourceVersion") ?? "")
        try target.representer.check(isList: false)
        return writer.object(
            target.representer.object(object), negotiation: target.negotiation)
    }

    private func list(
        _ context: RequestContext, _ target: Target
    ) async throws(Status) -> APIResponse {
        let options = try ListOptions(
            context.request, resource: target.resource, isWatch: false)
        let result = try await target.store.list(namespace: target.namespace, options: options)
        try target.representer.check(isList: true)
        context.trace?.select(result.items)
        return respond(result, target)
    }

    private func respond(
        _ result: ListResult, _ target: Target
    ) -> APIResponse {
        var metadata: Value = ["resourceVersion": .string(String(result.revision))]
        if let token = result.continueToken { metadata["continue"] = .string(token.encoded) }
        if let remaining = result.remaining {
            metadata["remainingItemCount"] = .int(Int64(remaining))
        }
        return writer.object(
            target.representer.list(result.items, metadata: metadata),
            negotiation: target.negotiation)
    }

    private func watch(
        _ context: RequestContext, _ target: Target
    ) async throws(Status) -> APIResponse {
        if case .yaml = target.negotiation.encoding {
            throw .notAcceptable([MediaType.json, MediaType.protobuf])
        }
        var options = try ListOptions(
            context.request, resource: target.resource, isWatch: true)
        options.client = "\(context.user.username) (\(context.agentName))"
        // This handles the deprecated form `/api/v1/watch/namespaces/default/pods/web`.
        if !target.name.isEmpty {
            options.fields.requirements +=
                FieldSelector(
                    "metadata.name", equals: target.name
                ).requirements
        }
        context.trace?.select(target.store.cached(namespace: target.namespace, options: options))
        let stream: WatchStream
        let transform = target.representer.eventTransform()
        do throws(Status) {
            stream = try await target.store.watch(
                namespace: target.namespace, options: options,
                transform: transform)
        } catch {
            // The response has already begun, so the error is sent as the only watch event.
            guard error.reason == .expired else { throw error }
            stream = WatchStream(simulation)
            stream.send(WatchEvent(type: .error, object: error.value))
            stream.end()
        }
        if let seconds = options.timeoutSeconds, seconds > 0 {
            let lastBookmark: @Sendable () -> WatchEvent = {
                target.store.feed.bookmark(for: target.resource).transformed(by: transform)
            }
            WatchDeadline.end(
                stream, after: seconds, simulation: simulation,
                bookmark: options.allowWatchBookmarks ? lastBookmark : nil)
        }
        return writer.watch(stream, negotiation: target.negotiation)
    }

    private func create(
        _ context: RequestContext, _ target: Target
    ) async throws(Status) -> APIResponse {
        let options = try RequestOptions(context.request, kind: "CreateOptions")
        let object = try BodyDecoder(
            kind: target.resource.groupVersionKind, validation: options.validation,
            warnings: context.warnings, custom: target.resource.custom
        ).decode(context.request)
        let result = try await target.store.create(
            object, namespace: target.namespace, options: writeOptions(context, options))
        context.trace?.select([result.object])
        return writer.object(
            target.representer.object(result.object), status: 201,
            negotiation: target.negotiation)
    }

    private func update(
        _ context: RequestContext, _ target: Target, subresource: String
    ) async throws(Status) -> APIResponse {
        let options = try RequestOptions(context.request, kind: "UpdateOptions")
        let object = try BodyDecoder(
            kind: target.resource.groupVersionKind, validation: options.validation,
            warnings: context.warnings, custom: target.resource.custom
        ).decode(context.request)
        var write = writeOptions(context, options)
        write.mayCreate = mayCreate(context, reviews.authorizer)
        let result = try await target.store.update(
            namespace: target.namespace, name: target.name, subresource: subresource, options: write
        ) { (old: Value?) throws(Status) -> Value in
            if let old { try target.store.checkUID(of: object, replacing: old, name: target.name) }
            return object
        }
        return writer.object(
            target.representer.object(result.object), status: result.isCreated ? 201 : 200,
            negotiation: target.negotiation)
    }

    private func delete(
        _ context: RequestContext, _ target: Target
    ) async throws(Status) -> APIResponse {
        let options = try deleteOptions(context, target)
        let result = try await target.store.delete(
            namespace: target.namespace, name: target.name, options: options, user: context.user)
        switch result {
        case .object(let object):
            let waits = !(object["metadata"]["finalizers"].array ?? []).isEmpty
            return writer.object(
                target.representer.object(object),
                status: waits && options.wantsDependentsGone ? 202 : 200,
                negotiation: target.negotiation)
        case .success(let details):
            return writer.object(
                Status.success(details), negotiation: target.negotiation)
        }
    }

    /// Reads the delete options, and warns if deleting a Job would leave its pods behind.
    private func deleteOptions(
        _ context: RequestContext, _ target: Target
    ) throws(Status) -> DeleteOptions {
        var options = try DeleteOptions(request: context.request)
        options.trace = context.trace
        options.warnings = context.warnings
        options.audit = context.audit
        if options.propagation == nil, let warning = target.resource.traits.orphanWarning {
            context.warnings.add([warning])
        }
        return options
    }

    private func deleteCollection(
        _ context: RequestContext, _ target: Target
    ) async throws(Status) -> APIResponse {
        let list = try ListOptions(
            context.request, resource: target.resource, isWatch: false)
        let options = try deleteOptions(context, target)
        let result = try await target.store.deleteCollection(
            namespace: target.namespace, list: list, options: options, user: context.user)
        return respond(result, target)
    }
}

/// The write options of a request; `options` is nil for a stream.
func writeOptions(_ context: RequestContext, _ options: RequestOptions?) -> WriteOptions {
    var write = WriteOptions(
        user: context.user, isDryRun: options?.isDryRun ?? false,
        fieldManager: context.fieldManager)
    write.operationOptions = options?.operationOptions ?? [:]
    write.trace = context.trace
    write.warnings = context.warnings
    write.audit = context.audit
    return write
}

/// Checks that the user has `create` permission when an update would create the object.
///
/// Upstream: kubernetes apiserver/pkg/endpoints/handlers/create.go withAuthorization.
func mayCreate(
    _ context: RequestContext, _ authorizer: any Authorizer
) -> @Sendable () async throws(Status) -> Void {
    var info = context.info
    info.verb = "create"
    let question = info
    let user = context.user
    return { () async throws(Status) in
        let decision = authorizer.decide(AccessRequest(user: user, info: question))
        guard decision.isAllowed else {
            throw .forbidden(question, user: user.username, why: decision.reason)
        }
    }
}

extension RequestInfo {
    /// The namespace of the requested objects; empty if the object is itself a Namespace.
    func namespaceOfObject(_ resource: ServedResource) -> String {
        resource.isNamespaced ? namespace : ""
    }
}
