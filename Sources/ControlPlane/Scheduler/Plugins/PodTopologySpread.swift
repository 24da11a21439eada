import API
import CStandard

/// Spreads matching pods over topology domains: zones, nodes, or the values of any node label.
///
/// ```
///   zone a: 2 pods   zone b: 1 pod    maxSkew 1: a third pod in a would be 3 - 1 = 2 ahead,
///                                     so the next one goes to b
/// ```
/// `DoNotSchedule` rejects the crowded domains, `ScheduleAnyway` only scores them lower. A pod
/// without constraints of its own is spread among its peers (`PeerSelectors`) by host and by zone.
///
/// Upstream: kubernetes pkg/scheduler/framework/plugins/podtopologyspread.
struct PodTopologySpread: PreFilterPlugin, PreScorePlugin {
    func preFilter(_ pod: PodInfo, _ cluster: Snapshot) -> (any FilterPlugin)? {
        let constraints = pod.pod.spec.topologySpreadConstraints.filter {
            $0.whenUnsatisfiable == "DoNotSchedule"
        }
        if constraints.isEmpty { return nil }
        return PodTopologySpreadFilter(
            spreads: Spread.count(constraints, of: pod, in: cluster.nodes))
    }

    func preScore(
        _ pod: PodInfo, _ nodes: [NodeInfo], _ cluster: Snapshot
    ) -> (any ScorePlugin)? {
        if pod.pod.spec.topologySpreadConstraints.isEmpty {
            return pod.peers.isEmpty ? nil : defaultScore(pod, nodes, cluster)
        }
        let constraints = pod.pod.spec.topologySpreadConstraints.filter {
            $0.whenUnsatisfiable == "ScheduleAnyway"
        }
        if constraints.isEmpty { return nil }
        let spreads = Spread.count(constraints, of: pod, in: cluster.nodes)
        return PodTopologySpreadScore(
            spreads: spreads.map { spread in
                let places = Set(nodes.compactMap { $0.labels[spread.key] }).count
                return (spread, PodTopologySpreadScore.weight(ofPlaces: places))
            })
    }

    /// The score for the default constraints. A node need not have both the hostname and the zone
    /// label. Nodes without a zone form one additional zone.
    private func defaultScore(_ pod: PodInfo, _ nodes: [NodeInfo], _ cluster: Snapshot)
        -> any ScorePlugin
    {
        let host = "kubernetes.io/hostname"
        let zone = "topology.kubernetes.io/zone"
        let zones = Set(nodes.map { $0.labels[zone] })
        let zoned =
            zones == [nil]
            ? [] : cluster.nodes.filter { $0.labels[zone] != nil && pod.pod.spec.wants($0.node) }
        let weight = PodTopologySpreadScore.weight(ofPlaces:)
        return PodTopologySpreadScore(
            spreads: [
                (Spread(peersOf: pod, by: host, maxSkew: 3, on: nodes), weight(nodes.count)),
                (Spread(peersOf: pod, by: zone, maxSkew: 5, on: zoned), weight(zones.count)),
            ], needsAllKeys: false)
    }
}

/// One constraint, with the number of matching pods in each topology domain.
private struct Spread: Sendable {
    let key: String
    let maxSkew: Int
    /// Whether the constraint's selector matches the incoming pod itself.
    let countsItself: Bool
    /// The number of matching pods in each eligible domain.
    private(set) var counts: [String: Int] = [:]
    private let minDomains: Int

    private init(_ constraint: TopologySpreadConstraint, of pod: PodInfo) {
        key = constraint.topologyKey
        maxSkew = constraint.maxSkew
        minDomains = constraint.minDomains ?? 1
        countsItself = constraint.labelSelector?.matches(pod.labels) ?? false
    }

    /// Creates a default constraint, which spreads the pod among its peers.
    init(peersOf pod: PodInfo, by key: String, maxSkew: Int, on nodes: [NodeInfo]) {
        self.key = key
        self.maxSkew = maxSkew
        minDomains = 1
        countsItself = true
        for node in nodes {
            counts[node.labels[key] ?? "", default: 0] +=
                Self.matches(pod.peers, on: node, pod.pod.metadata.namespace)
        }
    }

