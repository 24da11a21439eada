package import API
import Encoding
package import Simulation

/// The queue of pods that are waiting to be scheduled.
///
/// ```
///             pop                      no node fits
///   active ─────────▶ (one cycle) ─────────────────────▶ unschedulable
///     ▲                                                      │ something changed,
///     │ back-off over                                        │ or 5 minutes passed
///     └──────────────── backoff ◀────────────────────────────┘
/// ```
/// Upstream: kubernetes pkg/scheduler/backend/queue/scheduling_queue.go.
package struct SchedulingQueue: Sendable {
    private struct Waiting: Sendable {
        var pod: Pod
        var sequence: Int
        var attempts = 0
        var lastAttempt: SimulatedInstant
        /// The change that triggers the next attempt.
        var cause = Cause.current
    }
    private struct QueuePosition: Sendable {
        var name: NamespacedName
        var priority: Int
        var sequence: Int

        /// Whether this pod is scheduled after `other`.
        func isAfter(_ other: QueuePosition) -> Bool {
            priority != other.priority
                ? priority < other.priority : sequence > other.sequence
        }
    }
    private var active: [NamespacedName: Waiting] = [:]
    /// The active pods, sorted so that the next pod to schedule is last. Names no longer in `active` are skipped.
    private var order: [QueuePosition] = []
    private var backoff: [NamespacedName: Waiting] = [:]
    private var unschedulable: [NamespacedName: Waiting] = [:]
    /// The unschedulable pods that may become schedulable when another pod is bound. Names that have left
    /// `unschedulable` are skipped.
    private var dependingOnOtherPods: Set<NamespacedName> = []
    /// The due times of the pods in `backoff` and `unschedulable`, earliest first. An entry is skipped if its pod has
    /// left these queues or is now due at another time.
    private var timers: ArraySlice<(due: SimulatedInstant, name: NamespacedName)> = []
    /// The pods that are in a scheduling cycle now, each with the queue entry that it had when it was popped.
    private var inFlight: [NamespacedName: Waiting] = [:]
    /// Set if the cluster changed during a cycle. The cycle's pod then goes directly to back-off.
    private var changedInFlight = false
    private var nextSequence = 0

    package init() {}

    /// The number of waiting pods in each sub-queue.
    var counts: [(queue: String, count: Int)] {
        [
            ("active", active.count), ("backoff", backoff.count),
            ("unschedulable", unschedulable.count),
        ]
    }

    /// The pods that are active or in back-off, in the order in which they would be popped.
    var dueNames: [NamespacedName] {
        let positions = (Array(active) + Array(backoff)).map { name, waiting in
            QueuePosition(
                name: name, priority: waiting.pod.spec.priority, sequence: waiting.sequence)
        }
        return positions.sorted { $1.isAfter($0) }.map(\.name)
    }

    /// The names of the pods that have been popped but are not done yet, sorted.
    var namesInFlight: [NamespacedName] { inFlight.keys.sorted() }

    /// Adds a new pod, or updates a waiting one.
    ///
    /// An unschedulable pod whose spec changed is tried again after its back-off. A status change
    /// causes no retry, because the scheduler itself writes the status.
    package mutating func add(_ pod: Pod, at now: SimulatedInstant) {
        let name = pod.namespacedName
        if inFlight[name] != nil { return }
        if active[name] != nil { active[name]?.pod = pod; return }
        if backoff[name] != nil { backoff[name]?.pod = pod; return }
        if var waiting = unschedulable[name] {
            let isNew =
                waiting.pod.spec != pod.spec
                || waiting.pod.metadata.labels != pod.metadata.labels
            waiting.pod = pod
            unschedulable[name] = isNew ? nil : waiting
            if isNew { retry(name, waiting) }
            return
        }
        activate(name, Waiting(pod: pod, sequence: nextSequence, lastAttempt: now))
        nextSequence += 1
    }

    package mutating func remove(_ name: NamespacedName) {
        active[name] = nil
        backoff[name] = nil
        unschedulable[name] = nil
        inFlight[name] = nil
        dependingOnOtherPods.remove(name)
    }

    /// Takes the active pod with the highest priority; on a tie, the one that was queued first.
    package mutating func pop(at now: SimulatedInstant) -> (pod: Pod, attempt: Int)? {
        flush(at: now)
        while let next = order.popLast() {
            let name = next.name
            guard let waiting = active[name], waiting.sequence == next.sequence else { continue }
            active[name] = nil
            inFlight[name] = waiting
            changedInFlight = false
            return (waiting.pod, waiting.attempts + 1)
        }
        return nil
    }

    /// The cause of the popped pod's attempt; nil if a timer caused it.
    func cause(of name: NamespacedName) -> Cause? { inFlight[name]?.cause }

    /// Records that the popped pod has been scheduled.
    package mutating func done(_ name: NamespacedName) { inFlight[name] = nil }

    /// Requeues the popped pod as unschedulable. If the attempt failed with an error, set `retries`: the pod is then
    /// always retried after its back-off, and is queued behind the pods that are waiting now.
    package mutating func putBack(
        _ name: NamespacedName, at now: SimulatedInstant, retries: Bool
    ) {
        guard var waiting = inFlight.removeValue(forKey: name) else { return }
        waiting.attempts += 1
        waiting.lastAttempt = now
        waiting.cause = nil
        if retries {
            waiting.sequence = nextSequence
            nextSequence += 1
        }
        if retries || changedInFlight {
            backoff[name] = waiting
        } else {
            unschedulable[name] = waiting
            if waiting.pod.spec.dependsOnOtherPods { dependingOnOtherPods.insert(name) }
        }
        setTimer(for: name)
    }

    /// Retries unschedulable pods after a cluster event, such as a new node or a deleted pod.
    package mutating func moveAllToActive(at now: SimulatedInstant) {
        if !inFlight.isEmpty { changedInFlight = true }
        retry(Array(unschedulable.keys), at: now)
    }

    /// Retries only the pods with pod affinity or topology spread, after a pod was bound or relabelled.
    package mutating func neighbourChanged(at now: SimulatedInstant) {
        if inFlight.values.contains(where: \.pod.spec.dependsOnOtherPods) { changedInFlight = true }
        retry(Array(dependingOnOtherPods), at: now)
    }

    private mutating func retry(_ names: [NamespacedName], at now: SimulatedInstant) {
        if unschedulable.isEmpty, inFlight.isEmpty { return }
        dependingOnOtherPods = []
        for name in names {
            if let waiting = unschedulable.removeValue(forKey: name) { retry(name, waiting) }
        }
        flush(at: now)
    }

    /// The next time at which a back-off or an unschedulable timeout ends.
    package func nextWakeUp() -> SimulatedInstant? {
        timers.first { due($0.name) == $0.due }?.due
    }

    private mutating func retry(_ name: NamespacedName, _ waiting: Waiting) {
        backoff[name] = waiting
        backoff[name]?.cause = Cause.current
        setTimer(for: name)
    }

    /// When a pod becomes active again; nil if it is neither in back-off nor unschedulable.
    private func due(_ name: NamespacedName) -> SimulatedInstant? {
        backoff[name].map(backoffEnd)
            ?? unschedulable[name]?.lastAttempt.advanced(by: Defaults.unschedulableTimeout)
    }

    private mutating func setTimer(for name: NamespacedName) {
        guard let due = due(name) else { return }
        timers.insert((due, name), at: timers.partitioningIndex { $0.due > due })
    }

    private mutating func activate(_ name: NamespacedName, _ waiting: Waiting) {
        active[name] = waiting
        let new = QueuePosition(
            name: name, priority: waiting.pod.spec.priority, sequence: waiting.sequence)
        order.insert(new, at: order.partitioningIndex { !$0.isAfter(new) })
    }

    /// Activates the pods that are due, without examining any other pod.
    private mutating func flush(at now: SimulatedInstant) {
        while let (time, name) = timers.first {
            let isCurrent = due(name) == time
            if isCurrent, time > now { return }
            timers.removeFirst()
            if isCurrent,
                let waiting = backoff.removeValue(forKey: name)
                    ?? unschedulable.removeValue(forKey: name)
            {
                activate(name, waiting)
            }
        }
    }

    /// When the pod's back-off ends. The back-off is 1 s after the first attempt, and doubles each time up to 10 s.
    private func backoffEnd(_ waiting: Waiting) -> SimulatedInstant {
        let doublings = min(max(waiting.attempts - 1, 0), 10)
        let pause = min(Defaults.backoffFirst * (1 << doublings), Defaults.backoffLimit)
        return waiting.lastAttempt.advanced(by: pause)
    }
}

extension PodSpec {
    /// Whether binding another pod may make this one schedulable.
    fileprivate var dependsOnOtherPods: Bool {
        affinity?.podAffinity != nil || !topologySpreadConstraints.isEmpty
    }
}
