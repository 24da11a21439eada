import API
import Diagnosis

/// Reads a workload's current state from the simulated cluster.
extension Workload {
    /// Whether the workload's rollout is complete: all its pods are up to date and available.
    func isSettled(in reader: ClusterReader) -> Bool {
        guard canRollOut, let live = reader.item(item.subject) else {
            let pods = pods(in: reader)
            // A pod that has no controller is never replaced, so such a pod counts as settled even
            // after its deletion.
            return pods.allSatisfy { $0.holds("Ready") }
                && (item.kind == .pod || pods.count == replicas)
        }
        guard live.count("observedGeneration") == live.metadata.value["generation"].int else {
            return false
        }
        let strategy = live.spec["updateStrategy"]
        let isDaemonSet = item.kind == .daemonSet
        let wanted =
            isDaemonSet ? live.count("desiredNumberScheduled") : live.spec["replicas"].int ?? 0
        let kept =
            strategy["type"] == "OnDelete" ? wanted : strategy["rollingUpdate"]["partition"].int
        let updated = live.count(isDaemonSet ? "updatedNumberScheduled" : "updatedReplicas")
        return updated >= wanted - (kept ?? 0)
            && live.count(isDaemonSet ? "currentNumberScheduled" : "replicas") == wanted
            && live.count(isDaemonSet ? "numberAvailable" : "availableReplicas") == wanted
    }

    /// Returns the workload's pods that have not ended, sorted by name.
    func pods(in reader: ClusterReader) -> [Item] {
        reader.items(.pod, in: item.namespace).filter {
            $0.metadata.annotation(TrialManifest.workloadAnnotation) == item.title
                && Pod($0.value).isActive
        }
    }

    /// Whether the workload's pods fail to start because of the user's manifests. For example, a
    /// quota or a Pod Security level rejects them, or a ConfigMap lacks a key.
    func isBlockedByManifests(in reader: ClusterReader) -> Bool {
        let pods = pods(in: reader)
        if item.kind == .deployment ? pods.count < replicas : pods.isEmpty { return true }
        return pods.contains { pod in
            (pod.status.list("initContainerStatuses") + pod.status.list("containerStatuses"))
                .contains {
                    $0["state"]["waiting"]["reason"] == "CreateContainerConfigError"
                }
        }
    }
}