    static func count(
        _ constraints: [TopologySpreadConstraint], of pod: PodInfo, in nodes: [NodeInfo]
    ) -> [Spread] {
        // A node that lacks one of the topology keys is ignored for all constraints.
        let places = nodes.filter { node in
            constraints.allSatisfy { node.labels[$0.topologyKey] != nil }
        }
        return constraints.map { constraint in
            var spread = Spread(constraint, of: pod)
            for node in places where isEligible(node, for: pod, constraint) {
                spread.counts[node.labels[spread.key] ?? "", default: 0] +=
                    matches(
                        [constraint.labelSelector].compactMap(\.self), on: node,
                        pod.pod.metadata.namespace)
            }
            return spread
        }
    }

    /// Whether the constraint includes this node, according to `nodeAffinityPolicy` and `nodeTaintsPolicy`.
    private static func isEligible(
        _ node: NodeInfo, for pod: PodInfo, _ constraint: TopologySpreadConstraint
    ) -> Bool {
        if constraint.nodeAffinityPolicy == "Honor", !pod.pod.spec.wants(node.node) { return false }
        return constraint.nodeTaintsPolicy != "Honor" || TaintToleration().filter(pod, node) == nil
    }

    private static func matches(
        _ selectors: [LabelSelector], on node: NodeInfo, _ namespace: String
    ) -> Int {
        if selectors.allSatisfy(\.isEmpty) { return 0 }
        return node.groups.all.reduce(0) { count, group in
            let metadata = group.sample.pod.metadata
            let isCounted =
                metadata.namespace == namespace && !metadata.isBeingDeleted
                && selectors.allSatisfy { $0.selects(metadata) }
            return isCounted ? count + group.count : count
        }
    }

    /// The global minimum that skew is measured from; 0 if there are fewer domains than `minDomains`.
    var minimum: Int { counts.count < minDomains ? 0 : counts.values.min() ?? 0 }
}

/// Rejects nodes in domains where the pod would exceed `maxSkew`.
private struct PodTopologySpreadFilter: FilterPlugin {
    let name = "PodTopologySpread"
    let spreads: [Spread]
    private let minimums: [Int]

    init(spreads: [Spread]) {
        self.spreads = spreads
        minimums = spreads.map(\.minimum)
    }

    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection? {
        let text = "node(s) didn't match pod topology spread constraints"
        for (spread, minimum) in zip(spreads, minimums) {
            guard let place = node.labels[spread.key] else {
                return Rejection([text + " (missing required label)"], isResolvable: false)
            }
            let count = (spread.counts[place] ?? 0) + (spread.countsItself ? 1 : 0)
            guard count - minimum > spread.maxSkew else { continue }
            let skew = "skew \(count) - \(minimum) in \(place) exceeds maxSkew \(spread.maxSkew)"
            return Rejection([text], isResolvable: true, details: [skew])
        }
        return nil
    }
}

/// Prefers nodes in domains with fewer matching pods.
private struct PodTopologySpreadScore: ScorePlugin {
    let name = "PodTopologySpread"
    let weight = 2
    let spreads: [(Spread, weight: Double)]
    var needsAllKeys = true

    /// The weight for `count` domains. With more domains, each has fewer pods, so a difference of one pod weighs more.
    static func weight(ofPlaces count: Int) -> Double { log(Double(count + 2)) }

    /// How crowded the node's domains are; -1 for a node that lacks a topology key.
    func score(_ pod: PodInfo, _ node: NodeInfo) -> Int {
        var sum = 0.0
        for (spread, weight) in spreads {
            guard let place = node.labels[spread.key] else {
                if needsAllKeys { return -1 }
                continue
            }
            sum += Double(spread.counts[place] ?? 0) * weight + Double(spread.maxSkew - 1)
        }
        return Int(sum.rounded())
    }

    /// The least crowded node gets 100.
    func normalize(_ scores: [Int]) -> [Int] {
        let real = scores.filter { $0 >= 0 }
        guard let most = real.max(), let least = real.min() else { return scores.map { _ in 0 } }
        return scores.map { score in
            if score < 0 { return 0 }
            return most == 0 ? 100 : 100 * (most + least - score) / most
        }
    }
}
