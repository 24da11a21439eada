import API

/// If a pod requests an extended resource, adds a toleration for the taint of the nodes that offer
/// the resource. Off by default.
///
/// Upstream: kubernetes plugin/pkg/admission/extendedresourcetoleration.
struct ExtendedResourceToleration: AdmissionPlugin {
    let name = "ExtendedResourceToleration"
    let resources: [String]? = ["pods"]

    func mutate(_ request: inout AdmissionRequest) async throws(Status) {
        guard [.create, .update].contains(request.operation), request.isFor("pods"),
            var pod = request.object
        else { return }
        var tolerations = pod["spec"]["tolerations"].array ?? []
        let containers =
            (pod["spec"]["containers"].array ?? []) + (pod["spec"]["initContainers"].array ?? [])
        let asked = containers.flatMap { $0["resources"]["requests"].object?.names ?? [] }
        for resource in Set(asked.filter(Self.isExtended)).sorted() {
            let toleration: Value = [
                "key": .string(resource), "operator": "Exists", "effect": "NoSchedule",
            ]
            if !tolerations.contains(toleration) { tolerations.append(toleration) }
        }
        guard !tolerations.isEmpty else { return }
        pod["spec"]["tolerations"] = .array(tolerations)
        request.object = pod
    }

    /// Whether `name` is an extended resource such as `example.com/gpu`, and not a built-in one.
    private static func isExtended(_ name: String) -> Bool {
        name.contains("/") && !name.contains("kubernetes.io/") && !name.hasPrefix("requests.")
    }
}
