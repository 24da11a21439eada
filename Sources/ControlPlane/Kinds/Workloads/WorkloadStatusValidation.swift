import API

/// Validates the pod counts in a workload's status.
///
/// Upstream: kubernetes pkg/apis/apps/validation/validation.go ValidateDeploymentStatus and others.
enum WorkloadStatusValidation {
    @Sendable static func deployment(_ new: Value, _ old: Value) -> [FieldError] {
        let status = Field(new)["status"]
        return counts(
            status, "observedGeneration", "replicas", "updatedReplicas", "readyReplicas",
            "availableReplicas", "unavailableReplicas")
            + collisions(status, old["status"])
            + parts(status, of: "replicas", "updatedReplicas", "readyReplicas", "availableReplicas")
            + parts(status, of: "readyReplicas", as: "readyReplicas", "availableReplicas")
    }

    /// Validates the status of a ReplicaSet or a ReplicationController.
    @Sendable static func replicated(_ new: Value, _ old: Value) -> [FieldError] {
        let status = Field(new)["status"]
        return counts(
            status, "replicas", "fullyLabeledReplicas", "readyReplicas", "availableReplicas",
            "observedGeneration")
            + parts(
                status, of: "replicas", "fullyLabeledReplicas", "readyReplicas",
                "availableReplicas")
            + parts(status, of: "readyReplicas", as: "readyReplicas", "availableReplicas")
    }

    @Sendable static func statefulSet(_ new: Value, _ old: Value) -> [FieldError] {
        let status = Field(new)["status"]
        return counts(
            status, "replicas", "readyReplicas", "currentReplicas", "updatedReplicas",
            "availableReplicas", "observedGeneration")
            + collisions(status, old["status"])
            + parts(
                status, of: "replicas", "readyReplicas", "currentReplicas", "updatedReplicas",
                "availableReplicas")
            + parts(status, of: "readyReplicas", "availableReplicas")
    }

    @Sendable static func daemonSet(_ new: Value, _ old: Value) -> [FieldError] {
        let status = Field(new)["status"]
        return counts(
            status, "currentNumberScheduled", "numberMisscheduled", "desiredNumberScheduled",
            "numberReady", "observedGeneration", "updatedNumberScheduled", "numberAvailable",
            "numberUnavailable") + collisions(status, old["status"])
    }

    @Sendable static func budget(_ new: Value, _ old: Value) -> [FieldError] {
        let status = Field(new)["status"]
        return counts(
            status, "disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods")
            + status["conditions"].items.flatMap { $0.mustBeCondition() }
    }

    @Sendable static func autoscaler(_ new: Value, _ old: Value) -> [FieldError] {
        counts(Field(new)["status"], "currentReplicas", "desiredReplicas")
    }

    static func counts(_ status: Field, _ names: String...) -> [FieldError] {
        names.flatMap { status[$0].mustNotBeNegative() }
    }

    /// `collisionCount` may not decrease.
    private static func collisions(_ status: Field, _ old: Value?) -> [FieldError] {
        let count = status["collisionCount"]
        let isLess = old["collisionCount"].int.map { count.number ?? -1 < $0 } ?? false
        let shown = Value.int(Int64(count.number ?? 0))
        return count.mustNotBeNegative()
            + (isLess ? [count.invalid("cannot be decremented", showing: shown)] : [])
    }

    /// Checks that none of the status fields in `names` exceeds the field `whole`. Error messages refer to
    /// `whole` by the name `shown` or, if `shown` is not set, by its path, such as `status.replicas`.
    private static func parts(
        _ status: Field, of whole: String, as shown: String? = nil, _ names: String...
    ) -> [FieldError] {
        names.filter { status[$0].number ?? 0 > status[whole].number ?? 0 }.map {
            status[$0].invalid(
                "cannot be greater than \(shown ?? "status.\(whole)")",
                showing: .int(Int64(status[$0].number ?? 0)))
        }
    }
}
