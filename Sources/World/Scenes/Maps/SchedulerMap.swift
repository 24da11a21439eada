import API
import Diagnosis
import Phrases
import Scheduler
import Simulation

/// The scene `scheduler`. It has one row for each node, which shows the filter results and then the score.
struct SchedulerMap {
    /// How far the scheduler has got.
    private enum Stage: Comparable { case queued, filtered, scored, bound }

    private static let nodesMax = 8
    private static let scheduler = Rect(8, 42, 174, 48)
    private static let tray = Rect(25, 120, 140, 44)

    private let maker: SceneMaker
    private let pod: Item
    private let report: CycleReport?
    private let palette: Palette
    /// The nodes to show, including the pod's own node. `taken` is the sum of the requests of a node's other pods.
    private let rows: [(node: Item, taken: ResourceAmounts, outcome: CycleReport.Outcome?)]
    private let hidden: Int
    private var own: String { pod.spec.text("nodeName") }

    init(_ maker: SceneMaker, _ pod: Item) {
        self.maker = maker
        self.pod = pod
        report = maker.reader.schedulingReport(of: pod)
        palette = Palette(Census(maker.reader).pods)
        let all = maker.reader.items(.node)
        let own = pod.spec.text("nodeName")
        let nodes =
            all.count > Self.nodesMax
            ? all.filter { $0.name == own } + all.filter { $0.name != own } : all
        let others = maker.reader.items(.pod).filter { $0.metadata.uid != pod.metadata.uid }
        let outcomes = report?.outcomes ?? []
        rows = nodes.prefix(Self.nodesMax).map { node in
            let outcome = outcomes.first { $0.node == node.name }?.outcome
            return (node, Self.requests(of: others, on: node.name), outcome)
        }
        hidden = all.count - rows.count
    }

    /// Returns the total requests of the `pods` that run on `node`.
    static func requests(of pods: [Item], on node: String) -> ResourceAmounts {
        pods.filter { $0.spec.text("nodeName") == node && !Pod($0.value).isTerminal }
            .reduce(ResourceAmounts()) { $0 + PodResources.requests($1.spec) }
    }

    private func box(_ row: Int) -> Rect {
        let pitch = min(96, (hidden > 0 ? 320 : 330) / max(1, rows.count))
        return Rect(214, 34 + row * pitch, 326, min(64, pitch - 3))
    }
    private func filter(_ row: Int, isWide: Bool = false) -> Rect {
        Rect(570, box(row).y, isWide ? (rows.count > 4 ? 280 : 382) : 84, box(row).height)
    }
    private func score(_ row: Int) -> Rect { Rect(690, box(row).centre.y - 8, 90, 16) }
    private func slot(_ row: Int) -> Rect { Rect(854, box(row).centre.y - 17, 100, 34) }

    private func way(to row: Int) -> Path {
        let start = Self.scheduler.right
        let end = box(row).left
        return Path(start, Point(192, start.y), Point(192, end.y), end)
    }

    private func isRejected(_ row: Int) -> Bool {
        if case .rejected? = rows[row].outcome { true } else { false }
    }

    private func points(_ row: Int) -> Int? {
        if case .scored(let score, _)? = rows[row].outcome { score } else { nil }
    }

