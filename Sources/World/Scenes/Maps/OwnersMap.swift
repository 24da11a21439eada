import API
import Diagnosis
import Encoding
import Phrases
import Simulation

/// The zoom `owners`: rows that lead from left to right, from a workload or a Service to its pods, and from a claim to its volume.
struct OwnersMap {
    private static let workloads: [Item.Kind] = [
        .deployment, .statefulSet, .daemonSet, .replicationController, .cronJob, .job, .replicaSet,
    ]
    /// Unit: rows of one section.
    private static let rowsMax = 5
    /// The least and the most room for one row.
    private static let pitches = 62...92

    private let maker: SceneMaker
    private let plot: Plot
    private let namespace: String
    /// With a focus, only what has to do with it is drawn.
    private let focus: (subject: History.Subject, pods: Set<String>)?
    private let present: Census
    private let frames: [Census]
    private let palette: Palette
    private let flows: [Flow]
    /// As much as lets the rows of every frame fit.
    private var pitch = Self.pitches.lowerBound

    /// Unit: ReplicaSets or Jobs of one workload.
    private static let childrenMax = 3

    init(_ maker: SceneMaker, in namespace: String, around focus: Item?, plot: Plot, flows: [Flow])
    {
        self.flows = flows
        self.maker = maker
        self.namespace = namespace
        self.plot = plot
        self.focus = focus.map { ($0.subject, Set(maker.pods(of: $0, in: namespace).map(\.name))) }
        present = Census(
            maker.reader,
            with: Self.workloads + [.service, .endpointSlice, .ingress, .claim, .volume])
        frames = present.frames(of: plot.steps)
        palette = Palette(([present] + frames).flatMap(\.pods))
        let height =
            ([present] + frames).map { sheet(of: $0).y }.max() ?? 0
        pitch = min(
            Self.pitches.upperBound,
            pitch + max(0, Drawing.height - height) / max(1, height / pitch))
    }

    /// The shapes of one picture, which are added from top to bottom.
    private struct Sheet {
        var shapes: [Shape] = []
        var y = 4
        let pitch: Int

        /// The middle of the present row.
        var middle: Int { y + pitch / 2 }

        /// The box in one of the two columns at the left.
        func box(_ column: Int) -> Rect {
            Rect(around: Point(222 + 214 * column, middle), 176, min(60, pitch - 10))
        }

        mutating func add(
            _ item: Item, _ form: Shape.Form = .card, in box: Rect, note: Phrase,
            state: Shape.State = .plain, hue: Int? = nil
        ) {
            let kind = [.claim: "PVC", .volume: "PV"][item.kind] ?? item.kindName
            var shape = Shape(
                form, item.subject.argument, box, Phrase(kind), note: Phrase(item.name),
                state: item.metadata.isBeingDeleted ? .leaving : state, hue: hue,
                thing: item.argument, names: [item.name])
            shape.remark = note
            shapes.append(shape)
        }

        mutating func link(_ from: Rect, _ id: String, at end: Point, _ state: Shape.State = .plain)
        {
            shapes.append(Shape(wire: "to \(id)", Path(from: from.right, to: end), state))
        }

        /// Adds a line for the `more` relatives of `item` that have no card, if there are any.
        mutating func count(_ more: Int, beside item: Item, in column: Int) {
            guard more > 0 else { return }
            let line = Rect(box(column).x, y - 4, 176, 18)
            shapes.append(
                Shape(.text, "more of \(item.subject.argument)", line, .more(more), state: .faint))
            y += 16
        }

        /// Draws `rows` in a frame, each of which moves `y` on.
        mutating func section<Row>(
            _ title: Phrase, _ id: String, _ rows: [Row], draw: (inout Sheet, Row) -> Void
        ) {
            guard !rows.isEmpty else { return }
            let top = y
            let index = shapes.count

            for row in rows.prefix(OwnersMap.rowsMax) { draw(&self, row) }
            shapes.insert(Shape(.frame, id, Rect(8, top, 944, y - top), title), at: index)
            if rows.count > OwnersMap.rowsMax {
                shapes.append(
                    Shape(
                        .text, "more \(id)", Rect(18, top + 28, 100, 18),
                        .more(rows.count - OwnersMap.rowsMax), state: .faint))
            }
            y += 4
        }
    }

