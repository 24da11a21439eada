import API
import Diagnosis
import Phrases
import Simulation

/// The fixes that `what-if` suggests for one workload, and the rules for which fixes are safe.
///
/// **Invariants**
/// 1. If the workload may store data, no fix adds a replica, spreads its pods, or makes old and new
///    pods overlap for longer.
/// 2. If the workload has the strategy `Recreate`, no fix adds a replica or changes the strategy.
/// 3. An added probe checks only a TCP port to which a Service sends traffic.
/// 4. A container's existing hooks and probes are never changed.
struct WorkloadPatch {
    let workload: Workload
    let application: Application
    /// The remedies, in the order in which they were added.
    private(set) var remedies: [Remedy] = []
    /// The remedies that were tried and removed again, because the pods did not start with them.
    private var withdrawn: [Remedy] = []

    init(_ workload: Workload, in application: Application) {
        self.workload = workload
        self.application = application
    }

    var item: Item { workload.item }

    /// The containers that get a Service's traffic and have no readiness probe, each with its port.
    var unprobed: [(name: String, port: Int)] {
        var seen: Set<String> = []
        return application.services.ports(of: workload).compactMap { port in
            let server = workload.server(at: port)
            let name = server.text("name")
            return server["readinessProbe"].object == nil && seen.insert(name).inserted
                ? (name, port) : nil
        }
    }

    /// The names of the containers without a preStop hook. Sidecars are included, because requests
    /// can fail if a sidecar stops before the main container.
    var unhooked: [String] {
        workload.podSpec.list("containers").filter { PreStopHook(of: $0) == .absent }.map {
            $0.text("name")
        }
    }

    /// Whether the workload can safely have `remedy`, and does not have it yet.
    func canAdd(_ remedy: Remedy) -> Bool {
        guard workload.canRollOut, workload.replicas > 0, !remedies.contains(remedy),
            !withdrawn.contains(remedy)
        else {
            return false
        }
        let mayAddPod = workload.restriction == nil
        let canChangeStrategy =
            item.kind == .deployment && !workload.hasRecreate && !remedies.contains(.rollingUpdate)
            && !remedies.contains(.roomForRollout)
        switch remedy {
        case .replicas: return mayAddPod && workload.isSingle
        case .readinessProbe: return !unprobed.isEmpty && !hasPeers
        case .preStop:
            // Add no preStop hook here, because its wait would keep a deleted pod running beside the replacement pod.
            if workload.hasRecreate, workload.isSingle { return false }
            return application.services.ports(of: workload).contains {
                unhooked.contains(workload.server(at: $0).text("name"))
            }
        case .recreate: return workload.overlapsOnVolume && workload.volumeConflict != nil
        case .rollingUpdate:
            let strategy = item.spec["strategy"]
            return mayAddPod && canChangeStrategy
                && (workload.stopsAllPodsFirst
                    || strategy["rollingUpdate"]["maxUnavailable"] ?? 0 != 0)
        case .roomForRollout: return canChangeStrategy
        case .budget:
            return item.kind != .daemonSet && !workload.mustStaySingle && canHaveOwnBudget
        case .looserBudget: return canLoosenBudget
        case .spreading:
            return !workload.mayKeepData && item.kind != .daemonSet && workload.nodeNames.isEmpty
        }
    }

    mutating func add(_ remedy: Remedy) {
        if canAdd(remedy) { remedies.append(remedy) }
    }

    /// Removes the remedies that add a replica or spread the pods. Call this if the patched pods do
    /// not start, for example because of a quota.
    mutating func withdrawRemediesThatNeedRoom() {
        withdrawn += remedies.filter { $0 == .replicas || $0 == .spreading }
        remedies.removeAll { [withdrawn] in withdrawn.contains($0) }
    }

    /// Whether the workload has exactly one PodDisruptionBudget, and setting its `maxUnavailable`
    /// to 1 is a safe change. It is unsafe if the budget also covers a workload that must never
    /// have two pods, because an evicted pod may still be running when its replacement starts.
    private var canLoosenBudget: Bool {
        guard workload.budgets.count == 1, let budget = workload.budgets.first else { return false }
        return budget.spec["maxUnavailable"] != 1 && !protectsSinglePod(budget)
    }

