import API
import Client
import Encoding
import Phrases

/// Describes what an actor's write changed at a time when the actors should have been idle.
struct NeedlessWrite {
    /// What the story calls the actor, such as `replicaset.py`.
    let writer: String
    /// The objects that the write targets, before and after the write.
    let before: [Value]
    let after: [Value]

    private static let ignoredFields = ["resourceVersion", "managedFields", "generation"]
    /// The maximum width of a quoted value, in columns.
    private static let longestValue = 60

    /// Compares only the objects that `write` targets, because other components write at the same time.
    init(_ write: RaceActor.Write, by writer: String, before: [Board.Item], after: [Board.Item]) {
        func addressed(in items: [Board.Item]) -> [Value] {
            items.filter { $0.resource == write.info.resource }.map(\.object).filter {
                write.name.name.isEmpty || $0["metadata"]["name"].string == write.name.name
            }
        }
        self.writer = writer
        self.before = addressed(in: before)
        self.after = addressed(in: after)
    }

    var finding: Phrase {
        guard before.count == after.count else {
            return Phrase(
                "\(writer) has created or deleted an object, although nothing had to change",
                "没有需要修改的地方，\(writer) 却创建或删除了对象")
        }
        for (old, new) in zip(before, after) {
            guard let change = Self.firstChange(from: old, to: new, at: "") else { continue }
            let name = new["metadata"]["name"].string ?? ""
            return Phrase(
                "\(writer) has changed \(change.path) of \(name) from \(change.old) to \(change.new), although nothing had to change",
                "没有需要修改的地方，\(writer) 却把 \(name) 的 \(change.path) 从 \(change.old) 改成了 \(change.new)")
        }
        return Phrase(
            "the last write of \(writer) has changed nothing that is stored. Before writing, compare each field with the cached object, which omits most fields that are 0 or empty",
            "\(writer) 的最后一次写入没有改变任何已存储的内容。写入之前，请逐个字段与缓存中的对象比较；值为 0 或空的字段大多会被省略")
    }

    private static func firstChange(from old: Value?, to new: Value?, at path: String) -> (
        path: String, old: String, new: String
    )? {
        if old == new { return nil }
        guard let oldMembers = old.object, let newMembers = new.object else {
            return (path, text(of: old), text(of: new))
        }
        for name in newMembers.names + oldMembers.names where !ignoredFields.contains(name) {
            let change = firstChange(
                from: oldMembers[name], to: newMembers[name], at: "\(path).\(name)")
            if let change { return change }
        }
        return nil
    }

    private static func text(of value: Value?) -> String {
        let json = String(decoding: JSONWriter.compact(value ?? .null), as: UTF8.self)
        return TextWidth.shortened(json, to: longestValue)
    }
}
