/// Limits how many pods of a set may be evicted at once.
package struct PodDisruptionBudget: APIObject {
    package static let resource = GroupVersionResource(
        group: "policy", version: "v1", resource: "poddisruptionbudgets")
    package static let kind = "PodDisruptionBudget"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The pods that a budget covers, and how many of them must be available or may be unavailable.
package struct PodDisruptionBudgetSpec: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// The current pod counts of a budget, and how many disruptions it allows now.
package struct PodDisruptionBudgetStatus: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
