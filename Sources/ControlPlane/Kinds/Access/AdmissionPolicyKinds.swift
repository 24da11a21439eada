import API
import CEL
import Encoding

/// Strategies for validating and mutating admission policies and their bindings.
///
/// Upstream: kubernetes pkg/apis/admissionregistration/validation/validation.go.
enum AdmissionPolicyKinds {
    private static let group = "admissionregistration.k8s.io"

    static let rules: [String: any Strategy] = [
        "validatingadmissionpolicies.\(group)": KindRules(
            metadataKeptByStatus: Metadata.ofClients, generationMembers: ["spec"],
            allowsUnconditionalUpdate: false, defaults: fillPolicy, validation: policy,
            statusValidation: { policy, _ in status(Field(policy)["status"]) }),
        "validatingadmissionpolicybindings.\(group)": KindRules(
            hasStatus: false, generationMembers: ["spec"], allowsUnconditionalUpdate: false,
            defaults: fillBinding, validation: binding),
        "mutatingadmissionpolicies.\(group)": KindRules(
            hasStatus: false, generationMembers: ["spec"], allowsUnconditionalUpdate: false,
            defaults: fillPolicy, validation: mutatingPolicy),
        "mutatingadmissionpolicybindings.\(group)": KindRules(
            hasStatus: false, generationMembers: ["spec"], allowsUnconditionalUpdate: false,
            defaults: fillBinding, validation: commonBinding),
    ]

    private static let policyDefaults = DefaultFields(
        "admissionregistration/v1.ValidatingAdmissionPolicySpec")
    private static let matchDefaults = DefaultFields("admissionregistration/v1.MatchResources")
    private static let ruleDefaults = DefaultFields(
        "admissionregistration/v1.NamedRuleWithOperations")

    /// Sets the defaults, which are the same for validating and mutating policies.
    @Sendable private static func fillPolicy(_ object: inout Object) {
        object.edit("spec") { spec in
            policyDefaults.fill(&spec)
            spec.edit("matchConstraints", match)
        }
    }

    @Sendable private static func fillBinding(_ object: inout Object) {
        object.edit("spec") { $0.edit("matchResources", match) }
    }

    @Sendable private static func match(_ match: inout Object) {
        matchDefaults.fill(&match)
        for member in ["resourceRules", "excludeResourceRules"] {
            match.editItems(member) { ruleDefaults.fill(&$0) }
        }
    }

    // MARK: - Policies

    @Findings
    private static func status(_ status: Field) -> [FieldError] {
        status["conditions"].mustBeConditions()
        for warning in status["typeChecking"]["expressionWarnings"].items {
            warning["fieldRef"].mustBeSet()
            warning["warning"].mustBeSet()
        }
    }

    /// The checks that validating and mutating policies share.
    private static func commonPolicy(
        _ spec: Value?, _ path: FieldPath, _ declared: [String: CELType]
    ) -> [FieldError] {
        var errors: [FieldError] = []
        errors += Field(spec, path)["failurePolicy"].mayBeOneOf(
            Allowed.ValidatingAdmissionPolicySpec.failurePolicy)
        if let kind = spec["paramKind"] {
            errors += parameterKind(Field(kind, path.child("paramKind")))
        }
        if let constraints = spec["matchConstraints"] {
            errors += rules(constraints, path.child("matchConstraints"), isRequired: true)
        } else {
            errors.append(.required(path.child("matchConstraints")))
        }
        errors += variables(spec, path.child("variables"))
        return errors
            + MatchConditions.problems(
                spec["matchConditions"].array ?? [], path.child("matchConditions"),
                variables: declared)
    }

    @Findings
    private static func parameterKind(_ kind: Field) -> [FieldError] {
        let version = kind["apiVersion"]
        if version.isEmpty {
            version.required()
        } else if version.text.count(where: { $0 == "/" }) > 1 {
            version.invalid("unexpected GroupVersion string: \(version.text)")
        } else {
            let parts = version.text.split(separator: "/").map(String.init)
            if parts.count > 1 {
                Field(.string(parts[0]), version.path).mustObey(Names.dns1123Subdomain)
            }
            Field(.string(parts.last ?? ""), version.path).mustObey(Names.dns1035Label)
        }
        if kind["kind"].isEmpty {
            kind["kind"].required()
        } else {
            for problem in Names.dns1035Label(kind["kind"].text.lowercased()) {
                kind["kind"].invalid(
                    "may have mixed case, but should otherwise match: \(problem)")
            }
        }
    }

