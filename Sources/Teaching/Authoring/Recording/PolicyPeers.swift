import API
import Encoding
import Session

/// Chooses the pods and addresses with which a recorded lab tests the learner's network policies.
/// They are chosen so that common mistakes make a test fail.
///
/// For example, a policy that lets `app=api` connect to `db` is tested with the lab's workloads and
/// with these hypothetical pods:
///
/// | pod | the mistake that it reveals |
/// | --- | --- |
/// | without labels, in the same namespace | a rule that admits the whole namespace |
/// | with `app=other`, in the same namespace | a selector that only asks for the key |
/// | without labels, in another namespace | a rule without peers |
/// | with the labels of `api`, in another namespace | an empty `namespaceSelector` |
struct PolicyPeers {
    /// A pod to test: either a real workload of the lab, or a hypothetical pod that exists only for
    /// the test.
    struct Pod: Equatable {
        let peer: Connections.Peer
        let labels: [String: String]
        let home: Connections.Home
    }

    /// A hypothetical pod without labels, in a namespace that no policy names.
    static let outsider = Connections.Peer.newPod(labels: [:], in: .newNamespace(labels: [:]))
    static let dns = Connections.Peer.workload(
        .init(kind: "deployment", name: "coredns", namespace: "kube-system"))
    /// An address that stands for a host on the internet. RFC 5737 reserves it for documentation.
    static let internet = IPv4Address(203, 0, 113, 10)

    /// The real and hypothetical pods that are in the same namespace as one of the policies.
    private(set) var locals: [Pod] = []
    /// All pods and addresses to test, beginning with the real workloads.
    private(set) var all: [Connections.Peer]
    /// The hypothetical pods that match a selector in the policies.
    private(set) var selected: [Connections.Peer] = []
    private let workloads: [Pod]
    private let namespaces: [Value]

    private static let nameLabel = "kubernetes.io/metadata.name"

    init(for policies: [NetworkPolicy], workloads: [Pod], namespaces: [Value]) {
        self.workloads = workloads
        self.namespaces = namespaces
        all = workloads.map(\.peer).distinct
        for policy in policies {
            let home = Connections.Home.namespace(policy.metadata.namespace)
            let own = Self.samples(of: policy.podSelector).filter { !hasWorkload($0, in: home) }
            for labels in own { addSelectedPod(labels, in: home) }
            let madeUp = (own + [[:]]).map {
                Pod(peer: .newPod(labels: $0, in: home), labels: $0, home: home)
            }
            for pod in workloads.filter({ $0.home == home }) + madeUp where !locals.contains(pod) {
                locals.append(pod)
                add(pod.peer)
            }
            // Skip the rules for DNS. `NetworkSurvey` tests DNS separately, because correct
            // solutions select the DNS pods in different ways.
            let egress = policy.egress.filter { rule in
                rule.ports.isEmpty || rule.ports.contains { $0["port"].int != 53 }
            }
            if egress.count < policy.egress.count {
                add(.newPod(labels: [:], in: .namespace("kube-system")))
            }
            for peer in (policy.ingress + egress).flatMap(\.peers) {
                if let block = peer.ipBlock {
                    addAddresses(of: block.cidr, except: block.except)
                } else {
                    addPods(for: peer, besides: home)
                }
            }
        }
        add(Self.outsider)
    }

    private mutating func add(_ peer: Connections.Peer) {
        if !all.contains(peer) { all.append(peer) }
    }

    private func hasWorkload(_ labels: [String: String], in home: Connections.Home) -> Bool {
        workloads.contains { $0.home == home && Self.includes($0.labels, labels) }
    }

    private static func includes(_ labels: [String: String], _ part: [String: String]) -> Bool {
        part.allSatisfy { labels[$0.key] == $0.value }
    }

    // MARK: - Pods

    private mutating func addPods(for peer: NetworkPolicyPeer, besides own: Connections.Home) {
        let homes = peer.namespaceSelector.map(homes(matching:)) ?? [own]
        for labels in peer.podSelector.map(Self.samples) ?? [[:]] {
            for home in homes {
                if !hasWorkload(labels, in: home) { addSelectedPod(labels, in: home) }
                add(.newPod(labels: [:], in: home))
                add(.newPod(labels: Self.withOtherValues(labels), in: home))
                if case .newNamespace(let labelsOfHome) = home {
                    let similar = Connections.Home.newNamespace(
                        labels: Self.withOtherValues(labelsOfHome))
                    add(pod(labels, in: similar))
                }
            }
            if !hasWorkload(labels, in: own) { add(.newPod(labels: labels, in: own)) }
            add(pod(labels, in: .newNamespace(labels: [:])))
        }
    }

    /// Returns a hypothetical pod with `labels`. If `home` is an unrelated namespace and a workload has those labels,
    /// the pod is a copy of that workload. The test then uses the labels that the learner gave the workload.
    private func pod(_ labels: [String: String], in home: Connections.Home) -> Connections.Peer {
        guard home == .newNamespace(labels: [:]), !labels.isEmpty,
            case .workload(let original)? =
                workloads.first(where: { Self.includes($0.labels, labels) })?.peer
        else { return .newPod(labels: labels, in: home) }
        return .foreignCopy(of: original)
    }

    /// Adds a hypothetical pod with `labels`, for a selector that matches no real workload. For
    /// each label, also adds a pod without that label, which the selector must not match.
    private mutating func addSelectedPod(_ labels: [String: String], in home: Connections.Home) {
        let peer = pod(labels, in: home)
        add(peer)
        guard case .newPod = peer else { return }
        selected.append(peer)
        for key in labels.keys.sorted() {
            add(.newPod(labels: labels.filter { $0.key != key }, in: home))
        }
    }

    /// Returns the namespaces to test for `selector`, one for each combination of the label values
    /// that it names. If no existing namespace has these labels, a hypothetical namespace is used.
    private func homes(matching selector: LabelSelector) -> [Connections.Home] {
        Self.samples(of: selector).map { labels in
            if let name = labels[Self.nameLabel] { return .namespace(name) }
            let existing = namespaces.first {
                !labels.isEmpty && Self.includes($0["metadata"]["labels"].stringMap ?? [:], labels)
            }
            return existing.map { .namespace($0.objectName) } ?? .newNamespace(labels: labels)
        }
    }

    /// Returns every combination of the label values that `selector` names. For example, both
    /// `env in (a, b)` and `env notin (a, b)` give `env=a` and `env=b`.
    private static func samples(of selector: LabelSelector) -> [[String: String]] {
        selector.matchExpressions.reduce([selector.matchLabels]) { samples, requirement in
            let values = requirement.values.isEmpty ? ["any"] : requirement.values
            return samples.flatMap { labels in
                values.map { labels.merging([requirement.key: $0]) { $1 } }
            }
        }
    }

    private static func withOtherValues(_ labels: [String: String]) -> [String: String] {
        labels.mapValues { $0 == "other" ? "another" : "other" }
    }

    // MARK: - Addresses

    /// Adds addresses that test the edges of `cidr` and of each block in `except`: the first and
    /// last address, and their neighbors outside the block.
    private mutating func addAddresses(of cidr: String, except: [String]) {
        add(.address(Self.internet))
        for block in ([cidr] + except).compactMap({ IPv4Block($0) }) where block.prefixLength > 0 {
            let first = block.base.bits
            let last = first &+ UInt32(block.count - 1)
            for bits in [first, last, first &- 1, last &+ 1] {
                add(.address(IPv4Address(bits: bits)))
            }
        }
    }
}
