import API

/// Schedules one pod: filters the nodes, scores them and picks one, or else tries preemption.
///
/// The cycle is pure: the same cluster, pod and random draw give the same decision.
/// Upstream: kubernetes pkg/scheduler/schedule_one.go schedulePod.
package struct SchedulingCycle: Sendable {
    private let profile: SchedulerProfile
    private let filters: [any FilterPlugin]
    private let preFilters: [any PreFilterPlugin]
    private let scorers: [any ScorePlugin]
    private let preScorers: [any PreScorePlugin]

    /// Creates a cycle with the plugins that `profile` enables, in upstream's order.
    package init(_ profile: SchedulerProfile = SchedulerProfile()) {
        self.profile = profile
        filters = [
            NamedNodesFilter(), NodeUnschedulableFilter(), NodeNameFilter(), TaintToleration(),
            NodeAffinityPlugin(),
            NodePortsFilter(), NodeResourcesFit(), VolumeBindingFilter(),
            DynamicResources(),
        ]
        preFilters = [VolumeRestrictions(), PodTopologySpread(), InterPodAffinity()]
        scorers = [
            TaintToleration(), NodeAffinityPlugin(),
            NodeResourcesFit(scoringStrategy: profile.scoringStrategy),
            NodeResourcesBalancedAllocation(), ImageLocality(),
        ]
        preScorers = [PodTopologySpread(), InterPodAffinity()]
    }

    /// The weighted scores that the plugins gave to one feasible node.
    package struct NodeScore: Sendable {
        let node: String
        /// The sum over all plugins.
        let score: Int
        /// The scores of all nodes, by plugin. All nodes share this table, and `position` is this node's index in it.
        fileprivate let table: [(plugin: String, scores: [Int])]
        fileprivate let position: Int

        var plugins: [(name: String, score: Int)] { table.map { ($0.plugin, $0.scores[position]) } }
    }

    /// The result of a cycle, with its reasons, for Events, `describe` and labs.
    package enum Decision: Sendable {
        case node(String, scores: [NodeScore])
        /// No node fits now, but one will once the victims are gone.
        case preempt(PreemptionCandidate, FitError)
        case unschedulable(FitError)
    }

    // LAB: scheduler-cycle
    /// `draw(n)` gives a number below n; it decides between nodes with the same score.
    package func decide(_ pod: PodInfo, in cluster: Snapshot, draw: (Int) -> Int) -> Decision {
        decide(
            pod, in: cluster, examined: cluster.nodes, rejections: filter(pod, in: cluster),
            draw: draw)
    }

    /// Decides among the `examined` nodes, which have already been filtered. If all of them were
    /// rejected, `examined` must contain all nodes of the cluster.
    func decide(
        _ pod: PodInfo, in cluster: Snapshot, examined: [NodeInfo], rejections: [Rejection?],
        draw: (Int) -> Int
    )
        -> Decision
    {
        var feasible = examined.indices.compactMap { rejections[$0] == nil ? examined[$0] : nil }
        guard !feasible.isEmpty else {
            return makeRoom(for: pod, in: cluster, rejections.compactMap(\.self))
        }
        // The pod's nominated node is preferred if it is feasible.
        if let promised = pod.pod.status.nominatedNodeName,
            let node = feasible.first(where: { $0.name == promised })
        {
            feasible = [node]
        }
        let scores = score(pod, feasible, in: cluster)
        let best = scores.map(\.score).max() ?? 0
        let winners = scores.filter { $0.score == best }
        return .node(winners[draw(winners.count)].node, scores: scores)
    }

    /// The rejection of each node, in node order; nil for feasible nodes.
    ///
    /// A node must pass the filters twice: with the pods that are nominated to it, and without them. The
    /// second check is needed because this pod's affinity may depend on a nominated pod that is never bound.
    func filter(_ pod: PodInfo, in cluster: Snapshot) -> [Rejection?] {
        cluster.nodes.indices.map(test(for: pod, in: cluster))
    }

    /// Returns a function that filters one node, given its position.
    func test(for pod: PodInfo, in cluster: Snapshot) -> (Int) -> Rejection? {
        let now = testAsIs(pod, in: cluster)
        let promised = cluster.honouringNominations(before: pod).map { testAsIs(pod, in: $0) }
        return { promised?($0) ?? now($0) }
    }

    /// Whether the pods on one node can affect whether `pod` fits on a different node, as with zone affinity.
    func dependsOnOtherNodes(_ pod: PodInfo, in cluster: Snapshot) -> Bool {
        let fullest = cluster.honouringNominations(before: pod) ?? cluster
        return preFilters.contains { $0.preFilter(pod, fullest) != nil }
    }

    private func testAsIs(_ pod: PodInfo, in cluster: Snapshot) -> (Int) -> Rejection? {
        let filters = (filters + preFilters.compactMap { $0.preFilter(pod, cluster) })
            .filter { $0.applies(to: pod) && profile.runs($0.name, at: .filter) }
        return { index in
            let node = cluster.nodes[index]
            for filter in filters {
                if let rejection = filter.filter(pod, node) { return rejection }
            }
            return nil
        }
    }

    private func score(
        _ pod: PodInfo, _ nodes: [NodeInfo], in cluster: Snapshot
    ) -> [NodeScore] {
        let all =
            nodes.count == 1
            ? [] : scorers + preScorers.compactMap { $0.preScore(pod, nodes, cluster) }
        var totals = [Int](repeating: 0, count: nodes.count)
        var table: [(plugin: String, scores: [Int])] = []
        for scorer in all where profile.runs(scorer.name, at: .score) {
            let weight = profile.weights[scorer.name] ?? scorer.weight
            let scores = scorer.normalize(nodes.map { scorer.score(pod, $0) }).map { $0 * weight }
            for index in totals.indices { totals[index] += scores[index] }
            table.append((scorer.name, scores))
        }
        return nodes.indices.map {
            NodeScore(node: nodes[$0].name, score: totals[$0], table: table, position: $0)
        }
    }

    private func makeRoom(
        for pod: PodInfo, in cluster: Snapshot, _ rejections: [Rejection]
    ) -> Decision {
        var error = FitError(rejections)
        if rejections.isEmpty || !profile.runs("DefaultPreemption", at: .postFilter) {
            return .unschedulable(error)
        }
        switch DefaultPreemption(cycle: self).postFilter(pod, in: cluster, rejections) {
        case .candidate(let candidate): return .preempt(candidate, error)
        case .hopeless(let why):
            error.preemption = why
        case .wait(let why):
            error.preemption = why
            error.isWaitingForVictims = true
        }
        return .unschedulable(error)
    }
}
