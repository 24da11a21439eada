import API
import Diagnosis
import Phrases
import Simulation

/// The scene `owners`. Each row leads from a workload or a Service to its pods, or from a claim to its volume.
struct OwnersMap {
    private static let workloads: [Item.Kind] = [
        .deployment, .statefulSet, .daemonSet, .replicationController, .cronJob, .job, .replicaSet,
    ]
    /// The most rows of one section on the page.
    private static let rowsMax = 5
    /// The terminal's limits on rows per section, on ReplicaSets or Jobs per owner, and on pods per owner.
    static let terminalLimits = (rows: 12, children: 6, pods: 8)
    /// The minimum and maximum height of a row.
    private static let pitches = 62...92

    let maker: SceneMaker
    private let plot: Plot
    let namespace: String
    /// If set, only this object and the objects that share a pod with it are drawn.
    private let focus: (subject: History.Subject, pods: Set<String>)?
    private let present: Census
    private let frames: [Census]
    let palette: Palette
    let flows: [Flow]
    /// The row height, which is the largest height at which every frame of the film fits.
    private(set) var pitch = Self.pitches.lowerBound

    /// The most ReplicaSets or Jobs of one workload on the page.
    static let childrenMax = 3

    init(_ maker: SceneMaker, in namespace: String, around focus: Item?, plot: Plot, flows: [Flow])
    {
        self.flows = flows
        self.maker = maker
        self.namespace = namespace
        self.plot = plot
        self.focus = focus.map {
            ($0.subject, Set(maker.reader.pods(of: $0, in: namespace).map(\.name)))
        }
        present = Census(
            maker.reader,
            with: Self.workloads + [.service, .endpointSlice, .ingress, .claim, .volume])
        frames = present.frames(of: plot.steps)
        palette = Palette(([present] + frames).flatMap(\.pods))
        let height =
            ([present] + frames).map { picture(of: $0).height }.max() ?? 0
        pitch = min(
            Self.pitches.upperBound, pitch + max(0, Scene.height - height) / max(1, height / pitch))
    }

    /// Allocates the positions in one picture, from top to bottom.
    struct Sheet {
        var y = 4
        let pitch: Int

        /// The y coordinate of the middle of the current row.
        var middle: Int { y + pitch / 2 }

        /// The box in one of the two columns at the left.
        func box(_ column: Int) -> Rect {
            Rect(around: Point(222 + 214 * column, middle), 176, min(60, pitch - 10))
        }

        /// Returns an "and N more" line, where N (`more`) objects related to `item` have no card. Empty if N is 0.
        mutating func count(_ more: Int, beside item: Item, in column: Int) -> [Shape] {
            guard more > 0 else { return [] }
            defer { y += 16 }
            let line = Rect(box(column).x, y - 4, 176, 18)
            return [
                .pageOnly([
                    Shape(
                        .text, "more of \(item.subject.argument)", line, .more(more), state: .faint)
                ])
            ]
        }

        /// Returns a frame around the shapes of `rows`; nil if there are no rows. `make` must advance `y`.
        mutating func section<Row>(
            _ title: Phrase, _ id: String, _ rows: [Row], make: (inout Sheet, Row) -> [Shape]
        ) -> Shape? {
            guard !rows.isEmpty else { return nil }
            let top = y
            var parts = rows.prefix(OwnersMap.rowsMax).flatMap { make(&self, $0) }
            let frame = Shape(.frame, id, Rect(8, top, 944, y - top), title)
            var scratch = self
            parts += rows.prefix(OwnersMap.terminalLimits.rows).dropFirst(OwnersMap.rowsMax).flatMap
            {
                make(&scratch, $0).terminalOnly
            }
            if case let more = rows.count - OwnersMap.rowsMax, more > 0 {
                let unlisted = rows.count - OwnersMap.terminalLimits.rows
                parts.append(
                    Shape(
                        .text, "more \(id)", Rect(18, top + 28, 100, 18), .more(more), state: .faint
                    )
                    .inTerminal(as: unlisted > 0 ? .line : .hidden, .more(unlisted)))
            }
            y += 4
            return frame.inTerminal(as: .group(limit: .max)).holding(parts)
        }
    }

