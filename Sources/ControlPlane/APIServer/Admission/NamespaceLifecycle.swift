import API
import Simulation

/// Rejects new objects in missing or terminating namespaces. Also prevents the deletion of the namespaces `default`,
/// `kube-system` and `kube-public`.
///
/// Upstream: kubernetes apiserver/pkg/admission/plugin/namespace/lifecycle.
struct NamespaceLifecycle: AdmissionPlugin {
    let registry: Registry
    let name = "NamespaceLifecycle"
    let seesParts = true

    private static let namespaces = GroupVersionResource(
        group: "", version: "v1", resource: "namespaces")
    private static let immortal = ["default", "kube-system", "kube-public"]

    func handles(_ request: AdmissionRequest, in phase: AdmissionPhase) -> Bool {
        phase == (request.operation == .delete ? .validating : .mutating)
    }

    func mutate(_ request: inout AdmissionRequest) async throws(Status) {
        guard request.isNamespaced, !request.namespace.isEmpty else {
            return
        }
        // An access review is allowed even in a namespace that does not exist.
        if request.resource.resource == "localsubjectaccessreviews" { return }
        var namespace = registry.cached(Self.namespaces, name: request.namespace)
        if namespace == nil {
            namespace = try await registry.newest(Self.namespaces, name: request.namespace)
        }
        guard let namespace else {
            throw .notFound(Self.namespaces.groupResource, request.namespace)
        }
        guard request.operation == .create, namespace["metadata"]["deletionTimestamp"] != nil else {
            return
        }
        throw .namespaceTerminating(
            request.resource.groupResource, request.name, namespace: request.namespace)
    }

    func validate(_ request: inout AdmissionRequest) async throws(Status) {
        guard request.isFor("namespaces"),
            Self.immortal.contains(request.name)
        else { return }
        throw request.forbidden("this namespace may not be deleted")
    }
}
