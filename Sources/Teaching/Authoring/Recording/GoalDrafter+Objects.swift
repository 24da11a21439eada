import API
import Cluster
import Encoding
import Labs
import Session
import Simulation

/// Drafts the obvious goals, and lists possible mistakes, for the objects that a step creates, changes or deletes.
extension GoalDrafter {
    /// The roles, bindings and network policies that the step has written. Goals check what these
    /// objects allow, and not their fields.
    private var judgedByEffect: [History.Subject] {
        grants.flatMap { [$0.binding, $0.role] } + withdrawnGrants.map(\.binding)
            + histories.map { $0[0].subject }.filter { $0.kind == "NetworkPolicy" }
    }

    /// The step's writes, grouped by object, for each object that gets its own goals. A new object whose name the
    /// teacher never typed must come from a chart or a download. Such an object gets goals only if it has pods.
    private var ownHistories: [[History.Write]] {
        let judgedByEffect = judgedByEffect
        return histories.filter { writes in
            let subject = writes[0].subject
            return !judgedByEffect.contains(subject)
                && (writes[0].old != nil || typed.has(subject.name) || subject.hasPods)
        }
    }

    var objectGoals: [DraftGoal] {
        ownHistories.flatMap { writes -> [DraftGoal] in
            let subject = writes[0].subject
            guard let object = writes[writes.count - 1].stored else {
                let gone = DraftGoal(
                    rule: .wait(subject.state(.isGone)),
                    name: texts.about(subject, "is gone", "已删除"))
                return writes[0].old == nil ? [] : [gone]
            }
            let before = writes[0].old as? Value
            let tests =
                before["spec"] == object["spec"] ? [] : tests(of: subject, object, before: before)
            return [existence(of: subject)] + selections(of: subject, object) + tests
        }
    }

    private func existence(of subject: History.Subject) -> DraftGoal {
        DraftGoal(rule: .state(subject.state(.exists)), name: texts.about(subject, "exists", "存在"))
    }

    /// Returns goals that require a Service or PodDisruptionBudget to select the same workloads as
    /// the teacher's object. The learner may use any labels.
    private func selections(of subject: History.Subject, _ object: Value) -> [DraftGoal] {
        guard !subject.hasPods, let selector = LabelSelector(inSpecOf: object) else { return [] }
        return written.filter { workload in
            guard workload.hasPods, workload.namespace == subject.namespace,
                let stored = cluster.cachedObject(workload)
            else { return false }
            return selector.matches(
                (stored["spec"]["template"] ?? stored)["metadata"]["labels"].stringMap ?? [:])
        }.map { workload in
            DraftGoal(
                rule: .state(
                    subject.state(.selects(kind: workload.kind.lowercased(), name: workload.name))),
                name: texts.about(
                    subject, "selects the pods of \(workload.name)", "选中 \(workload.name) 的 Pod"))
        }
    }

    private func tests(of subject: History.Subject, _ object: Value, before: Value?) -> [DraftGoal]
    {
        func test(_ test: StateCondition.Test, _ name: String) -> DraftGoal {
            DraftGoal(rule: .state(subject.state(test).asTest()), name: name)
        }
        /// Returns a test that `status.KEY` has the same value as on the teacher's cluster.
        /// `withCount` fills in the value.
        func sameCount(_ key: String, _ english: String, _ chinese: String) -> DraftGoal {
            var goal = test(
                .sets(Setting(["status": .object(Object([(key, 0)]))])),
                texts.about(subject, english, chinese))
            goal.reference = subject
            return goal
        }
        switch subject.kind {
        case "Pod":
            var goal = test(.works, texts.about(subject, "is running", "正在运行"))
            goal.fallbacks = [test(.isInState("Succeeded"), texts.finishedName(subject))]
            return [goal]
        case "Deployment"
        where before != nil && before["spec"]["template"] != object["spec"]["template"]:
            return [test(.works, texts.readyName(subject)), rolloutTest(of: subject, object)]
        case "DaemonSet":
            let nodes = sameCount("numberReady", "runs on % nodes", "运行在 % 个节点上")
            return [test(.works, texts.readyName(subject)), nodes]
        case "PodDisruptionBudget":
            return [sameCount("desiredHealthy", "keeps % of its pods", "保留 % 个 Pod")]
        case "Deployment", "ReplicaSet", "StatefulSet":
            return [test(.works, texts.readyName(subject))]
        case "Service": return [test(.works, texts.about(subject, "answers", "有应答"))]
        case "Job": return [test(.isInState("Complete"), texts.finishedName(subject))]
        case "PersistentVolumeClaim":
            return [test(.isInState("Bound"), texts.about(subject, "is bound", "已绑定"))]
        case "CronJob":
            let (job, preparation) = subject.run
            let state = job.state(.isInState("Complete")).asTest(after: preparation)
            let name = texts.about(subject, "succeeds when it runs", "运行时能成功")
            return [DraftGoal(rule: .state(state), name: name)]
        default: return []
        }
    }

