import API
import Diagnosis
import Machine
import Phrases
import PodNetwork
import Simulation

/// The scene `pod`. It draws a line from each pod field to the variable or file that receives the field's value.
struct PodMap {
    /// A feed, and its position in the picture.
    private struct Line {
        let id: String
        let feed: Feed
        let box: Rect
    }

    /// The most containers on the page.
    private static let containersMax = 5
    /// The maximum number of feeds shown per container on the page, and per band in the terminal.
    private static let linesMax = 10

    private let maker: SceneMaker
    private let pod: Item
    /// The line height, which is the largest height at which all lines fit the frame.
    private var pitch = 25
    private var scenery: [Shape] = []
    /// The frame of each container, with its variables, files and mounts.
    private(set) var containers: [Shape] = []
    private var lines: [Line] = []
    /// The feeds' sources and their boxes, from top to bottom.
    private var sources: [(feed: Feed, box: Rect)] = []
    /// The last typed write that changed a feed's source, together with the pod as it was before that write.
    private var change: (entry: History.Entry, old: Item)?

    init(_ maker: SceneMaker, _ pod: Item) {
        self.maker = maker
        self.pod = pod
        let all = pod.containers.map { container in
            let process = maker.reader.process(of: container.text("name"), in: pod)
            return (container, process, maker.feeds(of: container, process, pod))
        }
        let shown = all.prefix(Self.containersMax)
        for (container, process, feeds) in all.dropFirst(shown.count) {
            _ = place(container, process, feeds, at: 0)
        }
        let others = containers.terminalOnly
        lines = []
        // The first pass only measures the height.
        var y = shown.reduce(6) { place($1.0, $1.1, $1.2, at: $0) + 6 }
        pitch = min(44, pitch + max(0, Scene.height - y) / max(1, lines.count))
        containers = []
        lines = []
        y = shown.reduce(6) { place($1.0, $1.1, $1.2, at: $0) + 6 }
        containers += others
        if !others.isEmpty {
            scenery.append(
                Shape(
                    .text, "more containers", Rect(540, y, 210, 18), .more(others.count),
                    state: .faint))
        }
        placeSources(reaching: y - 6)
        if !lines.isEmpty {
            let id = NodePart.kubelet.id(on: pod.spec.text("nodeName"))
            scenery.append(
                Shape(
                    .chip, "kubelet", Rect(420, 6, 80, 26), "kubelet", thing: id, names: ["kubelet"]
                ))
        }
        change =
            CausalChain(maker.reader.history).life(of: pod.subject).reversed().lazy.compactMap {
                [lines] entry in
                guard entry.command != nil,
                    let old = (entry.write?.old as? Value).map({ Item($0, kind: Pod.kind) }),
                    let new = entry.write?.after.map({ Item($0, kind: Pod.kind) }),
                    lines.contains(where: { $0.feed.wanted(in: old) != $0.feed.wanted(in: new) })
                else { return nil }
                return (entry, old)
            }.first
    }

    /// Places one container, and returns the y coordinate below its frame.
    private mutating func place(_ container: Value, _ process: Process?, _ all: [Feed], at top: Int)
        -> Int
    {
        let name = container.text("name")

        // If not all feeds fit, prefer labels and annotations, because they can change.
        let shown = all.indices.sorted { (Self.rank(all[$0]), $0) < (Self.rank(all[$1]), $1) }
            .prefix(Self.linesMax).sorted()
        var y = top + 28
        var bands: [Shape] = []
        for run in shown.map({ (index: $0, feed: all[$0]) }).runs(by: \.feed.target) {
            let (title, note, _) = Self.labels(of: run[0].feed.target)
            let box = Rect(528, y, 416, 26 + run.count * pitch)
            bands.append(Shape(.band, "\(name) \(run[0].index) group", box, title, note: note))
            for (row, (index, feed)) in run.enumerated() {
                lines.append(
                    Line(
                        id: "\(name) \(index)", feed: feed,
                        box: Rect(534, y + 25 + row * pitch, 404, pitch - 4)))
            }
            y = box.maxY + 4
        }
        var facts: [Phrase] = all.count > shown.count ? [.more(all.count - shown.count)] : []
        if all.isEmpty { facts.append(Phrase(container.text("image"))) }
        facts += (process.map(SceneMaker.sockets) ?? []).prefix(2).map {
            Phrase("listens on \($0.local)", "监听 \($0.local)")
        }
        for (index, fact) in facts.enumerated() {
            bands.append(
                Shape(.text, "\(name) fact \(index)", Rect(534, y, 400, 18), fact, state: .faint))
            y += 19
        }
        let frame = Shape(
            .frame, "container \(name)", Rect(520, top, 432, y + 2 - top),
            Phrase("container \(name)", "容器 \(name)"),
            note: process == nil ? Phrase("not running", "未运行") : "",
            state: process == nil ? .off : .plain, names: [name])
        let links = all.runs(by: \.target).flatMap { run -> [Shape] in
            let heading = Self.labels(of: run[0].target).2
            return (heading.isEmpty ? [] : [.line(heading, .faint)])
                + [.atMost(Self.linesMax, of: run.map(link))]
        }
        containers.append(
            maker.container(frame, named: name, in: pod).holding([.pageOnly(bands)] + links))
        return y + 2
    }

