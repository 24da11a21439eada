import API
import Simulation

/// Computes the next steps for a StatefulSet from its existing pods.
///
/// ```
///   wanted 3      kubia-0 ready   kubia-1 starting   kubia-2 missing    wait for 1
///                 kubia-0 ready   kubia-1 ready      kubia-2 missing    create 2
///   new template  kubia-0 old     kubia-1 old        kubia-2 new, ready delete 1
/// ```
/// Pods are created one at a time in ascending order, and deleted or updated in descending order.
/// With `podManagementPolicy: Parallel`, only updates are done one at a time.
///
/// Upstream: kubernetes pkg/controller/statefulset/stateful_set_control.go.
struct StatefulSetPlan {
    enum Step: Equatable {
        /// Create the pod with this ordinal, from the new or the old template.
        case create(Int, isNew: Bool)
        case delete(Pod)
    }
    let set: StatefulSet
    private let pods: [Int: Pod]
    /// The pods whose ordinals are no longer wanted, highest first.
    private let condemned: [Pod]
    private let now: SimulatedInstant
    private let current, update: String

    static let hashLabel = "controller-revision-hash"

    init(
        _ set: StatefulSet, pods own: [Pod], current: String, update: String,
        now: SimulatedInstant
    ) {
        self.set = set
        self.current = current
        self.update = update
        self.now = now
        let numbered = own.compactMap { pod in set.ordinal(of: pod).map { ($0, pod) } }
        let wanted = set.ordinals
        pods = Dictionary(
            numbered.filter { wanted.contains($0.0) }, uniquingKeysWith: { first, _ in first })
        condemned = numbered.filter { !wanted.contains($0.0) }.sorted { $0.0 > $1.0 }.map(\.1)
    }

    private func isHealthy(_ pod: Pod) -> Bool {
        pod.status.phase == "Running" && pod.isReady && !pod.metadata.isBeingDeleted
    }

    private func isAvailable(_ pod: Pod) -> Bool {
        isHealthy(pod) && pod.isAvailable(at: now, minReadySeconds: set.minReadySeconds)
    }

    private func isNew(_ pod: Pod) -> Bool { pod.metadata.label(Self.hashLabel) == update }

    /// All steps that can be taken now.
    func steps() -> [Step] {
        var steps: [Step] = []
        for ordinal in set.ordinals {
            guard let pod = pods[ordinal] else {
                let isNew = !set.isRolling || ordinal >= set.start + set.partition
                steps.append(.create(ordinal, isNew: isNew || current == update))
                if set.isParallel, steps.count < Defaults.burstReplicas { continue }
                return steps
            }
            if pod.isTerminal, !pod.metadata.isBeingDeleted { steps.append(.delete(pod)) }
            if !isAvailable(pod), !set.isParallel { return steps }
        }
        let firstUnhealthy = (set.ordinals.compactMap { pods[$0] } + condemned.reversed())
            .first { !isHealthy($0) }
        for pod in condemned {
            if pod.metadata.isBeingDeleted {
                if set.isParallel { continue }
                return steps
            }
            if !isHealthy(pod), !set.isParallel, pod != firstUnhealthy { return steps }
            steps.append(.delete(pod))
            if !set.isParallel { return steps }
        }
        return steps + change()
    }

    /// Deletes the next pods that still have the old template, highest ordinal first.
    private func change() -> [Step] {
        guard set.isRolling else { return [] }
        let changing = set.ordinals.reversed().filter { $0 >= set.start + set.partition }
        if let most = set.maxUnavailable {
            let missing = set.ordinals.count { !(pods[$0].map(isAvailable) ?? false) }
            return changing.compactMap { pods[$0] }
                .filter { !isNew($0) && !$0.metadata.isBeingDeleted }
                .prefix(max(0, most - missing)).map(Step.delete)
        }
        for ordinal in changing {
            guard let pod = pods[ordinal] else { return [] }
            if !isNew(pod), !pod.metadata.isBeingDeleted { return [.delete(pod)] }
            if !isAvailable(pod) { return [] }
        }
        return []
    }

    /// Whether a ready pod has yet to become available. No watch event reports that change.
    var isWaitingForAvailability: Bool {
        self.set.minReadySeconds > 0
            && pods.values.contains { isHealthy($0) && !isAvailable($0) }
    }

    func status() -> Value {
        let all = Array(pods.values) + condemned
        let here = all.filter { !$0.metadata.isBeingDeleted && !$0.isTerminal }
        let updated = here.count(where: isNew)
        var currentCount = here.count { $0.metadata.label(Self.hashLabel) == current }
        var currentName = current
        let ready = here.count(where: isHealthy)
        if set.isRolling, updated == set.replicas, ready == set.replicas, here.count == updated {
            currentName = update
            currentCount = updated
        }
        var status: Value = [
            "observedGeneration": .int(Int64(set.metadata.generation ?? 0)),
            "replicas": .int(Int64(here.count)),
        ]
        func count(_ name: String, _ number: Int) {
            if number > 0 { status[name] = .int(Int64(number)) }
        }
        count("readyReplicas", ready)
        count("currentReplicas", currentCount)
        count("updatedReplicas", updated)
        status["currentRevision"] = .string(currentName)
        status["updateRevision"] = .string(update)
        status["collisionCount"] = set.value["status"]["collisionCount"] ?? 0
        status["availableReplicas"] = .int(Int64(here.count(where: isAvailable)))
        // Keep the conditions that other components write. This controller writes none.
        status["conditions"] = set.value["status"]["conditions"]
        return status
    }
}
