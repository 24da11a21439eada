import API
import Cluster
import Diagnosis
import Phrases
import Scheduler
import Simulation

/// The map `cluster`: the components, the objects that somebody has asked for, the nodes, and the
/// pods and Services on them. `overview` leaves out the components, and `nodes` has only the nodes.
struct ClusterMap {
    typealias Floor = ClusterFloor

    /// The state that changes from hop to hop, apart from the API objects.
    struct Moment {
        /// The verdict of each gate that the request reached.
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
    /// The controllers that have a chip of their own. All others share the last chip.
    static let usualControllers = ["Deployment", "ReplicaSet", "EndpointSlice"]

    /// The terminal's limits on the number of pods per node, of Services, and of hops.
    static let terminalLimits = (pods: 16, services: 4, hops: 14)

    let maker: SceneMaker
    private let kind: SceneName.Kind
    let plot: Plot
    let present: Census
    /// The objects before the first step of the plot, and after each step.
    let frames: [Census]
    /// The worker nodes, plus the control-plane nodes if they run the user's pods.
    let nodes: [String]
    /// The names of all nodes, including those that the map leaves out.
    private let known: Set<String>
    let components: Components
    let floor: Floor
    let palette: Palette
    /// The objects that the open step requires but that do not exist yet.
    let goals: [ObjectName]
    let flows: [Flow]
    private let forgotten: [ForgottenPod]
    /// For each object, the ID of the last command that wrote the object or connected to it.
    private var uses: [History.Subject: Int] = [:]
    /// The shapes that are the same in every frame.
    private var scenery: [Shape] = []
    /// The shapes of the components, without the parts that differ from frame to frame.
    private(set) var panels: [Examiner.Component: Shape] = [:]

