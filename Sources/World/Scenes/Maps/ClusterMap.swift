import API
import Cluster
import Diagnosis
import Etcd
import Phrases
import Scheduler
import Simulation

/// The map `cluster`: the components, the objects that somebody has asked for, the nodes, and the pods and
/// Services on them. As `overview`, it has no components.
struct ClusterMap {
    typealias Floor = ClusterFloor

    /// What differs from hop to hop, besides the objects.
    struct Moment {
        /// The verdict of each gate; the gates beyond these were not reached.
        var gates: [Shape.State] = []
        /// Who sends the request, if not the user.
        var client: String?
        /// The controller that acts.
        var controller: String?
        var revision: Int64?
    }

    static let gates = [
        Phrase("who?", "你是谁？"), Phrase("allowed?", "允许吗？"), Phrase("admit", "准入"),
        Phrase("valid?", "合法吗？"),
    ]
    /// These have a chip of their own; all others share the last chip.
    private static let usualControllers = ["Deployment", "ReplicaSet", "EndpointSlice"]

    let maker: SceneMaker
    let plot: Plot
    let present: Census
    /// Before the first step of the plot, and after each.
    let frames: [Census]
    /// The workers; and the control plane's nodes, if they run pods of the user.
    let nodes: [String]
    /// These, and the nodes that the map leaves out.
    private let known: Set<String>
    let components: Components
    let floor: Floor
    let palette: Palette
    /// The objects that the open step asks for, and that do not exist yet.
    let goals: [ObjectName]
    let flows: [Flow]
    private let forgotten: [ForgottenPod]
    /// For each object, the id of the last command that has written or dialled it.
    private var uses: [History.Subject: Int] = [:]
    /// The shapes that are the same in every frame.
    private var scenery: [Shape] = []

    init(
        _ maker: SceneMaker, plot: Plot, goals: [ObjectName] = [], flows: [Flow] = [],
        isFolded: Bool = false
    ) {
        self.goals = Array(goals.filter { !$0.exists(in: maker.reader) }.prefix(2))
        self.flows = flows
        self.maker = maker
        self.plot = plot
        forgotten = maker.reader.forgottenPods
        present = Census(maker.reader, with: [.node, .endpointSlice] + Self.wishedKinds)
        frames = present.frames(of: plot.steps)
        let all = [present] + frames
        let pods = all.flatMap(\.pods)
        let hosts = Set(pods.filter { !$0.isOfSystem }.map(\.node) + forgotten.map(\.node))
        let planes = maker.cluster.controlPlanes.map(\.plan.name)
        known = Set(
            forgotten.map(\.node) + (all.prefix(2).flatMap { $0.items(.node) }.map(\.name))
                + (maker.cluster.apiServer == nil ? maker.cluster.nodes.map(\.plan.name) : []))
        let shown = known.filter { !planes.contains($0) || hosts.contains($0) }
        nodes = (shown.isEmpty ? known : shown).sorted { ($0.count, $0) < ($1.count, $1) }
        components = Components(maker.reader, nodes: Array(nodes.prefix(Floor.roomsMax)))
        floor = Floor(
            nodes: nodes.count, services: all.map { Self.services(in: $0).count }.max() ?? 0,
            isFolded: isFolded)
        palette = Palette(pods)
        scenery = (isFolded ? [] : controlPlane(on: planes) + store() + loads()) + [hinge]
        for entry in maker.reader.history.entries {
            if let command = entry.command, let write = entry.write {
                uses[write.subject] = command
            }
        }
        if let last = maker.exchanges.last(where: Self.isConnection),
            let service = maker.examiner.service(dialledIn: last.connections[0])
        {
            uses[service.subject] = max(last.command, rank(service.subject))
        }
        for flow in flows { uses[flow.service] = maker.reader.history.nextID }
    }

    /// Where room is short, the object with the higher rank is drawn.
    func rank(_ subject: History.Subject) -> Int {
        uses[subject] ?? (subject.namespace == "default" ? -1 : -2)
    }

    /// The indices of `ranks`, the highest rank first. Equal ranks keep their order.
    static func order(byRanks ranks: [Int]) -> [Int] {
        ranks.indices.sorted { ranks[$0] > ranks[$1] }
    }

