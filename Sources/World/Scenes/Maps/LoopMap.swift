import Cluster
import Client
import API
import Diagnosis
import Phrases
import Simulation

/// The scene `loop`: the cycle from the API server through a controller's informer, queue and worker, and back.
struct LoopMap {
    /// The most syncs that a film shows.
    private static let syncsMax = 3
    private static let server = Rect(8, 8, 236, 374)
    private static let object = Rect(22, 160, 208, 70)
    private static let manager = Rect(450, 8, 502, 374)
    private static let informer = Rect(485, 50, 150, 110)
    private static let queue = Rect(740, 160, 196, 76)
    private static let queueContent = Rect(750, 192, 176, 32)
    private static let worker = Rect(470, 236, 180, 130)

    private static let watch = Path(Point(server.maxX, informer.centre.y), informer.left)
    private static let enqueue = Path(
        informer.right, Point(queue.centre.x, informer.centre.y), queue.top)
    private static let dequeue = Path(
        queue.bottom, Point(queue.centre.x, worker.centre.y), worker.right)
    private static let write = Path(worker.left, Point(server.maxX, worker.centre.y))

    private let maker: SceneMaker
    private let subject: History.Subject
    /// The syncs to show, oldest first. Never empty.
    private let syncs: [History.Entry]
    private let last: History.Reconcile
    private let chain: CausalChain
    private let writes: [History.Entry]
    private let components: Components

    init(_ maker: SceneMaker, _ subject: History.Subject) throws(SceneRefusal) {
        syncs = maker.syncs(of: subject)
        guard let last = syncs.last?.reconcile else {
            throw SceneRefusal(
                Phrase(
                    "no controller has lately synced \(subject); name a Deployment, for example",
                    "最近没有控制器同步过 \(subject)；可以指定一个 Deployment 试试"))
        }
        self.maker = maker
        self.subject = subject
        self.last = last
        chain = CausalChain(maker.reader.history)
        components = Components(maker.reader)
        writes = chain.life(of: subject).filter { $0.write != nil }
    }

    private var key: String {
        subject.namespace.isEmpty ? subject.name : "\(subject.namespace)/\(subject.name)"
    }

    /// The object as it was stored before the entry `id`.
    private func stored(before id: Int) -> Item? {
        writes.last { $0.id < id }?.write?.after.map { Item($0, kind: subject.kind) }
    }

    private static func wants(_ item: Item?) -> Phrase {
        guard let item else { return Phrase("gone", "已不存在") }
        return item.spec["replicas"].int.map { Phrase("wants \($0)", "需要 \($0) 个") } ?? ""
    }

