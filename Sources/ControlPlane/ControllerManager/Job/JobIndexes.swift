import API
import Simulation

/// The state of each index of an indexed Job: succeeded, failed for good, or to be retried.
///
/// ```
///   index 0: pod failed (0 failures before) ──▶ pod failed (1) ──▶ beyond backoffLimitPerIndex 1
///            the next pod's annotation says 1       ──▶ status.failedIndexes: "0"
/// ```
/// Each pod carries the failure count of its index in an annotation, so earlier pods can be
/// deleted.
///
/// Upstream: kubernetes pkg/controller/job/indexed_job_utils.go and backoff_utils.go.
struct JobIndexes: Sendable {
    private static let failures = "batch.kubernetes.io/job-index-failure-count"
    private static let ignoredFailures = "batch.kubernetes.io/job-index-ignored-failure-count"

    let completions: Int
    private(set) var succeeded: Set<Int>
    /// Indexes that are not tried again.
    private(set) var failed: Set<Int> = []
    /// The last failed pod of each index that has no replacement yet.
    private var lastFailed: [Int: Pod] = [:]
    private let isLimited: Bool
    private let policy: PodFailurePolicy?

    /// `failed` are the pods that count as failed, and `active` are the running pods.
    init(_ job: Job, succeeded: [Pod], failed pods: [Pod], active: [Pod]) {
        completions = job.spec.completions ?? 0
        policy = job.spec.podFailurePolicy
        isLimited = job.spec.backoffLimitPerIndex != nil
        let known = (succeeded.compactMap(\.jobIndex) + Self.numbers(job.status.completedIndexes))
        self.succeeded = Set(known.filter { [completions] in $0 < completions })
        guard let limit = job.spec.backoffLimitPerIndex else { return }
        failed = Set(Self.numbers(job.status.failedIndexes)).filter { [completions] in
            $0 < completions
        }
        for pod in pods {
            guard let index = pod.jobIndex, index < completions else { continue }
            if lastFailed[index].map({ Self.attempts($0) < Self.attempts(pod) }) ?? true {
                lastFailed[index] = pod
            }
            let verdict = policy?.verdict(on: pod)?.action
            let isOver = verdict != "Ignore" && Self.count(Self.failures, of: pod) >= limit
            if isOver || verdict == "FailIndex" { failed.insert(index) }
        }
        for pod in active { if let index = pod.jobIndex { lastFailed[index] = nil } }
        failed.subtract(self.succeeded)
    }

    private static func count(_ name: String, of pod: Pod) -> Int {
        pod.metadata.annotation(name).flatMap { Int($0) } ?? 0
    }

    private static func attempts(_ pod: Pod) -> Int {
        count(failures, of: pod).addingOrClamped(count(ignoredFailures, of: pod))
    }

    /// Whether the pod must be kept until the replacement pod has copied this pod's failure count.
    func isNeeded(_ pod: Pod) -> Bool {
        guard isLimited, let index = pod.jobIndex, !failed.contains(index) else { return false }
        return lastFailed[index]?.metadata.uid == pod.metadata.uid
    }

    /// The time at which a failed index may be retried. The delay starts at 10 s and doubles with each failure.
    func retry(of index: Int) -> SimulatedInstant? {
        guard let pod = lastFailed[index], let end = pod.endOfWork else { return nil }
        let pause = Defaults.jobPodBackoff * (1 << min(Self.count(Self.failures, of: pod), 10))
        return end.advanced(by: min(pause, Defaults.jobPodBackoffLimit))
    }

    /// Annotates a new pod with the failure count of its index.
    func mark(_ pod: inout Pod, index: Int) {
        guard isLimited else { return }
        let last = lastFailed[index]
        let isIgnored = last.flatMap { policy?.verdict(on: $0)?.action } == "Ignore"
        let counted =
            last.map { Self.count(Self.failures, of: $0).addingOrClamped(isIgnored ? 0 : 1) } ?? 0
        let ignored = last.map {
            Self.count(Self.ignoredFailures, of: $0).addingOrClamped(isIgnored ? 1 : 0)
        }
        pod.metadata.annotations[Self.failures] = "\(counted)"
        if let ignored, ignored > 0 {
            pod.metadata.annotations[Self.ignoredFailures] = "\(ignored)"
        }
    }

    // MARK: - As the status writes them

    /// The inverse of `ranges`; skips parts that are not numbers.
    static func numbers(_ text: String?) -> [Int] {
        var numbers: [Int] = []
        for part in (text ?? "").split(separator: ",") {
            let ends = part.split(separator: "-").compactMap { Int($0) }
            guard let first = ends.first, let last = ends.last, first <= last else { continue }
            numbers += first...min(last, first.addingOrClamped(Defaults.jobIndexLimit))
        }
        return numbers
    }

    /// Formats indexes as `0-2,4`; nil for an empty set.
    static func ranges(_ indexes: Set<Int>) -> String? {
        let numbers = indexes.sorted()
        var parts: [String] = []
        var start = 0
        while start < numbers.count {
            var end = start
            while end + 1 < numbers.count, numbers[end + 1] == numbers[end] + 1 { end += 1 }
            let separator = end == start + 1 ? "," : "-"
            parts.append(
                end == start
                    ? "\(numbers[start])" : "\(numbers[start])\(separator)\(numbers[end])")
            start = end + 1
        }
        return parts.isEmpty ? nil : parts.joined(separator: ",")
    }
}

extension Pod {
    static let jobIndexName = "batch.kubernetes.io/job-completion-index"

    /// The pod's completion index in an indexed Job.
    var jobIndex: Int? { metadata.annotation(Self.jobIndexName).flatMap { Int($0) } }

    /// When the pod's last container finished, if that is known.
    var endOfWork: SimulatedInstant? {
        let ends = status.containerStatuses.compactMap { $0.state.terminated?.finishedAt }
        return ends.compactMap(instant).max()
            ?? status[condition: "Ready"]?.lastTransitionTime.flatMap(instant)
            ?? metadata.deletionTimestamp.flatMap(instant)
    }
}
