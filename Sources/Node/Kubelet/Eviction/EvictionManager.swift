import API
import Client
import ContainerRuntime
import Machine
import Simulation

/// Evicts one pod at a time while the node's free memory or disk space is below `evictionHard`.
///
/// It also evicts each pod that exceeds its own `StorageLimits`.
///
/// Pods that use more than they request are evicted first, then pods with lower priority, and then pods with higher
/// usage relative to their requests.
///
/// Upstream: kubernetes pkg/kubelet/eviction/eviction_manager.go.
/// Differs: the kubelet removes no images to free space.
struct EvictionManager: Sendable {
    private typealias Resource = EvictionThreshold.Resource

    let context: KubeletContext
    let workers: PodWorkers

    /// Checks the thresholds until the task is cancelled.
    func run() async {
        let limits = Resource.allCases.map { resource in
            let capacity = context.configuration.capacity[resource.rawValue]?.value ?? 0
            let thresholds = context.configuration.evictionHard.filter { $0.resource == resource }
            return (resource, capacity, thresholds.compactMap { $0.bytes(of: capacity) }.max() ?? 0)
        }
        await Routine(context.simulation, every: Defaults.evictionPeriod).run {
            for pod in candidates {
                guard let message = StorageLimits(pod: pod, context: context).violation else {
                    continue
                }
                evict(pod, message)
            }
            for (resource, capacity, threshold) in limits {
                let available = available(resource, of: capacity)
                guard available < threshold else { continue }
                context.lastShortages.value[resource] = context.simulation.now
                reclaim(
                    resource, "Threshold quantity: \(threshold), available: \(available / 1024)Ki.")
            }
            return .repeats
        }
    }

    private var candidates: [Pod] {
        workers.pods.filter { !$0.isCritical && workers[$0.metadata.uid]?.phase == .syncing }
    }

    private func available(_ resource: Resource, of capacity: Int) -> Int {
        resource == .disk
            ? context.configuration.podDirectories.disk?.available ?? capacity
            : capacity - Defaults.systemMemoryBytes - context.runtime.memoryInUse
    }

    private func usage(of pod: Pod, _ resource: Resource) -> Int {
        let ids = context.state(of: pod).containers.map(\.id)
        guard resource == .disk else {
            return ids.reduce(0) { $0 + (context.runtime.usage($1)?.workingSetBytes ?? 0) }
        }
        return ids.reduce(context.configuration.podDirectories.diskUsage(of: pod.metadata.uid)) {
            $0 + context.runtime.diskUsage($1)
        }
    }

    private func reclaim(_ resource: Resource, _ numbers: String) {
        context.recorder.record(
            Node(name: context.configuration.nodeName), .warning, reason: "EvictionThresholdMet",
            message: "Attempting to reclaim \(resource.rawValue)")
        context.log.info(
            "eviction_manager.go:387", "Eviction manager: must evict pod(s) to reclaim",
            ["resourceName": resource.rawValue])
        func rank(_ pod: Pod) -> (Int, Int, Int) {
            let excess =
                usage(of: pod, resource)
                - (PodResources.requests(pod.spec.value)[resource.rawValue]?.value ?? 0)
            return (excess > 0 ? 0 : 1, pod.spec.priority, -excess)
        }
        guard let victim = candidates.min(by: { rank($0) < rank($1) }) else {
            return context.log.info(
                "eviction_manager.go:442",
                "Eviction manager: unable to evict any pods from the node")
        }
        evict(victim, "The node was low on resource: \(resource.rawValue). \(numbers) ")
    }

    private func evict(_ victim: Pod, _ message: String) {
        let verdict = PodFailure(reason: "Evicted", message: message)
        context.recorder.record(victim, .warning, reason: verdict.reason, message: verdict.message)
        context.log.info(
            "eviction_manager.go:629", "Eviction manager: pod is evicted successfully",
            ["pod": victim.namespacedName])
        workers[victim.metadata.uid]?.evict(verdict)
    }
}

extension KubeletContext {
    /// Whether the node is short of `resource` now, or was short of it within the transition period.
    func isUnderPressure(_ resource: EvictionThreshold.Resource) -> Bool {
        guard
            let end = lastShortages.value[resource]?.advanced(
                by: max(configuration.pressureTransitionPeriod, Defaults.evictionPeriod)),
            simulation.now <= end
        else { return false }
        Routine.pass?.holds(until: end)
        return true
    }

    /// Why the node rejects `pod`. Under disk pressure it admits only critical pods, and under
    /// memory pressure it rejects BestEffort pods.
    func pressureRefusal(of pod: Pod) -> PodFailure? {
        let short = EvictionThreshold.Resource.allCases.filter(isUnderPressure)
        guard !short.isEmpty, !pod.isCritical,
            short != [.memory] || PodQOS.classOf(pod.value) == .bestEffort
        else { return nil }
        return .rejected(
            "Evicted",
            "The node had condition: [\(short.map(\.condition).joined(separator: " "))]. ")
    }
}