    /// `keys` are the queue's contents, or nil if no running manager has the controller. `queued`
    /// and `found` are extra shapes to draw inside the queue and the worker, respectively.
    private func shapes(
        of item: Item?, keys: [String]?, isPresent: Bool = false, queued: [Shape] = [],
        found: [Shape] = []
    ) -> [Shape] {
        let isStopped = isPresent && !components.runs(.controllerManager)
        let state: Shape.State = isStopped ? .off : .plain
        let lost = Shape.line(Phrase("lost when the controller stopped", "已随控制器停止而丢失"), .faint)
        let copy = Phrase("keeps a copy of each \(subject.kind)", "保存每个 \(subject.kind) 的副本")
        let informer = Shape(
            .store, "informer", Self.informer, "informer",
            note: isStopped ? Phrase("cache is lost", "缓存已丢失") : Phrase("cached copy", "缓存的副本"),
            state: state, names: ["informer", "cache", "缓存"]
        ).with { $0.remark = isStopped ? "" : Self.wants(item) }
        var waiting = Shape(.tag, "no key", Self.queueContent, Phrase("empty", "空")).inTerminal(
            as: .line,
            keys == nil
                ? Phrase("not in a running controller manager", "不在运行中的控制器管理器里")
                : Phrase("no key is waiting", "没有等待中的键"), tone: keys == nil ? .faint : .plain)
        if let keys, let first = keys.first {
            waiting = Shape(
                .cell, "key", Self.queueContent,
                Phrase(first + (keys.count > 1 ? " +\(keys.count - 1)" : "")), hue: 0
            )
            .inTerminal(
                Phrase("waiting: ", "等待中：") + .list(Phrase.first(3, of: keys.map { Phrase($0) })))
        }
        let round = [
            informer.inTerminal(as: .box, "informer", tone: .plain).holding([
                isStopped ? lost : .line(copy)
            ]),
            Shape(wire: "enqueue", Self.enqueue, state)
                .inTerminal(
                    as: .arrow, Phrase("only the key, not the change", "只传键，不传变更内容"), tone: .plain),
            Shape(
                .panel, "queue", Self.queue, Phrase("queue", "队列"), state: state,
                names: ["queue", "队列"]
            )
            .inTerminal(tone: .plain).holding(
                isStopped ? [lost, .pageOnly([waiting] + queued)] : [waiting] + queued),
            Shape(wire: "dequeue", Self.dequeue, state)
                .inTerminal(
                    as: .arrow, Phrase("a worker takes the next key", "worker 取出下一个键"), tone: .plain
                ),
            Shape(
                .panel, "worker", Self.worker, Phrase("worker compares", "worker 比较"), state: state,
                names: ["worker", "sync", "同步"]
            )
            .inTerminal(
                Phrase("last sync, of \(syncs.count) in all", "上一次同步（共 \(syncs.count) 次）"),
                tone: last.failure == nil ? .plain : .bad
            )
            .holding(found),
        ]
        let object = Shape(
            .card, subject.argument, Self.object, "\(subject.kind) \(subject.name)",
            note: Self.wants(item), thing: subject.argument, names: [subject.name])
        let watch =
            (isStopped ? maker.examiner.stopped(.controllerManager)?.cause : nil)
            ?? Phrase(
                "one list, then a watch; what a sync writes comes back this way",
                "先列举，再监听；同步写入的内容也沿这条路回来")
        let labels = [
            Shape(.tag, "controller", Rect(550, 16, 300, 20), Phrase(last.component), state: state),
            Shape(
                wire: "reads", Path(Self.informer.bottom, Self.worker.top),
                isStopped ? .off : .faint),
            Shape(.tag, "reads' tag", Rect(566, 190, 50, 16), Phrase("reads", "读取")),
            Shape(.text, "watch's tag", Rect(256, 72, 80, 16), "watch", state: .faint),
            Shape(
                .text, "write's tag", Rect(256, 268, 80, 16), Phrase("write", "写入"), state: .faint),
            Shape(wire: "write", Self.write, state),
        ]
        return [
            Examiner.Component.apiServer.shape(
                .frame, Self.server, isRunning: components.runs(.apiServer)
            )
            .holding([item.map { Self.status(of: $0, on: object) } ?? object]),
            Shape(wire: "watch", Self.watch, state).inTerminal(as: .arrow, watch),
            Examiner.Component.controllerManager.shape(.frame, Self.manager, isRunning: !isStopped)
                .with { $0.label = "" }.inTerminal(Phrase(last.component)).holding(round),
            .pageOnly(labels + (isStopped ? [] : Self.gauges(of: item))),
        ]
    }

    private static func status(of item: Item, on card: Shape) -> Shape {
        guard let wanted = item.spec["replicas"].int else {
            return card.inTerminal(Phrase(item.title))
        }
        let ready = item.count("readyReplicas")
        let text = Phrase(
            "\(item.title): its spec wants \(wanted) pods, its status reports \(ready) ready",
            "\(item.title)：spec 要求 \(wanted) 个 Pod，status 报告 \(ready) 个就绪")
        return card.inTerminal(text, tone: wanted == ready ? .good : .bad)
    }

    private static func gauges(of item: Item?) -> [Shape] {
        guard let item, let wanted = item.spec["replicas"].int else { return [] }
        let counts = [
            (Phrase("wants", "需要"), wanted), (Phrase("has", "现有"), item.count("replicas")),
            (Phrase("ready", "就绪"), item.count("readyReplicas")),
        ]
        return counts.enumerated().map { index, count in
            Shape(
                gauge: "count \(index)", Rect(532, 276 + 28 * index, 80, 14), part: count.1,
                of: counts.map(\.1).max() ?? 0,
                count.0, note: "\(count.1)",
                state: index == 0 ? .plain : count.1 == wanted ? .good : .busy)
        }
    }

