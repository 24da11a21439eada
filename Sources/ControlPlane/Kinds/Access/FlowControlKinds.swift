import API

/// Strategies for PriorityLevelConfigurations and FlowSchemas (API Priority and Fairness).
///
/// Upstream: kubernetes pkg/apis/flowcontrol/v1/defaults.go and validation/validation.go.
enum FlowControlKinds {
    private static let group = "flowcontrol.apiserver.k8s.io"

    static let rules: [String: any Strategy] = [
        "flowschemas.\(group)": KindRules(
            initialStatus: [:], metadataKeptByStatus: Metadata.ofClients,
            generationMembers: ["spec"],
            defaults: { $0.edit("spec", schemaSpec.fill) },
            validation: { schema(Field($0)["spec"]) + first(Field($0)) },
            statusValidation: { schema, _ in conditions(Field(schema)["status"]["conditions"]) }),
        "prioritylevelconfigurations.\(group)": KindRules(
            initialStatus: [:], metadataKeptByStatus: Metadata.ofClients,
            generationMembers: ["spec"],
            defaults: levelDefaults, validation: { level(Field($0)["spec"]) },
            statusValidation: { level, _ in conditions(Field(level)["status"]["conditions"]) }),
    ]

    private static let schemaSpec = DefaultFields("flowcontrol/v1.FlowSchemaSpec")
    private static let limited = DefaultFields("flowcontrol/v1.LimitedPriorityLevelConfiguration")
    private static let exempt = DefaultFields("flowcontrol/v1.ExemptPriorityLevelConfiguration")
    private static let queuing = DefaultFields("flowcontrol/v1.QueuingConfiguration")

    @Sendable private static func levelDefaults(_ object: inout Object) {
        object.edit("spec") { spec in
            spec.edit("exempt", exempt.fill)
            spec.edit("limited") { limited in
                Self.limited.fill(&limited)
                limited.edit("limitResponse") { $0.edit("queuing", queuing.fill) }
            }
        }
    }

    // MARK: - Validation

    @Findings
    private static func conditions(_ conditions: Field) -> [FieldError] {
        let types = Seen()
        for condition in conditions.items {
            types.mustBeNew(condition["type"])
            condition["type"].mustBeSet()
        }
    }

    private static let precedenceMax = 10_000

    @Findings
    private static func schema(_ spec: Field) -> [FieldError] {
        let precedence = spec["matchingPrecedence"]
        let level = spec["priorityLevelConfiguration"]["name"]
        if precedence.number ?? 0 <= 0 { precedence.invalid("must be a positive value") }
        if precedence.number ?? 0 > precedenceMax {
            precedence.invalid("must not be greater than \(precedenceMax)")
        }
        let method = spec["distinguisherMethod"]
        if method.isSet, !["ByNamespace", "ByUser"].contains(method["type"].text) {
            method["type"].notSupported(
                ["ByNamespace", "ByUser"],
                showing: GoStruct.shown(method.value, as: "flowcontrol/v1.FlowDistinguisherMethod"))
        }
        if level.isEmpty { level.required("must reference a priority level") }
        level.mayObey(Names.dns1123Subdomain)
        for rule in spec["rules"].items { Self.rule(rule) }
    }

    @Findings
    private static func rule(_ rule: Field) -> [FieldError] {
        if rule["subjects"].isEmpty {
            rule["subjects"].required("subjects must contain at least one value")
        }
        for subject in rule["subjects"].items { Self.subject(subject) }
        if rule["resourceRules"].isEmpty, rule["nonResourceRules"].isEmpty {
            rule.required("at least one of resourceRules and nonResourceRules has to be non-empty")
        }
        for item in rule["resourceRules"].items {
            wanted(item["verbs"], "verbs must contain at least one value")
            wanted(item["apiGroups"], "resource rules must supply at least one api group")
            wanted(item["resources"], "resource rules must supply at least one resource")
            if !item["clusterScope"].isTrue {
                wanted(
                    item["namespaces"],
                    "resource rules that are not cluster scoped must supply at least one namespace")
            }
        }
        for item in rule["nonResourceRules"].items {
            wanted(item["verbs"], "verbs must contain at least one value")
            wanted(
                item["nonResourceURLs"], "nonResourceURLs must contain at least one value")
        }
    }