    /// Returns a test that limits how many pods a rollout may stop. The limit comes from the teacher's strategy.
    private func rolloutTest(of subject: History.Subject, _ deployment: Value) -> DraftGoal {
        let replicas = deployment["spec"]["replicas"].int ?? 1
        let limit = deployment["spec"]["strategy"]["rollingUpdate"]["maxUnavailable"]
        let most =
            limit.flatMap(IntOrString.init)?.scaled(to: replicas, roundsUp: false) ?? replicas
        let test = subject.state(.rollsOut(mostUnavailable: most)).asTest(after: [["sleep 60"]])
        let pods = most == 0 ? "no pod" : "at most " + texts.counted(most, "pod")
        let name = texts.about(
            subject, "rolls out with \(pods) unavailable", "更新期间最多有 \(most) 个 Pod 不可用")
        return DraftGoal(rule: .state(test), name: name)
    }

    // MARK: - Mistakes

    var objectMistakes: [Mistake] {
        let sent = Wording(work.flatMap(\.requests).map(\.body))
        return ownHistories.filter { $0[0].old != nil || typed.has($0[0].subject.name) }.flatMap {
            writes in
            if let mistake = otherOrigin(writes[0]) { return [mistake] }
            var mistakes =
                FieldMistakes(
                    writes, sent: sent, typed: typed, task: task, written: written, in: cluster,
                    texts)?
                .all ?? []
            // If the task states none of the updated values, assume that the learner must discover
            // them. Require all of the values.
            if writes[0].old != nil, !mistakes.contains(where: { $0.mention == .value }) {
                for index in mistakes.indices { mistakes[index].mention = .value }
            }
            return mistakes + recreation(writes)
        }
    }

    /// If `write` creates a Job from a CronJob, returns the mistake of writing the Job by hand.
    private func otherOrigin(_ write: History.Write) -> Mistake? {
        guard write.old == nil, write.subject.kind == "Job",
            let owner = write.stored["metadata"]?.list("ownerReferences").first?["name"].string
        else { return nil }
        let setting = Setting(["metadata": ["ownerReferences": ["name": .string(owner)]]])
        let name = texts.about(write.subject, "is made from \(owner)", "由 \(owner) 创建")
        return skipping(DraftGoal(rule: .state(write.subject.state(.sets(setting))), name: name))
    }

    /// If `writes` start a Deployment's rollout, returns the mistake of deleting and recreating the Deployment instead.
    private func recreation(_ writes: [History.Write]) -> [Mistake] {
        let subject = writes[0].subject
        guard subject.kind == "Deployment", let before = writes[0].old as? Value,
            writes.allSatisfy({ $0.stored != nil }),
            before["spec"]["template"] != writes.last?.stored["spec"]["template"]
        else { return [] }
        let state = StateCondition(
            succeeding:
                "[ \"$(kubectl get \(subject.kubectlWords) -o jsonpath={.metadata.generation})\" -gt 1 ]"
        )
        let words = ["roll", "update", "upgrade", "available", "downtime", "更新", "升级"]
        let name = texts.about(
            subject, "has been updated, and not created again", "是原地更新的，而不是重新创建的")
        return [
            Mistake(
                text: texts.about(subject, "is deleted and created again", "被删除后重新创建"),
                mention: words.contains(where: task.hasPart) ? .value : .none,
                demands: [DraftGoal(rule: .wait(state), name: name)])
        ]
    }

    /// The mistakes of giving a new object a different name. Workloads, ServiceAccounts and
    /// namespaces are left out: goals find them by name, so they must have the teacher's names.
    var nameMistakes: [Mistake] {
        let judgedByEffect = judgedByEffect
        let created = histories.filter { $0[0].old == nil && $0.last?.stored != nil }
        return created.map { $0[0].subject }.filter {
            !$0.hasPods && typed.has($0.name) && !["Namespace", "ServiceAccount"].contains($0.kind)
        }.map { subject in
            let isUnique = !written.contains { $0 != subject && $0.name == subject.name }
            let isByEffect = judgedByEffect.contains(subject)
            let isStated = taskNames(subject) || isUnique && !isByEffect && task.has(subject.name)
            return Mistake(
                text: texts.about(subject, "has another name", "用了别的名称"),
                mention: isStated ? .value : .name,
                demands: [existence(of: subject)], renamed: isByEffect ? nil : subject)
        }
    }
}