    private func picture(of census: Census) -> (shapes: [Shape], height: Int) {
        let pods = census.pods.filter { $0.subject.namespace == namespace }
        func items(_ kinds: [Item.Kind]) -> [Item] {
            kinds.flatMap(census.items).filter { $0.namespace == namespace }
        }
        func matters(_ items: [Item], _ pods: @autoclosure () -> [String]) -> Bool {
            guard let focus else { return true }
            return items.contains { $0.subject == focus.subject }
                || pods().contains(where: focus.pods.contains)
        }
        let workloads = items(Self.workloads)
        let uids = Set(workloads.map(\.metadata.uid))
        var roots: [Item] = []
        var childrenByOwner: [String: [Item]] = [:]
        for item in workloads {
            let owners = Set(item.ownerUIDs).filter(uids.contains)
            if owners.isEmpty { roots.append(item) }
            for owner in owners { childrenByOwner[owner, default: []].append(item) }
        }
        let podsByOwner = Dictionary(grouping: pods, by: \.owner)
        let families = roots.compactMap { root -> (root: Item, children: [Item])? in
            let children = childrenByOwner[root.metadata.uid] ?? []
            let members = [root] + children
            guard matters(members, members.flatMap { podsByOwner[$0.name] ?? [] }.map(\.name))
            else {
                return nil
            }
            return (root, children.sorted { ($0.revision, $0.name) < ($1.revision, $1.name) })
        }
        let workloadNames = Set(workloads.map(\.name))
        let loose = pods.filter { pod in
            !workloadNames.contains(pod.owner) && matters([], [pod.name])
        }
        var sheet = Sheet(pitch: pitch)
        let owners = sheet.section(Phrase("owns", "拥有"), "workloads", families) {
            family($1.root, $1.children, pods, on: &$0)
        }
        let single = sheet.section(
            Phrase("no workload", "不属于工作负载"), "loose", loose.isEmpty ? [] : [loose]
        ) { sheet, pods in
            defer { sheet.y += pitch }
            return row(of: pods, after: nil, of: "loose", on: sheet)
        }?.inTerminal(as: .box, Phrase("pods without a workload", "不属于工作负载的 Pod"))
        let services = items([.service]).filter { service in
            service.title != "service/kubernetes"
                && matters(
                    [service],
                    census.endpoints(of: service).compactMap { $0["targetRef"]["name"].string })
        }
        let shown = Set(services.map(\.name))
        let ingresses = items([.ingress]).map { (item: $0, backends: $0.backends) }.filter {
            matters([$0.item], []) || $0.backends.contains { shown.contains($0.service) }
        }
        let traffic = sheet.section(Phrase("sends traffic to", "把流量发给"), "traffic", services) {
            sheet, service in
            let entrances = ingresses.filter { $0.backends.contains { $0.service == service.name } }
            return self.traffic(service, from: entrances.map(\.item), census, on: &sheet)
        }
        let known = Dictionary(items([.service]).map { ($0.name, $0) }) { first, _ in first }
        let broken = ingresses.flatMap { ingress, backends in
            backends.filter { known[$0.service] == nil }.map { (ingress, $0) }
        }
        let deadEnds = sheet.section(Phrase("leads nowhere", "无处可去"), "broken rules", broken) {
            sheet, rule in
            defer { sheet.y += pitch }
            let (ingress, backend) = rule
            let id = "missing \(ingress.name) \(backend.route)"
            let box = sheet.box(1)
            return [
                Self.card(ingress, in: sheet.box(0), note: Phrase(backend.route)).with {
                    $0.id = "rule " + id
                },
                Shape(.card, id, box, "Service", note: Phrase(backend.service), state: .bad).with {
                    $0.remark = Phrase("does not exist", "不存在")
                },
                Self.wire(from: sheet.box(0), to: id, at: box.left, .bad),
            ]
        }
        let entrances = ingresses.map { Self.rules(of: $0.item, known) }
        let volumes = census.items(.volume)
        let volumesByName = Dictionary(volumes.map { ($0.name, $0) }) { first, _ in first }
        let claims = items([.claim]).map { claim in
            (claim: Optional(claim), volume: volumesByName[claim.spec.text("volumeName")])
        }
        let claimed = Set(claims.compactMap(\.volume?.name))
        let free = volumes.filter {
            $0.status.text("phase") != "Bound" && !claimed.contains($0.name)
        }
        let rows = (claims + free.map { (nil, $0) }).compactMap { claim, volume in
            let users = claim.map { maker.reader.pods(of: $0, in: namespace).map(\.name) } ?? []
            return matters([claim, volume].compactMap(\.self), users)
                ? (claim: claim, volume: volume, users: users) : nil
        }
        let storage = sheet.section(Phrase("stores in", "存储于"), "storage", rows) {
            self.storage($1.claim, $1.volume, usedBy: $1.users, pods, on: &$0)
        }?.inTerminal(as: .box, Phrase("claims and volumes", "声明和卷"))

        // In the terminal, the layers are ordered along a request's path. Each layer has the arrow that leads to it.
        let layers: [(arrow: Phrase, shapes: [Shape?])] = [
            (
                "",
                entrances.isEmpty
                    ? []
                    : [
                        .atMost(Self.terminalLimits.rows, of: entrances),
                        deadEnds?.inTerminal(as: .hidden),
                    ]
            ),
            (
                Phrase(
                    "names Services; its controller sends straight to their pods",
                    "引用 Service；其控制器把请求直接发给它们的 Pod"), [traffic]
            ),
            (
                Phrase("selects pods by their labels, whoever owns them", "按标签选择 Pod，不管它们属于谁"),
                [owners, single]
            ),
            (Phrase("pods name claims", "Pod 引用声明"), [storage]),
        ]
        var shapes: [Shape] = []
        for (arrow, layer) in layers where layer.contains(where: { $0 != nil }) {
            shapes += (shapes.isEmpty ? [] : [.arrow(arrow)]) + layer.compactMap(\.self)
        }
        return (shapes, sheet.y)
    }

