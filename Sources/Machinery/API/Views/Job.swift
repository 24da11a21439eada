/// Pods that run to completion.
package struct Job: APIObject {
    package static let resource = GroupVersionResource(
        group: "batch", version: "v1", resource: "jobs")
    package static let kind = "Job"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A Job's desired state: which pods to run, and how many must succeed.
package struct JobSpec: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Rules for failed pods. The first matching rule applies.
package struct PodFailurePolicy: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The action to take when a pod fails in a particular way.
package struct PodFailurePolicyRule: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The exit codes that a rule matches, for one named container or for any container.
package struct PodFailurePolicyExitCodes: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var values: [Int] {
        get { value["values"].array?.compactMap(\.int) ?? [] }
        set { value["values"] = .array(newValue.map { .int(Int64($0)) }) }
    }
}

/// Rules for a Job's success; meeting one of them is enough.
package struct SuccessPolicy: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The indexes that must succeed, a minimum count, or a minimum count among given indexes.
package struct SuccessPolicyRule: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The progress of a Job.
package struct JobStatus: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var uncountedTerminatedPods: Value? {
        get { value["uncountedTerminatedPods"] }
        set { value["uncountedTerminatedPods"] = newValue }
    }
}

/// The template from which a controller creates pods.
package struct PodTemplateSpec: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
