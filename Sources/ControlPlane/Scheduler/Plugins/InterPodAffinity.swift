/// Filters and scores nodes by pod affinity and anti-affinity.
///
/// ```
///   zone a: [db]    zone b: []        podAffinity to db, topologyKey zone      ──▶ zone a
///                                     podAntiAffinity to db, topologyKey zone  ──▶ zone b
/// ```
/// The anti-affinity of existing pods also applies: it keeps the incoming pod out of their topology
/// domain, even if that pod has no terms of its own.
///
/// Upstream: kubernetes pkg/scheduler/framework/plugins/interpodaffinity.
struct InterPodAffinity: PreFilterPlugin, PreScorePlugin {
    func preFilter(_ pod: PodInfo, _ cluster: Snapshot) -> (any FilterPlugin)? {
        guard cluster.mayHaveAffinity || pod.affinity != nil else { return nil }
        var filter = InterPodAffinityFilter()
        // Iterate by index, so that only the few nodes that have pods with affinity terms are copied.
        for index in cluster.nodes.indices
        where !cluster.nodes[index].groupsWithAffinity.all.isEmpty {
            let node = cluster.nodes[index]
            for group in node.groupsWithAffinity.all {
                let terms = group.sample.affinity?.requiredAntiAffinity ?? []
                for term in terms where term.matches(pod, cluster) {
                    filter.unwelcome.insert(term, of: node)
                    filter.unwelcomeKeys.insert(term.topologyKey)
                }
            }
        }
        let wanted = pod.affinity?.requiredAffinity ?? []
        let avoided = pod.affinity?.requiredAntiAffinity ?? []
        if wanted.isEmpty, avoided.isEmpty { return filter.unwelcome.isEmpty ? nil : filter }
        for node in cluster.nodes {
            for group in node.groups.all {
                if !wanted.isEmpty, wanted.allSatisfy({ $0.matches(group.sample, cluster) }) {
                    for term in wanted { filter.wanted.insert(term, of: node) }
                }
                for term in avoided where term.matches(group.sample, cluster) {
                    filter.avoided.insert(term, of: node)
                }
            }
        }
        filter.isItsOwnNeighbour = wanted.allSatisfy { $0.matches(pod, cluster) }
        return filter
    }

    func preScore(
        _ pod: PodInfo, _ nodes: [NodeInfo], _ cluster: Snapshot
    ) -> (any ScorePlugin)? {
        guard cluster.mayHaveAffinity || pod.affinity != nil else { return nil }
        var scorer = InterPodAffinityScore()
        let preferred = pod.affinity?.preferred ?? []
        for node in cluster.nodes {
            if !preferred.isEmpty {
                for group in node.groups.all {
                    for (weight, term) in preferred where term.matches(group.sample, cluster) {
                        scorer.add(weight * group.count, for: term, of: node)
                    }
                }
            }
            for group in node.groupsWithAffinity.all {
                guard let terms = group.sample.affinity else { continue }
                for (weight, term) in terms.preferred where term.matches(pod, cluster) {
                    scorer.add(weight * group.count, for: term, of: node)
                }
                for term in terms.requiredAffinity where term.matches(pod, cluster) {
                    scorer.add(Defaults.hardPodAffinityWeight * group.count, for: term, of: node)
                }
            }
        }
        return scorer.weights.isEmpty ? nil : scorer
    }
}

/// Filters nodes by the topology domains that the pod must be in or must avoid.
private struct InterPodAffinityFilter: FilterPlugin {
    let name = "InterPodAffinity"
    /// Domains with pods that match the pod's required affinity.
    var wanted = Set<TopologyPair>()
    /// Domains with pods that match the pod's required anti-affinity.
    var avoided = Set<TopologyPair>()
    /// Domains with pods whose required anti-affinity matches the pod.
    var unwelcome = Set<TopologyPair>()
    var unwelcomeKeys = Set<String>()
    /// Whether the pod matches its own affinity terms. If so, it may go anywhere as long as no other pod matches them.
    var isItsOwnNeighbour = false

    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection? {
        let terms = pod.affinity
        if let demands = terms?.requiredAffinity, !satisfies(demands, node) {
            return Rejection(["node(s) didn't match pod affinity rules"], isResolvable: false)
        }
        let isAvoided = (terms?.requiredAntiAffinity ?? []).contains { term in
            TopologyPair(term.topologyKey, of: node).map(avoided.contains) ?? false
        }
        if isAvoided {
            return Rejection(["node(s) didn't match pod anti-affinity rules"], isResolvable: true)
        }
        let isUnwelcome = unwelcomeKeys.contains {
            TopologyPair($0, of: node).map(unwelcome.contains) ?? false
        }
        guard isUnwelcome else { return nil }
        return Rejection(
            ["node(s) didn't satisfy existing pods anti-affinity rules"], isResolvable: true)
    }

    private func satisfies(_ demands: [AffinityTerm], _ node: NodeInfo) -> Bool {
        let places = demands.map { TopologyPair($0.topologyKey, of: node) }
        guard places.allSatisfy({ $0 != nil }) else { return false }
        if places.allSatisfy({ $0.map(wanted.contains) ?? false }) { return true }
        return wanted.isEmpty && isItsOwnNeighbour
    }
}

/// Scores nodes by the affinity weights of their topology domains.
private struct InterPodAffinityScore: ScorePlugin {
    let name = "InterPodAffinity"
    let weight = 2
    /// The weights, keyed by topology key and then by the key's value.
    private(set) var weights: [String: [String: Int]] = [:]

    mutating func add(_ weight: Int, for term: AffinityTerm, of node: NodeInfo) {
        guard let place = TopologyPair(term.topologyKey, of: node) else { return }
        weights[place.key, default: [:]][place.value, default: 0] += weight
    }

    func score(_ pod: PodInfo, _ node: NodeInfo) -> Int {
        weights.reduce(0) { sum, domains in
            sum + (node.labels[domains.key].flatMap { domains.value[$0] } ?? 0)
        }
    }

    /// The highest score becomes 100, the lowest 0.
    func normalize(_ scores: [Int]) -> [Int] {
        guard let most = scores.max(), let least = scores.min(), most > least else {
            return scores.map { _ in 0 }
        }
        return scores.map { 100 * ($0 - least) / (most - least) }
    }
}

extension Set<TopologyPair> {
    fileprivate mutating func insert(_ term: AffinityTerm, of node: NodeInfo) {
        if let place = TopologyPair(term.topologyKey, of: node) { insert(place) }
    }
}
