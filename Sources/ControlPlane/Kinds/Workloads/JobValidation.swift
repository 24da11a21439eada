import API

/// Validates a Job or a CronJob.
///
/// Upstream: kubernetes pkg/apis/batch/validation/validation.go.
enum JobValidation {
    private static let indexedParallelismMax = 100_000
    private static let rulesMax = 20

    @Findings
    static func spec(_ spec: Field) -> [FieldError] {
        for name in [
            "parallelism", "completions", "activeDeadlineSeconds", "backoffLimit",
            "ttlSecondsAfterFinished", "backoffLimitPerIndex", "maxFailedIndexes",
        ] {
            spec[name].mustNotBeNegative()
        }
        if spec["maxFailedIndexes"].isSet, !spec["backoffLimitPerIndex"].isSet {
            spec["backoffLimitPerIndex"].required("when maxFailedIndexes is specified")
        }
        if spec["managedBy"].isSet {
            spec["managedBy"].mustBePrefixedPath()
            if spec["managedBy"].text.utf8.count > 63 {
                .tooLong(spec["managedBy"].path, limit: 63)
            }
        }
        completionMode(spec)
        if spec["podFailurePolicy"].isSet { failurePolicy(spec) }
        if spec["successPolicy"].isSet { successPolicy(spec) }
        replacement(spec)
        PodValidation.template(spec["template"].value, spec["template"].path)
        restartPolicy(spec)
    }

    @Findings
    private static func completionMode(_ spec: Field) -> [FieldError] {
        let mode = spec["completionMode"]
        mode.mayBeOneOf(Allowed.JobSpec.completionMode)
        if mode.text == "Indexed" {
            if !spec["completions"].isSet {
                spec["completions"].required("when completion mode is Indexed")
            }
            if spec["parallelism"].number ?? 0 > indexedParallelismMax {
                spec["parallelism"].invalid(
                    "must be less than or equal to \(indexedParallelismMax) when completion mode "
                        + "is Indexed")
            }
            if let failed = spec["maxFailedIndexes"].number,
                let completions = spec["completions"].number, failed > completions
            {
                spec["maxFailedIndexes"].invalid("must be less than or equal to completions")
            }
        } else if !mode.isSet || mode.text == "NonIndexed" {
            for name in ["backoffLimitPerIndex", "maxFailedIndexes"] where spec[name].isSet {
                spec[name].invalid("requires indexed completion mode")
            }
        }
    }

    /// A Job's pods must be able to finish, so `restartPolicy: Always` is not allowed.
    @Findings
    private static func restartPolicy(_ spec: Field) -> [FieldError] {
        let policy = spec["template"]["spec"]["restartPolicy"]
        switch policy.text {
        case "", "Always": policy.required("valid values: \"OnFailure\", \"Never\"")
        case "OnFailure":
            if spec["podFailurePolicy"].isSet {
                policy.invalid("only \"Never\" is supported when podFailurePolicy is specified")
            }
        case "Never": []
        default: policy.notSupported(["OnFailure", "Never"])
        }
    }

    @Findings
    private static func replacement(_ spec: Field) -> [FieldError] {
        let policy = spec["podReplacementPolicy"]
        if spec["podFailurePolicy"].isSet {
            if policy.isSet { policy.mayBeOneOf("Failed") }
        } else {
            policy.mayBeOneOf(Allowed.JobSpec.podReplacementPolicy)
        }
    }

    // MARK: - Failures and successes

    @Findings
    private static func failurePolicy(_ spec: Field) -> [FieldError] {
        let rules = spec["podFailurePolicy"]["rules"]
        let containers = ["containers", "initContainers"].flatMap {
            spec["template"]["spec"][$0].items.map { container in container["name"].text }
        }
        if rules.items.count > rulesMax { rules.tooMany(rulesMax) }
        for rule in rules.items {
            let action = rule["action"]
            let codes = rule["onExitCodes"]
            let conditions = rule["onPodConditions"]
            if action.isEmpty {
                action.required("valid values: [\"Count\" \"FailIndex\" \"FailJob\" \"Ignore\"]")
            } else {
                action.mayBeOneOf(Allowed.PodFailurePolicyRule.action)
            }
            if action.text == "FailIndex", !spec["backoffLimitPerIndex"].isSet {
                action.invalid("requires the backoffLimitPerIndex to be set")
            }
            if codes.isSet { exitCodes(codes, containers: containers) }
            for condition in conditions.items {
                condition["type"].mustObey(Names.qualifiedName)
                if condition["status"].isEmpty {
                    condition["status"].required("valid values: [\"False\" \"True\" \"Unknown\"]")
                } else {
                    condition["status"].mayBeOneOf("False", "True", "Unknown")
                }
            }
            if codes.isSet, !conditions.isEmpty {
                FieldError(
                    .invalid, rule.path,
                    detail: "specifying both OnExitCodes and OnPodConditions is not supported")
            } else if !codes.isSet, conditions.isEmpty {
                FieldError(
                    .invalid, rule.path,
                    detail: "specifying one of OnExitCodes and OnPodConditions is required")
            }
        }
    }

