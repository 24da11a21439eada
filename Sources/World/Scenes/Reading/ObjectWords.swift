import API
import Diagnosis
import Phrases
import Races

/// Describes the objects and events of a `Board` in a few words each.
struct ObjectWords {
    /// How many characters of a UID are shown to distinguish two objects.
    private static let uidLength = 4

    /// The `KIND/NAME` strings that belong to more than one UID on the board.
    private let reusedNames: Set<String>

    init(_ board: Board) {
        let items = board.truth + board.actors.flatMap { $0.cache + $0.events.map(\.item) }
        var uids: [String: Set<String>] = [:]
        for item in items.map(\.read) {
            uids["\(item.kindName)/\(item.name)", default: []].insert(item.metadata.uid)
            for owner in item.metadata.value.list("ownerReferences") {
                uids[Self.name(of: owner), default: []].insert(owner.text("uid"))
            }
        }
        reusedNames = Set(uids.filter { $0.value.count > 1 }.keys)
    }

    func row(of entry: Board.Item, _ freshness: BoardReading.Freshness) -> BoardReading.Row {
        let item = entry.read
        let isMissing = freshness == .missing
        return BoardReading.Row(
            uid: entry.uid,
            title: String(item.title.dropLast(item.name.count)) + Self.shortName(of: item),
            facts: Self.joined(isMissing ? identity(of: item) : facts(of: item)),
            version: isMissing ? "" : "v" + entry.version, freshness: freshness,
            pod: item.kind == .pod ? PodMark(item) : nil, thing: item.subject.argument)
    }

    /// Describes `event`, as in "+ web-7x9p6" or "web: wants 3". `before` is the object as the
    /// actor will have it when the event arrives.
    func text(of event: Board.Event, after before: Board.Item?) -> Phrase {
        let item = event.item.read
        let name = Phrase(Self.shortName(of: item))
        switch event.type {
        case .added: return "+ " + name
        case .deleted: return name + Phrase(" deleted", " 已删除")
        case .modified, .bookmark, .error:
            let oldFacts = before.map { facts(of: $0.read) } ?? []
            let news = facts(of: item).first { !oldFacts.contains($0) }
            return name + (news.map { Phrase(": ", "：") + $0 } ?? Phrase(" has changed", " 有变化"))
        }
    }

    private func facts(of item: Item) -> [Phrase] {
        let deletion = item.metadata.isBeingDeleted ? [Phrase("being deleted", "删除中")] : []
        return identity(of: item) + deletion + Self.state(of: item)
    }

    /// Returns the shortened UIDs of the object and its owners, but only for those whose name is ambiguous.
    private func identity(of item: Item) -> [Phrase] {
        // Skip pods: two pods with the same name are told apart by their nodes, and a row has no room for the UID too.
        let isReused = item.kind != .pod && reusedNames.contains("\(item.kindName)/\(item.name)")
        let owners = item.metadata.value.list("ownerReferences")
            .filter { reusedNames.contains(Self.name(of: $0)) }
            .map { $0.text("uid").prefix(Self.uidLength) }
        return (isReused ? [Phrase("uid \(item.metadata.uid.prefix(Self.uidLength))")] : [])
            + owners.map { Phrase("owner \($0)", "属主 \($0)") }
    }

    private static func state(of item: Item) -> [Phrase] {
        if let wanted = item.spec["replicas"].int {
            return [Phrase("wants \(wanted)", "需要 \(wanted) 个")]
        }
        // A holder's identity is its name, an underscore and a UUID.
        if let name = item.spec["holderIdentity"].string?.split(separator: "_").first {
            return [Phrase("held by \(name)", "持有者 \(name)")]
        }
        switch item.kind {
        case .pod:
            let pod = PodMark(item)
            let place =
                pod.node.isEmpty
                ? Phrase("no node", "没有节点") : Phrase("on \(pod.node)", "位于 \(pod.node)")
            if pod.stage == .failing { return [pod.note, place] }
            let cpu = PodResources.requests(item.spec)["cpu"].map { Phrase("\($0) CPU") }
            let progress: Phrase? =
                switch pod.stage {
                case .ready: Phrase("ready", "就绪")
                case .bound: Phrase("starting", "启动中")
                case .starting: pod.note
                default: nil
                }
            return [place, cpu, progress].compactMap { $0 }
        case .node:
            return item.condition("Ready") == nil || item.holds("Ready") ? [] : ["NotReady"]
        case .endpointSlice:
            let count = item.value.list("endpoints").count { $0.isReadyEndpoint }
            return [Phrase("\(count) ready", "\(count) 个就绪")]
        case .volume, .claim:
            return item.status["phase"].string.map { [Phrase($0)] } ?? []
        default:
            let owners = item.metadata.value.list("ownerReferences").map { $0.text("name") }
            return owners.map { Phrase("owned by \($0)", "属于 \($0)") }
        }
    }

    /// Shortens a UID, as in the name of a provisioned volume: `pvc-013c…`.
    static func shortened(_ name: String) -> String {
        name.replacing(/([0-9a-f]{4})[0-9a-f]{4}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/) { $0.1 + "…" }
    }

    /// Returns the item's short name. A template hash is abbreviated, as in `web-677c…` and `web-…-xh2zp`.
    private static func shortName(of item: Item) -> String {
        guard let hash = item.metadata.label("pod-template-hash") else {
            return shortened(item.name)
        }
        return item.name.replacing(hash, with: item.kind == .pod ? "…" : hash.prefix(4) + "…")
    }

    private static func name(of owner: Value) -> String {
        "\(owner.text("kind"))/\(owner.text("name"))"
    }

    private static func joined(_ facts: [Phrase]) -> Phrase {
        Phrase(
            facts.map(\.english).joined(separator: ", "),
            facts.map(\.chinese).joined(separator: "，"))
    }
}
