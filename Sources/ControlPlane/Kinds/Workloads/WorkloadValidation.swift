import API

/// Checks of selectors, templates and replicas that workloads share.
///
/// Upstream: kubernetes pkg/apis/apps/validation/validation.go.
enum WorkloadValidation {
    private static let mismatch = "`selector` does not match template `labels`"

    /// Validates the selector and template of a Deployment or ReplicaSet. The messages are the same for both.
    @Findings
    private static func replicated(_ spec: Field) -> [FieldError] {
        selector(spec["selector"], for: "deployment")
        if spec["selector"].mustBeSelector().isEmpty {
            mustMatch(spec)
            template(spec["template"], kind: "ReplicaSet")
        } else {
            spec["selector"].invalid("invalid label selector")
        }
    }

    @Findings
    private static func selector(_ selector: Field, for owner: String) -> [FieldError] {
        if !selector.isSet { selector.required() }
        selector.mustBeSelector()
        mustNotBeEmpty(selector, for: owner)
    }

    private static func mustNotBeEmpty(_ selector: Field, for owner: String) -> [FieldError] {
        selector.isSet && LabelSelector(selector.value ?? [:]).isEmpty
            ? [selector.invalid("empty selector is invalid for \(owner)")] : []
    }

    /// The selector must match the template's labels. An empty selector was already reported; a
    /// missing one matches nothing.
    static func mustMatch(_ spec: Field) -> [FieldError] {
        let selector = LabelSelector(spec["selector"].value ?? [:])
        let labels = spec["template"]["metadata"]["labels"]
        let isMatch =
            spec["selector"].isSet
            && (selector.isEmpty || selector.matches(labels.value.stringMap ?? [:]))
        return isMatch ? [] : [labels.invalid(mismatch)]
    }

    @Findings
    private static func template(_ template: Field, kind: String) -> [FieldError] {
        PodValidation.template(template.value, template.path)
        alwaysRunning(template, kind: kind)
    }

    /// The pods of all workloads except Jobs must have `restartPolicy: Always`.
    @Findings
    private static func alwaysRunning(_ template: Field, kind: String) -> [FieldError] {
        let policy = template["spec"]["restartPolicy"]
        if policy.text != "Always" { policy.notSupported(["Always"]) }
        let deadline = template["spec"]["activeDeadlineSeconds"]
        if deadline.isSet {
            deadline.forbidden("activeDeadlineSeconds in \(kind) is not Supported")
        }
    }

    // MARK: - Deployment, ReplicaSet, ReplicationController

    @Findings
    static func deployment(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        spec["replicas"].mustNotBeNegative()
        replicated(spec)
        strategy(spec["strategy"])
        spec["minReadySeconds"].mustNotBeNegative()
        spec["revisionHistoryLimit"].mustNotBeNegative()
        let deadline = spec["progressDeadlineSeconds"]
        deadline.mustNotBeNegative()
        if let seconds = deadline.number, seconds <= spec["minReadySeconds"].number ?? 0 {
            deadline.invalid("must be greater than minReadySeconds")
        }
    }

    @Findings
    private static func strategy(_ strategy: Field) -> [FieldError] {
        let rolling = strategy["rollingUpdate"]
        switch strategy["type"].text {
        case "Recreate":
            if rolling.isSet {
                rolling.forbidden("may not be specified when strategy `type` is 'Recreate'")
            }
        case "RollingUpdate":
            let unavailable = rolling["maxUnavailable"]
            let surge = rolling["maxSurge"]
            unavailable.mustBeNumberOrPercent()
            surge.mustBeNumberOrPercent()
            if unavailable.isZeroShare, surge.isZeroShare {
                unavailable.invalid("may not be 0 when `maxSurge` is 0")
            }
            unavailable.mustNotBeMoreThanAll()
        default:
            strategy.notSupported(
                Allowed.DeploymentStrategy.type,
                showing: GoStruct.shown(strategy.value, as: "apps/v1.DeploymentStrategy"))
        }
    }

