/// A mark on a node that repels pods unless they tolerate the mark.
package struct Taint: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package init(key: String, value: String = "", effect: String) {
        self.init(["key": .string(key)])
        self.taintValue = value
        self.effect = effect
    }
}

/// Allows a pod to run on a node that has a matching taint.
package struct Toleration: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    /// Whether this toleration covers `taint`.
    ///
    /// Upstream: kubernetes component-helpers/scheduling/corev1/helpers.go ToleratesTaint.
    package func tolerates(_ taint: Taint) -> Bool {
        if !effect.isEmpty, effect != taint.effect { return false }
        if !key.isEmpty, key != taint.key { return false }
        switch `operator` {
        case "", "Equal": return tolerated == taint.taintValue
        case "Exists": return true
        case "Lt", "Gt": return compares(with: taint)
        default: return false
        }
    }

    /// The numeric operators: the taint's value must be greater or less than the toleration's.
    private func compares(with taint: Taint) -> Bool {
        guard let own = Int64(tolerated), let other = Int64(taint.taintValue) else { return false }
        return `operator` == "Lt" ? other < own : other > own
    }
}

/// A pod's required or preferred placement, relative to nodes and to other pods.
package struct Affinity: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Which nodes a pod needs and prefers.
package struct NodeAffinity: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A list of terms, at least one of which must match.
package struct NodeSelector: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Requirements that must all hold. An empty term matches nothing.
package struct NodeSelectorTerm: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// One requirement on a node's labels or fields.
package struct NodeSelectorRequirement: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A preferred node selector term and its weight.
package struct PreferredSchedulingTerm: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Selects the pods near which a pod must run, or prefers to run.
package struct PodAffinity: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Selects pods by label, with the topology key that defines "near".
package struct PodAffinityTerm: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// A preferred pod affinity term and its weight.
package struct WeightedPodAffinityTerm: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// How evenly matching pods must be spread over topology domains.
package struct TopologySpreadConstraint: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}
