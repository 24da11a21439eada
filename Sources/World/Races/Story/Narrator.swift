import API
import Client
import Phrases
import Scheduler
import Simulation

/// A description of one move, as text that follows the actor's name.
struct MoveAccount {
    /// What the actor did, such as "has created pod/web-7x9p6".
    var deed: Phrase
    /// Whole sentences about what comes next, such as "Its queue is empty."
    var outlook: Phrase = ""

    var text: Phrase { deed + (outlook.isEmpty ? Phrase(".", "。") : Phrase(". ", "。")) + outlook }
}

/// Describes an actor's moves.
struct Narrator {
    private let actor: RaceActor
    private let history: History

    init(_ actor: RaceActor, history: History) {
        self.actor = actor
        self.history = history
    }

    /// The write that the actor's next move sends, such as "create a pod".
    var nextWrite: Phrase? {
        guard case .write(let write)? = actor.nextStep else { return nil }
        return wording(of: write).intent
    }

    func preview(of action: Move.Action) -> Phrase {
        switch action {
        case .proceed: return intent ?? ""
        case .loseAnswer: return Phrase("{0}, and get no answer", "{0}，但收不到响应", intent ?? "")
        case .loseRequest: return Phrase("{0}, but the request is lost", "{0}，但请求丢失", intent ?? "")
        case .refuse: return Phrase("{0}, and be refused", "{0}，但被拒绝", intent ?? "")
        case .expire: return Phrase("miss these events, and list again", "错过这些事件，并重新列出")
        case .crash: return Phrase("start again with no memory", "重新启动，丢失全部记忆")
        case .hear(let resource):
            let pending = actor.pendingEvents.first { $0.watch.resource.resource == resource }
            return pending.map { MoveWording.news(in: $0.watch.lane) } ?? ""
        }
    }

    // MARK: - Syncs and writes

    /// Describes a move in which the actor has taken `step`, and has done `deeds`.
    func account(of step: RaceActor.Step, _ deeds: [RaceActor.Activity], fault: WriteFault?)
        -> MoveAccount
    {
        var remarks: [Remark] = []
        var sync: History.Reconcile?
        var result: Result<Value?, Status>?
        for deed in deeds {
            switch deed {
            case .remark(let remark): if !remarks.contains(remark) { remarks.append(remark) }
            case .sync(let entry):
                if case .reconcile(let reconcile)? = history[entry]?.action { sync = reconcile }
            case .write(_, let outcome): result = outcome
            }
        }
        switch step {
        case .sync(let subject):
            return MoveAccount(
                deed: finding(on: subject, sync, remarks),
                outlook: verdict(after: remarks) + outlook)
        case .round:
            let round = Phrase("looks at all objects in its cache", "查看了缓存中的所有对象")
            return MoveAccount(
                deed: remarks.reduce(round) { $0 + $1.clause },
                outlook: verdict(after: remarks) + outlook)
        case .write(let write):
            let words = wording(of: write, answer: try? result?.get())
            let sent = MoveWording.outcome(of: words, result, fault: fault)
            return MoveAccount(deed: remarks.reduce(sent) { $0 + $1.clause }, outlook: outlook)
        case .exit:
            return MoveAccount(
                deed: Phrase(
                    "notices that it has not renewed its Lease in time, and exits",
                    "发现自己没能及时续约 Lease，于是退出"),
                outlook: Phrase("It starts again as a candidate.", "它重新启动，再次参加选举。"))
        }
    }

    private func finding(
        on subject: History.Subject, _ sync: History.Reconcile?, _ remarks: [Remark]
    )
        -> Phrase
    {
        var opening = Phrase("looks at \(subject)", "查看了 \(subject)")
        if isMarkedForDeletion(subject) {
            opening = opening + Phrase(", which is marked for deletion", "（它已被标记为待删除）")
        }
        var clauses: Phrase = ""
        for remark in remarks {
            if case .pods = remark {
                opening = remark.note
            } else {
                clauses = clauses + remark.clause
            }
        }
        if let cycle = sync?.report as? CycleReport {
            opening =
                cycle.chosen.map {
                    Phrase("chooses \($0) for \(subject)", "为 \(subject) 选中了 \($0)")
                }
                ?? Phrase("finds no node for \(subject)", "没有为 \(subject) 找到节点")
        } else if remarks.isEmpty, let first = sync?.findings.first {
            clauses = Phrase(" (\(first))", "（\(first)）")
        }
        return opening + clauses
    }