    /// Returns a band's title on the page, its note on the page, and its heading in the terminal.
    private static func labels(of target: Feed.Target) -> (Phrase, Phrase, Phrase) {
        switch target {
        case .variable:
            (
                Phrase("variables", "环境变量"), Phrase("fixed at start", "启动时固定"),
                Phrase("Variables, set once when the container started:", "环境变量，只在容器启动时设置一次：")
            )
        case .file(let path):
            (
                Phrase("files", "文件"), Phrase("kept current", "持续更新"),
                Phrase(
                    "Files in \(path), written again when a field changes:",
                    "\(path) 中的文件，字段变化后会重写：")
            )
        case .mount: (Phrase("mounts", "挂载"), "", "")
        }
    }

    /// A link from the source of `feed` to the value that the container has.
    private func link(of feed: Feed) -> Shape {
        var value = Phrase(feed.name)
        if let text = feed.lines?.joined(separator: " ") {
            let isVariable = feed.target == .variable
            let now = feed.single(in: pod) ?? ""
            let warning =
                isVariable
                ? Phrase(", but the field is \"\(now)\" by now", "，而字段现在是“\(now)”")
                : Phrase(" (old: the kubelet has not written it again yet)", "（旧值：kubelet 还没有重写）")
            value =
                value
                + Phrase(
                    (isVariable ? "=" : ": ") + TextWidth.shortened(text, to: isVariable ? 60 : 50))
                + (feed.isStale ? warning : "")
        }
        return .link(Phrase(feed.source), value, feed.isStale ? .bad : .plain)
    }

    private static func rank(_ feed: Feed) -> Int {
        feed.source.hasPrefix("metadata.labels") || feed.source.hasPrefix("metadata.annotations")
            ? 0 : 1
    }

    /// Places each source at the same height as its first target, if there is room.
    private mutating func placeSources(reaching bottom: Int) {
        let usual = ["metadata.name", "spec.nodeName", "status.podIP", "status.phase"].map {
            Feed(source: $0, target: .variable, name: "")
        }
        let fields = lines.filter(\.feed.isField).map { ($0.feed, $0.box.y) }
        let others = lines.filter { !$0.feed.isField }.map { ($0.feed, $0.box.y) }
        var top = 6
        for (isPod, feeds) in [
            (true, fields.isEmpty ? usual.map { ($0, 0) } : fields), (false, others),
        ] where !feeds.isEmpty {
            var y = top + 32
            for (feed, opposite) in feeds
            where !sources.contains(where: { $0.feed.source == feed.source }) {
                y = max(y, opposite)
                sources.append((feed, Rect(16, y, 376, pitch - 4)))
                y += pitch
            }
            let box = Rect(8, top, 392, max(y + 4, isPod && !others.isEmpty ? 0 : bottom) - top)
            scenery.append(
                isPod
                    ? Shape(
                        .frame, pod.argument, box, Phrase("Pod object", "Pod 对象"),
                        note: Phrase(PodMark(pod).label), thing: pod.argument, names: [pod.name])
                    : Shape(.frame, "other sources", box, Phrase("other sources", "其他来源")))
            top = box.maxY + 6
        }
    }

    /// Formats the feed's `lines`. Lines that the last change wrote come first.
    private func text(_ lines: [String]?, of feed: Feed) -> Phrase {
        let old = change.flatMap { feed.wanted(in: $0.old) } ?? []
        let keys = (feed.wanted(in: pod) ?? []).filter { !old.contains($0) }.map {
            $0.prefix { $0 != "=" } + "="
        }
        let isChanged = { (line: String) in keys.contains { line.hasPrefix($0) } }
        let all = lines ?? []
        return Phrase(
            TextWidth.shortened(
                (all.filter(isChanged) + all.filter { !isChanged($0) }).joined(separator: " "),
                to: 48))
    }