    /// What folds and opens the control plane.
    private var hinge: Shape {
        let shape =
            floor.isFolded
            ? Shape(
                .tag, "hinge", Rect(floor.wishes.maxX - 200, floor.wishes.y + 4, 194, 20),
                Phrase("control plane: show its parts ▸", "控制平面：显示各部分 ▸"))
            : Shape(
                .tag, "hinge", Rect(Floor.controlPlane.maxX - 60, Floor.controlPlane.y + 3, 54, 20),
                Phrase("◂ fold", "◂ 收起"))
        return shape.with {
            $0.opens = (floor.isFolded ? SceneName.Kind.cluster : .overview).rawValue
        }
    }

    static func services(in census: Census) -> [Item] {
        census.items(.service).filter {
            $0.namespace != "kube-system" && $0.title != "service/kubernetes"
        }
    }

    /// The cluster's own pods are left out while they are well. Those without a node that exists have the key "".
    func podsByNode(in census: Census) -> [String: [PodMark]] {
        let stored = census.pods.filter { !$0.isOfSystem || $0.stage != .ready }
        // In a frame before its deletion, the API server still has a forgotten pod.
        let unknown = forgotten.filter { pod in
            !census.pods.contains { $0.subject == pod.subject && $0.node == pod.node }
        }
        return Dictionary(grouping: stored + unknown.map(PodMark.init)) {
            known.contains($0.node) ? $0.node : ""
        }
    }

    /// The place of `node`. Where there are more nodes than places, the last place has the rest.
    func room(of node: String) -> Floor.Room? {
        nodes.firstIndex(of: node).map { floor.rooms[min($0, floor.rooms.count - 1)] }
    }

    /// The id of the chip of a controller.
    static func chip(of controller: String) -> String {
        "controller \(usualControllers.firstIndex(of: controller) ?? usualControllers.count)"
    }

    func shapes(of census: Census, _ moment: Moment = Moment()) -> [Shape] {
        let byNode = podsByNode(in: census)
        let placed = placedPods(of: census)
        let user = moment.client.map { Phrase($0) } ?? Phrase("$ you", "$ 你")
        var shapes = scenery + [Shape(.terminal, "user", Floor.user, user)] + band(of: census)
        if !floor.isFolded {
            shapes += chips(at: moment)
        } else if byNode[""] != nil {
            shapes.append(
                Shape(.band, "tray", Rect(8, 98, 112, 176), Phrase("no node yet", "还没有节点")))
        }
        let items = Dictionary(census.items(.node).map { ($0.name, $0) }) { first, _ in first }
        for (room, names) in tenants {
            shapes +=
                names.count > 1
                ? [rest(names.count, in: room)]
                : node(names[0], items[names[0]], in: room, byNode[names[0]] ?? [])
        }
        return shapes + placed.map(\.shape) + services(of: census, placed)
    }

    /// Each room, with the nodes that it stands for.
    private var tenants: [(room: Floor.Room, names: [String])] {
        zip(floor.rooms, nodes.indices).map {
            ($0, $1 == Floor.roomsMax - 1 ? Array(nodes[$1...]) : [nodes[$1]])
        }
    }

    func placedPods(of census: Census) -> [Placed] {
        let byNode = podsByNode(in: census)
        var placed = palette.shapes(of: byNode[""] ?? [], at: "tray", capacity: Floor.waitingMax) {
            index, _ in floor.waiting(index)
        }
        for (room, names) in tenants {
            let pods = names.flatMap { byNode[$0] ?? [] }
            for var one in palette.shapes(
                of: pods, at: names[0], capacity: room.capacity, box: room.slot)
            {
                if names.count == 1, !components.hasPower(names[0]) { one.shape.state = .off }
                if floor.isFolded, !room.isSmall, one.pods.count == 1, one.shape.note.isEmpty {
                    one.shape.note = Phrase(one.pods[0].address)
                }
                placed.append(one)
            }
        }
        return placed
    }

    // MARK: - The control plane

