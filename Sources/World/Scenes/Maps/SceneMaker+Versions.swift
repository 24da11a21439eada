import API
import APIServer
import Diagnosis
import Phrases
import Simulation

/// `draw versions`: who has read and written one object, and which write came too late.
extension SceneMaker {
    /// The maximum number of earlier messages that are shown.
    private static let messagesMax = 8
    /// The maximum width of a caption, in columns.
    private static let captionMax = 72

    /// A read or a write of the object, before it is assigned to a lane.
    struct Access {
        /// The sort key. An access that has no history entry of its own is sorted between the two entries around it.
        let place: Int
        /// The terminal or component that made the access.
        var writer: Phrase
        let course: Words.Message.Course
        let caption: Phrase
        let label: Phrase
        let result: Phrase
        /// The stored revision after the access.
        let revision: Int64
        /// The typed command; nil for a component's write.
        var command: Int?
        /// The resourceVersion that a refused write sent.
        var offered: String?
    }

    /// What a typed write has sent.
    private struct Copy {
        /// The file that was sent; empty if the command line does not name exactly one.
        var file: String = ""
        var lacksVersion: Bool = false

        func naming(_ label: Phrase) -> Phrase {
            file.isEmpty ? label : Phrase(TextWidth.shortened(file, to: 24) + ": ") + label
        }
    }

    /// Returns the object on which the last conflict occurred.
    func contested(in namespace: String?) -> History.Subject? {
        let conflict = exchanges.flatMap(\.requests).last { request in
            request.trace?.versions.map { $0.offered != $0.stored } == true
                && namespace ?? request.effect.namespace == request.effect.namespace
        }
        return conflict.flatMap { Self.subject(of: $0.effect) }
    }

    private static func subject(of request: Effect.Request) -> History.Subject? {
        ResourceCatalog.shared.resource(called: String(request.resource.prefix { $0 != "/" })).map {
            History.Subject(
                kind: $0.kind, namespace: $0.isNamespaced ? request.namespace : "",
                name: request.name)
        }
    }

    /// The reads and writes of an object, oldest first.
    private func accesses(to subject: History.Subject) -> [Access] {
        let writes = CausalChain(reader.history).life(of: subject).filter { $0.write != nil }
        let stored = writes.compactMap { access(for: $0, among: writes) }
        let others = exchanges.flatMap { accesses(in: $0, to: subject, writes) }
        return (stored + others).sorted { $0.place < $1.place }
    }

    /// Returns the `files` that appear in the line of the typed `command`.
    func files(_ files: [String], namedBy command: Int?) -> [String] {
        guard let command, case .command(let line)? = reader.history[command]?.action else {
            return []
        }
        let words = line.split { " /=<>;|&'\"".contains($0) }.map(String.init)
        return files.filter(words.contains)
    }

    /// The writer whose file appears in the command of `access`; nil unless there is exactly one.
    func writer(of access: Access, among writers: [SceneName.Writer]) -> SceneName.Writer? {
        let named = writers.filter { !files($0.files, namedBy: access.command).isEmpty }
        return named.count == 1 ? named[0] : nil
    }