    private func way(to line: Line, stops: Bool) -> Path {
        let start = sources.first { $0.feed.source == line.feed.source }?.box.right ?? line.box.left
        return Path(from: start, to: stops ? Point(508, line.box.centre.y) : line.box.left)
    }

    /// Whether the last change concerns `feed`.
    private func isChanged(_ feed: Feed) -> Bool {
        change.map { feed.wanted(in: $0.old) != feed.wanted(in: pod) } ?? false
    }

    /// The fields and objects that the feeds come from. The terminal lists these fields, plus the
    /// fields that pods use most often.
    var origin: [Shape] {
        let rows = sources.map { feed, box in
            // A resource field is shown with its divisor, as in `limits.memory 1Gi / 1Mi`.
            let parts =
                feed.source.wholeMatch(of: /(.*?(?:limits|requests)\.\S+) (.*)/)
                ?? feed.source.wholeMatch(of: /([^\s:]+):? (.*)/)
            return Shape(
                .row, "source \(feed.source)", box,
                Phrase(parts.map { String($0.1) } ?? feed.source),
                note: parts.map {
                    Phrase(
                        $0.2.replacing(" / ", with: ", unit ").description,
                        $0.2.replacing(" / ", with: "，单位 ").description)
                } ?? text(feed.wanted(in: pod), of: feed),
                names: [feed.source])
        }
        let fields = zip(sources, rows).map { source, row in
            row.inTerminal(
                as: source.feed.isField ? .item : .hidden, row.label + ": " + row.note, value: "")
        }
        let unused = [
            "metadata.name", "metadata.namespace", "metadata.labels", "spec.nodeName",
            "status.podIP",
        ]
        .filter { name in !sources.contains { $0.feed.source == name } }
        .compactMap { name -> Shape? in
            let feed = Feed(source: name, target: .variable, name: "")
            return feed.wanted(in: pod).map {
                Shape(Words(.item, "\(name): " + text($0, of: feed)))
            }
        }
        let origin: [Shape] = [
            .box(
                "object/\(pod.title)",
                Phrase("the pod object in the API server", "API 服务器中的 Pod 对象"), .plain,
                fields + unused),
            .arrow(
                Phrase(
                    "The kubelet copies its fields into the containers, which send no request.",
                    "kubelet 把它的字段复制到容器中；容器不必发送任何请求。")),
        ]
        return lines.contains { $0.feed.target != .mount } ? origin : [.pageOnly(origin)]
    }

    /// If `isBefore` is true, the shapes show the files as they were before the kubelet wrote the last change.
    private func shapes(isBefore: Bool = false, hasValues: (Feed) -> Bool = { _ in true })
        -> [Shape]
    {
        let rows = lines.flatMap { line -> [Shape] in
            let feed = line.feed
            let isDue =
                feed.target != .variable && (feed.isStale || isBefore && isChanged(feed))
            let isStuck = feed.target == .variable && feed.isStale
            let value =
                isDue && !feed.isStale ? change.flatMap { feed.wanted(in: $0.old) } : feed.lines
            let state: Shape.State =
                isStuck ? .bad : isDue ? .busy : isChanged(feed) ? .good : .plain
            var row = Shape(
                .row, line.id, line.box, Phrase(feed.path),
                note: hasValues(feed) ? text(value, of: feed) : "",
                state: state, names: [feed.name])
            row.remark =
                isStuck || isDue
                ? Phrase("old", "旧值") : state == .good ? Phrase("new", "新值") : ""
            return [
                row,
                Shape(
                    wire: "to \(line.id)", way(to: line, stops: isStuck), state,
                    head: isStuck ? .barrier : .arrow),
            ]
        }
        return origin + [
            .pageOnly(scenery), .box(pod.title, SceneMaker.heading(of: pod), .plain, containers),
            .pageOnly(rows),
        ]
    }

    var scene: Scene {
        let stale = lines.filter(\.feed.isStale).map(\.feed)
        let caption =
            if case let conclusion = maker.examiner.conclusion(about: pod.subject),
                conclusion.namesCause, let cause = conclusion.cause
            {
                cause
            } else if lines.isEmpty {
                Phrase(
                    "No variable or file of this pod takes its value from a field.",
                    "这个 Pod 没有从字段取值的环境变量或文件。")
            } else if stale.contains(where: { $0.target != .variable }) {
                Phrase(
                    "The field has changed. The kubelet has not rewritten the file yet.",
                    "字段已经改变，kubelet 还没有重写文件。")
            } else if !stale.isEmpty {
                Phrase(
                    "A variable keeps the value that it got when the container started.",
                    "环境变量一直保持容器启动时得到的值。")
            } else {
                Phrase(
                    "The kubelet copies these values into the container, which sends no request.",
                    "kubelet 把这些值复制到容器中，容器不必发送任何请求。")
            }
        return Scene(
            kind: .pod, title: SceneMaker.title(of: pod), shapes: shapes(), caption: caption,
            film: change.flatMap { film(of: $0.entry) } ?? filmOfStart())
    }

