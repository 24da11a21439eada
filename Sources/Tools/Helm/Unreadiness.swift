import API
import Simulation

/// Why `helm --wait` does not count an object as ready.
///
/// Upstream: kubernetes-sigs/cli-utils pkg/kstatus/status, which Helm 4 asks about every object of a release.
struct Unreadiness {
    /// Helm does not wait any longer for an object that has failed.
    var hasFailed = false
    var message: String

    /// How long a pod may be unschedulable before it counts as failed. Source: kstatus.
    private static let scheduleWindow = Duration.seconds(15)

    private static func waiting(_ message: String) -> Self { Self(message: message) }
    private static func failed(_ message: String) -> Self {
        Self(hasFailed: true, message: message)
    }

    /// Nil if `object` is ready. A Job is ready once it has started, unless Helm `waitsForJobs`.
    static func of(_ object: Value, waitsForJobs: Bool, now: SimulatedInstant) -> Self? {
        let kind = object.text("kind")
        let spec = object["spec"] ?? [:]
        let status = object["status"] ?? [:]
        if kind == "Deployment", spec["paused"] == true { return nil }
        if let generation = object["metadata"]["generation"].int,
            let observed = status["observedGeneration"].int, generation != observed
        {
            return waiting(
                "\(kind) generation is \(generation), but latest observed generation is \(observed)"
            )
        }
        switch kind {
        case "Deployment": return deployment(spec, status)
        case "StatefulSet": return statefulSet(spec, status)
        case "ReplicaSet":
            return shortage(
                spec["replicas"].int ?? 1, status,
                ["Labelled": "fullyLabeledReplicas", "Available": "availableReplicas"])
        case "DaemonSet":
            guard status["observedGeneration"] != nil else {
                return waiting("DaemonSet status.observedGeneration not found")
            }
            return shortage(
                status["desiredNumberScheduled"].int ?? 0, status,
                [
                    "Current": "currentNumberScheduled", "Updated": "updatedNumberScheduled",
                    "Available": "numberAvailable",
                ])
        case "Pod":
            let created = CivilTime(rfc3339: object["metadata"]["creationTimestamp"].string ?? "")
            return pod(status, age: created?.instant.duration(to: now) ?? .zero)
        case "Job": return job(status, mustEnd: waitsForJobs)
        case "PersistentVolumeClaim":
            let phase = status.text("phase")
            return phase == "Bound" ? nil : waiting("PVC is not Bound. phase: " + phase)
        case "CustomResourceDefinition":
            return isTrue("Established", status) ? nil : waiting("Install in progress")
        default:
            guard let ready = condition("Ready", status), ready["status"] != "True" else {
                return nil
            }
            return waiting(ready.text("message"))
        }
    }

    private static func deployment(_ spec: Value, _ status: Value) -> Self? {
        if condition("Progressing", status)["reason"] == "ProgressDeadlineExceeded" {
            return failed("Progress deadline exceeded")
        }
        let wanted = spec["replicas"].int ?? 1
        return shortage(wanted, status, ["Replicas": "replicas", "Updated": "updatedReplicas"])
            ?? surplus(wanted, status)
            ?? shortage(wanted, status, ["Available": "availableReplicas"])
            ?? (isTrue("Available", status) ? nil : waiting("Deployment not Available"))
    }

    private static func statefulSet(_ spec: Value, _ status: Value) -> Self? {
        if spec["updateStrategy"]["type"] == "OnDelete" { return nil }
        let wanted = spec["replicas"].int ?? 1
        let partition = spec["updateStrategy"]["rollingUpdate"]["partition"].int ?? 0
        return shortage(wanted, status, ["Replicas": "replicas", "Ready": "readyReplicas"])
            ?? surplus(wanted, status)
            ?? shortage(wanted - partition, status, ["updated": "updatedReplicas"])
    }

    private static func pod(_ status: Value, age: Duration) -> Self? {
        if ["Succeeded", "Failed"].contains(status.text("phase")) || isTrue("Ready", status) {
            return nil
        }
        if status["phase"] == "Running" {
            let looping = status.list("containerStatuses").filter {
                $0["state"]["waiting"]["reason"] == "CrashLoopBackOff"
            }.map { $0.text("name") }
            return looping.isEmpty
                ? waiting("Pod is running but is not Ready")
                : failed("Containers in CrashLoop state: " + looping.joined(separator: ","))
        }
        guard condition("PodScheduled", status)["reason"] == "Unschedulable" else {
            return waiting("Pod is in the Pending phase")
        }
        return age < scheduleWindow
            ? waiting("Pod has not been scheduled") : failed("Pod could not be scheduled")
    }

    private static func job(_ status: Value, mustEnd: Bool) -> Self? {
        if isTrue("Complete", status) { return nil }
        if isTrue("Failed", status) { return failed("Job Failed") }
        if status["startTime"] == nil { return waiting("Job not started") }
        return mustEnd ? waiting("Job in progress") : nil
    }

    /// Reports the first status field whose count is below `wanted`. `counts` maps message labels to status fields.
    private static func shortage(
        _ wanted: Int, _ status: Value, _ counts: KeyValuePairs<String, String>
    ) -> Self? {
        counts.first { status[$0.value].int ?? 0 < wanted }.map {
            waiting("\($0.key): \(status[$0.value].int ?? 0)/\(wanted)")
        }
    }

    private static func surplus(_ wanted: Int, _ status: Value) -> Self? {
        let extra = (status["replicas"].int ?? 0) - wanted
        return extra > 0 ? waiting("Pending termination: \(extra)") : nil
    }

    private static func condition(_ type: String, _ status: Value) -> Value? {
        status.list("conditions").first { $0.text("type") == type }
    }

    private static func isTrue(_ type: String, _ status: Value) -> Bool {
        condition(type, status)["status"] == "True"
    }
}