    @Findings
    static func replicaSet(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        spec["replicas"].mustNotBeNegative()
        spec["minReadySeconds"].mustNotBeNegative()
        replicated(spec)
    }

    /// The selector of a ReplicationController is a plain map of labels.
    @Findings
    static func controller(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        let selector = spec["selector"].value.stringMap ?? [:]
        let labels = spec["template"]["metadata"]["labels"]
        spec["minReadySeconds"].mustNotBeNegative()
        if selector.isEmpty { spec["selector"].required() }
        spec["replicas"].mustNotBeNegative()
        if spec["template"].isSet {
            let known = labels.value.stringMap ?? [:]
            if !selector.allSatisfy({ known[$0.key] == $0.value }) { labels.invalid(mismatch) }
            template(spec["template"], kind: "ReplicationController")
        } else {
            spec["template"].required()
        }
    }

    // MARK: - DaemonSet

    @Findings
    static func daemonSet(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        let problems = spec["selector"].mustBeSelector()
        problems
        if problems.isEmpty { mustMatch(spec) }
        mustNotBeEmpty(spec["selector"], for: "daemonset")
        template(spec["template"], kind: "DaemonSet")
        spec["minReadySeconds"].mustNotBeNegative()
        let strategy = spec["updateStrategy"]
        switch strategy["type"].text {
        case "OnDelete": []
        case "RollingUpdate": daemonSurge(strategy["rollingUpdate"])
        default:
            strategy.notSupported(
                Allowed.DaemonSetUpdateStrategy.type,
                showing: GoStruct.shown(strategy.value, as: "apps/v1.DaemonSetUpdateStrategy"))
        }
        spec["revisionHistoryLimit"].mustNotBeNegative()
    }

    /// Exactly one of `maxSurge` and `maxUnavailable` must be nonzero.
    @Findings
    private static func daemonSurge(_ rolling: Field) -> [FieldError] {
        let unavailable = rolling["maxUnavailable"]
        let surge = rolling["maxSurge"]
        for share in [unavailable, surge] { share.mustBeNumberOrPercent() }
        for share in [unavailable, surge] { share.mustNotBeMoreThanAll() }
        if !unavailable.isZeroShare, !surge.isZeroShare {
            surge.invalid("may not be set when maxUnavailable is non-zero")
        } else if unavailable.isZeroShare, surge.isZeroShare {
            unavailable.required("cannot be 0 when maxSurge is 0")
        }
    }

    // MARK: - StatefulSet

    @Findings
    static func statefulSet(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        let policy = spec["podManagementPolicy"]
        if policy.isEmpty {
            policy.required()
        } else if !Allowed.StatefulSetSpec.podManagementPolicy.contains(policy.text) {
            policy.invalid("must be 'OrderedReady' or 'Parallel'")
        }
        statefulStrategy(spec["updateStrategy"])
        for when in ["whenDeleted", "whenScaled"] {
            spec["persistentVolumeClaimRetentionPolicy"][when].mayBeOneOf("Retain", "Delete")
        }
        spec["replicas"].mustNotBeNegative()
        spec["minReadySeconds"].mustNotBeNegative()
        spec["ordinals"]["start"].mustNotBeNegative()
        selector(spec["selector"], for: "statefulset")
        if spec["selector"].mustBeSelector().isEmpty {
            mustMatch(spec)
            template(ofItsPods(spec), kind: "StatefulSet")
        } else {
            spec["selector"].invalid("")
            alwaysRunning(spec["template"], kind: "StatefulSet")
        }
    }

    /// Validates the immutable fields, which need checking only on creation.
    @Findings
    @Sendable static func newStatefulSet(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        for claim in spec["volumeClaimTemplates"].items { ClaimValidation.spec(claim["spec"]) }
        spec["serviceName"].mayObey(Names.dns1123Label)
    }

