import API
import Encoding

/// Rejects nodes without enough free resources for the pod's requests, and prefers emptier nodes.
///
/// Upstream: kubernetes pkg/scheduler/framework/plugins/noderesources (Fit with LeastAllocated).
struct NodeResourcesFit: FilterPlugin, ScorePlugin {
    let name = "NodeResourcesFit"
    let weight = 1
    var scoringStrategy = ScoringStrategy.leastAllocated

    /// Whether emptier or fuller nodes are preferred.
    enum ScoringStrategy: String {
        case leastAllocated = "LeastAllocated"
        case mostAllocated = "MostAllocated"
    }

    func filter(_ pod: PodInfo, _ node: NodeInfo) -> Rejection? {
        let wanted = pod.requests
        let has = node.allocatable
        let taken = node.requested
        var reasons: [String] = []
        var details: [String] = []
        // Preemption cannot help if a request exceeds the node's allocatable amount.
        var isResolvable = true
        func check(_ name: String, _ wanted: Int, _ has: Int, _ taken: Int) {
            guard wanted > 0, wanted > has - taken else { return }
            reasons.append("Insufficient \(name)")
            if wanted > has { isResolvable = false }
            let amounts = [wanted, has - taken, has].map {
                name == "cpu" ? Quantity(milli: $0) : Quantity($0, format: .binarySI)
            }
            details.append("\(name): \(amounts[0]) requested, \(amounts[1]) of \(amounts[2]) free")
        }
        if node.podCount + 1 > node.podsMax {
            reasons.append("Too many pods")
            details.append("pods: \(node.podCount) of \(node.podsMax)")
        }
        check("cpu", wanted.milliCPU, has.milliCPU, taken.milliCPU)
        check("memory", wanted.memory, has.memory, taken.memory)
        check(
            "ephemeral-storage", wanted.ephemeralStorage, has.ephemeralStorage,
            taken.ephemeralStorage)
        for (name, amount) in wanted.others.sorted(by: { $0.key < $1.key }) {
            check(name, amount, has.others[name] ?? 0, taken.others[name] ?? 0)
        }
        return reasons.isEmpty
            ? nil : Rejection(reasons, isResolvable: isResolvable, details: details)
    }

    /// Averages the free percentages of CPU and memory. With `MostAllocated`, averages the used percentages instead.
    func score(_ pod: PodInfo, _ node: NodeInfo) -> Int {
        let taken = node.nonZeroRequested + pod.nonZeroRequests
        let cpu = share(taken.milliCPU, node.allocatable.milliCPU)
        let memory = share(taken.memory, node.allocatable.memory)
        return (cpu + memory) / 2
    }

    /// The percentage of a resource that is free or, with `MostAllocated`, in use.
    private func share(_ taken: Int, _ has: Int) -> Int {
        guard has > 0 else { return 0 }
        let used = min(taken, has)
        return 100 * (scoringStrategy == .mostAllocated ? used : has - used) / has
    }
}

/// Prefers nodes on which similar fractions of CPU and memory would be requested.
struct NodeResourcesBalancedAllocation: ScorePlugin {
    let name = "NodeResourcesBalancedAllocation"
    let weight = 1

    func score(_ pod: PodInfo, _ node: NodeInfo) -> Int {
        // A pod that requests nothing cannot balance anything.
        guard pod.requests.milliCPU > 0 || pod.requests.memory > 0 else { return 0 }
        let taken = node.requested + pod.requests
        func share(_ taken: Int, _ has: Int) -> Double {
            has == 0 ? 1 : min(1, Double(taken) / Double(has))
        }
        let cpu = share(taken.milliCPU, node.allocatable.milliCPU)
        let memory = share(taken.memory, node.allocatable.memory)
        // The standard deviation of two numbers is half their distance.
        return Int((1 - abs(cpu - memory) / 2) * 100)
    }
}

/// Prefers nodes that have the pod's images already.
///
/// `ImageLocality` ignores how many nodes have an image; upstream scores rare images
/// lower, so that pods do not pile up on one node.
struct ImageLocality: ScorePlugin {
    let name = "ImageLocality"
    let weight = 1

    func score(_ pod: PodInfo, _ node: NodeInfo) -> Int {
        let bytes = pod.images.reduce(0) { $0 + (node.imageBytes[$1] ?? 0) }
        // The score depends on the total size of the pod's images that the node already has. It is 0 up to 23 MB, and
        // reaches 100 at 1 GB per container.
        let least = 23 << 20
        let most = (1000 << 20) * max(1, pod.images.count)
        return 100 * (min(max(bytes, least), most) - least) / (most - least)
    }
}