    @Sendable private static func mutatingPolicy(_ object: Value) -> [FieldError] {
        let spec = object["spec"]
        let path = FieldPath("spec")
        let (declared, _) = AdmissionExpressions.variables(ofPolicy: spec)
        var errors = commonPolicy(spec, path, declared)
        let mutations = spec["mutations"].array ?? []
        if mutations.isEmpty {
            errors.append(
                .required(path.child("mutations"), "mutations must contain at least one item"))
        }
        for (index, item) in mutations.enumerated() {
            errors += mutation(item, path.child("mutations").index(index), declared)
        }
        return errors
            + Field(spec, path)["reinvocationPolicy"].mustBeOneOf(
                Allowed.MutatingAdmissionPolicySpec.reinvocationPolicy)
    }

    private static func mutation(
        _ item: Value, _ path: FieldPath, _ declared: [String: CELType]
    ) -> [FieldError] {
        let type = item["patchType"].string ?? ""
        let members = ["ApplyConfiguration": "applyConfiguration", "JSONPatch": "jsonPatch"]
        guard let own = members[type] else {
            return Field(item, path)["patchType"].mustBeOneOf(Allowed.Mutation.patchType)
        }
        let other = own == "jsonPatch" ? "applyConfiguration" : "jsonPatch"
        var errors: [FieldError] = []
        if item[other] != nil {
            errors.append(
                .forbidden(
                    path.child(other), "must not be specified when patchType is \(type)"))
        }
        guard let patch = item[own] else {
            return errors + [
                .required(path.child(own), "must be specified when patchType is \(type)")
            ]
        }
        return errors
            + expression(
                patch["expression"].string ?? "", path.child(own).child("expression"),
                [AdmissionExpressions.mutationType(isJSONPatch: own == "jsonPatch")], declared,
                functions: AdmissionExpressions.mutationFunctions)
    }

    @Sendable private static func policy(_ object: Value) -> [FieldError] {
        let spec = object["spec"]
        let path = FieldPath("spec")
        let (declared, _) = AdmissionExpressions.variables(ofPolicy: spec)
        var errors = commonPolicy(spec, path, declared)
        let validations = spec["validations"].array ?? []
        let annotations = spec["auditAnnotations"].array ?? []
        if validations.isEmpty, annotations.isEmpty {
            for member in ["validations", "auditAnnotations"] {
                errors.append(
                    .required(
                        path.child(member),
                        "validations or auditAnnotations must contain at least one item"))
            }
        }
        for (index, item) in validations.enumerated() {
            errors += validation(item, path.child("validations").index(index), declared)
        }
        let seen = Seen()
        for item in Field(spec, path)["auditAnnotations"].items {
            errors += annotation(item, of: object["metadata"]["name"].string ?? "", declared)
            errors += seen.mustBeNew(item["key"])
        }
        return errors
    }

    /// Validates an audit annotation. The full key consists of the policy's name and the annotation's `key`.
    private static func annotation(
        _ item: Field, of policy: String, _ declared: [String: CELType]
    ) -> [FieldError] {
        let name = "\(policy)/\(item["key"].text)"
        let value = item["valueExpression"]
        let problems =
            policy.isEmpty
            ? [item["key"].invalid("requires metadata.name be non-empty")]
            : Names.qualifiedName(name).map { item["key"].invalid($0, showing: .string(name)) }
        return problems
            + expression(
                value.text, value.path, [.string, .null], declared,
                missing: "valueExpression is not specified")
    }

    /// Validates the variables. Each variable may refer only to earlier variables.
    private static func variables(_ spec: Value?, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        var before: [Value] = []
        for (index, item) in (spec["variables"].array ?? []).enumerated() {
            let place = path.index(index)
            let name = item["name"].string ?? ""
            if !Names.isCIdentifier(name) {
                errors.append(
                    name.isEmpty
                        ? .required(place.child("name"), "name is not specified")
                        : .invalid(
                            place.child("name"), .string(name), "must be a valid CEL identifier"))
            }
            var known: Value = ["variables": .array(before)]
            known["paramKind"] = spec["paramKind"]
            errors += expression(
                item["expression"].string ?? "", place.child("expression"), [],
                AdmissionExpressions.variables(ofPolicy: known).declared)
            before.append(item)
        }
        return errors
    }

