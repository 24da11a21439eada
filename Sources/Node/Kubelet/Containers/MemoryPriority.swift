import API
import Simulation

/// Computes the OOM score adjustment: 1000 means that the kernel kills the container first, and -1000 means never.
///
/// ```
///   Guaranteed, or critical for the node   -997
///   Burstable                              3 to 999; a larger memory request gives a lower score
///   BestEffort                             1000
/// ```
/// Upstream: kubernetes pkg/kubelet/qos/policy.go GetContainerOOMScoreAdjust.
enum MemoryPriority {
    /// The value of the container's `oom_score_adj`. `memory` is the node's total memory in bytes.
    static func adjustment(of container: Container, in pod: Pod, memory: Int) -> Int {
        if pod.spec.priorityClassName == "system-node-critical" { return -997 }
        switch PodQOS.classOf(pod.value) {
        case .guaranteed: return -997
        case .bestEffort: return 1000
        case .burstable: break
        }
        var requested = request(container)
        if container.isSidecar {
            // A sidecar must not be killed before the pod's regular containers.
            requested = max(requested, pod.spec.containers.map(request).min() ?? 0)
        }
        requested = requested.addingOrClamped(shareOfPodRequest(pod))
        return min(max(1000 - requested.multipliedOrClamped(by: 1000) / max(1, memory), 3), 999)
    }

    /// Subtracts the containers' memory requests from the pod-level request; returns one container's share of the rest.
    private static func shareOfPodRequest(_ pod: Pod) -> Int {
        guard let whole = pod.spec.resources?.requests["memory"]?.value else { return 0 }
        var spec = pod.spec.value
        spec["resources"] = nil
        spec["overhead"] = nil
        let rest = max(whole - (PodResources.requests(spec)["memory"]?.value ?? 0), 0)
        return rest / max(pod.spec.initContainers.count + pod.spec.containers.count, 1)
    }

    private static func request(_ container: Container) -> Int {
        container.resources.requests["memory"]?.value ?? 0
    }
}
