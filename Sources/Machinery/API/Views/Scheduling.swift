/// What keeps pods away from a node unless they tolerate it.
package struct Taint: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }

    package init(key: String, value: String = "", effect: String) {
        self.init(["key": .string(key)])
        self.taintValue = value
        self.effect = effect
    }
}

/// What lets a pod onto a tainted node.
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

/// Which nodes, and which neighbours, a pod needs or prefers.
package struct Affinity: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Which nodes a pod needs and prefers.
package struct NodeAffinity: ValueView {
    package var value: Value
    package init(_ value: Value) { self.value = value }
}

/// Terms of which one must match.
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

/// The pods that a pod must, or prefers to, run near.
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
