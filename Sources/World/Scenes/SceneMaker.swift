package import API
import Cluster
package import Diagnosis
package import Phrases
package import Races
import Simulation

/// Makes scenes from a cluster's objects, its machines, and what typed commands have done.
///
/// This type chooses the object that a scene is about, and a type in `Maps/` makes the shapes. A scene shows the actual
/// state, not what a manifest specifies. For example, a variable's value comes from the running process.
package struct SceneMaker {
    let reader: ClusterReader

    let exchanges: [Exchange]
    /// The namespace that `draw owners` shows by default.
    private let usualNamespace: String
    /// The race's board; nil outside a race.
    private let board: Board?
    /// The ID of the first history entry after the last race ended.
    private let raceEnd: Int

    package init(
        _ reader: ClusterReader, board: Board? = nil, raceEnd: Int = 0,
        namespace: String = "default"
    ) {
        self.raceEnd = raceEnd
        self.board = board
        usualNamespace = namespace
        self.reader = reader
        exchanges = Exchange.all(in: reader.cluster.simulation)
    }

    var cluster: Cluster { reader.cluster }
    var examiner: Examiner { Examiner(reader) }

    /// The ID of the earliest command that a film may show. Films leave out races, because a race's
    /// commands include the puzzle's hidden set-up.
    var filmStart: Int { board == nil ? raceEnd : .max }

    func plot(from first: Int? = nil) -> Plot {
        Plot(reader.history, exchanges, from: first, notBefore: filmStart)
    }

    /// The scene as `draw` shows it.
    ///
    /// - Throws: If there is nothing to draw.
    package func scene(_ name: SceneName) throws(SceneRefusal) -> Scene {
        switch name.kind {
        case .cluster:
            try requireMachines()
            return ClusterMap(self, plot: plot()).sceneWithHops
        case .nodes:
            try requireServer()
            return ClusterMap(self, as: .nodes, plot: Plot()).scene
        case .request: return try requestScene()
        // The terminal plays no film, and needs no plot.
        default: return try scene(name, plot: Plot(), goals: [], flows: [], pod: nil)
        }
    }

    /// Returns the scene as the page shows it. For `nodes` and `request`, the page shows the whole map instead. If
    /// `name` specifies no object, the scenes `pod` and `access` show the pod that a command used most recently.
    ///
    /// - Parameter goals: The objects that the open step asks for.
    /// - Throws: If there is nothing to draw.
    package func page(
        _ name: SceneName, goals: [ObjectName] = [], flows: [Flow] = [], in language: Language
    ) throws(SceneRefusal) -> Value {
        try requireMachines()
        let request = exchanges.last { $0.request != nil || $0.isRefused }?.command
        let start = name.kind == .request ? request : nil
        let isNamed = name.object != nil || name.namespace != nil
        return try scene(
            name, plot: plot(from: start), goals: goals, flows: flows,
            pod: isNamed ? nil : lastUsedPod
        ).page(in: language)
    }

    /// `usedPod` replaces the pod that the scenes `pod` and `access` would choose.
    private func scene(
        _ name: SceneName, plot: @autoclosure () -> Plot, goals: [ObjectName], flows: [Flow],
        pod usedPod: @autoclosure () -> Item?
    ) throws(SceneRefusal) -> Scene {
        func namedPod() throws(SceneRefusal) -> Item { try item(subject(of: name, orLast: isPod)) }
        switch name.kind {
        case .cluster, .nodes, .request, .overview:
            try requireMachines()
            let kind: SceneName.Kind = name.kind == .overview ? .overview : .cluster
            return ClusterMap(self, as: kind, plot: plot(), goals: goals, flows: flows).scene
        case .raft: return RaftMap(self)?.scene ?? RaftMap.sceneOfOneMember(examiner)
        case .packet, .service:
            let exchange = try lastConnection()
            return RouteMap(self, exchange)?.scene ?? ServiceMap(self, exchange).scene
        case .owners:
            try requireServer()
            let focus = name.object == nil ? nil : try item(subject(of: name) { _ in true })
            let namespace =
                focus.map {
                    $0.namespace.isEmpty
                        ? $0.spec["claimRef"]["namespace"].string ?? "default" : $0.namespace
                } ?? name.namespace ?? usualNamespace
            return OwnersMap(self, in: namespace, around: focus, plot: plot(), flows: flows).scene
        case .versions:
            if name.object == nil, let subject = contested(in: name.namespace) {
                return versionsScene(of: subject, writers: [])
            }
            return versionsScene(of: try subject(of: name) { _ in true }, writers: name.writers)
        case .loop:
            if let board { return BoardMap(BoardReading(board, reader)).scene }
            if name.object == nil, let subject = failingSubject(in: name.namespace) {
                return try LoopMap(self, subject).scene
            }
            return try LoopMap(self, subject(of: name, orLast: isReconciled)).scene
        case .pod: return if let pod = usedPod() { podScene(pod) } else { podScene(try namedPod()) }
        case .access:
            let caller = usedPod() ?? (name.object == nil ? lastCaller(in: name.namespace) : nil)
            let pod = if let caller { caller } else { try namedPod() }
            return AccessMap(self, pod).scene
        case .scheduler: return SchedulerMap(self, try namedPod()).scene
        }
    }

    private func isPod(_ subject: History.Subject) -> Bool {
        subject.kind == Pod.kind && reader.item(subject) != nil
    }

    /// Refuses a real cluster, whose components the map would wrongly show as stopped.
    private func requireMachines() throws(SceneRefusal) {
        guard cluster.real != nil else { return }
        throw SceneRefusal(
            Phrase(
                "Kubarium cannot look inside a real cluster; use kubectl get and describe",
                "Kubarium 看不到真实集群的内部；请使用 kubectl get 和 describe"))
    }

    private func requireServer() throws(SceneRefusal) {
        guard cluster.apiServer == nil else { return }
        throw SceneRefusal(
            Phrase(
                "the API server does not run, so there are no objects to draw; ask: why",
                "API 服务器没有运行，没有对象可画；请输入：why"))
    }

    /// Returns the object called `name`, or else the most recently written object for which `fits` is true.
    private func subject(of name: SceneName, orLast fits: (History.Subject) -> Bool)
        throws(SceneRefusal) -> History.Subject
    {
        try requireServer()
        guard let object = name.object else {
            return try lastWritten(in: name.namespace, where: fits)
        }
        guard let subject = object.subject(in: reader) else {
            throw Self.absent(object.description)
        }
        return subject
    }

    private static func absent(_ title: String) -> SceneRefusal {
        SceneRefusal(
            Phrase(
                "there is no \(title); create it first, or name another",
                "\(title) 不存在；请先创建它，或指定别的对象"))
    }

    private func item(_ subject: History.Subject) throws(SceneRefusal) -> Item {
        guard let item = reader.item(subject) else { throw Self.absent(subject.description) }
        return item
    }

    /// Returns the most recently written object that `fits`, among created pods and objects that commands wrote.
    private func lastWritten(in namespace: String?, where fits: (History.Subject) -> Bool)
        throws(SceneRefusal) -> History.Subject
    {
        let entries = reader.history.entries.reversed().lazy.filter { entry in
            guard let write = entry.write, !["Event", "Lease"].contains(write.subject.kind) else {
                return false
            }
            let isTyped = if case .command = entry.cause { true } else { false }
            let place = write.subject.namespace
            return namespace.map { $0 == place }
                ?? (isTyped || !place.isEmpty && !place.hasPrefix("kube-"))
                && (isTyped || write.verb == .created && write.subject.kind == Pod.kind)
        }
        var tried: Set<History.Subject> = []
        for subject in entries.compactMap(\.write?.subject)
        where tried.insert(subject).inserted && fits(subject) { return subject }
        throw SceneRefusal(
            Phrase(
                "there is nothing to draw yet; create an object, or name one",
                "还没有可画的内容；请先创建或指定一个对象"))
    }

    /// The first line of the command with this id, as a caption.
    func typed(_ command: Int, limit: Int = 140) -> Phrase {
        switch reader.history[command]?.action {
        case .command(let line)?: Phrase("$ " + TextWidth.shortened(line, to: limit))
        case .visit(let client)?:
            Phrase(TextWidth.shortened(String(client.prefix { $0 != " " }), to: limit))
        case .write?, .reconcile?, nil: ""
        }
    }

}
