import Client
import Encoding
import Phrases

extension Remark {
    /// The remark as a predicate that can follow the actor's name without any other text.
    var note: Phrase {
        switch self {
        case .pods(let found, let wanted):
            Phrase(
                "finds \(found) of \(wanted) pods in its cache",
                "在缓存中找到 \(found) 个 Pod（期望 \(wanted) 个）")
        case .expects(let owner, let creations, 0):
            Phrase(
                "expects \(Self.pods(creations, "new")) of \(owner)",
                "预期 \(owner) 新增 \(creations) 个 Pod")
        case .expects(let owner, _, let deletions):
            Phrase(
                "expects \(Self.pods(deletions, "deleted")) of \(owner)",
                "预期 \(owner) 减少 \(deletions) 个 Pod")
        case .cacheIsBehind(let owner, let resources):
            Phrase(
                "has not heard of its last write for \(owner) (\(resources.joined(separator: ", ")))",
                "还没得知自己为 \(owner) 做的最后一次写入（\(resources.joined(separator: "、"))）")
        case .ownerIsGone(let owner):
            Phrase("finds that its owner \(owner) is gone", "发现它的属主 \(owner) 已不存在")
        case .objectDiffers:
            Phrase(
                "learns from the API server that the object was replaced or has other owners",
                "从 API 服务器得知这个对象已被替换，或者属主变了")
        case .replicas(let wanted, let current):
            Phrase(
                "finds that it wants \(wanted) and its ReplicaSet is set to \(current)",
                "发现它需要 \(wanted) 个副本，而 ReplicaSet 设为 \(current)")
        case .assumes(let pod, let node):
            Phrase("assumes that \(pod) is on \(node)", "假定 \(pod) 已在 \(node) 上")
        case .leavesToKubelet(let pod, let node):
            Phrase(
                "leaves \(pod) to the kubelet on \(node), where the pod may still run",
                "把 \(pod) 留给 \(node) 的 kubelet 处理，因为它可能还在那里运行")
        case .silentNode(let pod, let node):
            Phrase(
                "finds \(pod) terminating on the silent node \(node)",
                "发现 \(pod) 正在失联的节点 \(node) 上终止")
        case .createdStorage: Phrase("makes the driver create a disk", "让驱动创建了一块磁盘")
        case .deletedStorage: Phrase("makes the driver delete the disk", "让驱动删除了磁盘")
        case .candidate(believesItLeads: true): Phrase("believes that it leads", "认为自己是领导者")
        case .candidate(believesItLeads: false): Phrase("waits for the Lease", "正在等待 Lease")
        case .cached(let count, let kind):
            Phrase(
                "has \(count) \(kind.lowercased())\(count == 1 ? "" : "s") in its cache",
                "在缓存中看到 \(count) 个 \(kind)")
        case .programNote(let note, let owner?):
            Phrase("note on \(owner): \(note)", "关于 \(owner) 的 note：\(note)")
        case .programNote(let note, nil): Phrase("note: \(note)", "note：\(note)")
        case .timer: Phrase("asks to run again later", "要求稍后再次运行")
        case .text(let text): Phrase(text)
        }
    }

    /// The remark as the continuation of a sentence about a move.
    var clause: Phrase {
        switch self {
        case .expects(_, let creations, 0):
            Phrase(
                ", but still expects to hear of \(creations) that it has created",
                "，但它创建的 \(creations) 个 Pod 还没有消息")
        case .expects(_, _, let deletions):
            Phrase(
                ", but still expects to hear of \(deletions) that it has deleted",
                "，但它删除的 \(deletions) 个 Pod 还没有消息")
        case .cacheIsBehind(_, let resources):
            Phrase(
                ", but waits, because its cache of \(resources.joined(separator: " and ")) is older than its last write",
                "，但它的 \(resources.joined(separator: " 和 ")) 缓存比它最后一次写入旧，所以先等待")
        case .cached(let count, let kind):
            Phrase(
                " with \(count) \(kind.lowercased())\(count == 1 ? "" : "s") in its cache",
                "，缓存中有 \(count) 个 \(kind)")
        case .programNote(let note, _):
            Phrase(", and sets its note to ", "，并把 note 设为 ")
                + Phrase(TextWidth.shortened(note, to: 60))
        case .objectDiffers: Phrase(", but then ", "，但随后") + note
        case .text(let text): Phrase(" (\(text))", "（\(text)）")
        default: Phrase(", and ", "，并") + note
        }
    }

    private static func pods(_ count: Int, _ adjective: String) -> String {
        "\(count) \(adjective) " + (count == 1 ? "pod" : "pods")
    }
}
