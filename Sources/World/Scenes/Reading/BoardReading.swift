import API
import Cluster
import Diagnosis
import Phrases
import PodNetwork
import Races
import Simulation

/// Compares the cache of each actor of a race with the objects in the API server.
struct BoardReading {
    /// How a row relates to what the API server has.
    enum Freshness {
        case current
        /// The cache has an earlier version of the object.
        case old
        /// The object exists, but the event of its creation has not reached the cache.
        case missing
        /// The cache still has an object that has been deleted.
        case deleted
        /// The pod has been deleted, but its container still runs.
        case forgotten

        var remark: Phrase {
            switch self {
            case .current: ""
            case .old: Phrase("old", "已过时")
            case .missing: Phrase("not heard of yet", "还不知道")
            case .deleted: Phrase("no longer exists", "其实已删除")
            case .forgotten: Phrase("unknown to API", "API 不知道")
            }
        }
    }

    /// One object in the API server or in a cache.
    struct Row {
        /// Distinguishes the object from an earlier one of the same name.
        let uid: String
        /// The object's kind and name, such as `replicaset/web`.
        let title: String
        /// Short facts about the object, such as "wants 1".
        let facts: Phrase
        let version: String
        let freshness: Freshness
        /// Nil unless the object is a pod.
        let pod: PodMark?
        /// The argument for `Inspection`, which a click on the row opens.
        let thing: String
    }

    /// An actor's watch of one resource.
    struct Watch {
        let resource: String
        /// The events on their way, oldest first, each with the version that it carries.
        let events: [(version: String, text: Phrase)]
        /// The move that delivers the oldest event; nil if that is not possible now.
        let move: Move?
        /// The move that replaces the events by a new list; nil if it is not offered.
        let expiry: Move?
    }

    /// What the board shows of one actor.
    struct Actor {
        let belief: Board.Belief
        let cache: [Row]
        let queue: [String]
        let watches: [Watch]
        /// The moves that this actor can make now.
        let moves: [Move]

        func move(_ action: Move.Action) -> Move? { moves.first { $0.action == action } }
    }

    let board: Board
    /// The API server's objects.
    let truth: [Row]
    /// Facts about the machines that no API object shows: disks, lost nodes and forgotten pods.
    let machines: [Row]
    let actors: [Actor]

    init(_ board: Board, _ reader: ClusterReader) {
        let words = ObjectWords(board)
        self.board = board
        truth = Self.ordered(board.truth + Self.claims(of: board.truth, reader)).map {
            words.row(of: $0, .current)
        }
        machines =
            board.directories.flatMap(Self.rows) + Self.lostNodes(reader)
            + Self.forgottenPods(reader)
        actors = board.actors.sorted { $0.name < $1.name }.map { belief in
            let moves = board.moves.filter { $0.actor == belief.name }
            return Actor(
                belief: belief, cache: Self.cache(of: belief, truth: board.truth, words),
                queue: belief.queue.map(ObjectWords.shortened),
                watches: belief.resources.map { Self.watch(of: $0, by: belief, moves, words) },
                moves: moves)
        }
    }

    /// Returns the claims that are bound to the volumes in `truth`. Empty if `truth` already contains claims.
    private static func claims(of truth: [Board.Item], _ reader: ClusterReader) -> [Board.Item] {
        let resource = "persistentvolumeclaims"
        guard !truth.contains(where: { $0.resource == resource }) else { return [] }
        return truth.compactMap { $0.object["spec"]["claimRef"] }
            .compactMap { reader.item(.claim, $0.text("name"), in: $0.text("namespace")) }
            .map { Board.Item(resource: resource, object: $0.value) }
    }

    private static func rows(of directory: Board.Directory) -> [Row] {
        let host = directory.host
        guard !directory.entries.isEmpty else {
            return [Row(directory.name, Phrase("none on \(host)", "\(host) 上没有"))]
        }
        return directory.entries.map {
            Row(
                "\(directory.name)/\(ObjectWords.shortened($0))", Phrase("on \(host)", "位于 \(host)")
            )
        }
    }

