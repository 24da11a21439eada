import API
import CEL
import Simulation

/// The compiled form of a validating or mutating policy.
protocol PolicyRules: Sendable {
    var policy: CompiledPolicy { get }
    init(_ value: Value)
}

/// A policy and a binding that match a request. Also holds the resource and version that the policy is shown.
struct PolicyHook<Rules: PolicyRules>: Sendable {
    let rules: Rules
    let binding: Value
    let resource: GroupVersionResource
}

/// Finds the policies and bindings that match a request. Each instance handles one kind of policy.
///
/// Upstream: kubernetes apiserver/pkg/admission/plugin/policy/generic.
final class PolicyDirectory<Rules: PolicyRules>: Sendable {
    private let registry: Registry
    private let policies: GroupVersionResource
    private let bindings: GroupVersionResource
    /// The compiled policies, keyed by their UID and version.
    private let compiled: Confined<[String: Rules]>

    /// `resource` is the resource name of the policies, such as `validatingadmissionpolicies`.
    init(_ registry: Registry, _ resource: String, bindings: String) {
        self.registry = registry
        func named(_ name: String) -> GroupVersionResource {
            GroupVersionResource(
                group: "admissionregistration.k8s.io", version: "v1", resource: name)
        }
        policies = named(resource)
        self.bindings = named(bindings)
        compiled = Confined(registry.simulation, [:])
    }

    var hasBindings: Bool { registry.hasAny(bindings) }

    /// The pairs of policy and binding that match `request`, sorted by name.
    func matching(_ request: AdmissionRequest) -> [PolicyHook<Rules>] {
        // Policies never apply to admission configuration, so that a broken policy can always be removed.
        guard request.resource.group != policies.group else { return [] }
        let bindings = registry.cachedList(bindings)
        let labels = registry.namespaceObject(of: request)["metadata"]["labels"].stringMap ?? [:]
        return all().flatMap { rules -> [PolicyHook<Rules>] in
            let resource = registry.resource(
                wantedBy: rules.policy.match, request, namespaceLabels: labels)
            guard let resource else { return [] }
            return bindings.filter { binding in
                binding["spec"]["policyName"].string == rules.policy.name
                    && RequestMatch(
                        binding["spec"]["matchResources"] ?? [:], rules: "resourceRules"
                    ).matches(request, namespaceLabels: labels, takesAll: true)
            }.map { PolicyHook(rules: rules, binding: $0, resource: resource) }
        }
    }

    private func all() -> [Rules] {
        var kept: [String: Rules] = [:]
        let all = registry.cachedList(policies).map { value in
            let metadata = value["metadata"]
            let key = "\(metadata["uid"].string ?? "")/\(metadata["generation"].int ?? 0)"
            let rules = compiled.value[key] ?? Rules(value)
            kept[key] = rules
            return rules
        }
        compiled.value = kept
        return all
    }
}
