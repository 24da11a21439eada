import API
import Phrases

/// The objects that own pods.
extension Examiner {
    func examine(deployment: Item) -> Conclusion {
        let wanted = deployment.spec["replicas"].int ?? 1
        let available = deployment.count("availableReplicas")
        let updated = deployment.count("updatedReplicas")
        let old = deployment.count("replicas") - updated
        let state =
            Self.state(of: deployment, available, of: wanted)
            + (old > 0 ? Phrase(" Old pods: \(old).", "旧版本的 Pod：\(old) 个。") : "")
        if !Self.isObserved(deployment) { return lagging(deployment).explaining(state) }
        let sets = reader.items(.replicaSet, ownedBy: deployment).sorted {
            $0.revision > $1.revision
        }
        if let fault = sets.lazy.compactMap({ examine($0).fault }).first {
            return fault.explaining(state)
        }
        if deployment.spec["paused"] == true {
            return Conclusion(
                Phrase(
                    "The rollout of \(deployment.title) is paused.", "\(deployment.title) 的滚动更新已暂停。"
                ),
                see: "kubectl rollout resume \(deployment.argument)"
            ).explaining(state)
        }
        if wanted == 0, old == 0 {
            return Conclusion(
                Phrase(
                    "\(deployment.title) is scaled to 0.", "\(deployment.title) 的副本数为 0。")
            ).explaining(state)
        }
        return available == wanted && old == 0
            ? Conclusion(fine: state) : lagging(deployment).explaining(state)
    }

    /// Examines a ReplicaSet, ReplicationController, StatefulSet or DaemonSet.
    func examine(set: Item) -> Conclusion {
        let pods = reader.items(.pod, ownedBy: set).filter { !Pod($0.value).isTerminal }
        let wanted =
            set.kind == .daemonSet
            ? set.count("desiredNumberScheduled") : set.spec["replicas"].int ?? 1
        let active = pods.filter { Pod($0.value).isActive }
        let state = Self.state(of: set, active.count { Pod($0.value).isReady }, of: wanted)
        if let fault = fault(among: active) { return fault.explaining(state) }
        if active.count < wanted, let refusal = creationFault(of: set) {
            return refusal.explaining(state)
        }
        // A StatefulSet cannot reuse a pod's name until the old pod is gone.
        if active.count < wanted, let fault = fault(among: pods) { return fault.explaining(state) }
        guard Self.isObserved(set), active.count == wanted else {
            return lagging(set).explaining(state)
        }
        guard set.kind == .daemonSet, wanted == 0 else { return Conclusion(fine: state) }
        let selector = set.spec["template"]["spec"]["nodeSelector"].stringMap?.selectorText
        return Conclusion(
            selector.map {
                Phrase(
                    "No node that takes its pods has the labels of its nodeSelector, \($0).",
                    "能接收它的 Pod 的节点都没有 nodeSelector 要求的标签 \($0)。")
            }
                ?? Phrase(
                    "Its affinity and the nodes' taints leave it no node.", "它的亲和性和节点的污点排除了所有节点。"),
            see: "kubectl get nodes --show-labels"
        ).explaining(state)
    }

    func examine(job: Item) -> Conclusion {
        if job.holds("Complete") {
            return Conclusion(fine: Phrase("\(job.title) is complete.", "\(job.title) 已完成。"))
        }
        if job.spec["suspend"] == true { return Self.suspended(job) }
        let pods = reader.items(.pod, ownedBy: job)
        if let failure = job.condition("Failed"), job.holds("Failed") {
            let reason = failure.text("reason")
            let own = Conclusion(
                Phrase(failure.text("message")), see: "kubectl describe \(job.argument)")
            return (reason == "DeadlineExceeded" ? own : fault(among: pods) ?? own)
                .explaining(
                    Phrase("\(job.title) has failed: \(reason).", "\(job.title) 已失败：\(reason)。"))
        }
        let state = Phrase("\(job.title) is not complete yet.", "\(job.title) 尚未完成。")
        if let fault = fault(among: pods) { return fault.explaining(state) }
        if pods.contains(where: { Pod($0.value).isActive }) {
            return Conclusion(fine: state + Phrase(" Its pods are at work.", "它的 Pod 正在运行。"))
        }
        return (creationFault(of: job) ?? lagging(job)).explaining(state)
    }

