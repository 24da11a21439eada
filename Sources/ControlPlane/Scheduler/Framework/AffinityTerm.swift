package import API

/// A pod affinity or anti-affinity term: the pods that it selects and its topology key.
package struct AffinityTerm: Sendable {
    /// Nodes with the same value of this label form one topology domain.
    package let topologyKey: String
    /// Nil matches no pod.
    private let selector: LabelSelector?
    private let namespaces: Set<String>
    private let namespaceSelector: LabelSelector?

    /// `namespace` is the namespace of the pod that has the term. It is used if the term lists no namespaces.
    package init(_ term: PodAffinityTerm, namespace: String) {
        topologyKey = term.topologyKey
        selector = term.labelSelector
        namespaceSelector = term.namespaceSelector
        let isOwn = term.namespaces.isEmpty && namespaceSelector == nil
        namespaces = isOwn ? [namespace] : Set(term.namespaces)
    }

    /// Whether the term selects `pod`.
    package func matches(_ pod: PodInfo, _ cluster: Snapshot) -> Bool {
        guard let selector, selector.matches(pod.labels) else { return false }
        let namespace = pod.pod.metadata.namespace
        return namespaces.contains(namespace)
            || namespaceSelector?.matches(cluster.namespaces[namespace] ?? [:]) ?? false
    }
}

/// All affinity and anti-affinity terms of a pod.
package struct PodAffinityTerms: Sendable {
    package typealias Weighted = (weight: Int, term: AffinityTerm)

    package let requiredAffinity: [AffinityTerm]
    package let requiredAntiAffinity: [AffinityTerm]
    package let preferred: [Weighted]

    /// Nil for a pod without such terms.
    package init?(_ pod: Pod) {
        guard let affinity = pod.spec.affinity else { return nil }
        let namespace = pod.metadata.namespace
        func terms(_ wanted: PodAffinity?) -> [AffinityTerm] {
            (wanted?.required ?? []).map { AffinityTerm($0, namespace: namespace) }
        }
        func weighted(_ wanted: PodAffinity?, _ sign: Int) -> [Weighted] {
            (wanted?.preferred ?? []).map {
                (sign * $0.weight, AffinityTerm($0.podAffinityTerm, namespace: namespace))
            }
        }
        requiredAffinity = terms(affinity.podAffinity)
        requiredAntiAffinity = terms(affinity.podAntiAffinity)
        preferred = weighted(affinity.podAffinity, 1) + weighted(affinity.podAntiAffinity, -1)
        if requiredAffinity.isEmpty, requiredAntiAffinity.isEmpty, preferred.isEmpty { return nil }
    }
}

/// A topology domain: all nodes that have `value` for the label `key`.
struct TopologyPair: Hashable, Sendable {
    var key: String
    var value: String

    /// Nil if the node does not have the label.
    init?(_ key: String, of node: NodeInfo) {
        guard let value = node.labels[key] else { return nil }
        self.key = key
        self.value = value
    }
}