    private func shapes(_ stage: Stage) -> [Shape] {
        let mark = PodMark(pod)
        let requests = PodResources.requests(pod.spec)
        let chosen = stage == .bound ? rows.firstIndex { $0.node.name == own } : nil
        let subject = palette.shape(of: mark, in: chosen.map(slot) ?? Self.tray).with {
            if stage < .bound {
                $0.state = .open
                $0.note = ""
            }
        }
        let asked = Shape(
            .row, "requests", Rect(8, 210, 174, 44), Phrase("requests", "资源请求"),
            note: requests.isEmpty ? Phrase("nothing", "无") : Phrase(requests.text),
            names: ["requests"])
        let headings = [
            Examiner.Component.scheduler.shape(
                .card, Self.scheduler, isRunning: Components(maker.reader).runs(.scheduler)),
            Shape(.tag, "room", Rect(380, 10, 160, 18), Phrase("taken + requested", "已占用 + 本次请求")),
            Shape(.tag, "filter", Rect(570, 10, 84, 18), Phrase("filter", "过滤")),
            Shape(.tag, "score", Rect(690, 10, 90, 18), Phrase("score", "打分")),
            Shape(.tag, "bind", Rect(854, 10, 100, 18), Phrase("bind", "绑定")),
        ]
        let nodes = rows.enumerated().map { index, row in
            let name = row.node.name
            let choice =
                report?.isTie == true
                ? Phrase("chosen at random among equals", "同分，随机选中")
                : Phrase("has the pod", "得到了这个 Pod")
            let parts =
                [Shape(wire: "to \(name)", way(to: index))] + gauges(index, adding: requests)
                + (stage >= .filtered ? verdict(index, isScored: stage >= .scored) : [])
            return Shape(
                .frame, row.node.title, box(index), Phrase(name),
                state: index == chosen ? .good : .plain, thing: row.node.title, names: [name]
            ).inTerminal(tone: isRejected(index) ? .bad : nil).holding(
                parts + (index == chosen ? [.line(choice, .good)] : []))
        }
        let method = Phrase(
            "First filters, then scores. The bars show what other pods request now.",
            "先过滤，再打分。条形图是其他 Pod 当前的请求量。")
        let more = Shape(
            .text, "more", Rect(214, box(rows.count).y, 200, 18), .more(hidden), state: .faint)
        return [
            .pageOnly(headings),
            subject.inTerminal(as: .box, Phrase(pod.title), tone: .plain).holding([
                asked.inTerminal(as: .entry)
            ]),
            report == nil ? .arrow(caption, own.isEmpty ? .bad : .plain) : .arrow(method),
            .columns(nodes),
        ] + (hidden > 0 ? [more] : [])
    }

    /// Returns two overlaid bars for each resource. Only the bar at the back includes the pod's `requests`.
    private func gauges(_ index: Int, adding requests: ResourceAmounts) -> [Shape] {
        let row = rows[index]
        let name = row.node.name
        let box = box(index)
        return [("cpu", Phrase("cpu")), ("memory", Phrase("memory", "内存"))].enumerated().flatMap {
            line, names in
            let (resource, label) = names
            let amounts = [row.taken, ResourceAmounts(row.node.status["allocatable"])].map {
                $0[resource] ?? .zero
            }
            let texts = amounts.map { resource == "cpu" ? "\($0)" : "\($0.value >> 20)Mi" }
            let taken = amounts[0].milliValue
            let whole = amounts[1].milliValue
            let sum = taken.addingOrClamped((requests[resource] ?? .zero).milliValue)
            let place = Rect(box.maxX - 134, box.centre.y - 13 + 16 * line, 88, 9)
            let percent = Int(min(999, 100 * Double(sum) / Double(max(whole, 1))).rounded())
            return [
                Shape(
                    gauge: "\(name) \(resource) with the pod", place, part: sum, of: whole,
                    label, note: "\(percent)%", state: sum > whole ? .bad : .goal
                ).inTerminal(as: .hidden),
                Shape(
                    gauge: "\(name) \(resource) taken", place, part: taken, of: whole, state: .faint
                )
                .inTerminal(
                    label, value: Phrase("\(texts[0]) of \(texts[1])", "\(texts[0]) / \(texts[1])")),
            ]
        }
    }

    private func verdict(_ index: Int, isScored: Bool) -> [Shape] {
        guard let outcome = rows[index].outcome else { return [] }
        let name = rows[index].node.name
        let gate = filter(index, isWide: isRejected(index))
        let wire = Shape(wire: "filter of \(name)", Path(box(index).right, gate.left))
        if case .rejected(let rejection) = outcome {
            let reasons = Phrase(
                rejection.reasons.joined(separator: ", ").replacing("node(s) ", with: ""))
            let card = Shape(
                .card, "verdict on \(name)", gate, Phrase("rejected", "被排除"), note: reasons,
                state: .bad)
            return [wire, card.inTerminal(reasons)]
                + rejection.details.prefix(2).map { .line(Phrase($0), .faint) }
        }
        let fits = Shape(.card, "verdict on \(name)", gate, Phrase("fits", "可行"), state: .good)
        guard isScored, case .scored(let points, let plugins) = outcome else {
            return [wire, fits.inTerminal(Phrase("passes all filters", "通过了所有过滤"), tone: .plain)]
        }
        let best = rows.indices.compactMap(self.points).max() ?? 0
        return [
            wire, .pageOnly([fits]),
            Shape(wire: "score of \(name)", Path(gate.right, score(index).left.moved(x: -3))),
            Shape(
                gauge: "points of \(name)", score(index), part: points, of: best, note: "\(points)",
                state: points == best ? .good : .plain
            ).inTerminal(as: .line, Phrase("score \(points)", "得分 \(points)"), value: ""),
        ] + plugins.map { .line("\($0.name) \($0.score)", .faint) }
    }

