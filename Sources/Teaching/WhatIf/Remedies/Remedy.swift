import Phrases

/// A change to a workload's manifest that prevents one kind of outage.
enum Remedy: String, CaseIterable {
    case replicas
    case readinessProbe = "readiness-probe"
    case preStop = "pre-stop"
    case rollingUpdate = "rolling-update"
    case roomForRollout = "room-for-rollout"
    case recreate
    case budget
    case looserBudget = "looser-budget"
    case spreading

    /// Returns the remedies that may fix `problem`, the best first. The choice also depends on the
    /// event in `impact`.
    static func choices(for problem: Problem, in impact: Impact) -> [Remedy] {
        let spreading: [Remedy] = impact.isPacked ? [.spreading] : []
        return switch (problem, impact.event) {
        case (.notServing, _), (.nodeDown, _), (_, nil): []
        case (.diskInUse, _), (.twoServers, _): [.recreate]
        case (.stuckRollout, _): [.roomForRollout]
        case (.blockedDrain, _): [.replicas, .looserBudget]
        case (.podEnded, _): [.preStop]
        case (.notListening, _): [.readinessProbe]
        case (.noReadyPod, .rollout), (.noReadyPod, .badRelease): [.rollingUpdate, .replicas]
        case (.noReadyPod, .podLoss): [.replicas]
        case (.noReadyPod, .drain): [.replicas] + spreading + [.budget]
        case (.noReadyPod, .nodeLoss): [.replicas] + spreading
        }
    }

    /// The number of the lab that teaches this remedy.
    var lab: Int {
        switch self {
        case .replicas, .budget, .looserBudget: 13
        case .readinessProbe, .preStop, .rollingUpdate, .roomForRollout, .recreate: 11
        case .spreading: 18
        }
    }

    var title: Phrase {
        switch self {
        case .replicas: Phrase("a second replica", "第二个副本")
        case .readinessProbe: Phrase("a readiness probe", "就绪探针")
        case .preStop: Phrase("a preStop wait", "preStop 等待")
        case .rollingUpdate: Phrase("a rolling update", "滚动更新")
        case .roomForRollout: Phrase("a rollout without surge", "不超额的滚动更新")
        case .recreate: Phrase("the strategy Recreate", "Recreate 策略")
        case .budget: Phrase("a disruption budget", "干扰预算")
        case .looserBudget: Phrase("a looser budget", "更宽松的预算")
        case .spreading: Phrase("spreading", "分散部署")
        }
    }

    /// A condition that the user must check before applying the remedy, because the manifests do
    /// not show whether it holds.
    var condition: Phrase? {
        switch self {
        case .replicas:
            Phrase(
                "Add the replica only if the program keeps no data or sessions, not even in memory, so that either pod can answer any request.",
                "只有程序不保存数据或会话（内存中也不保存）、任何一个 Pod 都能处理任何请求时，才增加副本。")
        case .preStop:
            Phrase(
                "A program that serves on for some seconds after SIGTERM needs no wait (--on-sigterm ignore).",
                "收到 SIGTERM 后还会继续服务几秒的程序不需要等待（--on-sigterm ignore）。")
        default: nil
        }
    }

    var effect: Phrase {
        switch self {
        case .replicas:
            Phrase(
                "One pod serves while the other is replaced.",
                "一个 Pod 被替换时，另一个继续服务。")
        case .readinessProbe:
            Phrase(
                "A pod gets requests only when it listens. Use httpGet if it has a health path.",
                "Pod 开始监听后才会收到请求。如果有健康检查路径，请改用 httpGet。")
        case .preStop:
            Phrase(
                "A deleted pod serves on until kube-proxy has removed its rule. It needs Kubernetes 1.30 or later.",
                "被删除的 Pod 继续服务，直到 kube-proxy 移除它的规则。需要 Kubernetes 1.30 或更高版本。")
        case .rollingUpdate:
            Phrase("An old pod stays until a new one is ready.", "新 Pod 就绪之前，旧 Pod 一直保留。")
        case .roomForRollout:
            Phrase(
                "An old pod leaves first, and makes room for a new one.", "旧 Pod 先退出，为新 Pod 腾出位置。")
        case .recreate:
            Phrase(
                "The old pod leaves its volume before the new one starts. In return, each rollout has a short outage, and a bad release has one until you roll back.",
                "旧 Pod 释放卷之后，新 Pod 才启动。代价是每次滚动更新都有短暂中断，而有问题的版本会中断到回滚为止。")
        case .budget, .looserBudget:
            Phrase("A drain evicts one pod at a time.", "排空节点时每次只驱逐一个 Pod。")
        case .spreading:
            Phrase("The pods run on different nodes.", "各 Pod 运行在不同的节点上。")
        }
    }
}
