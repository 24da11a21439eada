import API
import Simulation

/// The decisions of the Job controller, from the Job and its pods.
///
/// ```
///   enough succeeded ──▶ SuccessCriteriaMet ──(no pod left)──▶ Complete
///   too many failed, deadline passed ──▶ FailureTarget ──(no pod left)──▶ Failed
///   otherwise: pods up to `parallelism`, after a failure not before its back-off is over
/// ```
struct JobPlan: Sendable {
    let job: Job
    let now: SimulatedInstant
    private let active: [Pod]
    private let succeeded: [Pod]
    /// The pods that have failed, and those that are being deleted and may disappear before they finish.
    private let failed: [Pod]
    private let earlierFailures: [SimulatedInstant]
    private let terminating: Int
    /// Nil unless the Job is indexed.
    private let indexes: JobIndexes?
    /// Finished pods that still have the tracking finalizer. They must be counted, and then lose the finalizer.
    let ended: [Pod]
    /// Whether failed pods are kept until their replacements have copied the failure count.
    private let isWithholding: Bool
    private let tracking: JobTracking
    /// The delay before the Job must be reconciled again even without a watch event.
    private(set) var nextLook: Duration?
    private var created = 0
    private var deleted: [Pod] = []

    struct Work: Sendable {
        var job: Job
        var creations: [Pod] = []
        var deletions: [Pod] = []
        /// Whether the pods in `deletions` are exempt from being counted as failed.
        var isBlameless = true
    }

    /// `earlierFailures` are the finish times of failed pods that are gone; `isTracked` tells
    /// whether a pod still has the tracking finalizer.
    init(
        job: Job, pods: [Pod], now: SimulatedInstant, earlierFailures: [SimulatedInstant] = [],
        isTracked: (Pod) -> Bool = { $0.isTracked }
    ) {
        self.job = job
        self.now = now
        self.earlierFailures = earlierFailures
        active = pods.filter(\.isActive)
        succeeded = pods.filter { $0.status.phase == "Succeeded" }
        let countsLeaving = job.spec.podReplacementPolicy != "Failed"
        let failed = pods.filter { pod in
            // If a deletion must not count as a failure, the controller removes the pod's finalizer beforehand.
            if pod.metadata.isBeingDeleted, !isTracked(pod) { return false }
            return pod.status.phase == "Failed"
                || countsLeaving && pod.metadata.isBeingDeleted && !pod.isTerminal
        }
        self.failed = failed
        terminating = pods.count { $0.metadata.isBeingDeleted && !$0.isTerminal }
        let indexes =
            job.isIndexed
            ? JobIndexes(job, succeeded: succeeded, failed: failed, active: active) : nil
        self.indexes = indexes
        let isEnding = job.status.conditions.contains {
            ($0.type == "FailureTarget" || $0.type == "SuccessCriteriaMet") && $0.isTrue
        }
        let tracked = (succeeded + failed).filter(isTracked)
        ended = tracked.filter { isEnding || !(indexes?.isNeeded($0) ?? false) }
        isWithholding = ended.count < tracked.count
        var tracking = JobTracking(job.status)
        tracking.settle(except: Set(pods.filter(isTracked).map(\.metadata.uid)))
        let policy = job.spec.podFailurePolicy
        tracking.note(
            ended.filter { policy?.verdict(on: $0)?.action != "Ignore" }, isIndexed: job.isIndexed)
        self.tracking = tracking
    }

    // MARK: - How it stands

    private typealias Outcome = (reason: String, message: String)

    private var successes: Int { indexes?.succeeded.count ?? tracking.allSucceeded }

    /// Why the Job fails now; nil if it does not.
    private var failure: Outcome? {
        if let target = condition("FailureTarget"), target.isTrue {
            return (target.reason ?? "", target.message ?? "")
        }
        if let policy = job.spec.podFailurePolicy {
            let verdicts = failed.lazy.compactMap { policy.verdict(on: $0) }
            if let fatal = verdicts.first(where: { $0.action == "FailJob" }) {
                return ("PodFailurePolicy", fatal.message)
            }
        }
        if tracking.allFailed > job.spec.backoffLimit || restartsExceeded {
            return ("BackoffLimitExceeded", "Job has reached the specified backoff limit")
        }
        if let left = timeLeft, left <= .zero {
            return ("DeadlineExceeded", "Job was active longer than specified deadline")
        }
        return indexes.flatMap(failure(of:))
    }

    private func failure(of indexes: JobIndexes) -> Outcome? {
        let failed = indexes.failed.count
        if let limit = job.spec.maxFailedIndexes, failed > limit {
            return (
                "MaxFailedIndexesExceeded",
                "Job has exceeded the specified maximal number of failed indexes"
            )
        }
        guard failed > 0, failed + successes >= indexes.completions else { return nil }
        return ("FailedIndexes", "Job has failed indexes")
    }