    private var caption: Phrase {
        own.isEmpty
            ? maker.examiner.conclusion(about: pod.subject).cause ?? ""
            : report == nil
                ? Phrase(
                    "No scheduler's decision is recorded for this pod.", "没有记录到调度器对这个 Pod 的决定。")
                : rows.indices.allSatisfy { points($0) == nil }
                    ? Phrase(
                        "Only \(own) has passed the filters, so no score was needed.",
                        "只有 \(own) 通过了过滤，因此不需要打分。")
                    : Phrase(
                        "The scheduler has filtered the nodes, scored the rest, and chosen \(own).",
                        "调度器先过滤节点，再给剩下的打分，最后选中了 \(own)。")
    }

    var scene: Scene {
        let title =
            own.isEmpty
            ? Phrase("Why \(pod.title) has no node", "\(pod.title) 为什么没有节点")
            : Phrase("Why \(pod.title) is on \(own)", "\(pod.title) 为什么在 \(own) 上")
        return Scene(
            kind: .scheduler, title: title, shapes: shapes(.bound), caption: caption,
            film: report.flatMap(film))
    }

    private func film(_ report: CycleReport) -> Film? {
        let details = Array(report.lines().prefix(30))
        let all = report.outcomes
        let fitting = all.count { if case .rejected = $0.outcome { false } else { true } }
        let examined = rows.indices.filter { rows[$0].outcome != nil }
        let scored = rows.indices.filter { points($0) != nil }
        var hops = [
            Hop(
                key: "queue",
                caption: Phrase(
                    "The scheduler takes {0} from its queue, and looks at each node.",
                    "调度器从队列中取出 {0}，并查看每个节点。", Phrase(pod.name)),
                shapes: shapes(.queued),
                flights: examined.map { Flight([way(to: $0)], rest: box($0).left.moved(x: -18)) },
                lit: [pod.argument, Examiner.Component.scheduler.id], details: details),
            Hop(
                key: "filter",
                caption: Phrase(
                    "The filters leave \(fitting) of \(all.count) nodes.",
                    "过滤之后，\(all.count) 个节点中剩下 \(fitting) 个。"),
                shapes: shapes(.filtered),
                flights: examined.map {
                    Flight(
                        [Path(box($0).right, filter($0).left)],
                        state: isRejected($0) ? .bad : .good, head: isRejected($0) ? .cross : .arrow
                    )
                },
                details: details),
        ]
        if !scored.isEmpty {
            hops.append(
                Hop(
                    key: "score",
                    caption: Phrase("Each remaining node gets a score.", "剩下的每个节点都得到一个分数。"),
                    shapes: shapes(.scored),
                    flights: scored.map { Flight([Path(filter($0).right, score($0).left)]) },
                    details: details))
        }
        if let row = rows.firstIndex(where: { $0.node.name == own }), report.chosen == own {
            let reason =
                report.isTie && !scored.isEmpty
                ? Phrase("one of the best, chosen at random", "它是从并列最高分中随机选出的")
                : scored.isEmpty
                    ? Phrase("the only node that fits", "只有它可行")
                    : Phrase("the node with the best score", "它的得分最高")
            let start = scored.isEmpty ? filter(row).right : score(row).right.moved(x: 36)
            hops.append(
                Hop(
                    key: "bind",
                    caption: Phrase(
                        "The pod is bound to {0}, {1}.", "Pod 被绑定到 {0}：{1}。", Phrase(own), reason),
                    shapes: shapes(.bound),
                    flights: [
                        Flight([Path(start, Point(slot(row).centre.x - 20, start.y))], state: .good)
                    ], lit: [pod.argument], details: details))
        }
        return Film(
            "scheduler \(pod.metadata.uid) \(own)",
            Phrase("The scheduling of \(pod.title)", "\(pod.title) 的调度"), hops)
    }
}