    private func isMarkedForDeletion(_ subject: History.Subject) -> Bool {
        let watch = actor.watches.first { $0.resource.singular == subject.kind.lowercased() }
        let object = watch?.lane[NamespacedName(namespace: subject.namespace, name: subject.name)]
        return object["metadata"]["deletionTimestamp"].string != nil
    }

    /// The sentence for a sync that has ended without a write; empty after any other sync.
    private func verdict(after remarks: [Remark]) -> Phrase {
        guard nextWrite == nil, !actor.isBusy else { return "" }
        let waits = remarks.contains { if case .expects = $0 { true } else { false } }
        return waits
            ? Phrase("It waits. ", "它选择等待。") : Phrase("It writes nothing. ", "它没有写入任何内容。")
    }

    /// What the actor's next move does; nil if it has nothing to do.
    private var intent: Phrase? {
        switch actor.nextStep {
        case .write(let write)?: wording(of: write).intent
        case .sync(let subject)?: Phrase("look at \(subject)", "查看 \(subject)")
        case .round?: Phrase("look at all objects", "查看所有对象")
        case .exit?: Phrase("check whether it still leads", "检查自己是否仍是领导者")
        case nil: nil
        }
    }

    private var outlook: Phrase {
        if let intent { return Phrase("Next it will: {0}.", "下一步：{0}。", intent) }
        if actor.isBusy {
            return Phrase(
                "It is still at work; to let time pass: clock advance 30s",
                "它还在工作；让时间流逝：clock advance 30s")
        }
        if actor.memory.contains(.candidate(believesItLeads: false)) {
            return Phrase("It waits for the Lease.", "它在等待 Lease。")
        }
        return Phrase("Its queue is empty.", "它的队列是空的。")
    }

    private func wording(of write: RaceActor.Write, answer: Value? = nil) -> WriteWording {
        let watch = actor.watches.first { $0.resource.resource == write.info.resource }
        return WriteWording(
            write, cached: watch?.lane[write.name], answer: answer,
            isKubelet: actor.role.component.hasPrefix("kubelet-"))
    }

    // MARK: - Hearing

    /// Describes a move in which the actor has heard the oldest event of `lane`.
    func account(ofHearingFrom lane: EventLane, queueBefore: [History.Subject]) -> MoveAccount {
        let news = MoveWording.hearing(from: lane)
        let queue = actor.queue
        let added = queue.filter { !queueBefore.contains($0) }
        let heardName = lane.events.first.map { NamespacedName(of: $0.object).name }
        if added.isEmpty {
            let keys = queue.map(\.name)
            let outlook =
                keys.isEmpty
                ? self.outlook
                : Phrase(
                    "Its queue still has: \(keys.joined(separator: ", ")).",
                    "它的队列里仍然是：\(keys.joined(separator: "、"))。")
            return MoveAccount(deed: news, outlook: outlook)
        }
        // If a key has the same name as the event's object but another kind, show the kind, as in "queues service/web".
        let heardKind = ResourceCatalog.shared.resource(lane.resource)?.kind
        let names = added.map { key in
            key.name == heardName && key.kind != (heardKind ?? key.kind)
                ? key.description : key.name
        }
        let queued =
            names.count == 1 && names.first == heardName
            ? Phrase(", and queues it", "，并把它放入队列")
            : Phrase(
                ", and queues \(names.joined(separator: ", "))",
                "，并把 \(names.joined(separator: "、")) 放入队列")
        return MoveAccount(deed: news + queued)
    }

    // MARK: - Crashing

    /// Describes a crash. Read this property before the crash, because the text names the write that will be lost.
    var accountOfCrash: MoveAccount {
        MoveAccount(
            deed: MoveWording.crash(before: nextWrite),
            outlook: actor.role.leaseClient == nil
                ? Phrase(
                    "It starts again with a new list and no memory.", "它重新启动：重新列出对象，之前的记忆全部丢失。")
                : Phrase("It starts again as a candidate.", "它重新启动，再次参加选举。"))
    }
}
