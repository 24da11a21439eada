import API
import Simulation

/// Runs admission for requests to subresources.
enum SubresourceAdmission {
    /// `body` is the posted object of `kind`, and `old` is the object that it replaces. Returns the
    /// body as mutated by webhooks.
    ///
    /// - Throws: The same errors as `admitPart`.
    @discardableResult
    static func check(
        _ context: RequestContext, _ target: ResourceHandler.Target, _ subresource: String,
        _ operation: AdmissionRequest.Operation = .create, kind: GroupVersionKind, body: Value,
        old: Value? = nil, options: RequestOptions? = nil
    ) async throws(Status) -> Value {
        var request = AdmissionRequest(
            operation: operation, resource: target.resource, subresource: subresource,
            namespace: target.namespace, name: target.name, object: body, oldObject: old,
            options: writeOptions(context, options), now: target.store.simulation.now)
        request.bodyKind = kind
        return try await target.store.admission.admitPart(request)
    }

    /// Runs admission for a stream, with the options from its query.
    static func checkConnect(
        _ context: RequestContext, _ target: ResourceHandler.Target, _ subresource: String
    ) async throws(Status) {
        let owner = target.resource.kind
        let names = [
            "exec": "PodExecOptions", "attach": "PodAttachOptions",
            "portforward": "PodPortForwardOptions",
        ]
        let kind = names[subresource] ?? "\(owner)ProxyOptions"
        var body: Value = ["kind": .string(kind), "apiVersion": "v1"]
        if subresource == "exec" || subresource == "attach" {
            for flag in ["stdin", "stdout", "stderr", "tty"] {
                let text = context.request.parameter(flag)
                if try ListOptions.flag(text) == true { body[flag] = true }
            }
            if let container = context.request.parameter("container") {
                body["container"] = .string(container)
            }
            let command = context.request.query.filter { $0.name == "command" }.map(\.value)
            if !command.isEmpty { body["command"] = .array(command.map(Value.string)) }
        }
        if subresource == "portforward" {
            let ports = context.request.parameters("ports")
                .flatMap { $0.split(separator: ",") }.compactMap { Int64($0) }
            if !ports.isEmpty { body["ports"] = .array(ports.map(Value.int)) }
        }
        if subresource == "proxy", context.info.parts.count > 3 {
            body["path"] = .string("/" + context.info.parts[3...].joined(separator: "/"))
        }
        try await check(
            context, target, subresource, .connect,
            kind: GroupVersionKind(apiVersion: "v1", kind: kind), body: body)
    }
}