    /// Draws a lane for each of `writers`, or for each terminal if no command has used a writer's file yet.
    func versionsScene(of subject: History.Subject, writers: [SceneName.Writer]) -> Scene {
        let unfiltered = accesses(to: subject)
        let ofWriters = unfiltered.compactMap { access -> Access? in
            guard let writer = writer(of: access, among: writers) else { return nil }
            var named = access
            named.writer = Phrase(writer.name)
            return named
        }
        let all = ofWriters.isEmpty ? unfiltered : ofWriters
        let names = ofWriters.isEmpty ? [] : writers.map { Phrase($0.name) }
        // Always show the last conflict, the accesses that led to it, and the last write.
        let end = min(
            all.count,
            all.lastIndex { $0.course == .bounce }.map { max($0 + 4, Self.messagesMax) }
                ?? all.count)
        let newest = all[end...].filter { [.write, .loss].contains($0.course) }
            .suffix(1)
        let shown = all[..<end].suffix(Self.messagesMax) + newest
        // The first command determines the lanes, so that later commands do not rearrange them.
        let first: Access? = all.first { !$0.caption.isEmpty } ?? all.first
        let left = names.first ?? first?.writer ?? ""
        let others = Set(shown.map(\.writer) + names).subtracting([left])
        let messages = shown.map { access in
            let caption =
                others.count > 1 && access.writer != left || access.caption.isEmpty
                ? .list([access.writer, access.caption].filter { !$0.isEmpty }) : access.caption
            return Words.Message(
                isLeft: access.writer == left, course: access.course, caption: caption,
                label: access.label, result: access.result)
        }
        let right = others.count <= 1 ? others.first ?? "" : Phrase("other writers", "其他写入者")
        let omitted = unfiltered.count - shown.count
        let rest = Phrase(
            "\(omitted) other reads and writes are left out.", "另有 \(omitted) 次读写未画出。")
        let legend = Phrase(
            "v is the resourceVersion: etcd's revision at the object's last write. Nothing is locked. A write that names a version counts only if the object still has it.",
            "v 是 resourceVersion，即对象最近一次写入时 etcd 的修订号。对象从不加锁；带版本号的写入只有在对象仍是该版本时才生效。")
        let lanes = Words(
            .lanes([left, Phrase("API server, etcd", "API 服务器和 etcd"), right], messages))
        var scene = Scene(
            kind: .versions, title: Phrase("The versions of \(subject)", "\(subject) 的各个版本"),
            shapes: [Shape(lanes)] + (omitted > 0 ? [.line(rest, .faint)] : []) + [
                .line(legend, .faint)
            ])
        CopiesMap(self, subject, unfiltered, writers: writers)?.addPageDrawing(to: &scene)
        return scene
    }

    private static func writer(of exchange: Exchange?) -> Phrase {
        if let exchange, exchange.host == Visit.host { return client(of: exchange) }
        let terminal = exchange?.terminal ?? ""
        return terminal.isEmpty
            ? Phrase("first terminal", "第一个终端") : Phrase("terminal \(terminal)", "终端 \(terminal)")
    }

    private func access(for entry: History.Entry, among writes: [History.Entry]) -> Access? {
        guard let write = entry.write else { return nil }
        var writer: Phrase = Phrase(write.user.split(separator: ":").last.map(String.init) ?? "")
        var caption: Phrase = ""
        var request: Exchange.Request? = nil
        var copy = Copy()
        var command: Int?
        if case .command(let id)? = entry.cause {
            command = id
            let own = exchanges.filter { $0.command == id }
            writer = Self.writer(of: own.first)
            caption = typed(id, limit: Self.captionMax)
            request = own.flatMap(\.requests).first { $0.isWrite && $0.historyMark > entry.id }
            copy = request.map { self.copy(sentBy: $0, of: id) } ?? copy
        }
        let basis: Phrase? = request?.trace?.versions.map {
            Phrase("based on v\($0.offered)", "基于 v\($0.offered)")
        }
        // A patch without a version inherits the stored one, so only the body shows whether the client sent a version.
        let namesVersion: Bool = request?.effect.body.contains(/"resourceVersion":\s*"\d/) == true
        let patch: Phrase =
            basis.flatMap { namesVersion ? Phrase("patch, {0}", "patch，{0}", $0) : nil } ?? "patch"
        let label =
            switch write.verb {
            case .created: Phrase("create", "创建")
            case .deleted: Phrase("delete", "删除")
            case .updated where request?.effect.method == "PATCH": patch
            case .updated where copy.lacksVersion: Phrase("no version", "无版本号")
            case .updated: basis ?? Phrase("update", "更新")
            }
        let change =
            write.verb == .updated
            ? Self.change(of: write).map { ", " + TextWidth.shortened($0, to: 60) } ?? "" : ""
        let result =
            write.verb == .deleted
            ? Phrase("gone", "已删除")
            : Phrase("etcd has v\(write.revision)\(change)", "etcd 中是 v\(write.revision)\(change)")
        let earlier: [History.Write] = writes.filter { $0.id < entry.id }.compactMap(\.write)
        let lost: String = copy.lacksVersion ? Self.values(undoneBy: write, after: earlier) : ""
        let loss: Phrase = lost.isEmpty ? "" : Phrase(". Lost: \(lost)", "。丢失了 \(lost)")
        return Access(
            place: entry.id * 2 + 1, writer: writer, course: lost.isEmpty ? .write : .loss,
            caption: caption, label: copy.naming(label), result: result + loss,
            revision: write.revision, command: command)
    }

    private func copy(sentBy request: Exchange.Request, of command: Int) -> Copy {
        let writers: [Exchange] = exchanges.filter {
            $0.command == command && $0.requests.contains(where: \.isWrite)
        }
        guard case .command(let line)? = reader.history[command]?.action else {
            return Copy()
        }
        let files = line.matches(
            of: /\b(?:create|apply|replace)\s(?:[^;|&]*?\s)?-f[ =]+([\w.~\/][^\s;|&)]*)/)
        let own: Exchange? = writers.first { $0.requests.contains { $0.effect == request.effect } }
        // `kubectl replace` reads the object before writing it only if the file has no resourceVersion.
        let hasAsked: Bool =
            own?.program == "kubectl" && line.contains("replace")
            && own?.requests.contains { !$0.isWrite && $0.effect.path == request.effect.path }
                == true
        return Copy(
            file: writers.count == 1 && files.count == 1 ? String(files[0].1) : "",
            lacksVersion: hasAsked && request.effect.method == "PUT")
    }

