package import API

/// Finds the strategy of each kind: its defaults, validation and update rules.
///
/// Each family of kinds has its own file, such as `WorkloadKinds`, `BatchKinds` or `ConfigKinds`. A kind that is in no
/// family gets only the rules that apply to all kinds.
package enum BuiltInKinds {
    /// The rules for objects served at `resource`.
    package static func strategy(for resource: GroupVersionResource) -> any Strategy {
        let name = resource.groupResource
        if let known = known["\(name)"] { return known }
        return withSpecGeneration.contains("\(name)") ? specGeneration : general
    }

    /// Validates the body of a request to a namespace's subresource `finalize`.
    package static func finalizeProblems(_ namespace: Value) -> [FieldError] {
        NamespaceStrategy.finalizerProblems(Field(namespace)["spec"]["finalizers"])
    }

    private static let known: [String: any Strategy] = {
        var all: [String: any Strategy] = [
            "pods": PodStrategy(), "namespaces": NamespaceStrategy(), "nodes": NodeStrategy(),
        ]
        let families = [
            WorkloadKinds.rules, BatchKinds.rules, ConfigKinds.rules, RBACKinds.rules,
            StorageKinds.rules, NetworkingKinds.rules, PolicyKinds.rules, WebhookKinds.rules,
            FlowControlKinds.rules, NodeKinds.rules, AdmissionPolicyKinds.rules, DeviceKinds.rules,
        ]
        for family in families { all.merge(family) { first, _ in first } }
        return all
    }()

    /// The kinds whose `metadata.generation` increases when their spec changes.
    private static let withSpecGeneration: Set<String> = [
        "mutatingadmissionpolicybindings.admissionregistration.k8s.io"
    ]

    private static let general = KindRules()
    private static let specGeneration = KindRules(generationMembers: ["spec"])
}