    var scene: Scene {
        let failure = last.failure
        let conclusion = maker.examiner.conclusion(about: subject)
        let caption =
            maker.examiner.stopped(.controllerManager)?.cause
            ?? (conclusion.namesCause ? conclusion.cause : nil)
            ?? failure.map {
                Phrase(
                    "The last sync has failed: {0}", "上一次同步失败：{0}",
                    Phrase(TextWidth.shortened($0, to: 120)))
            }
            ?? last.awaited.map {
                Phrase("The controller waits for {0}.", "控制器在等待：{0}。", Phrase($0))
            }
            ?? Phrase(
                "The controller has found no difference, and waits for the next event.",
                "控制器没有发现差异，正在等待下一个事件。")
        let name = NamespacedName(namespace: subject.namespace, name: subject.name)
        let queue = maker.cluster.workQueue(of: last.component)
        var queued: [Shape] = []
        if let queue, queue.isInProgress(name) || failure != nil {
            let remark =
                queue.isInProgress(name)
                ? Phrase("the worker has taken {0}", "worker 已取出 {0}", Phrase(key))
                : Phrase("{0} comes back after a delay", "{0} 稍后会回到队列", Phrase(key))
            queued.append(
                Shape(.tag, "key's place", Rect(656, 312, 290, 18), remark, state: .busy)
                    .inTerminal(
                        as: .line))
        }
        if case let count = syncs.reversed().prefix(while: { $0.reconcile?.failure != nil }).count,
            count > 0
        {
            queued.append(
                .line(
                    Phrase(
                        "The delay doubles. Failures in a row: \(count)", "延迟逐次加倍。连续失败：\(count) 次"),
                    .bad))
        }
        let shapes = shapes(
            of: maker.reader.item(subject), keys: queue?.dueNames.map(\.description),
            isPresent: true, queued: queued, found: outcome)
        return Scene(
            kind: .loop,
            title: Phrase("The loop that looks after \(subject)", "负责 \(subject) 的控制循环"),
            shapes: shapes, caption: caption, film: film())
    }

    /// The writes of `syncs`, except those of Events.
    private func results(of syncs: [History.Entry]) -> [History.Entry] {
        let ids = Set(syncs.map(\.id))
        return maker.reader.history.entries.filter { entry in
            guard case .reconcile(let id)? = entry.cause else { return false }
            return ids.contains(id) && entry.write.map { $0.subject.kind != "Event" } == true
        }
    }

    /// The shapes for the last sync's trigger and findings, and for the controller's last write.
    private var outcome: [Shape] {
        let trigger = HistoryText.trigger(of: syncs[syncs.count - 1], in: chain)
        let found = last.findings.filter { !$0.hasPrefix("failed: ") || last.findings.count == 1 }
            .suffix(2).map { Phrase(TextWidth.shortened($0, to: 170)) }
        let write = results(of: syncs).last?.write.map { Phrase("\($0.subject) \($0.verb)") }
        return [
            .link(Phrase("caused by", "起因"), trigger ?? Phrase("a timer or a retry", "定时器或重试")),
            .link(
                Phrase("compares", "比较"),
                found.isEmpty ? Phrase("no difference", "没有差异") : .list(found)),
            .link(Phrase("last write", "最近的写入"), write ?? Phrase("none", "无")),
        ] + (last.awaited.map { [.link(Phrase("waits for", "等待"), Phrase($0))] } ?? [])
    }

    /// Shows the syncs since a command last wrote the object: the first sync, and each later sync that wrote something.
    private func film() -> Film? {
        let typed = writes.last { $0.command != nil }
        let later = syncs.filter { $0.id > typed?.id ?? 0 }
        let results = Dictionary(grouping: results(of: later), by: \.cause)
        let shown = later.filter { $0.id == later.first?.id || results[.reconcile($0.id)] != nil }
            .prefix(Self.syncsMax)
        var title = Phrase("The syncs of \(subject)", "\(subject) 的同步")
        if let id = typed?.command { title = maker.typed(id) }
        return Film(
            "loop \(subject) \(typed?.id ?? 0)", title,
            shown.flatMap { hops(of: $0, results[.reconcile($0.id)] ?? []) })
    }

