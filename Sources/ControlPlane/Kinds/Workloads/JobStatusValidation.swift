import API

/// Validates a Job's status: clients rely on the order of its transitions and on its final state.
///
/// Upstream: kubernetes pkg/apis/batch/validation/validation.go validateJobStatus and
/// ValidateJobUpdateStatus.
enum JobStatusValidation {
    static func problems(_ job: Value, old: Value) -> [FieldError] {
        let spec = Field(job)["spec"]
        let status = Field(job)["status"]
        return counts(status, old["status"], isIndexed: spec["completionMode"].text == "Indexed")
            + times(status, old["status"], isSuspended: spec["suspend"].isTrue)
            + conditions(status) + indexes(spec, status) + uncounted(status)
    }

    // MARK: - Counts and times

    @Findings
    private static func counts(
        _ status: Field, _ old: Value?, isIndexed: Bool
    ) -> [FieldError] {
        WorkloadStatusValidation.counts(
            status, "active", "succeeded", "failed", "ready", "terminating")
        if let ready = status["ready"].number, ready > status["active"].number ?? 0 {
            status["ready"].invalid("cannot set more ready pods than active")
        }
        // An indexed Job may be scaled down, which can reduce its number of successes.
        for name in isIndexed ? ["failed"] : ["failed", "succeeded"]
        where status[name].number ?? 0 < old[name].int ?? 0 {
            status[name].invalid(
                "cannot decrease the \(name) counter",
                showing: .int(Int64(status[name].number ?? 0)))
        }
    }

    @Findings
    private static func times(
        _ status: Field, _ old: Value?, isSuspended: Bool
    ) -> [FieldError] {
        let start = status["startTime"]
        let end = status["completionTime"]
        if let before = old["startTime"], start.value != before, !isSuspended {
            start.required("startTime cannot be removed for unsuspended job")
        }
        if !start.isSet, holds("Complete", status) || holds("Failed", status) {
            start.required("startTime is required for finished job")
        }
        if holds("Complete", status) {
            if !end.isSet { end.required("completionTime is required for Complete jobs") }
        } else if end.isSet {
            end.invalid("cannot set completionTime when there is no Complete=True condition")
        }
        // Timestamps in the same format can be compared as strings.
        if end.isSet, start.isSet, end.text < start.text {
            end.invalid("must be equal to or after `startTime`")
        }
    }

    // MARK: - Conditions

    private static func holds(_ type: String, _ status: Field) -> Bool {
        status["conditions"].items.contains {
            $0["type"].text == type && $0["status"].text == "True"
        }
    }

    private static func wrong(_ status: Field, _ detail: String) -> FieldError {
        FieldError(.invalid, status["conditions"].path, detail: detail)
    }

    @Findings
    private static func conditions(_ status: Field) -> [FieldError] {
        let failed = holds("Failed", status)
        let complete = holds("Complete", status)
        let failing = holds("FailureTarget", status)
        let succeeding = holds("SuccessCriteriaMet", status)
        if complete, failed { wrong(status, "cannot set Complete=True and Failed=true conditions") }
        if complete, failing {
            wrong(status, "cannot set Complete=True and FailureTarget=true conditions")
        }
        if succeeding, failing {
            wrong(status, "cannot set SuccessCriteriaMet=True and FailureTarget=true conditions")
        }
        if failed, !failing {
            wrong(
                status, "cannot set Failed=True condition without the FailureTarget=true condition")
        }
        if complete, !succeeding {
            wrong(
                status,
                "cannot set Complete=True condition without the SuccessCriteriaMet=true condition")
        }
        if complete || failed, status["active"].number ?? 0 > 0 {
            status["active"].invalid("active>0 is invalid for finished job")
        }
    }

    // MARK: - Lists

    @Findings
    private static func indexes(_ spec: Field, _ status: Field) -> [FieldError] {
        let done = status["completedIndexes"]
        let lost = status["failedIndexes"]
        if spec["completionMode"].text != "Indexed", !done.isEmpty {
            done.invalid("cannot set non-empty completedIndexes when non-indexed completion mode")
        }
        if let completions = spec["completions"].number {
            let finished = done.indexes(below: completions)
            let failed = lost.indexes(below: completions)
            finished.problems
            if spec["backoffLimitPerIndex"].isSet { failed.problems }
            if let list = failed.list, let index = finished.list?.overlap(with: list) {
                lost.invalid("failedIndexes and completedIndexes overlap at index: \(index)")
            }
        }
        if lost.isSet, !spec["backoffLimitPerIndex"].isSet {
            lost.invalid("cannot set non-null failedIndexes when backoffLimitPerIndex is null")
        }
    }

    @Findings
    private static func uncounted(_ status: Field) -> [FieldError] {
        let seen = Seen()
        for name in ["succeeded", "failed"] {
            for uid in status["uncountedTerminatedPods"][name].items {
                uid.isEmpty ? [uid.invalid("must not be empty")] : seen.mustBeNew(uid)
            }
        }
    }
}
