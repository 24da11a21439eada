/// The ingress and egress connections allowed for a set of pods.
package struct NetworkPolicy: APIObject {
    package static let resource = GroupVersionResource(
        group: "networking.k8s.io", version: "v1", resource: "networkpolicies")
    package static let kind = "NetworkPolicy"
    package static let isNamespaced = true

    package var value: Value
    package init(_ value: Value) { self.value = value }

    private var spec: Value? { value["spec"] }

    /// The pods that the policy applies to; an empty selector means all pods of the namespace.
    package var podSelector: LabelSelector { LabelSelector(spec["podSelector"] ?? [:]) }
    package var ingress: [NetworkPolicyRule] {
        (spec["ingress"].array ?? []).map { NetworkPolicyRule($0, peers: "from") }
    }
    package var egress: [NetworkPolicyRule] {
        (spec["egress"].array ?? []).map { NetworkPolicyRule($0, peers: "to") }
    }

    /// `Ingress` and `Egress`; a direction that is not listed is not restricted.
    package var policyTypes: [String] {
        if let types = spec["policyTypes"].array { return types.compactMap(\.string) }
        return egress.isEmpty ? ["Ingress"] : ["Ingress", "Egress"]
    }
}

/// One ingress or egress rule of a policy.
package struct NetworkPolicyRule: Sendable {
    /// The allowed sources or destinations; empty allows all.
    package let peers: [NetworkPolicyPeer]
    /// Each has `protocol`, `port` (a number or a name) and `endPort`. Empty allows all ports.
    package let ports: [Value]

    init(_ value: Value, peers: String) {
        self.peers = (value[peers].array ?? []).map { NetworkPolicyPeer(value: $0) }
        ports = value["ports"].array ?? []
    }
}

/// A source or destination: pods selected by pod and namespace labels, or an IP block.
package struct NetworkPolicyPeer: Sendable {
    let value: Value

    package var podSelector: LabelSelector? { value["podSelector"].map { LabelSelector($0) } }
    /// If nil, the peer selects only pods in the policy's own namespace.
    package var namespaceSelector: LabelSelector? {
        value["namespaceSelector"].map { LabelSelector($0) }
    }
    /// A CIDR block such as `10.0.0.0/8`, and the blocks that are excluded from it.
    package var ipBlock: (cidr: String, except: [String])? {
        guard let cidr = value["ipBlock"]["cidr"].string else { return nil }
        return (cidr, (value["ipBlock"]["except"].array ?? []).compactMap(\.string))
    }
}
