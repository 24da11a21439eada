import API
import Kinds

/// Allows `adminAccess` (claiming devices that are already in use) only in labelled namespaces.
///
/// Upstream: kubernetes pkg/dra/authorization.go AuthorizedForAdmin, which the ResourceClaim
/// registries call.
struct DeviceAdminAccess: AdmissionPlugin {
    let registry: Registry
    let name = "DeviceAdminAccess"
    let resources: [String]? = ["resourceclaims", "resourceclaimtemplates"]

    private static let label = "resource.kubernetes.io/admin-access"

    func validate(_ request: inout AdmissionRequest) async throws(Status) {
        let spec: Value?
        if request.isFor("resourceclaims", group: "resource.k8s.io") {
            spec = request.object["spec"]
        } else if request.isFor("resourceclaimtemplates", group: "resource.k8s.io") {
            spec = request.object["spec"]["spec"]
        } else {
            return
        }
        let wanted = Field(spec, "spec")["devices"]["requests"].items.filter {
            $0["exactly"]["adminAccess"].isTrue
        }
        guard request.operation == .create, !wanted.isEmpty else { return }
        let namespace = try await registry.newest(Namespace.resource, name: request.namespace)
        if namespace["metadata"]["labels"][Self.label].string == "true" { return }
        throw .invalid(
            request.shownKind, request.name,
            wanted.map {
                // Upstream omits the field `exactly` from the error's path.
                $0["adminAccess"].forbidden(
                    "admin access to devices requires the `\(Self.label): true` label on the "
                        + "containing namespace")
            })
    }
}