    @Findings
    private static func exitCodes(_ codes: Field, containers: [String]) -> [FieldError] {
        let kind = codes["operator"]
        let values = codes["values"]
        if kind.isEmpty {
            kind.required("valid values: [\"In\" \"NotIn\"]")
        } else {
            kind.mayBeOneOf(Allowed.PodFailurePolicyOnExitCodesRequirement.operator)
        }
        if codes["containerName"].isSet, !containers.contains(codes["containerName"].text) {
            codes["containerName"].invalid(
                "must be one of the container or initContainer names in the pod template")
        }
        if values.isEmpty { values.invalid("at least one value is required") }
        if values.items.count > 255 { values.tooMany(255) }
        let seen = Seen()
        for value in values.items {
            seen.mustBeNew(value, as: "\(value.number ?? 0)")
            if kind.text == "In", value.number == 0 {
                value.invalid("must not be 0 for the In operator")
            }
        }
        let numbers = values.items.compactMap(\.number)
        if numbers != numbers.sorted() { values.invalid("must be ordered") }
    }

    @Findings
    private static func successPolicy(_ spec: Field) -> [FieldError] {
        let policy = spec["successPolicy"]
        let rules = policy["rules"]
        if spec["completionMode"].text != "Indexed" {
            policy.invalid(
                "requires indexed completion mode",
                showing: GoStruct.shown(policy.value, as: "batch/v1.SuccessPolicy"))
        } else if rules.isEmpty {
            rules.required(
                "at least one rules must be specified when the successPolicy is specified")
        } else {
            if rules.items.count > rulesMax { rules.tooMany(rulesMax) }
            for rule in rules.items {
                let count = rule["succeededCount"]
                let indexes = rule["succeededIndexes"]
                count.mustNotBeNegative()
                if !count.isSet, !indexes.isSet {
                    rule.required(
                        "at least one of succeededCount or succeededIndexes must be specified")
                }
                succeeded(count, of: indexes, completions: spec["completions"].number ?? 0)
            }
        }
    }

    @Findings
    private static func succeeded(
        _ count: Field, of indexes: Field, completions: Int
    ) -> [FieldError] {
        let (list, problems) = indexes.indexes(below: completions)
        problems
        if let number = count.number {
            if number > completions {
                count.invalid(
                    "must be less than or equal to \(completions) (the number of specified "
                        + "completions)")
            }
            // An invalid list counts as empty.
            let listed = list?.count ?? 0
            if indexes.isSet, number > listed {
                count.invalid(
                    "must be less than or equal to \(listed) (the number of indexes in the "
                        + "specified succeededIndexes field)")
            }
        }
    }

    // MARK: - Its name and its selector

    /// Each pod of an indexed Job has the Job's name plus an index as its hostname. That hostname must be valid.
    static func name(_ job: Field) -> [FieldError] {
        let name = job["metadata"]["name"]
        let spec = job["spec"]
        guard spec["completionMode"].text == "Indexed", let count = spec["completions"].number,
            count > 0, !Names.dns1123Label("\(name.text)-\(count - 1)").isEmpty
        else { return [] }
        return [
            name.invalid(
                "will not able to create pod with invalid DNS label: \(name.text)-\(count - 1)",
                showing: .string(name.text))
        ]
    }

    /// The selector must use the generated labels, unless the client sets `manualSelector`.
    @Findings
    static func selector(_ job: Field) -> [FieldError] {
        let selector = job["spec"]["selector"]
        let problems = selector.mustBeSelector()
        if !selector.isSet { selector.required() }
        problems
        if problems.isEmpty {
            if job["spec"]["manualSelector"].value.bool != true,
                !LabelSelector(selector.value ?? [:]).matches(JobStrategy.marks(job.value ?? [:]))
            {
                selector.invalid("`selector` not auto-generated")
            }
            WorkloadValidation.mustMatch(job["spec"])
        }
    }

    // MARK: - CronJob

    /// Limits the length of a CronJob's name. A Job's name adds a dash and ten digits to the
    /// CronJob's name, and a pod's name adds six more characters.
    static func cronJobName(_ name: Field) -> [FieldError] {
        name.text.utf8.count > 52 ? [name.invalid("must be no more than 52 characters")] : []
    }

    @Findings
    static func cronJob(_ object: Value) -> [FieldError] {
        let spec = Field(object)["spec"]
        let schedule = spec["schedule"]
        if schedule.isEmpty {
            schedule.required()
        } else if case .failure(let problem) = CronSchedule.parse(schedule.text) {
            schedule.invalid(problem.text)
        }
        if schedule.text.contains("TZ") {
            schedule.invalid("cannot use TZ or CRON_TZ in schedule, use timeZone field instead")
        } else {
            timeZone(spec["timeZone"])
        }
        spec["startingDeadlineSeconds"].mustNotBeNegative()
        spec["concurrencyPolicy"].mustBeOneOf(Allowed.CronJobSpec.concurrencyPolicy)
        spec["successfulJobsHistoryLimit"].mustNotBeNegative()
        spec["failedJobsHistoryLimit"].mustNotBeNegative()
        let job = spec["jobTemplate"]["spec"]
        Self.spec(job)
        if job["selector"].isSet { job["selector"].invalid("`selector` will be auto-generated") }
        if job["manualSelector"].isTrue { job["manualSelector"].notSupported(["nil", "false"]) }
    }

    @Findings
    private static func timeZone(_ zone: Field) -> [FieldError] {
        if zone.isSet {
            if zone.isEmpty {
                zone.invalid("timeZone must be nil or non-empty string")
            } else if zone.text.lowercased() == "local" {
                zone.invalid(
                    "timeZone must be an explicit time zone as defined in "
                        + "https://www.iana.org/time-zones")
            } else if TimeZone(named: zone.text) == nil {
                zone.invalid("unknown time zone \(zone.text)")
            }
        }
    }
}
