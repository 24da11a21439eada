import API

/// Validates a ResourceQuota.
///
/// Upstream: kubernetes pkg/apis/core/validation/validation.go ValidateResourceQuota.
enum QuotaValidation {
    private static let standard: Set<String> = [
        "cpu", "memory", "ephemeral-storage", "requests.cpu", "requests.memory",
        "requests.storage", "requests.ephemeral-storage", "limits.cpu", "limits.memory",
        "limits.ephemeral-storage", "pods", "resourcequotas", "services",
        "replicationcontrollers", "secrets", "persistentvolumeclaims", "configmaps",
        "services.nodeports", "services.loadbalancers",
    ]
    private static let compute: Set<String> = [
        "pods", "cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory",
    ]
    /// The scopes, each with the resource names that it supports.
    private static let scopes: [String: Set<String>] = [
        "Terminating": compute, "NotTerminating": compute, "NotBestEffort": compute,
        "PriorityClass": compute, "CrossNamespacePodAffinity": compute, "BestEffort": ["pods"],
        "VolumeAttributesClass": ["persistentvolumeclaims", "requests.storage"],
    ]

    @Findings
    static func problems(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        let hard = spec["hard"]
        amounts(hard)
        scopeList(spec["scopes"], hard.keys)
        selector(spec["scopeSelector"], hard.keys)
    }

    /// Validates a map of hard limits or of usage: its resource names and its quantities.
    @Findings
    static func amounts(_ map: Field) -> [FieldError] {
        for name in map.keys {
            self.name(map.entry(name), name)
            map.entry(name).mustBeAmount(of: name.hasPrefix("count/") ? "pods" : name)
        }
    }

    static func updateProblems(_ new: Value, _ old: Value) -> [FieldError] {
        let scopes = Field(new)["spec"]["scopes"]
        return Set(scopes.texts) == Set(Field(old)["spec"]["scopes"].texts)
            ? [] : [scopes.invalid("field is immutable")]
    }

    @Findings
    private static func name(_ amount: Field, _ name: String) -> [FieldError] {
        let isHuge = Resources.isHugePages(name) || name.hasPrefix("requests.hugepages-")
        if !isHuge {
            for problem in Resources.problems(of: name) {
                amount.invalid(problem, showing: .string(name))
            }
        }
        if !name.contains("/"), !standard.contains(name), !isHuge {
            amount.invalid("must be a standard resource for quota", showing: .string(name))
        }
    }

    private static func goes(_ scope: String, with name: String) -> Bool {
        guard standard.contains(name), let allowed = scopes[scope] else { return true }
        return allowed.contains(name)
    }

    @Findings
    private static func scopeList(_ list: Field, _ hard: [String]) -> [FieldError] {
        for scope in list.texts {
            if scopes[scope] == nil { list.invalid("unsupported scope") }
            for name in hard where !goes(scope, with: name) {
                list.invalid("unsupported scope applied to resource")
            }
        }
        for pair in [["BestEffort", "NotBestEffort"], ["Terminating", "NotTerminating"]]
        where pair.allSatisfy(list.texts.contains) {
            list.invalid("conflicting scopes")
        }
    }

    @Findings
    private static func selector(_ selector: Field, _ hard: [String]) -> [FieldError] {
        let list = selector["matchExpressions"]
        for item in list.items {
            // Upstream reports errors in any item at the path of the list.
            let place = Field(item.value, list.path)
            let scope = place["scopeName"]
            if scopes[scope.text] == nil { scope.invalid("unsupported scope") }
            for name in hard where !goes(scope.text, with: name) {
                list.invalid(
                    "unsupported scope applied to resource",
                    showing: GoStruct.shown(selector.value, as: "core/v1.ScopeSelector"))
            }
            operation(place)
        }
    }

    private static let withValues: Set<String> = ["PriorityClass", "VolumeAttributesClass"]

    @Findings
    private static func operation(_ item: Field) -> [FieldError] {
        let scope = item["scopeName"].text
        let kind = item["operator"]
        let values = item["values"]
        if !withValues.contains(scope), scopes[scope] != nil, kind.text != "Exists" {
            kind.invalid(
                "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, "
                    + "ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, "
                    + "ResourceQuotaScopeNotBestEffort or "
                    + "ResourceQuotaScopeCrossNamespacePodAffinity", showing: .string(kind.text))
        }
        switch kind.text {
        case "In", "NotIn":
            if values.isEmpty {
                values.required(
                    "must be at least one value when `operator` is 'In' or 'NotIn' for scope "
                        + "selector")
            }
        case "Exists", "DoesNotExist":
            if !values.isEmpty {
                values.invalid(
                    "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope "
                        + "selector")
            }
        default: kind.invalid("not a valid selector operator", showing: .string(kind.text))
        }
    }
}