    /// The gates and the controllers.
    private func chips(at moment: Moment) -> [Shape] {
        let isServing = components.runs(.apiServer)
        let isManaged = components.runs(.controllerManager)
        var shapes = Self.gates.enumerated().map { index, label in
            let state = moment.gates.dropFirst(index).first ?? (isServing ? .plain : .off)
            return Shape(.chip, "gate \(index)", Floor.gate(index), label, state: state)
        }
        let other = moment.controller.flatMap {
            Self.usualControllers.contains($0) ? nil : Phrase($0)
        }
        let controllers =
            Self.usualControllers.map { Phrase($0) } + [other ?? Phrase("others", "其他")]
        shapes += controllers.enumerated().map { index, label in
            Shape(
                .chip, "controller \(index)", Floor.controller(index), label,
                state: isManaged ? .plain : .off)
        }
        if let revision = moment.revision {
            shapes.append(
                Shape(
                    .tag, "revision", Rect(360, 182, 74, 14),
                    Phrase("rev \(revision)", "修订 \(revision)")))
        }
        return shapes
    }

    private func controlPlane(on machines: [String]) -> [Shape] {
        func part(_ component: Examiner.Component, _ box: Rect) -> Shape {
            component.shape(.panel, box, isRunning: components.runs(component)).with {
                $0.label = $0.label + components.place(of: component)
            }
        }
        // Each further node of the control plane shows as an edge behind the first.
        let frames = (0..<min(max(machines.count, 1), 3)).reversed().map { depth in
            let box = Floor.controlPlane
            return Shape(
                .frame, "control plane \(depth)",
                Rect(box.x + 2 * depth, box.y - 3 * depth, box.width, box.height))
        }
        let title = Phrase(
            "control plane: {0}", "控制平面：{0}", Phrase(machines.joined(separator: ", ")))
        var shapes =
            frames + [
                Shape(
                    .text, "control plane", Rect(18, 12, 350, 18), title,
                    thing: machines.first.map { "node/" + $0 } ?? "",
                    names: machines + ["control plane", "控制平面"]),
                part(.apiServer, Floor.server), part(.controllerManager, Floor.manager),
                part(.scheduler, Floor.scheduler),
                Shape(.band, "tray", Floor.tray),
                Shape(wire: "entrance", Floor.entrance), Shape(wire: "store", Floor.toStore),
            ]
        for (ofScheduler, isWrite) in [(false, false), (false, true), (true, false), (true, true)] {
            let runs = components.runs(ofScheduler ? .scheduler : .controllerManager)
            shapes.append(
                Shape(
                    wire: "way \(ofScheduler) \(isWrite)",
                    Floor.way(ofScheduler: ofScheduler, isWrite: isWrite), runs ? .plain : .off))
        }
        if !components.runs(.controllerManager), case let work = components.controllerBacklog,
            !work.isEmpty
        {
            shapes.append(
                Self.pile(
                    "controllers' work", work.count, at: Point(80, 160), thing: work[0].argument))
        }
        return shapes
    }

    static func pile(_ id: String, _ count: Int, at centre: Point, thing: String = "") -> Shape {
        Shape(
            .pile, id, Rect(around: centre, 26, 22), Phrase("waiting", "待处理"), state: .busy,
            thing: thing
        )
        .with { $0.count = count }
    }

    private func store() -> [Shape] {
        guard let sides = EtcdSides(maker.cluster),
            let state = maker.cluster.etcdGroup?.presentState
        else {
            return [
                Examiner.Component.etcd.shape(.store, Floor.etcd, isRunning: components.runs(.etcd))
            ]
        }
        let centre = Point(396, 234)
        return [
            Shape(.tag, Examiner.Component.etcd.id, Rect(366, 274, 62, 14), "etcd", names: ["etcd"])
        ]
            + sides.voters.enumerated().map { index, name in
                let place = RaftMap.place(
                    index, of: sides.voters.count, in: Rect(around: centre, 48, 52))
                let hasQuorum = sides.sides.contains {
                    $0.contains(name) && $0.count >= sides.quorum
                }
                let role = state.members[name]?.standing.role
                return Shape(
                    .member, "etcd/\(name)", Rect(around: place, 22, 22),
                    Phrase(name.filter(\.isNumber)),
                    state: role == nil
                        ? .off : !hasQuorum ? .bad : role == .leader ? .good : .plain,
                    thing: "etcd/\(name)", names: [name]
                ).with { $0.member = name }
            }
    }

    // MARK: - The nodes

