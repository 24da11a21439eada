import API

/// The strategy for Jobs; by default the server generates their selector.
///
/// Upstream: kubernetes pkg/registry/batch/job/strategy.go and pkg/apis/batch/v1/defaults.go.
struct JobStrategy: Strategy {
    var hasStatus: Bool { true }
    var generationMembers: [String] { ["spec"] }
    var orphansByDefault: Bool { true }
    var selectableFields: [String] { ["status.successful"] }

    func selectableField(_ field: String, of object: Value) -> String {
        SelectableFields.text(of: field, in: object)
    }

    private static let spec = DefaultFields("batch/v1.JobSpec")

    private static let pattern = DefaultFields("batch/v1.PodFailurePolicyOnPodConditionsPattern")

    func setDefaults(_ object: inout Value) {
        object.editObject { job in
            job.edit("spec") { spec in
                if spec["completions"] == nil, spec["parallelism"] == nil {
                    Self.spec.set("completions", 1, in: &spec)
                }
                let limit: Value = spec["backoffLimitPerIndex"] == nil ? 6 : .int(Int64(Int32.max))
                Self.spec.setDefault("backoffLimit", limit, in: &spec)
                let replacement: Value =
                    spec["podFailurePolicy"] == nil ? "TerminatingOrFailed" : "Failed"
                Self.spec.setDefault("podReplacementPolicy", replacement, in: &spec)
                Self.spec.fill(&spec)
                spec.edit("podFailurePolicy") { policy in
                    policy.editItems("rules") { rule in
                        rule.editItems("onPodConditions", Self.pattern.fill)
                    }
                }
                spec.edit("template", PodDefaults.fillTemplate)
            }
            Self.takeLabels(&job)
        }
    }

    private static func podLabels(_ job: Value) -> Value? {
        job["spec"]["template"]["metadata"]["labels"]
    }

    /// If a Job has no labels, copies them from its pod template.
    private static func takeLabels(_ job: inout Object) {
        guard let labels = podLabels(.object(job)), labels.object?.isEmpty == false else { return }
        job.edit("metadata") { metadata in
            if metadata["labels"].object?.isEmpty ?? true {
                Metadata.fields.set("labels", labels, in: &metadata)
            }
        }
    }

    func prepareForCreate(_ object: inout Value, _ context: StrategyContext) {
        // If the client set no labels, the Job gets the same labels as its pods, including the generated labels.
        let isUnlabelled = context.sent["metadata"]["labels"].object?.isEmpty ?? true
        if isUnlabelled, object["metadata"]["labels"] == Self.podLabels(object) {
            object["metadata"]["labels"] = nil
        }
        if object["spec"]["manualSelector"].bool != true { generateSelector(&object) }
        // Upstream copies the labels after validation. Skip an invalid name here, so that it is reported only once.
        let name = object["metadata"]["name"].string ?? ""
        if Names.labelValue(name).isEmpty { object.editObject(Self.takeLabels) }
        object["status"] = [:]
    }

    /// Labels the pods with the Job's name and uid, and selects them by the uid.
    ///
    /// Upstream: `generateSelector`. Both the old and the prefixed labels are set.
    private func generateSelector(_ object: inout Value) {
        let marks = Self.marks(object)
        object.editObject { job in
            job.edit("spec") { spec in
                spec.edit("template") { template in
                    template.edit("metadata") { metadata in
                        Metadata.addLabels(marks, to: &metadata)
                    }
                }
                Self.spec.setDefault("selector", [:], in: &spec)
                spec.edit("selector") { selector in
                    var labels = selector["matchLabels"].object ?? Object()
                    if labels[Self.uidLabel] == nil {
                        labels[Self.uidLabel] = marks[Self.uidLabel].map { .string($0) }
                    }
                    Self.selector.set("matchLabels", .object(labels.sorted), in: &selector)
                }
            }
        }
    }

    private static let selector = DefaultFields("meta/v1.LabelSelector")
    private static let uidLabel = "batch.kubernetes.io/controller-uid"

    /// The labels that identify a Job's pods, including the legacy label names.
    static func marks(_ job: Value) -> [String: String] {
        let name = job["metadata"]["name"].string ?? ""
        let uid = job["metadata"]["uid"].string ?? ""
        return [
            "controller-uid": uid, uidLabel: uid, "job-name": name,
            "batch.kubernetes.io/job-name": name,
        ]
    }

    func validate(_ object: Value, _ context: StrategyContext) -> [FieldError] {
        let job = Field(object)
        return JobValidation.name(job) + JobValidation.spec(job["spec"])
            + JobValidation.selector(job)
    }

    func validateUpdate(
        _ object: Value, old: Value, _ context: StrategyContext
    ) -> [FieldError] {
        if context.subresource == "status" {
            return JobStatusValidation.problems(object, old: old)
        }
        let spec = Field(object)["spec"]
        var before = old["spec"]
        if isSuspended(old) { direct(&before["template"], as: spec["template"].value) }
        return JobValidation.spec(spec) + JobValidation.selector(Field(object))
            + completions(spec, before)
            + Self.kept.flatMap {
                spec[$0.key].mustNotChange(from: before[$0.key], shownAs: $0.value)
            }
    }

    /// A Job's immutable fields. If a field is shown as a Go struct in errors, its entry also names the struct type.
    private static let kept: KeyValuePairs<String, String?> = [
        "selector": nil, "template": "core/v1.PodTemplateSpec", "completionMode": nil,
        "podFailurePolicy": "batch/v1.PodFailurePolicy", "backoffLimitPerIndex": nil,
        "managedBy": nil, "successPolicy": "batch/v1.SuccessPolicy",
    ]

    /// Validates a change of `completions`. An indexed Job may change it together with `parallelism`.
    private func completions(_ spec: Field, _ old: Value?) -> [FieldError] {
        let count = spec["completions"]
        if spec["completionMode"].text != "Indexed" {
            return count.mustNotChange(from: old["completions"])
        }
        let mayBe =
            !count.isSet || count.value == old["completions"]
            || count.number == spec["parallelism"].number
        return mayBe ? [] : [count.invalid("can only be modified in tandem with spec.parallelism")]
    }

    func warnings(for object: Value, old: Value?, _ context: StrategyContext) -> [String] {
        guard context.subresource.isEmpty, old == nil || old?["spec"] != object["spec"] else {
            return []
        }
        return (old == nil ? PodWarnings.name(object, "Pod names and hostnames") : [])
            + PodWarnings.problems(object["spec"]["template"], "spec.template")
    }

    /// Copies the scheduling directives and resources from the new template.
    private func direct(_ template: inout Value?, as new: Value?) {
        for field in ["labels", "annotations"] {
            template["metadata"][field] = new["metadata"][field]
        }
        for field in ["nodeSelector", "affinity", "tolerations", "schedulingGates"] {
            template["spec"][field] = new["spec"][field]
        }
        for list in ["initContainers", "containers"] {
            guard var items = template["spec"][list].array else { continue }
            for (index, item) in (new["spec"][list].array ?? []).enumerated()
            where index < items.count {
                items[index]["resources"] = item["resources"]
            }
            template["spec"][list] = .array(items)
        }
    }

    /// Whether the Job is suspended and has never started. Such a Job's scheduling directives may still change.
    private func isSuspended(_ old: Value) -> Bool {
        old["spec"]["suspend"].bool == true && old["status"]["startTime"] == nil
    }
}