    /// The pod template with the fields that the controller adds: a host name, and one volume for each claim template.
    /// Each volume has the name of its claim template.
    private static func ofItsPods(_ spec: Field) -> Field {
        var names: [String] = []
        for claim in spec["volumeClaimTemplates"].items {
            let name = claim["metadata"]["name"].text
            if !names.contains(name) { names.append(name) }
        }
        guard var template = spec["template"].value else { return spec["template"] }
        for field in ["hostname", "subdomain"] { template["spec"][field] = nil }
        let claims = names.map { name -> Value in
            ["name": .string(name), "persistentVolumeClaim": ["claimName": .string(name)]]
        }
        let others = (template["spec"]["volumes"].array ?? []).filter {
            !names.contains($0["name"].string ?? "")
        }
        template["spec"]["volumes"] = .array(claims + others)
        return Field(template, spec["template"].path)
    }

    @Findings
    private static func statefulStrategy(_ strategy: Field) -> [FieldError] {
        let rolling = strategy["rollingUpdate"]
        switch strategy["type"].text {
        case "": strategy.required()
        case "OnDelete":
            if rolling.isSet {
                rolling.invalid(
                    "only allowed for updateStrategy 'RollingUpdate'",
                    showing: GoStruct.shown(
                        rolling.value, as: "apps/v1.RollingUpdateStatefulSetStrategy"))
            }
        case "RollingUpdate":
            rolling["partition"].mustNotBeNegative()
            if rolling["maxUnavailable"].isSet {
                rolling["maxUnavailable"].mustBeNumberOrPercent()
                if rolling["maxUnavailable"].isZeroShare {
                    rolling["maxUnavailable"].invalid("cannot be 0")
                }
                rolling["maxUnavailable"].mustNotBeMoreThanAll()
            }
        default:
            strategy.invalid(
                "must be 'RollingUpdate' or 'OnDelete'",
                showing: GoStruct.shown(strategy.value, as: "apps/v1.StatefulSetUpdateStrategy"))
        }
    }

    // MARK: - Changes

    @Sendable static func immutableSelector(_ new: Value, _ old: Value) -> [FieldError] {
        Field(new)["spec"]["selector"].mustNotChange(from: old["spec"]["selector"])
    }

    @Sendable static func statefulSetUpdate(_ new: Value, _ old: Value) -> [FieldError] {
        var left = new["spec"] ?? .null
        for field in [
            "replicas", "ordinals", "template", "updateStrategy", "revisionHistoryLimit",
            "persistentVolumeClaimRetentionPolicy", "minReadySeconds",
        ] {
            left[field] = old["spec"][field]
        }
        guard left != old["spec"] else { return [] }
        return [
            .forbidden(
                "spec",
                "updates to statefulset spec for fields other than 'replicas', 'ordinals', "
                    + "'template', 'updateStrategy', 'revisionHistoryLimit', "
                    + "'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden")
        ]
    }
}

extension Field {
    /// Whether a number or a percentage is zero; a missing or invalid value counts as zero.
    var isZeroShare: Bool {
        number == 0 || text == "0%" || number == nil && !mustBeNumberOrPercent().isEmpty || !isSet
    }

    /// The value must be a number or a percentage such as `25%`.
    func mustBeNumberOrPercent() -> [FieldError] {
        guard let value, number == nil else { return mustNotBeNegative() }
        let digits = text.dropLast()
        let isShare =
            text.hasSuffix("%") && !digits.isEmpty
            && digits.utf8.allSatisfy { (0x30...0x39).contains($0) }
        return isShare
            ? []
            : [
                invalid(
                    "a valid percent string must be a numeric string followed by an ending '%' "
                        + "(e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')",
                    showing: value)
            ]
    }

    /// A percentage may not exceed 100%.
    func mustNotBeMoreThanAll() -> [FieldError] {
        guard text.hasSuffix("%"), let percent = UInt32(text.dropLast()), percent > 100 else {
            return []
        }
        return [invalid("must not be greater than 100%")]
    }
}