    private static func validation(
        _ item: Value, _ path: FieldPath, _ declared: [String: CELType]
    ) -> [FieldError] {
        let text = item["expression"].string ?? ""
        var errors = expression(text, path.child("expression"), [.bool], declared)
        if let message = item["message"].string {
            if message.trimmed.isEmpty {
                errors.append(
                    .invalid(
                        path.child("message"), .string(message), "must be non-empty if specified"))
            } else if message.contains(where: \.isNewline) {
                errors.append(
                    .invalid(
                        path.child("message"), .string(message), "must not contain line breaks"))
            }
        } else if text.trimmed.contains(where: \.isNewline), item["messageExpression"] == nil {
            errors.append(
                .required(
                    path.child("message"),
                    "message must be specified if expression contains line breaks"))
        }
        if let message = item["messageExpression"].string {
            let place = path.child("messageExpression")
            errors +=
                message.trimmed.isEmpty
                ? [.invalid(place, .string(message), "must be non-empty if specified")]
                : expression(message, place, [.string], declared)
        }
        return errors
            + Field(item, path)["reason"].mayBeOneOf([
                "Forbidden", "Invalid", "RequestEntityTooLarge",
            ])
    }

    private static func expression(
        _ source: String, _ path: FieldPath, _ types: [CELType], _ declared: [String: CELType],
        functions: FunctionTable = AdmissionExpressions.functions,
        missing: String = "expression is not specified"
    ) -> [FieldError] {
        source.trimmed.isEmpty
            ? [.required(path, missing)]
            : AdmissionExpressions.problems(
                source, path, types: types, variables: declared, functions: functions)
    }

    // MARK: - What both have

    private static func rules(
        _ match: Value, _ path: FieldPath, isRequired: Bool
    ) -> [FieldError] {
        let match = Field(match, path)
        var errors = match["matchPolicy"].mayBeOneOf(Allowed.MatchResources.matchPolicy)
        errors += match["namespaceSelector"].mustBeSelector()
        errors += match["objectSelector"].mustBeSelector()
        if isRequired, match["resourceRules"].isEmpty {
            errors.append(match["resourceRules"].required())
        }
        for member in ["resourceRules", "excludeResourceRules"] {
            errors += match[member].items.flatMap { WebhookKinds.rule($0) + names($0) }
        }
        return errors
    }

    /// Validates `resourceNames`, which restricts a rule to specific objects.
    private static func names(_ rule: Field) -> [FieldError] {
        let seen = Seen()
        return rule["resourceNames"].items.flatMap {
            $0.mustObey(Names.pathSegment) + seen.mustBeNew($0)
        }
    }

    @Sendable private static func commonBinding(_ object: Value) -> [FieldError] {
        let spec = object["spec"]
        let path = FieldPath("spec")
        var errors: [FieldError] = []
        let policy = Field(spec, path)["policyName"]
        errors += policy.isEmpty ? [policy.required()] : policy.mustObey(Names.dns1123Subdomain)
        if let reference = spec["paramRef"] {
            errors += parameters(reference, path.child("paramRef"))
        }
        if let match = spec["matchResources"] {
            errors += rules(match, path.child("matchResources"), isRequired: false)
        }
        return errors
    }

    @Sendable private static func binding(_ object: Value) -> [FieldError] {
        let spec = object["spec"]
        let path = FieldPath("spec")
        var errors = commonBinding(object)
        let actions = spec["validationActions"].array ?? []
        let place = path.child("validationActions")
        if actions.isEmpty {
            errors.append(.required(place, "at least one validation action is required"))
        }
        let seen = Seen()
        for action in Field(.array(actions), place).items {
            errors += action.mustBeOneOf("Audit", "Deny", "Warn") + seen.mustBeNew(action)
        }
        if actions.contains("Deny"), actions.contains("Warn") {
            errors.append(
                .invalid(
                    place, .array(actions),
                    "must not contain both Deny and Warn (repeating the same "
                        + "validation failure information in the API response and headers serves no "
                        + "purpose)"))
        }
        return errors
    }

    private static func parameters(_ reference: Value, _ path: FieldPath) -> [FieldError] {
        var errors: [FieldError] = []
        switch (reference["name"].string ?? "", reference["selector"]) {
        case ("", nil):
            errors.append(.required(path, "one of name or selector must be specified"))
        case (let name, .some) where !name.isEmpty:
            errors += ["name", "selector"].map {
                .forbidden(path.child($0), "name and selector are mutually exclusive")
            }
        default: break
        }
        let reference = Field(reference, path)
        return errors + reference["name"].mayObey(Names.pathSegment)
            + reference["selector"].mustBeSelector()
            + reference["parameterNotFoundAction"].mustBeOneOf("Deny", "Allow")
    }
}
