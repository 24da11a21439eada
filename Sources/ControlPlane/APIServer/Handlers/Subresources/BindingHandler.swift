import API
import Encoding
import Kinds
import Simulation

/// Handles the Binding that a scheduler posts to assign a pod to a node.
///
/// Upstream: kubernetes pkg/registry/core/pod/storage/storage.go assignPod.
struct BindingHandler: Sendable {
    let writer: ResponseWriter

    /// Binds a pod. `pod` is the name in the path; it is nil for `/bindings`, where only the body names the pod.
    func handle(
        _ context: RequestContext, _ target: ResourceHandler.Target, pod: String?
    ) async throws(Status) -> APIResponse {
        let options = try RequestOptions(context.request, kind: "CreateOptions")
        let kind = GroupVersionKind(apiVersion: "v1", kind: "Binding")
        let posted = try BodyDecoder(
            kind: kind, validation: options.validation, warnings: context.warnings
        ).decode(context.request)
        let name = posted["metadata"]["name"].string ?? ""
        guard pod == nil || pod == name else {
            throw .badRequest("name in URL does not match name in Binding object")
        }
        var bound = target
        bound.name = name
        let binding = try await SubresourceAdmission.check(
            context, bound, pod == nil ? "" : "binding", kind: kind, body: posted, options: options)
        if let problem = Self.problem(Field(binding)["target"]) {
            throw .plainInternal(problem.description)
        }
        let uid = binding["metadata"]["uid"].string ?? ""
        let node = binding["target"]["name"].string ?? ""
        let now = target.store.timestamp
        let labels = binding["metadata"]["labels"].stringMap ?? [:]
        let notes = binding["metadata"]["annotations"].stringMap ?? [:]
        _ = try await target.store.modify(
            namespace: target.namespace, name: name, options: writeOptions(context, options)
        ) { (old: Value) throws(Status) -> Value in
            try Self.checkIdentity(of: old, uid: uid, in: target)
            return try Self.bound(old, to: node, now: now, labels: labels, notes: notes)
        }
        return writer.object(
            createdStatus(), status: 201, negotiation: target.negotiation)
    }

    private static func problem(_ node: Field) -> FieldError? {
        if node["name"].isEmpty { return node["name"].required() }
        return ["", "Node"].contains(node["kind"].text)
            ? nil : node["kind"].notSupported(["Node", "<empty>"])
    }

    /// If the binding specifies a uid, it applies only to the pod with that uid, not to another pod of the same name.
    private static func checkIdentity(
        of pod: Value, uid: String, in target: ResourceHandler.Target
    ) throws(Status) {
        let name = pod["metadata"]["name"].string ?? ""
        let stored = pod["metadata"]["uid"].string ?? ""
        if uid.isEmpty || uid == stored { return }
        let key = target.store.resource.key(namespace: target.namespace, name: name)
        throw .conflict(
            target.store.resource.groupResource, name,
            "StorageError: invalid object, Code: 4, Key: \(key), ResourceVersion: 0, "
                + "AdditionalErrorMsg: Precondition failed: UID in precondition: \(uid), "
                + "UID in object meta: \(stored)")
    }

    /// Returns the bound pod, with the binding's labels and annotations copied to it.
    private static func bound(
        _ pod: Value, to node: String, now: String, labels: [String: String],
        notes: [String: String]
    ) throws(Status) -> Value {
        let name = pod["metadata"]["name"].string ?? ""
        let resource = GroupResource(group: "", resource: "pods/binding")
        if pod["metadata"]["deletionTimestamp"] != nil {
            throw .conflict(
                resource, name, "pod \(name) is being deleted, cannot be assigned to a host")
        }
        if let present = pod["spec"]["nodeName"].string, !present.isEmpty {
            throw .conflict(
                resource, name, "pod \(name) is already assigned to node \(GoText.quoted(present))")
        }
        var pod = pod
        let gates = pod["spec"]["schedulingGates"].array ?? []
        guard gates.isEmpty else {
            throw .conflict(resource, name, "pod \(name) has non-empty .spec.schedulingGates")
        }
        pod["spec"]["nodeName"] = .string(node)
        pod.editObject { pod in
            pod.edit("metadata") { metadata in
                Metadata.addLabels(labels, to: &metadata)
                for (key, text) in notes { Metadata.annotate(key, text, &metadata) }
            }
        }
        var conditions = pod["status"]["conditions"].array ?? []
        conditions.removeAll { $0["type"].string == "PodScheduled" }
        conditions.append([
            "type": "PodScheduled", "status": "True", "lastProbeTime": .null,
            "lastTransitionTime": .string(now),
        ])
        pod["status"]["conditions"] = .array(conditions)
        return pod
    }
}