    /// Pods in the rest of the row, with a wire from `owner` to the first.
    private func add(_ pods: [PodMark], after owner: Rect?, of id: String, to sheet: inout Sheet) {
        let left = owner.map { $0.maxX + 14 } ?? sheet.box(0).x
        let y = sheet.middle
        let placed = palette.shapes(of: pods, at: id, capacity: (948 - left) / 68) { index, count in
            let width = min(110, (948 - left) / count)
            return Rect(
                around: Point(left + width * index + width / 2, y - 14), width - 2,
                pitch < 72 ? 28 : 36)
        }
        sheet.shapes += placed.map(\.shape)
        if let owner, let first = placed.first?.shape {
            sheet.link(owner, "pods of \(id)", at: first.box.centre.moved(x: -20))
        }
    }

    /// A chip in the pods' colour that refers to `pods`. A pod itself is drawn only once, in its owner's row.
    private func chip(for pods: [PodMark], id: String, in box: Rect) -> Shape {
        let first = pods[0]
        let label =
            pods.count == 1
            ? Phrase("pod \(first.label)")
            : first.owner.isEmpty
                ? Phrase("\(pods.count) pods", "\(pods.count) 个 Pod")
                : Phrase(
                    "\(pods.count) pods of \(first.owner)", "\(first.owner) 的 \(pods.count) 个 Pod")
        return Shape(.chip, id, box, label, hue: palette.hue(of: first))
    }

    /// The pods to which a Service sends traffic, with a chip for each owner.
    private func addBackends(
        _ pods: [PodMark], of service: Item, after card: Rect, to sheet: inout Sheet
    ) {
        let groups = Dictionary(grouping: pods, by: \.owner).sorted { $0.key < $1.key }.map(\.value)
        let columns = max(groups.count, 2)
        let room = Rect(card.maxX + 40, sheet.middle - 15, 902 - card.maxX, 30)
        for (index, group) in groups.enumerated() {
            let box = room.cell(index, columns: columns, height: room.height, gap: 6)
            sheet.shapes.append(
                chip(for: group, id: "backends \(service.name) \(group[0].owner)", in: box))
        }
        if !groups.isEmpty {
            sheet.link(card, "pods of \(service.subject.argument)", at: room.left)
        }
    }

    private func sheet(of census: Census) -> Sheet {
        let pods = census.pods.filter { $0.subject.namespace == namespace }
        func items(_ kinds: [Item.Kind]) -> [Item] {
            kinds.flatMap(census.items).filter { $0.namespace == namespace }
        }
        func matters(_ items: [Item], _ pods: @autoclosure () -> [PodMark]) -> Bool {
            guard let focus else { return true }
            return items.contains { $0.subject == focus.subject }
                || pods().contains { focus.pods.contains($0.name) }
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
            guard matters(members, members.flatMap { podsByOwner[$0.name] ?? [] }) else {
                return nil
            }
            return (root, children.sorted { ($0.revision, $0.name) < ($1.revision, $1.name) })
        }
        let workloadNames = Set(workloads.map(\.name))
        let loose = pods.filter { pod in !workloadNames.contains(pod.owner) && matters([], [pod]) }
        var sheet = Sheet(pitch: pitch)
        sheet.section(Phrase("owns", "拥有"), "workloads", families) {
            family($1.root, $1.children, pods, to: &$0)
        }
        sheet.section(Phrase("no workload", "不属于工作负载"), "loose", loose.isEmpty ? [] : [loose]) {
            sheet, pods in
            add(pods, after: nil, of: "loose", to: &sheet)
            sheet.y += pitch
        }
        let services = ClusterMap.services(in: census).filter { service in
            service.namespace == namespace && matters([service], census.backends(of: service))
        }
        let ingresses = items([.ingress]).map { (item: $0, backends: $0.backends) }
        sheet.section(Phrase("sends traffic to", "把流量发给"), "traffic", services) { sheet, service in
            let name = service.name
            let entrances = ingresses.filter { $0.backends.contains { $0.service == name } }
            traffic(service, from: entrances.map(\.item), census, to: &sheet)
        }
        let names = Set(items([.service]).map(\.name))
        let broken = ingresses.flatMap { ingress, backends in
            backends.filter { !names.contains($0.service) }.map { (ingress, $0) }
        }
        sheet.section(Phrase("leads nowhere", "无处可去"), "broken rules", broken) { sheet, rule in
            let (ingress, backend) = rule
            let id = "missing \(ingress.name) \(backend.route)"
            let box = sheet.box(1)
            sheet.add(ingress, in: sheet.box(0), note: Phrase(backend.route))
            sheet.shapes[sheet.shapes.count - 1].id = "rule " + id
            sheet.shapes.append(
                Shape(.card, id, box, "Service", note: Phrase(backend.service), state: .bad).with {
                    $0.remark = Phrase("does not exist", "不存在")
                })
            sheet.link(sheet.box(0), id, at: box.left, .bad)
            sheet.y += pitch
        }
        let volumes = census.items(.volume)
        let volumesByName = Dictionary(volumes.map { ($0.name, $0) }) { first, _ in first }
        let claims = items([.claim]).map { claim in
            (claim: Optional(claim), volume: volumesByName[claim.spec.text("volumeName")])
        }
        let claimed = Set(claims.compactMap(\.volume?.name))
        let free = volumes.filter {
            $0.status.text("phase") != "Bound" && !claimed.contains($0.name)
        }
        sheet.section(Phrase("stores in", "存储于"), "storage", claims + free.map { (nil, $0) }) {
            storage($1.claim, $1.volume, pods, to: &$0)
        }
        return sheet
    }