    /// Whether container restarts exceed the back-off limit. With `restartPolicy: OnFailure`, each restart counts as a
    /// failure.
    private var restartsExceeded: Bool {
        guard job.spec.template.spec.restartPolicy == "OnFailure" else { return false }
        let restarts = active.flatMap(\.status.containerStatuses).reduce(0) { $0 + $1.restartCount }
        if job.spec.backoffLimit == 0 { return restarts > 0 }
        return restarts >= job.spec.backoffLimit
    }

    /// Why the Job has succeeded; nil if it has not.
    private var success: Outcome? {
        if let target = condition("SuccessCriteriaMet"), target.isTrue {
            return (target.reason ?? "", target.message ?? "")
        }
        if let indexes, let why = job.spec.successPolicy?.satisfaction(by: indexes.succeeded) {
            return ("SuccessPolicy", why)
        }
        // Without `completions`, the Job is a work queue: one success is enough once no pod is active.
        let isEnough =
            job.spec.completions.map { successes >= $0 } ?? (successes > 0 && active.isEmpty)
        return isEnough
            ? ("CompletionsReached", "Reached expected number of succeeded pods") : nil
    }

    private var timeLeft: Duration? {
        guard let seconds = job.spec.activeDeadlineSeconds, !job.spec.suspend,
            let start = job.status.startTime.flatMap(instant)
        else { return nil }
        return now.duration(to: start.advanced(by: .seconds(seconds)))
    }

    private func condition(_ type: String) -> Condition? {
        job.status.conditions.first { $0.type == type }
    }

    // MARK: - What to do

    mutating func work() -> Work {
        var work = Work(job: job)
        if failure != nil || success != nil {
            work.deletions = active
            work.isBlameless = false
        } else if job.spec.suspend {
            work.deletions = active
        } else {
            nextLook = timeLeft
            let surplus = active.count - wanted
            // With `podReplacementPolicy: Failed`, a terminating pod is not replaced yet.
            let leaving = job.spec.podReplacementPolicy == "Failed" ? terminating : 0
            work.deletions = surplusPods(surplus)
            if surplus + leaving < 0 { work.creations = newPods(-surplus - leaving) }
        }
        created = work.creations.count
        deleted = work.deletions
        return work
    }

    /// Records that one of the planned pods could not be created.
    mutating func wasNotCreated() { created -= 1 }

    /// The pods to delete: first those whose index is out of range, then unready pods, then others.
    private func surplusPods(_ count: Int) -> [Pod] {
        let completions = indexes?.completions ?? .max
        let beyond = active.filter { ($0.jobIndex ?? 0) >= completions }
        let others = active.filter { ($0.jobIndex ?? 0) < completions }
            .sorted { !$0.isReady && $1.isReady }
        return beyond + others.prefix(max(0, count - beyond.count))
    }

    private var wanted: Int {
        guard let completions = job.spec.completions else {
            return successes > 0 ? active.count : job.spec.parallelism
        }
        let left = completions - successes - (indexes?.failed.count ?? 0)
        return max(0, min(job.spec.parallelism, left))
    }

    private mutating func newPods(_ count: Int) -> [Pod] {
        let count = min(count, Defaults.burstReplicas)
        var pod = PodControl.pod(from: job.spec.template, of: job)
        pod.metadata.finalizers.append(JobTracking.finalizer)
        if job.spec.backoffLimitPerIndex == nil, !isTime(lastRetry) { return [] }
        guard let indexes else { return Array(repeating: pod, count: count) }
        let taken = indexes.succeeded.union(indexes.failed).union(active.compactMap(\.jobIndex))
        var pods: [Pod] = []
        for index in 0..<indexes.completions where !taken.contains(index) {
            if pods.count == count { break }
            guard isTime(indexes.retry(of: index)) else { continue }
            var own = indexed(pod, index)
            indexes.mark(&own, index: index)
            pods.append(own)
        }
        return pods
    }

    /// Whether `instant` has been reached. If not, schedules a reconcile for that time.
    private mutating func isTime(_ instant: SimulatedInstant?) -> Bool {
        guard let left = instant.map({ now.duration(to: $0) }), left > .zero else { return true }
        nextLook = min(nextLook ?? left, left)
        return false
    }