    private func film(of entry: History.Entry) -> Film? {
        guard let command = entry.command else { return nil }
        let changed = lines.filter { isChanged($0.feed) && $0.feed.lines != nil }
        let stuck = changed.filter { $0.feed.target == .variable && $0.feed.isStale }
        let written = changed.filter { $0.feed.target != .variable && !$0.feed.isStale }
        let details = Plot.Step.details(of: [entry])
        func label(_ line: Line) -> Phrase {
            let old = change.flatMap { line.feed.wanted(in: $0.old) } ?? []
            return Phrase(
                TextWidth.shortened(
                    line.feed.wanted(in: pod)?.first { !old.contains($0) } ?? "-", to: 14))
        }
        var hops = [
            Hop(
                key: "field",
                caption: Phrase(
                    "Your command changes the Pod object in the API server.",
                    "你的命令修改了 API 服务器中的 Pod 对象。"),
                shapes: shapes(isBefore: true),
                flights: sources.filter { isChanged($0.feed) }.prefix(1).map { source in
                    let way = Path(source.box.right.moved(x: 60, y: -20), source.box.right)
                    return Flight(
                        [way], Phrase("change", "修改"), cargo: Phrase("you", "你"),
                        rest: way.end.moved(x: 62, y: -22)
                    ).marked(at: nil)
                },
                lit: changed.map { "source \($0.feed.source)" },
                details: details)
        ]
        if let first = stuck.first?.feed {
            hops.append(
                Hop(
                    key: "variables",
                    caption: Phrase(
                        "The change does not reach the variable {0}: the process already runs.",
                        "这次修改到不了环境变量 {0}：进程已经在运行。", Phrase(first.name)),
                    shapes: shapes(isBefore: true),
                    flights: stuck.map {
                        Flight([way(to: $0, stops: true)], label($0), state: .bad, head: .barrier)
                    },
                    lit: stuck.map(\.id), details: details))
        }
        if let first = written.first?.feed {
            hops.append(
                Hop(
                    key: "files",
                    caption: Phrase(
                        "The kubelet writes the new value into the file {0}.",
                        "kubelet 把新值写入文件 {0}。", Phrase(first.name)),
                    shapes: shapes(),
                    flights: written.map {
                        Flight([way(to: $0, stops: false)], label($0), state: .good)
                    },
                    lit: written.map(\.id) + ["kubelet"], details: details))
        }
        return Film("pod \(entry.id)", maker.typed(command), hops)
    }

    /// Returns the film of the pod's start. The kubelet prepares volumes first, and sets variables at container start.
    private func filmOfStart() -> Film? {
        let fed = lines.filter { $0.feed.lines != nil }
        let hops = [false, true].compactMap { isVariable -> Hop? in
            let own = fed.filter { ($0.feed.target == .variable) == isVariable }
            guard !own.isEmpty else { return nil }
            return Hop(
                key: isVariable ? "variables" : "files",
                caption: isVariable
                    ? Phrase(
                        "The kubelet sets the variables once, when it starts the container.",
                        "kubelet 在启动容器时设置环境变量，且只设置这一次。")
                    : Phrase(
                        "The kubelet writes a file for each field before it starts the container.",
                        "kubelet 在启动容器之前为每个字段写一个文件。"),
                shapes: shapes { isVariable || $0.target != .variable },
                flights: own.map { Flight([way(to: $0, stops: false)]) },
                lit: own.map(\.id) + ["kubelet"],
                details: own.map { "\($0.feed.source) -> \($0.feed.name)" })
        }
        return Film(
            "pod \(pod.metadata.uid)", Phrase("The start of \(pod.title)", "\(pod.title) 的启动"), hops
        )
    }
}

extension Array {
    /// Splits the array into runs of adjacent elements that have the same `key`.
    func runs(by key: (Element) -> some Equatable) -> [[Element]] {
        reduce(into: []) { runs, element in
            if runs.last?.last.map(key) == key(element) {
                runs[runs.count - 1].append(element)
            } else {
                runs.append([element])
            }
        }
    }
}
