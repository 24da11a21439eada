/// Decides which objects a quota covers. An object must match all of `scopes` and `scopeSelector`.
///
/// Upstream: kubernetes pkg/quota/v1/evaluator/core/pods.go podMatchesScopeFunc.
package enum QuotaScope {
    /// Whether the quota with this `spec` applies to `object`, an instance of `resource`.
    package static func matches(_ spec: Value?, _ object: Value, of resource: GroupResource)
        -> Bool
    {
        requirements(spec).allSatisfy { matches($0, object, resource) }
    }

    private static func requirements(_ spec: Value?) -> [Value] {
        let plain: [Value] = (spec["scopes"].array ?? []).map {
            ["scopeName": $0, "operator": "Exists"]
        }
        return plain + (spec["scopeSelector"]["matchExpressions"].array ?? [])
    }

    private static func matches(
        _ requirement: Value, _ object: Value, _ resource: GroupResource
    ) -> Bool {
        let scope = requirement["scopeName"].string ?? ""
        let isClaim = resource.resource == "persistentvolumeclaims"
        if isClaim, resource.group.isEmpty, scope == "VolumeAttributesClass" {
            return matches(requirement, names: attributesClasses(of: object))
        }
        // The other scopes describe pods. A quota with these scopes does not cover any other resource.
        guard resource.group.isEmpty, resource.resource == "pods" else { return false }
        let spec = object["spec"]
        switch scope {
        case "Terminating": return spec["activeDeadlineSeconds"].int ?? -1 >= 0
        case "NotTerminating": return spec["activeDeadlineSeconds"].int ?? -1 < 0
        case "BestEffort": return PodResources.isBestEffort(spec)
        case "NotBestEffort": return !PodResources.isBestEffort(spec)
        case "CrossNamespacePodAffinity": return usesCrossNamespaceAffinity(spec)
        case "PriorityClass":
            let name = spec["priorityClassName"].string ?? ""
            return matches(requirement, names: name.isEmpty ? [] : [name])
        default: return false
        }
    }

    /// Whether an object's class names satisfy the requirement.
    private static func matches(_ requirement: Value, names: [String]) -> Bool {
        let values = requirement["values"].array?.compactMap(\.string) ?? []
        switch requirement["operator"].string {
        case "In": return names.contains(where: values.contains)
        case "NotIn": return names.isEmpty || names.contains { !values.contains($0) }
        case "Exists": return !names.isEmpty
        case "DoesNotExist": return names.isEmpty
        default: return false
        }
    }

    /// A claim's requested class, its current class, and the target of a pending modification.
    private static func attributesClasses(of claim: Value) -> [String] {
        let status = claim["status"]
        return [
            claim["spec"]["volumeAttributesClassName"],
            status["currentVolumeAttributesClassName"],
            status["modifyVolumeStatus"]["targetVolumeAttributesClassName"],
        ].compactMap(\.string).filter { !$0.isEmpty }
    }

    private static func usesCrossNamespaceAffinity(_ spec: Value?) -> Bool {
        for kind in ["podAffinity", "podAntiAffinity"] {
            let rules = spec["affinity"][kind]
            let required = rules["requiredDuringSchedulingIgnoredDuringExecution"].array ?? []
            let preferred = rules["preferredDuringSchedulingIgnoredDuringExecution"].array ?? []
            let terms = required + preferred.compactMap { $0["podAffinityTerm"] }
            if terms.contains(where: {
                !($0["namespaces"].array ?? []).isEmpty || $0["namespaceSelector"] != nil
            }) {
                return true
            }
        }
        return false
    }
}