    /// Only the `exempt` schema may have precedence 1.
    private static func first(_ schema: Field) -> [FieldError] {
        let precedence = schema["spec"]["matchingPrecedence"]
        guard precedence.number == 1, schema["metadata"]["name"].text != "exempt" else { return [] }
        return [precedence.invalid("only the schema named 'exempt' may have matchingPrecedence 1")]
    }

    private static func wanted(_ list: Field, _ detail: String) -> [FieldError] {
        list.mustBeSet(detail)
    }

    @Findings
    private static func subject(_ subject: Field) -> [FieldError] {
        let members = ["Group": "group", "ServiceAccount": "serviceAccount", "User": "user"]
        if let member = members[subject["kind"].text] {
            if subject[member].isSet {
                subject[member]["name"].mustBeSet()
                if member == "serviceAccount" {
                    if subject[member]["namespace"].isEmpty {
                        subject[member]["namespace"].required(
                            "must specify namespace for service account")
                    }
                }
            } else {
                subject[member].required(
                    "\(member) is required when subject kind is '\(subject["kind"].text)'")
            }
        } else {
            subject["kind"].notSupported(members.keys.sorted())
        }
    }

    @Findings
    private static func level(_ spec: Field) -> [FieldError] {
        let limited = spec["limited"]
        let exempt = spec["exempt"]
        switch spec["type"].text {
        case "Limited":
            if exempt.isSet { exempt.forbidden("must be nil if the type is Limited") }
            if limited.isSet {
                Self.limited(limited)
            } else {
                limited.required("must not be empty when type is Limited")
            }
        case "Exempt":
            if limited.isSet { limited.forbidden("must be nil if the type is not Limited") }
            for name in ["nominalConcurrencyShares", "lendablePercent"] { share(exempt[name]) }
        default: spec["type"].notSupported(["Exempt", "Limited"])
        }
    }

    private static func share(_ share: Field) -> [FieldError] {
        guard let number = share.number else { return [] }
        if share.path.description.hasSuffix("lendablePercent") {
            return (0...100).contains(number)
                ? [] : [share.invalid("must be between 0 and 100, inclusive")]
        }
        return number < 0 ? [share.invalid("must be a non-negative integer")] : []
    }

    @Findings
    private static func limited(_ limited: Field) -> [FieldError] {
        share(limited["nominalConcurrencyShares"])
        share(limited["lendablePercent"])
        if limited["borrowingLimitPercent"].number ?? 0 < 0 {
            limited["borrowingLimitPercent"].invalid("if specified, must be a non-negative integer")
        }
        let response = limited["limitResponse"]
        let queuing = response["queuing"]
        switch response["type"].text {
        case "Queue":
            if queuing.isSet {
                Self.queuing(queuing)
            } else {
                queuing.required("must not be empty if limited.limitResponse.type is Limited")
            }
        case "Reject":
            if queuing.isSet {
                queuing.forbidden("must be nil if limited.limitResponse.type is not Queue")
            }
        default: response["type"].notSupported(["Queue", "Reject"])
        }
    }

    private static let queuesMax = 10_000_000

    /// Validates the shuffle sharding settings. Each flow is assigned `handSize` queues and waits in the shortest one.
    @Findings
    private static func queuing(_ queuing: Field) -> [FieldError] {
        let queues = queuing["queues"]
        let hand = queuing["handSize"]
        if queuing["queueLengthLimit"].number ?? 0 <= 0 {
            queuing["queueLengthLimit"].invalid("must be positive")
        }
        if queues.number ?? 0 <= 0 { queues.invalid("must be positive") }
        if queues.number ?? 0 > queuesMax {
            queues.invalid("must not be greater than \(queuesMax)")
        }
        if hand.number ?? 0 <= 0 {
            hand.invalid("must be positive")
        } else if hand.number ?? 0 > queues.number ?? 0 {
            hand.invalid(
                "should not be greater than queues (\(queues.number ?? 0))")
        }
    }
}