    private func family(_ root: Item, _ children: [Item], _ pods: [PodMark], to sheet: inout Sheet)
    {
        func wants(_ item: Item) -> Phrase {
            item.spec["replicas"].int.map { Phrase("wants \($0)", "需要 \($0) 个") } ?? ""
        }
        let first = sheet.box(0)
        sheet.add(root, in: first, note: wants(root), hue: palette.hue(of: root))
        for child in children.suffix(Self.childrenMax) {
            let box = sheet.box(1)
            let own = pods.filter { $0.owner == child.name }
            sheet.add(
                child, in: box, note: Self.image(of: child) + wants(child),
                state: own.isEmpty && child.spec["replicas"].int == 0 ? .faint : .plain,
                hue: palette.hue(of: child))
            sheet.link(first, child.subject.argument, at: box.left)
            add(own, after: box, of: child.subject.argument, to: &sheet)
            sheet.y += pitch
        }
        sheet.count(children.count - Self.childrenMax, beside: root, in: 1)
        sheet.shapes += limits(
            of: root, pods.filter { pod in children.contains { $0.name == pod.owner } },
            in: Rect(16, first.y + pitch, 294, first.height))
        guard children.isEmpty else { return }
        add(
            root.kind == .deployment ? [] : pods.filter { $0.owner == root.name }, after: first,
            of: root.subject.argument, to: &sheet)
        sheet.y += pitch
    }

    /// The image of a ReplicaSet's first container, as in `nginx:1.27 · `; empty for other kinds.
    private static func image(of item: Item) -> Phrase {
        guard item.kind == .replicaSet,
            let image = item.spec["template"]["spec"]["containers"].array?.first?["image"].string
        else { return "" }
        return Phrase((image.parts(between: "/").last ?? "") + " · ")
    }

    /// During a rollout, how many pods there are and how many are ready, with the limits of the strategy.
    private func limits(of item: Item, _ pods: [PodMark], in box: Rect) -> [Shape] {
        let deployment = Deployment(item.value)
        let active = pods.filter { $0.stage != .leaving }
        guard item.kind == .deployment, deployment.isRolling, Set(active.map(\.owner)).count > 1
        else { return [] }
        let most = deployment.spec.replicas + deployment.maxSurge
        let least = deployment.spec.replicas - deployment.maxUnavailable
        let ready = active.count { $0.stage == .ready }
        // A strategy that was changed during the rollout can leave more pods than it allows.
        let sign = active.count > most ? ">" : "≤"
        return [
            Shape(
                .row, "surge \(item.name)", box.cell(0, columns: 2, height: 42, gap: 6), "maxSurge",
                note: Phrase(
                    "\(active.count) pods \(sign) \(most)", "现有 \(active.count) \(sign) \(most)"),
                names: ["maxSurge"]),
            Shape(
                .row, "floor \(item.name)", box.cell(1, columns: 2, height: 42, gap: 6),
                "maxUnavailable",
                note: Phrase(
                    "\(ready) ready \(ready < least ? "<" : "≥") \(least)",
                    "就绪 \(ready) \(ready < least ? "<" : "≥") \(least)"), names: ["maxUnavailable"]),
        ]
    }

