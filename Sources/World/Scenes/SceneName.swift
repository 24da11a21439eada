import Diagnosis
import Encoding
package import Phrases

/// A scene and its object, parsed from the arguments of `draw` or from a step's `scene:`.
package struct SceneName: Hashable, Sendable, CustomStringConvertible {
    /// All scenes.
    package enum Kind: String, CaseIterable, Sendable {
        case pod, request, loop, owners, versions, raft, packet, scheduler, nodes
        case cluster, access, service, overview

        /// The scenes in the order in which `draw` lists them.
        package static var listed: [Kind] { [.cluster] + allCases.filter { $0 != .cluster } }

        /// The scene's line in the list that `draw` prints: its usage, and what it shows.
        package var summary: (usage: String, text: Phrase) {
            switch self {
            case .cluster:
                (
                    "cluster",
                    Phrase(
                        "the components, and what your last change set going", "各个组件，以及你上一次修改引起了什么")
                )
            case .access:
                (
                    "access [POD]",
                    Phrase(
                        "a pod's token and CA, and its last call to the API",
                        "Pod 的令牌和 CA，以及它上一次对 API 的调用")
                )
            case .overview:
                (
                    "overview",
                    Phrase("what you asked for, and the nodes that run it", "你要求的对象，以及运行它们的节点")
                )
            case .service: ("service", Phrase("another name for packet", "packet 的另一个名字"))
            case .pod:
                (
                    "pod [NAME]",
                    Phrase(
                        "containers, variables, files, and the way to the API server",
                        "容器、变量、文件，以及通往 API 服务器的路")
                )
            case .request:
                (
                    "request",
                    Phrase(
                        "the stages of your last request, and who acted on it",
                        "上一个请求经过的各个阶段，以及谁随之行动")
                )
            case .loop:
                (
                    "loop [KIND/NAME]",
                    Phrase(
                        "a controller's queue and last sync; in a race, the board",
                        "控制器的队列和上一次同步；在竞态中是棋盘")
                )
            case .owners:
                (
                    "owners [KIND/NAME]",
                    Phrase(
                        "Ingresses, Services, workloads, pods, claims and volumes",
                        "Ingress、Service、工作负载、Pod、声明和卷")
                )
            case .versions:
                (
                    "versions [KIND/NAME]",
                    Phrase("the reads and writes of one object, and conflicts", "对一个对象的读写，以及冲突")
                )
            case .nodes:
                ("nodes", Phrase("each node with its pods", "各节点及其上的 Pod"))
            case .raft:
                ("raft", Phrase("etcd's members, the quorum and their logs", "etcd 的成员、法定人数和各自的日志"))
            case .packet:
                (
                    "packet",
                    Phrase("the way of your last connection, or where it ended", "上一个连接的路径，或它中断的位置")
                )
            case .scheduler:
                (
                    "scheduler [POD]",
                    Phrase(
                        "each node's room, and its reason or score for a pod",
                        "各节点的余量，以及对某个 Pod 的拒绝原因或得分")
                )
            }
        }
    }

    /// One of the two people of the scene `versions`, as in `Alice=a.yaml,alice.yaml`.
    struct Writer: Hashable {
        let name: String
        /// The files in the home directory that may hold this writer's copy. The first that exists is used.
        let files: [String]

        init?(_ word: String) {
            guard let (name, files) = word.splitOnce("="), !name.isEmpty, !files.isEmpty else {
                return nil
            }
            self.name = name
            self.files = files.parts(between: ",")
        }
    }

    /// What the page shows unless a lab or the learner names another scene.
    package static let cluster = SceneName(.cluster)
    /// What the page shows by default during a race: the board.
    package static let loop = SceneName(.loop)

    package let kind: Kind
    /// The scene's object; nil if the scene needs no object, or chooses one itself.
    let object: ObjectName?
    let namespace: String?
    /// Either two writers or none.
    let writers: [Writer]
    package let description: String

    private init(_ kind: Kind) {
        self.kind = kind
        object = nil
        namespace = nil
        writers = []
        description = kind.rawValue
    }

    /// - Throws: If `words` do not name a scene.
    package init(_ words: [String], namespace: String? = nil) throws(SceneRefusal) {
        // Also accept `pod/web`, because every other command names a pod that way.
        let words = words.count == 1 && words[0].hasPrefix("pod/") ? ["pod"] + words : words
        guard let kind = words.first.flatMap(Kind.init) else {
            let word = words.first ?? ""
            let all = Kind.listed.map(\.rawValue).joined(separator: ", ")
            throw SceneRefusal(
                Phrase("there is no scene \(word); there are: \(all)", "没有名为 \(word) 的图；可选：\(all)"))
        }
        let isOfPod = [.pod, .scheduler, .access].contains(kind)
        self.kind = kind
        self.namespace = namespace
        description = (words + (namespace.map { ["-n", $0] } ?? [])).joined(separator: " ")
        let named = words.suffix(2).compactMap(Writer.init)
        writers = kind == .versions && named.count == 2 ? named : []
        object = ObjectName(
            Array(words.dropFirst().dropLast(writers.count)), namespace: namespace,
            usual: isOfPod ? .pod : nil)
        let isValid =
            switch kind {
            case .request, .raft, .packet, .nodes, .cluster, .service, .overview:
                words.count == 1 && namespace == nil
            case .pod, .scheduler, .access: words.count == 1 || object?.kind == "pod"
            case .loop, .owners, .versions: words.count == 1 || object != nil
            }
        guard isValid else {
            throw SceneRefusal(Phrase("usage: ", "用法：") + "draw \(kind.summary.usage)")
        }
    }
}

/// Why a scene cannot be drawn, and what to do instead.
package struct SceneRefusal: Error {
    package let reason: Phrase

    init(_ reason: Phrase) { self.reason = reason }
}