    var scene: Scene {
        let shapes = picture(of: present).shapes
        let pictures = plot.steps.isEmpty ? [] : frames.map { picture(of: $0).shapes.forPage }
        let hops = plot.steps.enumerated().compactMap {
            hop(of: $1, from: pictures[$0], to: pictures[$0 + 1])
        }
        let empty = Phrase(
            "There are no pods, workloads, Services or claims here yet.",
            "这里还没有 Pod、工作负载、Service 或声明。")
        let title =
            focus.map { Phrase("What belongs to \($0.subject)", "与 \($0.subject) 相关的对象") }
            ?? Phrase("The objects in the namespace \(namespace)", "命名空间 \(namespace) 中的对象")
        let caption = Phrase(
            "The objects in the namespace \(namespace), and what leads to what.",
            "命名空间 \(namespace) 中的对象及其相互关系。")
        return Scene(
            kind: .owners, title: title, shapes: shapes.isEmpty ? [.line(empty, .faint)] : shapes,
            caption: shapes.isEmpty && hops.isEmpty ? empty : caption,
            film: plot.start.flatMap { Film("owners \($0)", maker.typed($0), hops) })
    }

    /// Returns the hop for `step`, or nil if the cluster's write changes nothing in this picture.
    private func hop(of step: Plot.Step, from old: [Shape], to new: [Shape]) -> Hop? {
        guard old != new || step.actor == .user || step.writes.isEmpty else { return nil }
        let ids = step.writes.map(\.subject.argument)
        // A controller's write travels along the wire from the object that it has reconciled.
        let sources = step.reconciles.compactMap(\.reconcile?.subject).filter {
            $0.kind != Pod.kind
        }.map(\.argument)
        let names =
            sources.isEmpty
            ? []
            : ids.map { "to \($0)" } + (ids == sources ? [] : sources.map { "to pods of \($0)" })
        let ways = names.compactMap { name in
            (new.first { $0.id == name } ?? old.first { $0.id == name })?.path
        }.runs { $0 }
        return Hop(
            key: "write \(step.entries[0].id)", caption: step.caption, shapes: new,
            flights: ways.prefix(3).map {
                Flight([$0[0]], step.verb, rest: Point($0[0].middle.x, $0[0].end.y - 26))
            }, lit: ids + sources.prefix(3),
            details: step.details)
    }
}