    private func hops(of sync: History.Entry, _ results: [History.Entry]) -> [Hop] {
        let item = stored(before: sync.id)
        let findings = sync.reconcile?.findings ?? []
        var hops: [Hop] = []
        func add(
            _ name: String, _ caption: Phrase, _ flight: Flight, lit: String,
            isQueued: Bool = false, details: [String]
        ) {
            hops.append(
                Hop(
                    key: "\(name) \(sync.id)", caption: caption,
                    shapes: shapes(of: item, keys: isQueued ? [key] : []),
                    flights: [flight], lit: [lit], details: details))
        }
        if case .event(let type, _)? = sync.cause, let trigger = chain.parent(of: sync) {
            let heard = Plot.Step.name(of: [trigger])
            add(
                "watch",
                Phrase(
                    "A watch event about {0} updates the informer's copy.",
                    "关于 {0} 的监听事件更新了 informer 中的副本。", heard),
                Flight([Self.watch], heard, cargo: Phrase(type)),
                lit: "informer", details: Plot.Step.details(of: [trigger]))
        } else if sync.cause == .list {
            add(
                "watch",
                Phrase(
                    "The informer lists all objects, and so catches up on what it has missed.",
                    "informer 列出所有对象，补上错过的变化。"),
                Flight(
                    [Self.watch], Phrase("all objects", "所有对象"), cargo: "list"
                ), lit: "informer", details: findings)
        }
        add(
            "queue",
            Phrase(
                "Only the object's key goes into the queue, not the change.",
                "进入队列的只是对象的键，而不是变更的内容。"),
            Flight([Self.enqueue], Phrase("key", "键")), lit: "queue", isQueued: true, details: [key]
        )
        let finding =
            findings.first.map { Phrase(TextWidth.shortened($0, to: 70)) }
            ?? Phrase("no difference", "没有差异")
        add(
            "sync",
            Phrase("A worker takes the key, and finds: {0}", "worker 取出这个键，并发现：{0}", finding),
            Flight([Self.dequeue], Phrase("key", "键")), lit: "worker", details: findings)
        guard !results.isEmpty else { return hops }
        let others = results.filter { $0.write?.subject != subject }
        let written = others.isEmpty ? Phrase("the status", "状态") : Plot.Step.name(of: others)
        add(
            "write",
            Phrase(
                "The worker writes {0}. That write comes back as a watch event.",
                "worker 写入 {0}。这次写入又会以监听事件的形式返回。", written),
            Flight([Self.write], written),
            lit: Examiner.Component.apiServer.id, details: Plot.Step.details(of: results))
        return hops
    }
}

/// Chooses the object and the controller of the scene `loop`.
extension SceneMaker {
    /// Returns the syncs of `subject` by its own controller. The first controller to report a finding is chosen.
    func syncs(of subject: History.Subject) -> [History.Entry] {
        let all = CausalChain(reader.history).life(of: subject).filter {
            $0.reconcile?.component.hasSuffix("controller") == true
        }
        let component = (all.first { $0.reconcile?.findings.isEmpty == false } ?? all.first)?
            .reconcile?.component
        return all.filter { $0.reconcile?.component == component }
    }

    func isReconciled(_ subject: History.Subject) -> Bool {
        subject.kind != Pod.kind && !syncs(of: subject).isEmpty
    }

    /// The object whose sync has failed most recently, unless a later sync of it has succeeded.
    func failingSubject(in namespace: String?) -> History.Subject? {
        guard examiner.stopped(.controllerManager) == nil else { return nil }
        var seen: Set<[String]> = []
        return reader.history.entries.reversed().compactMap(\.reconcile).first { sync in
            let subject = sync.subject
            return sync.component.hasSuffix("controller") && subject.kind != Pod.kind
                && (namespace.map { $0 == subject.namespace } ?? !subject.namespace.hasPrefix(
                    "kube-"))
                && seen.insert([sync.component, subject.argument]).inserted
                && sync.failure != nil && reader.item(subject) != nil
        }?.subject
    }

}