    private func protectsSinglePod(_ budget: Item) -> Bool {
        application.workloads.contains { other in
            other.mustStaySingle && other.budgets.contains { $0.subject == budget.subject }
        }
    }

    /// Whether the pods may be members of a cluster, as with ZooKeeper. A readiness probe could
    /// then cause a deadlock. The first pod may not open its port until the second pod runs, but a
    /// StatefulSet starts the second pod only when the first is ready.
    private var hasPeers: Bool { item.kind == .statefulSet && !workload.isSingle }

    /// Whether a PodDisruptionBudget can be added with the workload's name and selector. The
    /// workload must have no budget yet, the name must be free, and the selector must match no
    /// other workload.
    private var canHaveOwnBudget: Bool {
        workload.budgets.isEmpty
            && !application.items.contains {
                $0.kind == .budget && $0.namespace == item.namespace && $0.name == item.name
            }
            && application.workloads.count {
                $0.item.namespace == item.namespace && $0.isSelected(by: item.spec["selector"])
            } == 1
    }

    /// Returns advice for fixing `problem` by hand, for use when no patch is safe.
    func advice(on problem: Problem) -> Phrase? {
        guard workload.canRollOut else {
            return problem == .notServing
                ? nil
                : Phrase(
                    "Run the pods from a Deployment or a StatefulSet.",
                    "请用 Deployment 或 StatefulSet 运行这些 Pod。")
        }
        switch problem {
        case .twoServers where !workload.isSingle:
            return Phrase(
                "Run one server on the volume, or give each server its own volume in a StatefulSet.",
                "请在这个卷上只运行一个服务器，或用 StatefulSet 给每个服务器一个自己的卷。")
        case .podEnded where unhooked.count < workload.podSpec.list("containers").count:
            return Phrase(
                "Let the container's own preStop hook wait for \(Defaults.preStopSeconds) seconds, within the grace period.",
                "请让容器自己的 preStop 钩子在宽限期之内等待 \(Defaults.preStopSeconds) 秒。")
        case .notListening where hasPeers && !unprobed.isEmpty:
            return Phrase(
                "Add a readiness probe. If the pods wait for each other at their start, they also need podManagementPolicy: Parallel, and publishNotReadyAddresses in their headless Service; otherwise the probe keeps them from forming a cluster.",
                "请添加就绪探针。如果这些 Pod 启动时会互相等待，还需要设置 podManagementPolicy: Parallel，并在它们的无头 Service 中设置 publishNotReadyAddresses；否则探针会使它们无法组成集群。"
            )
        case .notListening:
            return Phrase(
                "Let the readiness probe ask the Service's port, and do not publish addresses that are not ready.",
                "请让就绪探针检查 Service 的端口，并且不要发布未就绪的地址。")
        case .blockedDrain where workload.budgets.count > 1:
            return Phrase("Let only one budget select them.", "请只让一个预算选中它们。")
        case .blockedDrain where workload.budgets.contains(where: protectsSinglePod):
            return Phrase(
                "The budget protects a single pod that keeps data, or whose Deployment uses Recreate. Exempt that pod, unless you want to approve each of its evictions by hand.",
                "这个预算保护着一个保存数据或使用 Recreate 策略的单个 Pod。请把它排除在预算之外，除非你想亲自批准它的每次驱逐。")
        case .noReadyPod where !workload.nodeNames.isEmpty:
            return Phrase("Let the pods run on more nodes.", "请允许这些 Pod 运行在更多节点上。")
        case .noReadyPod where !withdrawn.isEmpty:
            return Phrase(
                "A second pod on another node did not start; make room for it in the quota or the affinity.",
                "另一个节点上的第二个 Pod 无法启动；请在配额或亲和性中为它留出位置。")
        default: return nil
        }
    }
}