    func examine(cronJob: Item) -> Conclusion {
        if cronJob.spec["suspend"] == true { return Self.suspended(cronJob) }
        let schedule = cronJob.spec.text("schedule")
        let state = Phrase(
            "\(cronJob.title) has the schedule \(schedule).", "\(cronJob.title) 的时间表是 \(schedule)。")
        let last = reader.items(.job, ownedBy: cronJob).max { $0.name < $1.name }
        return (stoppedController(of: cronJob) ?? last.flatMap { examine($0).fault })?.explaining(
            state) ?? Conclusion(fine: state)
    }

    func examine(budget: Item) -> Conclusion {
        let allowed = budget.count("disruptionsAllowed")
        let healthy = budget.count("currentHealthy")
        let needed = budget.count("desiredHealthy")
        let state = Phrase(
            "\(budget.title) allows \(allowed) of its pods to be evicted.",
            "\(budget.title) 允许驱逐它的 \(allowed) 个 Pod。")
        if allowed > 0 { return Conclusion(fine: state) }
        if !Self.isObserved(budget) { return lagging(budget).explaining(state) }
        guard reader.items(.pod, in: budget.namespace).contains(where: { Self.selects(budget, $0) })
        else {
            return Conclusion(
                Phrase("Its selector fits no pod.", "它的选择器没有选中任何 Pod。"),
                see: "kubectl describe \(budget.argument)"
            ).explaining(state)
        }
        return Conclusion(
            Phrase(
                "\(budget.title) needs \(needed) ready pod\(needed == 1 ? "" : "s") and has \(healthy), so none may go.",
                "\(budget.title) 需要 \(needed) 个就绪的 Pod，现有 \(healthy) 个，所以一个也不能驱逐。"),
            see: "kubectl get \(budget.argument)"
        ).explaining(state)
    }

    static func selects(_ budget: Item, _ pod: Item) -> Bool {
        budget.spec["selector"].map { LabelSelector($0).selects(pod.metadata) } ?? false
    }

    private static func suspended(_ item: Item) -> Conclusion {
        Conclusion(
            Phrase("It is suspended: its spec.suspend is true.", "它已挂起：spec.suspend 为 true。")
        )
        .explaining(Phrase("\(item.title) starts nothing.", "\(item.title) 不会启动任何东西。"))
    }

    private static func state(of item: Item, _ ready: Int, of wanted: Int) -> Phrase {
        Phrase(
            "\(item.title) has \(ready) of \(wanted) pods ready.",
            "\(item.title) 的 \(wanted) 个 Pod 中有 \(ready) 个就绪。")
    }

    private static func isObserved(_ item: Item) -> Bool {
        item.count("observedGeneration") >= item.metadata.value["generation"].int ?? 0
    }

    /// Explains why the controller of `item` has not finished its work.
    func lagging(_ item: Item) -> Conclusion {
        stoppedController(of: item) ?? programFault(of: item) ?? underWay(item)
    }

    /// Returns the fault of one of `pods`. A pod that is merely starting is reported only if no other pod has a fault.
    func fault(among pods: [Item]) -> Conclusion? {
        var starting: Conclusion?
        for pod in pods {
            guard let fault = examine(pod).fault else { continue }
            guard fault.isUnderWay else { return fault }
            starting = starting ?? fault
        }
        return starting
    }

    /// Why the API server has refused the pods of `owner`; nil if the last attempt to create a pod succeeded.
    private func creationFault(of owner: Item) -> Conclusion? {
        if let stopped = stoppedController(of: owner) { return stopped }
        let event = reader.event(about: owner, "FailedCreate", "SuccessfulCreate")
        let message =
            owner.condition("ReplicaFailure")?.text("message")
            ?? (event?.text("reason") == "FailedCreate" ? event?.text("message") : nil)
        return message.map {
            refusal($0, in: owner.namespace).explaining(
                Phrase(
                    "The API server refuses the pods of \(owner.title).",
                    "API 服务器拒绝了 \(owner.title) 的 Pod。"))
        }
    }
}