    /// Returns the ConfigMap entries whose most recent change `write` has reverted.
    private static func values(undoneBy write: History.Write, after earlier: [History.Write])
        -> String
    {
        guard write.subject.kind == ConfigMap.kind else { return "" }
        func data(_ object: (any Sendable)?) -> [String: String] {
            (object as? Value)["data"].stringMap ?? [:]
        }
        let undone = data(write.old).sorted { $0.key < $1.key }.filter { key, _ in
            let change: History.Write? = earlier.last { data($0.old)[key] != data($0.new)[key] }
            return change?.verb == .updated && data(change?.old)[key] == data(write.new)[key]
        }
        return TextWidth.shortened(
            undone.map { "\($0.key): \($0.value)" }.joined(separator: ", "), to: 40)
    }

    /// The first field that an update has changed. For a ConfigMap, the key and its new value.
    private static func change(of write: History.Write) -> String? {
        let old = (write.old as? Value)["data"].stringMap ?? [:]
        let new = (write.new as? Value)["data"].stringMap ?? [:]
        let entry =
            write.subject.kind == ConfigMap.kind
            ? new.sorted { $0.key < $1.key }.first { old[$0.key] != $0.value } : nil
        return entry.map { "\($0.key): \($0.value)" } ?? write.changes().first
    }

    /// Returns the refused writes of `exchange`, or its read if the exchange attempted no write.
    private func accesses(
        in exchange: Exchange, to subject: History.Subject, _ writes: [History.Entry]
    ) -> [Access] {
        let requests = exchange.requests.filter {
            Self.subject(of: $0.effect) == subject && $0.historyMark > writes.first?.id ?? 0
        }
        let writer = Self.writer(of: exchange)
        let caption = typed(exchange.command, limit: Self.captionMax)
        if let read = requests.last, !exchange.requests.contains(where: \.isWrite),
            read.effect.status == 200,
            let write = writes.last(where: { $0.id < read.historyMark })?.write
        {
            let value =
                subject.kind == ConfigMap.kind
                ? (write.new as? Value)["data"].stringMap?.min { $0.key < $1.key } : nil
            let shown =
                value.map { ", " + TextWidth.shortened("\($0.key): \($0.value)", to: 20) } ?? ""
            return [
                Access(
                    place: read.historyMark * 2, writer: writer, course: .read, caption: caption,
                    label: "v\(write.revision)\(shown)", result: "", revision: write.revision,
                    command: exchange.command)
            ]
        }
        return requests.compactMap { request in
            guard request.effect.status == 409, let (offered, stored) = request.trace?.versions
            else { return nil }
            return Access(
                place: request.historyMark * 2, writer: writer, course: .bounce, caption: caption,
                label: copy(sentBy: request, of: exchange.command).naming(
                    Phrase("based on v\(offered)", "基于 v\(offered)")),
                result: Phrase(
                    "etcd has v\(stored), not v\(offered): nothing is written",
                    "etcd 中是 v\(stored) 而非 v\(offered)：不予写入"), revision: stored,
                command: exchange.command, offered: "\(offered)")
        }
    }
}
