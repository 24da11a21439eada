import API
import Diagnosis

/// Creates placeholders for the objects, such as Secrets, that an application refers to but does not define.
struct Surroundings {
    private static let placeholder: Value = "made-up"

    /// The placeholder objects, in the order in which the application first refers to them.
    private(set) var objects: [Item] = []

    private let application: Application

    init(of application: Application) {
        self.application = application
        for item in application.items { need("v1", "Namespace", item.namespace) }
        for workload in application.workloads { takeReferences(of: workload) }
    }

    private mutating func takeReferences(of workload: Workload) {
        let spec = workload.podSpec
        let namespace = workload.item.namespace
        need("v1", "ServiceAccount", spec["serviceAccountName"].string, in: namespace)
        need(
            "scheduling.k8s.io/v1", "PriorityClass", spec["priorityClassName"].string, ["value": 0])
        let variables = workload.containers.flatMap {
            $0.list("envFrom") + $0.list("env").compactMap { $0["valueFrom"] }
        }
        let volumes = spec.list("volumes").flatMap { $0["projected"]?.list("sources") ?? [$0] }
        for source in variables + volumes {
            let secret = source["secretKeyRef"] ?? source["secretRef"] ?? source["secret"]
            let map = source["configMapKeyRef"] ?? source["configMapRef"] ?? source["configMap"]
            if let secret { needKeys(of: secret, "Secret", field: "stringData", in: namespace) }
            if let map { needKeys(of: map, "ConfigMap", field: "data", in: namespace) }
        }
    }

    private mutating func needKeys(
        of reference: Value, _ kind: String, field: String, in namespace: String
    ) {
        let name = (reference["name"] ?? reference["secretName"]).string
        guard reference["optional"] != true, let index = need("v1", kind, name, in: namespace)
        else { return }
        var object = objects[index].value
        for key in ([reference] + reference.list("items")).compactMap({ $0["key"].string }) {
            object[field][key] = Self.placeholder
        }
        objects[index] = Item(object, kind: kind)
    }

    /// Makes sure that a placeholder exists for the named object, and returns its index in
    /// `objects`. Returns nil if none is needed, because the manifests or Kubernetes provide the
    /// object.
    @discardableResult
    private mutating func need(
        _ apiVersion: String, _ kind: String, _ name: String?, in namespace: String? = nil,
        _ fields: Value = [:]
    ) -> Int? {
        guard let name, !name.isEmpty, !Self.isBuiltIn(kind, name) else { return nil }
        var object = fields.overlaid(with: [
            "apiVersion": .string(apiVersion), "kind": .string(kind),
            "metadata": ["name": .string(name)],
        ])
        object["metadata"]["namespace"] = namespace.map(Value.string)
        let item = Item(object, kind: kind)
        guard !application.items.contains(where: { $0.subject == item.subject }) else { return nil }
        if let index = objects.firstIndex(where: { $0.subject == item.subject }) { return index }
        objects.append(item)
        return objects.count - 1
    }

    private static func isBuiltIn(_ kind: String, _ name: String) -> Bool {
        switch kind {
        case "Namespace":
            ["default", "kube-node-lease", "kube-public", "kube-system"].contains(name)
        case "ServiceAccount": name == "default"
        case "PriorityClass": name.hasPrefix("system-")
        case "ConfigMap": name == "kube-root-ca.crt"
        default: false
        }
    }
}