    /// The nodes that are switched off, or cut off from the control plane.
    private static func lostNodes(_ reader: ClusterReader) -> [Row] {
        let cluster = reader.cluster
        return reader.items(.node).compactMap { node in
            guard let machine = cluster.node(node.name) else { return nil }
            let isCut = cluster.network.isCut(node.name, cluster.controlPlane.plan.name)
            guard isCut || !machine.isOn else { return nil }
            let state = machine.isOn ? Phrase("cut off", "网络已断开") : Phrase("switched off", "已关机")
            let report =
                node.holds("Ready")
                ? Phrase(", still Ready", "，仍为 Ready") : Phrase(", NotReady", "，NotReady")
            return Row(node.name, state + report)
        }
    }

    /// Returns each deleted pod that still runs, provided that a new pod has its name or its node is not ready. Any
    /// other deleted pod that still runs is merely in its grace period.
    private static func forgottenPods(_ reader: ClusterReader) -> [Row] {
        reader.forgottenPods.filter { pod in
            reader.item(pod.subject) != nil || reader.item(.node, pod.node)?.holds("Ready") != true
        }.map { Row($0) }
    }

    /// Puts pods below their owners, and nodes last.
    private static func ordered(_ items: [Board.Item]) -> [Board.Item] {
        func place(_ item: Board.Item) -> (Int, String, String) {
            (["pods": 1, "nodes": 2][item.resource] ?? 0, item.resource, item.read.name)
        }
        return items.sorted { place($0) < place($1) }
    }

    /// Returns the rows of an actor's cache. An actor may watch only some objects of a resource, so an uncached object
    /// is marked as missing only if the actor has an undelivered event for it.
    private static func cache(of belief: Board.Belief, truth: [Board.Item], _ words: ObjectWords)
        -> [Row]
    {
        let cached = Set(belief.cache.map(\.uid))
        let announced = Set(belief.events.map(\.item.uid))
        let missing = truth.filter { announced.contains($0.uid) && !cached.contains($0.uid) }
        return ordered(belief.cache + missing).map { item in
            guard cached.contains(item.uid) else { return words.row(of: item, .missing) }
            guard let stored = truth.first(where: { $0.uid == item.uid }) else {
                return words.row(of: item, .deleted)
            }
            return words.row(of: item, stored.version == item.version ? .current : .old)
        }
    }

    private static func watch(
        of resource: String, by belief: Board.Belief, _ moves: [Move], _ words: ObjectWords
    ) -> Watch {
        var known = belief.cache
        var events: [(version: String, text: Phrase)] = []
        for event in belief.events where event.item.resource == resource {
            let before = known.last { $0.uid == event.item.uid }
            events.append((event.item.version, words.text(of: event, after: before)))
            known.append(event.item)
        }
        return Watch(
            resource: resource, events: events,
            move: moves.first { $0.action == .hear(resource: resource) },
            expiry: moves.first { $0.action == .expire(resource: resource) })
    }
}

extension BoardReading.Row {
    fileprivate init(_ title: String, _ facts: Phrase) {
        self.init(
            uid: "", title: title, facts: facts, version: "", freshness: .current, pod: nil,
            thing: "")
    }

    fileprivate init(_ pod: ForgottenPod) {
        self.init(
            uid: pod.uid, title: pod.subject.description,
            facts: Phrase("still runs on \(pod.node)", "仍在 \(pod.node) 上运行"), version: "",
            freshness: .forgotten, pod: PodMark(pod), thing: "node/\(pod.node)")
    }
}

extension Board.Item {
    /// The object with its kind. The kind comes from `resource`, because the items of a list have no `kind` field.
    var read: Item {
        let kind = ResourceCatalog.shared.resource(called: resource)?.kind
        return Item(object, kind: kind ?? object.text("kind"))
    }

    var uid: String { object["metadata"]["uid"].string ?? "" }
    var version: String { object["metadata"]["resourceVersion"].string ?? "" }
}