    /// When the back-off after the last failure ends. The back-off starts at 10 s and doubles with each failure.
    private var lastRetry: SimulatedInstant? {
        let failures = failed.filter { $0.status.phase == "Failed" }.compactMap(\.endOfWork)
        let ends = (earlierFailures + failures).sorted()
        let lastSuccess = succeeded.compactMap(\.endOfWork).max()
        let recent = ends.count { end in lastSuccess.map { end > $0 } ?? true }
        guard let last = ends.last, recent > 0 else { return nil }
        let doubled = Defaults.jobPodBackoff * (1 << min(recent - 1, 10))
        return last.advanced(by: min(doubled, Defaults.jobPodBackoffLimit))
    }

    private func indexed(_ pod: Pod, _ index: Int) -> Pod {
        var pod = pod
        let name = "\(job.metadata.name)-\(index)"
        pod.metadata.generateName = name + "-"
        pod.metadata.annotations[Pod.jobIndexName] = "\(index)"
        pod.metadata.labels[Pod.jobIndexName] = "\(index)"
        if pod.spec.hostname == nil { pod.spec.hostname = name }
        let variable: Value = [
            "name": "JOB_COMPLETION_INDEX",
            "valueFrom": [
                "fieldRef": ["fieldPath": .string("metadata.labels['\(Pod.jobIndexName)']")]
            ],
        ]
        for list in ["initContainers", "containers"] {
            guard let containers = pod.value["spec"][list].array else { continue }
            pod.value["spec"][list] = .array(
                containers.map { container in
                    var container = container
                    container["env"] = .array((container["env"].array ?? []) + [variable])
                    return container
                })
        }
        return pod
    }

    // MARK: - What to say

    /// The Job's status after the plan is carried out. Finished pods are listed as uncounted. If `isReleased`
    /// is true, the pods' finalizers have been removed, so the pods are added to the counters instead.
    func status(isReleased: Bool = false) -> JobStatus {
        var status = job.status
        var tracking = tracking
        if isReleased { tracking.settle(except: []) }
        if !job.spec.suspend, status.startTime == nil {
            status.startTime = CivilTime(now).rfc3339
        }
        let gone = Set(deleted.map(\.metadata.uid))
        let left = active.filter { !gone.contains($0.metadata.uid) }
        let leaving = terminating + deleted.count
        status.setCount("active", left.count + created)
        status.setCount("succeeded", indexes?.succeeded.count ?? tracking.succeeded)
        status.setCount("failed", tracking.failed)
        status.ready = left.count(where: \.isReady)
        status.terminating = leaving
        status.uncountedTerminatedPods = tracking.uncounted
        if let indexes {
            status.completedIndexes = JobIndexes.ranges(indexes.succeeded)
            if job.spec.backoffLimitPerIndex != nil {
                status.failedIndexes = JobIndexes.ranges(indexes.failed) ?? ""
            }
        }
        let isSettled =
            left.isEmpty && leaving == 0 && tracking.isSettled && !isWithholding
        if let failure {
            put("FailureTarget", true, failure, in: &status)
            if isSettled { put("Failed", true, failure, in: &status) }
        } else if let success {
            put("SuccessCriteriaMet", true, success, in: &status)
            if isSettled {
                put("Complete", true, success, in: &status)
                status.completionTime = status.completionTime ?? CivilTime(now).rfc3339
            }
        } else {
            putSuspension(in: &status)
        }
        return status
    }

    private func putSuspension(in status: inout JobStatus) {
        if job.spec.suspend {
            if condition("Suspended")?.isTrue ?? false { return }
            put("Suspended", true, ("JobSuspended", "Job suspended"), in: &status)
            status.startTime = nil
        } else if condition("Suspended")?.isTrue ?? false {
            put("Suspended", false, ("JobResumed", "Job resumed"), in: &status)
            status.startTime = CivilTime(now).rfc3339
        }
    }

    private func put(
        _ type: String, _ isTrue: Bool, _ outcome: Outcome, in status: inout JobStatus
    ) {
        let value = isTrue ? "True" : "False"
        if status.conditions.contains(where: { $0.type == type && $0.status == value }) { return }
        let time = CivilTime(now).rfc3339
        let condition = Condition([
            "type": .string(type), "status": .string(value), "lastProbeTime": .string(time),
            "lastTransitionTime": .string(time), "reason": .string(outcome.reason),
            "message": .string(outcome.message),
        ])
        if let index = status.conditions.firstIndex(where: { $0.type == type }) {
            status.conditions[index] = condition
        } else {
            status.conditions.append(condition)
        }
    }
}

extension JobPlan {
    /// Records the plan's pod counts in the history of the current reconcile.
    func record(in history: History) {
        history.found(
            "pods: \(active.count) active, \(succeeded.count) succeeded, \(failed.count) failed")
        if !active.isEmpty { history.waits(for: "its pods to end") }
    }
}
