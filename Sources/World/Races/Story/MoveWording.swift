import API
import Client
import Phrases

/// Describes moves, as text that follows the actor's name. No cluster is needed.
enum MoveWording {
    /// Describes the result of a write. `result` is nil if the API server has not answered.
    static func outcome(
        of write: WriteWording, _ result: Result<Value?, Status>?, fault: WriteFault?
    ) -> Phrase {
        let outcome =
            switch (fault, result) {
            case (.lostRequest?, _):
                Phrase(
                    "tries to {0}, but the request is lost, and no answer comes",
                    "尝试{0}，但请求丢失了，也没有响应", write.intent)
            case (.refusal?, _):
                Phrase(
                    "tries to {0}, but the API server is overloaded and refuses",
                    "尝试{0}，但 API 服务器过载，拒绝了请求", write.intent)
            case (_, .success?): write.deed
            case (_, .failure(let status)?):
                Phrase(
                    "tries to {0}, and fails with \(status.code): {1}",
                    "尝试{0}，但以 \(status.code) 失败：{1}", write.intent, reason(in: status))
            case (_, nil):
                Phrase("tries to {0}, and has no answer yet", "尝试{0}，还没有收到响应", write.intent)
            }
        return fault == .lostAnswer
            ? outcome + Phrase(", but the answer is lost", "，但响应丢失了") : outcome
    }

    /// Returns the API server's message. Conflict messages that would fill several lines are shortened.
    private static func reason(in status: Status) -> Phrase {
        if status.message.contains("the object has been modified")
            || status.message.contains("the ResourceVersion in the precondition")
        {
            return Phrase("the object has a newer resourceVersion", "对象已有更新的 resourceVersion")
        }
        if status.message.contains("the UID in the precondition") {
            return Phrase("the object of that name has another UID", "同名对象的 UID 已经不同")
        }
        if status.message.contains("is forbidden: User ") {
            return Phrase("it lacks the permission", "它没有这项权限")
        }
        return Phrase(status.message)
    }

    /// Describes the oldest event of `lane`, such as "pod/web is gone".
    static func news(in lane: EventLane) -> Phrase {
        guard let event = lane.events.first else { return "" }
        let object = event.object
        let previous = lane[NamespacedName(of: object)]
        let name = lane.resource.singular(of: object) + "/" + NamespacedName(of: object).name
        func isNew(_ part: String, _ field: String) -> Bool {
            object[part][field].string != nil && previous[part][field].string == nil
        }
        if event.type == .added { return Phrase("\(name) exists", "\(name) 已创建") }
        if event.type == .deleted { return Phrase("\(name) is gone", "\(name) 已不存在") }
        if isNew("metadata", "deletionTimestamp") {
            return Phrase("\(name) is marked for deletion", "\(name) 已被标记为待删除")
        }
        if isNew("spec", "nodeName"), let node = object["spec"]["nodeName"].string {
            return Phrase("\(name) is bound to \(node)", "\(name) 已绑定到 \(node)")
        }
        return Phrase("\(name) has changed", "\(name) 有变化")
    }

    /// Describes the move that delivers the oldest event of `lane`.
    static func hearing(from lane: EventLane) -> Phrase {
        Phrase("hears that ", "得知 ") + news(in: lane)
    }

    /// Describes the move that replaces the events of `lane` by a new list.
    static func expiry(of lane: EventLane) -> Phrase {
        let resource = lane.resource.resource
        return Phrase(
            "loses its watch of \(resource) with all events on their way, and lists them again",
            "对 \(resource) 的监听过期，在途的事件全部丢失，于是重新列出")
    }

    /// Describes a crash. `write` is the pending write, such as "create a pod".
    static func crash(before write: Phrase?) -> Phrase {
        write.map { Phrase("crashes before it can {0}", "还没来得及{0}，就崩溃了", $0) }
            ?? Phrase("crashes", "崩溃了")
    }
}
