/// Keeps a given number of pods of one template running.
package struct ReplicaSet: APIObject {
    package static let resource = GroupVersionResource(
        group: "apps", version: "v1", resource: "replicasets")
    package static let kind = "ReplicaSet"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A ReplicaSet's desired state: the replica count and pod template.
package struct ReplicaSetSpec: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The observed replica counts of a ReplicaSet.
package struct ReplicaSetStatus: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Manages ReplicaSets, and replaces their pods step by step when the template changes.
package struct Deployment: APIObject {
    package static let resource = GroupVersionResource(
        group: "apps", version: "v1", resource: "deployments")
    package static let kind = "Deployment"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A Deployment's desired state: the replica count, pod template and update strategy.
package struct DeploymentSpec: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// How pods are replaced.
package struct DeploymentStrategy: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// How far the number of pods may go above or below the desired count during an update.
package struct RollingUpdateDeployment: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The progress of a Deployment's rollout.
package struct DeploymentStatus: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A status condition, for kinds that have no condition type of their own.
package struct Condition: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package var lastUpdateTime: String? {
        get { self["lastUpdateTime"] }
        set { self["lastUpdateTime"] = newValue }
    }

    package var isTrue: Bool { status == "True" }
}