    init(
        _ maker: SceneMaker, as kind: SceneName.Kind = .cluster, plot: Plot,
        goals: [ObjectName] = [], flows: [Flow] = []
    ) {
        self.kind = kind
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
        let shown = known.filter { kind == .nodes || !planes.contains($0) || hosts.contains($0) }
        nodes = (shown.isEmpty ? known : shown).sorted {
            kind == .nodes ? $0 < $1 : ($0.count, $0) < ($1.count, $1)
        }
        components = Components(maker.reader, nodes: Array(nodes.prefix(Floor.roomsMax)))
        floor = Floor(
            nodes: nodes.count, services: all.map { Self.services(in: $0).count }.max() ?? 0,
            isFolded: kind != .cluster)
        palette = Palette(pods)
        scenery = (floor.isFolded ? [] : controlPlane(on: planes) + loads()) + [hinge]
        if !floor.isFolded {
            panels = [
                .apiServer: panel(of: .apiServer, in: Floor.server), .etcd: store(),
                .controllerManager: panel(of: .controllerManager, in: Floor.manager).holding(
                    backlog()),
                .scheduler: panel(of: .scheduler, in: Floor.scheduler),
            ]
        }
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

    /// Returns the object's priority. If not all objects fit, those with a higher rank are drawn.
    func rank(_ subject: History.Subject) -> Int {
        uses[subject] ?? (subject.namespace == "default" ? -1 : -2)
    }

    /// The indices of `ranks`, the highest rank first. Equal ranks keep their order.
    static func order(byRanks ranks: [Int]) -> [Int] {
        ranks.indices.sorted { ranks[$0] > ranks[$1] }
    }

    /// The link that folds or opens the control plane.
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

    /// Groups the pods by node, and omits the ready pods of kube-system. A control-plane pod that is not ready appears
    /// only in the scene `nodes`. The key "" holds the pods that have no node, or whose node does not exist.
    private func podsByNode(in census: Census) -> [String: [PodMark]] {
        let stored = census.pods.filter {
            !$0.isOfSystem || $0.stage != .ready && (kind == .nodes || !$0.isComponent)
        }
        // In frames that precede the deletion, the API server still has the forgotten pod. Do not draw that pod twice.
        let unknown = forgotten.filter { pod in
            !census.pods.contains { $0.subject == pod.subject && $0.node == pod.node }
        }
        return Dictionary(grouping: stored + unknown.map(PodMark.init)) {
            known.contains($0.node) ? $0.node : ""
        }
    }

    /// Returns the room of `node`. If there are more nodes than rooms, the remaining nodes share the last room.
    func room(of node: String) -> Floor.Room? {
        nodes.firstIndex(of: node).map { floor.rooms[min($0, floor.rooms.count - 1)] }
    }

    /// Returns the ID of the chip that represents `controller`.
    static func chip(of controller: String) -> String {
        "controller \(usualControllers.firstIndex(of: controller) ?? usualControllers.count)"
    }

    func shapes(of census: Census, _ moment: Moment = Moment()) -> [Shape] {
        let placed = placedPods(of: census)
        let waiting = placed[0].map(\.shape)
        let items = Dictionary(census.items(.node).map { ($0.name, $0) }) { first, _ in first }
        let nodes = Shape.columns(
            zip(tenants, placed.dropFirst()).map { tenant, placed in
                let (room, names) = tenant
                let frame =
                    names.count > 1
                    ? rest(names.count, in: room)
                    : node(names[0], items[names[0]], in: room, placed.flatMap(\.pods))
                return frame.holding(
                    [.atMost(Self.terminalLimits.pods, of: placed.map(\.shape))]
                        + (kind == .nodes ? systemPods(on: names) : []))
            })
        let tray = Shape(.band, "tray", Rect(8, 98, 112, 176), Phrase("no node yet", "还没有节点"))
        let unbound =
            waiting.isEmpty ? [] : [tray.holding([.atMost(Self.terminalLimits.pods, of: waiting)])]
        if kind == .nodes { return [nodes] + unbound }

        let user = Shape(
            .terminal, "user", Floor.user,
            moment.client.map { Phrase($0) } ?? Phrase("$ you", "$ 你"))
        let watch = Phrase(
            "each kubelet watches for the pods of its node", "每个 kubelet 通过监听得知本节点的 Pod")
        let middle =
            floor.isFolded
            ? [nodes] + unbound
            : [componentBoxes(at: moment, waiting: waiting), .arrow(watch), nodes]
        // When the components are shown, the terminal has no room for the cards.
        let cards = floor.isFolded ? band(of: census) : .pageOnly([band(of: census)])
        return [.pageOnly(scenery + [user]), cards] + middle
            + [
                .atMost(
                    Self.terminalLimits.services, of: services(of: census, Array(placed.joined())))
            ]
    }

    /// Each room, with the nodes that it stands for.
    private var tenants: [(room: Floor.Room, names: [String])] {
        zip(floor.rooms, nodes.indices).map {
            ($0, $1 == Floor.roomsMax - 1 ? Array(nodes[$1...]) : [nodes[$1]])
        }
    }

    /// The pods without a node, and then the pods of each room.
    func placedPods(of census: Census) -> [[PodsShape]] {
        let byNode = podsByNode(in: census)
        let text: (PodMark) -> Phrase = kind == .nodes ? \.summary : \.plainSummary
        let waiting = palette.shapes(
            of: byNode[""] ?? [], at: "tray", capacity: Floor.waitingMax, text: text
        ) { index, _ in floor.waiting(index) }
        return [waiting]
            + tenants.map { room, names in
                let pods = names.flatMap { byNode[$0] ?? [] }
                return palette.shapes(
                    of: pods, at: names[0], capacity: room.capacity, text: text, box: room.slot
                ).map { shape, pods in
                    var shape = shape
                    if names.count == 1, !components.hasPower(names[0]) { shape.state = .off }
                    if floor.isFolded, !room.isSmall, pods.count == 1, shape.note.isEmpty {
                        shape.note = Phrase(pods[0].address)
                    }
                    return (shape, pods)
                }
            }
    }

    /// Counts the ready pods in kube-system, which have no shapes.
    private func systemPods(on nodes: [String]) -> [Shape] {
        let count = maker.reader.items(.pod, in: "kube-system").count {
            nodes.contains($0.spec.text("nodeName")) && Pod($0.value).isReady
        }
        return count == 0
            ? []
            : [
                .line(
                    Phrase("ready in kube-system: \(count)", "kube-system 中就绪：\(count) 个"), .faint)
            ]
    }

    // MARK: - The nodes

    /// Draws the share of each node's CPU that the node's pods currently request.
    private func loads() -> [Shape] {
        guard floor.rooms[0].isWide else { return [] }
        let pods = maker.reader.lastKnown(.pod)
        return present.items(.node).compactMap { node in
            guard let box = room(of: node.name)?.title else { return nil }
            let taken = SchedulerMap.requests(of: pods, on: node.name)["cpu"] ?? .zero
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
        -> Shape
    {
        let box = room.box
        let hasPower = components.hasPower(name)
        let isReady = item?.holds("Ready") ?? true
        let isCordoned = item?.spec["unschedulable"] == true
        let condition: Phrase? =
            !isReady
            ? "NotReady"
            : !hasPower
                ? Phrase("off", "已关机")
                : isCordoned ? Phrase("cordoned", "已封锁") : nil
        let title = Rect(
            room.title.x, room.title.y,
            room.title.width - (room.isWide && !floor.isFolded ? 76 : 0), 18)
        let isDeleted = item == nil && pods.contains { $0.stage == .forgotten }
        let frame = Shape(
            .frame, "node \(name)", box, state: !hasPower ? .off : isReady ? .plain : .bad,
            thing: "node/\(name)", names: [name]
        ).inTerminal(
            Phrase(name + (isReady ? "" : " NotReady"))
                + (isCordoned ? Phrase(", cordoned", "，已封锁") : "")
                + (isDeleted ? Phrase(", whose Node is deleted", "，其 Node 对象已被删除") : ""),
            tone: isReady && !isDeleted ? .plain : .bad)
        let heading = Shape(
            .text, "node/\(name)", title, Phrase(name) + (condition.map { " " + $0 } ?? ""),
            state: !isReady ? .bad : condition == nil ? .plain : .busy)
        let programs = zip(NodePart.allCases, [room.kubelet, room.runtime, room.proxy]).map {
            part, place in
            Shape(
                .chip, part.id(on: name), place, part.label,
                state: components.runs(part, on: name) ? .plain : .off,
                thing: part.id(on: name),
                names: [part.rawValue] + (part == .runtime ? ["runtime", "运行时"] : []))
        }
        let shown = floor.isFolded ? programs.filter { $0.state == .off }.terminalOnly : programs
        var shapes: [Shape] =
            [.pageOnly([heading])]
            + (hasPower ? shown : [.pageOnly(shown), .line(Phrase("switched off", "已关机"), .bad)])
        if floor.isFolded { return frame.holding(shapes) }
        shapes.append(
            Shape(
                wire: "way \(name)", room.way(isUp: false),
                components.runs(.kubelet, on: name) ? .plain : .off, head: .none))
        let waiting = pods.count { $0.stage == .leaving || $0.stage == .bound }
        if !components.runs(.kubelet, on: name), waiting > 0, box.y == Floor.nodesTop {
            shapes.append(
                Self.pile(
                    "work of \(name)", waiting,
                    at: Point(room.kubelet.centre.x + 24, Floor.bus + 2)))
        }
        return frame.holding(shapes)
    }

    // MARK: - The whole

    var scene: Scene { scene(with: film()) }

    private func scene(with film: Film?) -> Scene {
        let title =
            switch kind {
            case .nodes: Phrase("The nodes and their pods", "节点及其上的 Pod")
            case .overview: Phrase("Your objects and the nodes", "你的对象和各个节点")
            default: Phrase("The cluster", "集群")
            }
        return Scene(
            kind: kind, title: title, shapes: shapes(of: present), caption: summary, film: film,
            cutCommand: maker.cluster.etcdGroup == nil || floor.isFolded ? "" : RaftMap.cutCommand)
    }

    /// The scene with a list of the film's hops, for the terminal, which cannot play the film.
    var sceneWithHops: Scene {
        // Omit a read that follows the change. In a list, the read's response would look like the result of the change.
        let film = film(showsLaterRead: plot.start == nil)
        var scene = scene(with: film)
        guard let film else { return scene }
        let hops = film.hops.enumerated().map { Shape.line("\($0 + 1). " + $1.caption) }
        scene.shapes.append(
            .box("film", film.title, .plain, [.atMost(Self.terminalLimits.hops, of: hops)]))
        return scene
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
