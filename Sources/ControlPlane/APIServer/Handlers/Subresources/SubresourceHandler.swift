import API
import Kinds
import Simulation

/// Dispatches requests for subresources other than `status`; each handler has its own file.
struct SubresourceHandler: Sendable {
    let registry: Registry
    let writer: ResponseWriter
    let simulation: Simulation
    let kubelets: any KubeletConnection
    let issuer: TokenIssuer
    let authorizer: any Authorizer

    /// `name` is the subresource. The caller has already checked that it exists.
    func handle(
        _ context: RequestContext, target: ResourceHandler.Target, name: String
    ) async throws(Status) -> APIResponse {
        if ["exec", "attach", "portforward", "proxy"].contains(name) {
            try await SubresourceAdmission.checkConnect(context, target, name)
        }
        switch (target.resource.resource.resource, name) {
        case (_, "scale"):
            return try await ScaleHandler(writer: writer).handle(context, target)
        case ("pods", "binding"):
            return try await bind(context, target, pod: target.name)
        case ("pods", "eviction"):
            return try await EvictionHandler(registry: registry, writer: writer)
                .handle(context, target)
        case ("pods", "log"), ("pods", "exec"), ("pods", "attach"), ("pods", "portforward"):
            return try await ContainerStreamHandler(
                registry: registry, writer: writer, kubelets: kubelets, authorizer: authorizer
            ).handle(context, target, name)
        case (_, "proxy"):
            return try await ProxyHandler(registry: registry, kubelets: kubelets)
                .handle(context, target)
        case ("serviceaccounts", "token"):
            return try await TokenRequestHandler(
                registry: registry, writer: writer, simulation: simulation, issuer: issuer
            ).handle(context, target)
        case ("namespaces", "finalize"):
            return try await finalize(context, target)
        default:
            throw Status(
                code: 501, reason: nil,
                message:
                    "the subresource \(target.resource.resource.resource)/\(name) is not supported by this API server"
            )
        }
    }

    /// Handles the resources that are not stored: `bindings` and `componentstatuses`.
    func handleUnstored(
        _ context: RequestContext, resource: ServedResource
    ) async throws(Status) -> APIResponse {
        let pods = GroupVersionResource(group: "", version: "v1", resource: "pods")
        if resource.resource.resource == "bindings", context.info.verb == "create",
            let store = registry.store(pods)
        {
            let negotiation = try Negotiation(context.request)
            let target = ResourceHandler.Target(
                resource: resource, store: store, namespace: context.info.namespace,
                name: "", negotiation: negotiation,
                representer: Representer(
                    resource: store.resource, representation: .object, includeObject: "Metadata",
                    simulation: simulation))
            return try await bind(context, target, pod: nil)
        }
        if resource.resource.resource == "componentstatuses" {
            return try await ComponentStatuses.respond(
                context, resource: resource, writer: writer, connection: kubelets,
                registry: registry)
        }
        throw Status(
            code: 501, reason: nil,
            message: "\(resource.groupResource) is not supported by this API server")
    }

    private func bind(
        _ context: RequestContext, _ target: ResourceHandler.Target, pod: String?
    ) async throws(Status) -> APIResponse {
        try await BindingHandler(writer: writer).handle(context, target, pod: pod)
    }

    /// Replaces a namespace's `spec.finalizers`. A terminating namespace is removed when none are left.
    private func finalize(
        _ context: RequestContext, _ target: ResourceHandler.Target
    ) async throws(Status) -> APIResponse {
        let options = try RequestOptions(context.request, kind: "UpdateOptions")
        let body = try BodyDecoder(
            kind: target.resource.groupVersionKind, validation: options.validation,
            warnings: context.warnings
        ).decode(context.request)
        let old = try await target.store.get(namespace: "", name: target.name)
        try await SubresourceAdmission.check(
            context, target, "finalize", .update, kind: target.resource.groupVersionKind,
            body: body, old: old, options: options)
        let finalizers = body["spec"]["finalizers"]
        try target.store.throwIfInvalid(
            BuiltInKinds.finalizeProblems(body),
            body)
        let version = body["metadata"]["resourceVersion"]
        let result = try await target.store.modify(
            namespace: "", name: target.name, options: writeOptions(context, options),
            subresource: "finalize"
        ) { (old: Value) throws(Status) -> Value in
            var object = old
            object["spec"]["finalizers"] = finalizers
            object["metadata"]["resourceVersion"] = version ?? old["metadata"]["resourceVersion"]
            return object
        }
        return writer.object(result, negotiation: target.negotiation)
    }
}

/// Returns `{"kind":"Status","apiVersion":"v1","metadata":{},"status":"Success","code":201}`.
func createdStatus() -> Value {
    [
        "kind": "Status", "apiVersion": "v1", "metadata": .object(Object()), "status": "Success",
        "code": 201,
    ]
}