    /// The share of each node's CPU that its pods request now.
    private func loads() -> [Shape] {
        guard floor.rooms[0].isWide else { return [] }
        let pods = maker.reader.lastKnown(.pod)
        return present.items(.node).compactMap { node in
            guard let box = room(of: node.name)?.title else { return nil }
            let taken = SceneMaker.requests(of: pods, on: node.name)["cpu"] ?? .zero
            let whole = ResourceAmounts(node.status["allocatable"])["cpu"] ?? .zero
            return Shape(
                gauge: "load \(node.name)", Rect(box.maxX - 40, box.y + 5, 38, 8),
                part: taken.milliValue,
                of: whole.milliValue, "cpu")
        }
    }

    private func rest(_ count: Int, in room: Floor.Room) -> Shape {
        Shape(.frame, "other nodes", room.box, Phrase("\(count) more nodes", "另外 \(count) 个节点"))
    }

    private func node(_ name: String, _ item: Item?, in room: Floor.Room, _ pods: [PodMark])
        -> [Shape]
    {
        let box = room.box
        let hasPower = components.hasPower(name)
        let isReady = item?.holds("Ready") ?? true
        let condition: Phrase? =
            !isReady
            ? "NotReady"
            : !hasPower
                ? Phrase("off", "已关机")
                : item?.spec["unschedulable"] == true ? Phrase("cordoned", "已封锁") : nil
        let title = Rect(
            room.title.x, room.title.y,
            room.title.width - (room.isWide && !floor.isFolded ? 76 : 0), 18)
        var shapes = [
            Shape(
                .frame, "node \(name)", box, state: !hasPower ? .off : isReady ? .plain : .bad,
                thing: "node/\(name)", names: [name]),
            Shape(
                .text, "node/\(name)", title, Phrase(name) + (condition.map { " " + $0 } ?? ""),
                state: !isReady ? .bad : condition == nil ? .plain : .busy),
        ]
        if floor.isFolded { return shapes }
        shapes.append(
            Shape(
                wire: "way \(name)", room.way(isUp: false),
                components.runs(.kubelet, on: name) ? .plain : .off, head: .none))
        for (part, place) in zip(NodePart.allCases, [room.kubelet, room.runtime, room.proxy]) {
            shapes.append(
                Shape(
                    .chip, part.id(on: name), place, part.label,
                    state: components.runs(part, on: name) ? .plain : .off,
                    thing: part.id(on: name),
                    names: [part.rawValue] + (part == .runtime ? ["runtime", "运行时"] : [])))
        }
        let waiting = pods.count { $0.stage == .leaving || $0.stage == .bound }
        if !components.runs(.kubelet, on: name), waiting > 0, box.y == Floor.nodesTop {
            shapes.append(
                Self.pile(
                    "work of \(name)", waiting,
                    at: Point(room.kubelet.centre.x + 24, Floor.bus + 2)))
        }
        return shapes
    }

    // MARK: - The whole

    func drawing() -> Drawing {
        Drawing(
            shapes: shapes(of: present), caption: summary, film: film(),
            cutCommand: maker.cluster.etcdGroup == nil || floor.isFolded ? "" : RaftMap.cutCommand)
    }

    private var summary: Phrase {
        let pods = present.pods.filter { !$0.isOfSystem && $0.stage != .done }
        let stopped = Examiner.Component.allCases.filter { !components.runs($0) }.map(\.label)
        if !stopped.isEmpty {
            return Phrase(
                "Stopped: {0}. Click a grey component to see why.", "已停止：{0}。点击灰色的组件可以查看原因。",
                .list(stopped))
        }
        if let pod = forgotten.first {
            return Phrase(
                "\(pod.subject.name) still runs on \(pod.node), although the API server has forgotten it.",
                "\(pod.subject.name) 仍在 \(pod.node) 上运行，但 API 服务器已经不知道它了。")
        }
        if let fault = maker.examiner.outage?.cause { return fault }
        if let set = maker.reader.items(.replicaSet).first(where: { $0.holds("ReplicaFailure") }) {
            return Phrase(
                "The API server refuses the pods of \(set.title).", "API 服务器拒绝了 \(set.title) 的 Pod。"
            )
        }
        let ready = pods.count { $0.stage == .ready }
        return pods.isEmpty
            ? Phrase(
                "You have no pods yet. Click a part of the cluster to look inside.",
                "你还没有 Pod。点击集群的任一部分可以查看详情。")
            : Phrase(
                "Pods that are ready now: \(ready) of \(pods.count).",
                "现在 \(pods.count) 个 Pod 中有 \(ready) 个就绪。")
    }
}
