import API

/// Counts each finished pod of a Job exactly once, even if a component crashes between the steps.
///
/// ```
///   pod ends, has the finalizer ──▶ its uid in status.uncountedTerminatedPods   (first write)
///                                ──▶ the finalizer is taken off the pod
///                                ──▶ uid out of the list, counter up by one     (second write)
/// ```
/// The finalizer keeps a pod from being removed before it is recorded. If a listed uid belongs to a
/// pod without the finalizer, only the second write is still missing.
///
/// Upstream: kubernetes pkg/controller/job/job_controller.go trackJobStatusAndRemoveFinalizers.
struct JobTracking: Sendable {
    static let finalizer = "batch.kubernetes.io/job-tracking"

    private(set) var succeeded: Int
    private(set) var failed: Int
    /// The pods' uids, in the order in which they were recorded.
    private(set) var uncountedSucceeded: [String]
    private(set) var uncountedFailed: [String]

    init(_ status: JobStatus) {
        succeeded = status.succeeded
        failed = status.failed
        let uncounted = status.uncountedTerminatedPods
        uncountedSucceeded = Self.uids(uncounted?["succeeded"])
        uncountedFailed = Self.uids(uncounted?["failed"])
    }

    private static func uids(_ value: Value?) -> [String] {
        (value?.array ?? []).compactMap(\.string)
    }

    /// Whether every finished pod has been added to a counter.
    var isSettled: Bool { uncountedSucceeded.isEmpty && uncountedFailed.isEmpty }

    var allSucceeded: Int { succeeded + uncountedSucceeded.count }
    var allFailed: Int { failed + uncountedFailed.count }

    /// Records the finished pods that still have the finalizer.
    ///
    /// The successes of an indexed Job are tracked by their indexes instead.
    mutating func note(_ ended: [Pod], isIndexed: Bool) {
        for pod in ended {
            let uid = pod.metadata.uid
            if uncountedSucceeded.contains(uid) || uncountedFailed.contains(uid) { continue }
            if pod.status.phase != "Succeeded" {
                uncountedFailed.append(uid)
            } else if !isIndexed {
                uncountedSucceeded.append(uid)
            }
        }
    }

    /// Adds the recorded pods to the counters, except those in `tracked`, which still have the finalizer.
    mutating func settle(except tracked: Set<String>) {
        let before = (allSucceeded, allFailed)
        uncountedSucceeded.removeAll { !tracked.contains($0) }
        uncountedFailed.removeAll { !tracked.contains($0) }
        succeeded = before.0 - uncountedSucceeded.count
        failed = before.1 - uncountedFailed.count
    }

    var uncounted: Value {
        var value: Value = .object(Object())
        if !uncountedSucceeded.isEmpty {
            value["succeeded"] = .array(uncountedSucceeded.map(Value.string))
        }
        if !uncountedFailed.isEmpty {
            value["failed"] = .array(uncountedFailed.map(Value.string))
        }
        return value
    }
}

extension Pod {
    /// Whether a Job still has to count this pod before the pod can be removed.
    var isTracked: Bool { metadata.finalizers.contains(JobTracking.finalizer) }
}
