import API
import Simulation

/// Finds lower-priority pods whose eviction would make room for an unschedulable pod.
///
/// ```
///   for each node that could be helped:
///     take away all pods of lower priority ── does the pod fit now? ── no: not this node
///     give them back, the most important first, as long as the pod still fits
///     those that could not be given back are the node's victims
///   the node whose victims matter least is chosen
/// ```
/// Upstream: kubernetes pkg/scheduler/framework/plugins/defaultpreemption and
/// pkg/scheduler/framework/preemption.
struct DefaultPreemption: Sendable {
    let cycle: SchedulingCycle

    enum Result: Sendable {
        case candidate(PreemptionCandidate)
        /// Preemption cannot help; the text follows `preemption: ` in the pod's condition.
        case hopeless(String)
        /// Earlier victims are still terminating.
        case wait(String)
    }

    /// `rejections` has the filters' result for each node, at the node's index.
    func postFilter(
        _ pod: PodInfo, in cluster: Snapshot, _ rejections: [Rejection]
    ) -> Result {
        if pod.pod.spec.preemptionPolicy == "Never" {
            return .hopeless("not eligible due to preemptionPolicy=Never.")
        }
        if hasVictimsOnTheWay(pod, in: cluster, rejections) {
            return .wait("not eligible due to a terminating pod on the nominated node.")
        }
        var best: PreemptionCandidate?
        var refusals: [Rejection] = []
        lazy var needsAllNodes = cycle.dependsOnOtherNodes(pod, in: cluster)
        for (index, rejection) in rejections.enumerated() {
            guard rejection.isResolvable else {
                refusals.append(
                    Rejection(["Preemption is not helpful for scheduling"], isResolvable: false))
                continue
            }
            let (snapshot, position) =
                needsAllNodes ? (cluster, index) : (cluster.narrowed(to: index), 0)
            switch victims(of: pod, at: position, in: snapshot) {
            case .failure(let refusal): refusals.append(refusal.rejection)
            case .success(let candidate):
                if best.map({ candidate.costs(lessThan: $0) }) ?? true { best = candidate }
            }
        }
        return best.map(Result.candidate) ?? .hopeless(FitError(refusals).description)
    }

    /// Whether victims are still terminating on the pod's nominated node. If so, no further pods
    /// are evicted.
    private func hasVictimsOnTheWay(
        _ pod: PodInfo, in cluster: Snapshot, _ rejections: [Rejection]
    ) -> Bool {
        guard let promised = pod.pod.status.nominatedNodeName,
            let index = cluster.nodes.firstIndex(where: { $0.name == promised }),
            rejections[index].isResolvable
        else { return false }
        return cluster.nodes[index].pods.values.contains {
            $0.pod.metadata.isBeingDeleted && $0.priority < pod.priority
                && $0.pod.status[condition: PodCondition.disruptionTarget]?.reason
                    == Disruption.preemption("").reason
        }
    }

    private struct Refusal: Error {
        var rejection: Rejection
    }

    /// The victims on one node: as few pods as possible, chosen from the least important ones.
    private func victims(
        of pod: PodInfo, at index: Int, in cluster: Snapshot
    ) -> Swift.Result<PreemptionCandidate, Refusal> {
        let lesser = cluster.nodes[index].pods.values
            .filter { $0.priority < pod.priority }
            .sorted { $0.isMoreImportant(than: $1) }
        guard !lesser.isEmpty else {
            let text = "No preemption victims found for incoming pod"
            return .failure(Refusal(rejection: Rejection([text], isResolvable: false)))
        }
        var snapshot = cluster
        for victim in lesser { snapshot.nodes[index].remove(victim.pod.namespacedName) }
        if let rejection = cycle.test(for: pod, in: snapshot)(index) {
            return .failure(Refusal(rejection: rejection))
        }
        let (protected, others) = split(lesser, by: cluster.budgets)
        var candidate = PreemptionCandidate(node: cluster.nodes[index].name)
        for victim in protected + others {
            snapshot.nodes[index].add(victim)
            if cycle.test(for: pod, in: snapshot)(index) == nil { continue }
            snapshot.nodes[index].remove(victim.pod.namespacedName)
            candidate.victims.append(victim)
            let name = victim.pod.namespacedName
            if protected.contains(where: { $0.pod.namespacedName == name }) {
                candidate.violations += 1
            }
        }
        candidate.victims.sort { $0.isMoreImportant(than: $1) }
        return .success(candidate)
    }

    /// Separates the pods whose eviction would violate a PodDisruptionBudget from the others.
    private func split(
        _ pods: [PodInfo], by budgets: [PodDisruptionBudget]
    ) -> (protected: [PodInfo], others: [PodInfo]) {
        var allowed = budgets.map(\.status.disruptionsAllowed)
        var result: (protected: [PodInfo], others: [PodInfo]) = ([], [])
        for pod in pods {
            var isProtected = false
            for (index, budget) in budgets.enumerated()
            where budget.covers(pod.pod) {
                allowed[index] -= 1
                if allowed[index] < 0 { isProtected = true }
            }
            if isProtected { result.protected.append(pod) } else { result.others.append(pod) }
        }
        return result
    }
}

/// A node and the victims that preemption would evict from it.
package struct PreemptionCandidate: Sendable {
    package let node: String
    /// The victims, with the most important first.
    package var victims: [PodInfo] = []
    /// How many of the evictions violate a PodDisruptionBudget.
    var violations = 0

    init(node: String) { self.node = node }

    /// Whether this candidate is better than `other`: fewer budget violations, then lower
    /// priorities, then fewer victims, then more recently started victims.
    func costs(lessThan other: PreemptionCandidate) -> Bool {
        if violations != other.violations { return violations < other.violations }
        let own = priorities
        let others = other.priorities
        if own.first != others.first { return (own.first ?? .min) < (others.first ?? .min) }
        // Priorities may be negative, so add an offset that makes the lowest priority nonnegative. More pods then
        // always give a greater sum.
        let sums = [own, others].map { $0.reduce(0) { $0 + $1 + Int(Int32.max) + 1 } }
        if sums[0] != sums[1] { return sums[0] < sums[1] }
        if victims.count != other.victims.count { return victims.count < other.victims.count }
        return earliestStart > other.earliestStart
    }

    private var priorities: [Int] { victims.map(\.pod.spec.priority) }

    /// The earliest start time among the victims with the highest priority.
    private var earliestStart: String {
        victims.filter { $0.pod.spec.priority == priorities.first }.map(\.started).min() ?? ""
    }
}

extension PodInfo {
    /// The start time in RFC 3339 format, which sorts chronologically. A pod that has not started sorts last.
    fileprivate var started: String { pod.status.startTime ?? "~" }

    /// With equal priorities, the pod that has run longer is more important.
    fileprivate func isMoreImportant(than other: PodInfo) -> Bool {
        let own = priority
        let others = other.priority
        if own != others { return own > others }
        if started != other.started { return started < other.started }
        return pod.metadata.name < other.pod.metadata.name
    }
}

extension PodDisruptionBudget {
    /// Whether this budget selects the pod and does not already count it as disrupted.
    fileprivate func covers(_ pod: Pod) -> Bool {
        metadata.namespace == pod.metadata.namespace && !spec.selector.isEmpty
            && spec.selector.matches(pod.metadata.labels)
            && value["status"]["disruptedPods"][pod.metadata.name] == nil
    }
}