    private func traffic(
        _ service: Item, from entrances: [Item], _ census: Census, to sheet: inout Sheet
    ) {
        defer { sheet.count(entrances.count - 1, beside: service, in: 0) }
        let ingress = entrances.first
        let box = sheet.box(ingress == nil ? 0 : 1)
        if let ingress {
            sheet.add(
                ingress, in: sheet.box(0),
                note: Phrase(ingress.backends.first { $0.service == service.name }?.route ?? ""))
            sheet.shapes[sheet.shapes.count - 1].id += " " + service.name
            sheet.link(sheet.box(0), service.subject.argument, at: box.left)
        }
        let hasEndpoints =
            !census.endpoints(of: service).isEmpty || service.spec["externalName"] != nil
        sheet.add(
            service, in: box,
            note: hasEndpoints
                ? Phrase(service.selector.selectorText) : Phrase("no endpoints", "没有端点"),
            state: hasEndpoints ? .plain : .open)
        addBackends(census.backends(of: service), of: service, after: box, to: &sheet)
        if let reading = flows.reading(of: service, in: census) {
            let id = "traffic \(service.name)"
            let start = Point(16, sheet.middle + 8)
            let end = Point(sheet.box(0).x - 2, start.y)
            sheet.shapes += [
                Shape(
                    wire: id, Path(start, end), reading.isFailing ? .bad : .good,
                    head: reading.isAnswered ? .arrow : .cross
                ).with { $0.pulses = true },
                Shape(
                    .text, "failed " + id, Rect(16, start.y + 5, 116, 16), reading.label,
                    state: reading.state),
            ]
        }
        sheet.y += pitch
    }

    private func storage(_ claim: Item?, _ volume: Item?, _ pods: [PodMark], to sheet: inout Sheet)
    {
        let middle = sheet.box(1)
        let right = Rect(around: sheet.box(2).centre.moved(x: 40), 256, min(72, pitch - 4))
        if let claim {
            let phase = claim.status.text("phase")
            sheet.add(
                claim, in: middle, note: "\(PersistentVolumeClaim(claim.value).requested) \(phase)",
                state: phase == "Bound" ? .plain : .open)
            let users = Set(maker.pods(of: claim, in: namespace).map(\.name))
            if let user = pods.first(where: { users.contains($0.name) }) {
                let box = Rect(around: sheet.box(0).centre, 176, 30)
                sheet.shapes.append(chip(for: [user], id: "user of \(claim.name)", in: box))
                sheet.link(box, claim.subject.argument, at: middle.left)
            }
        }
        if let volume {
            sheet.add(
                volume, .store, in: right,
                note: "\(PersistentVolume(volume.value).storage) \(volume.status.text("phase"))",
                state: claim == nil ? .faint : .plain)
            if claim != nil { sheet.link(middle, volume.subject.argument, at: right.left) }
        }
        sheet.y += pitch
    }

    /// Nil if there is nothing to draw.
    func drawing() -> Drawing? {
        let shapes = sheet(of: present).shapes
        let pictures = frames.map { sheet(of: $0).shapes }
        let hops = plot.steps.enumerated().compactMap {
            hop(of: $1, from: pictures[$0], to: pictures[$0 + 1])
        }
        guard !shapes.isEmpty || !hops.isEmpty else { return nil }
        return Drawing(
            shapes: shapes,
            caption: Phrase(
                "The objects in the namespace \(namespace), and what leads to what.",
                "命名空间 \(namespace) 中的对象及其相互关系。"),
            film: plot.start.flatMap { Film("owners \($0)", maker.typed($0), hops) })
    }

    /// Nil for a write of the cluster that changes nothing in this picture.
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
