import API
import Cluster
import Diagnosis
import Encoding
import Machine
import Phrases
import Simulation

/// The scene `versions` for two writers. It shows a ConfigMap between the two writers' local copies.
///
/// ```
///   Alice: a.yaml      409     configmap/shop          Bob: b.yaml
///   price: 10        ──────✕   price: 11               price: 11
///   made from v509             v512                    made from v509
/// ```
/// Each value has the colour of the writer who changed it.
struct CopiesMap {
    /// A writer's file as it is now.
    private struct Copy {
        let file: String
        let data: [String: String]
        let version: String?
    }

    /// One stored state of the object.
    private struct Version {
        let revision: Int64
        let data: [String: String]
        /// The index of the writer whose file produced this version.
        let side: Int?
    }

    private static let valuesMax = 3
    private static let historyMax = 3
    private static let hues = [1, 0]
    private static let frames = [Rect(8, 8, 236, 374), Rect(716, 8, 236, 374)]
    private static let serverFrame = Rect(352, 8, 256, 374)

    private let maker: SceneMaker
    private let subject: History.Subject
    private let writers: [SceneName.Writer]
    private let accesses: [SceneMaker.Access]
    /// The object's versions, oldest first.
    private let versions: [Version]
    private let current: Version

    /// Returns nil unless there are two writers, and the object is an existing ConfigMap.
    init?(
        _ maker: SceneMaker, _ subject: History.Subject, _ accesses: [SceneMaker.Access],
        writers: [SceneName.Writer]
    ) {
        let writes = CausalChain(maker.reader.history).life(of: subject).compactMap(\.write)
        let versions = writes.filter { $0.after != nil }.map { write in
            let access = accesses.first {
                [.write, .loss].contains($0.course) && $0.revision == write.revision
            }
            let writer = access.flatMap { maker.writer(of: $0, among: writers) }
            return Version(
                revision: write.revision, data: write.after["data"].stringMap ?? [:],
                side: writer.flatMap(writers.firstIndex))
        }
        guard writers.count == 2, subject.kind == ConfigMap.kind, writes.last?.after != nil,
            let current = versions.last
        else { return nil }
        self.maker = maker
        self.subject = subject
        self.writers = writers
        self.accesses = accesses
        self.versions = versions
        self.current = current
    }

    /// Adds the picture that the page shows in place of the lanes.
    func addPageDrawing(to scene: inout Scene) {
        let rest = server + writers.indices.flatMap(shapes)
        scene.shapes.append(.pageOnly(rest))
        guard let (access, side) = lastWrite else {
            scene.caption = Phrase(
                "A file is only a copy. It does not follow the object in the API server.",
                "文件只是副本，不会随 API 服务器中的对象一起变化。")
            return
        }
        let isRefused = access.course == .bounce
        let start = Point(side == 0 ? Self.frames[0].maxX : Self.frames[1].x, 150)
        let end = Point(side == 0 ? Self.serverFrame.x - 8 : Self.serverFrame.maxX + 8, 150)
        let way = Path(start, end)
        let state: Shape.State = isRefused ? .bad : .good
        let head: Shape.Head = isRefused ? .cross : .arrow
        let reason: Phrase =
            access.offered.map { Phrase("\($0) ≠ \(access.revision)") }
            ?? (access.course == .loss ? Phrase("lost update", "丢失更新") : "")
        let verdict = [
            Shape(wire: "write", way, state, head: head),
            Shape(
                .value, "status", Rect(around: way.middle.moved(y: -24), 38, 24),
                isRefused ? "409" : "200", state: state),
            Shape(
                .tag, "reason", Rect(around: way.middle.moved(y: 24), 100, 18), reason, state: .bad),
        ]
        let caption = caption(of: access, by: writers[side].name)
        let hop = Hop(
            key: "copy \(access.place)", caption: caption, shapes: rest + verdict,
            flights: [Flight([way], state: state, head: head).marked(at: nil)], lit: ["object"])
        scene.shapes.append(.pageOnly(verdict))
        scene.caption = caption
        scene.film = Film("copies \(access.place)", access.caption, [hop])
        scene.atRest = rest
    }

    /// The last write attempt, if it sent a writer's file. Nil if a later command mentions that file.
    private var lastWrite: (access: SceneMaker.Access, side: Int)? {
        guard let access = accesses.last(where: { $0.course != .read }),
            let command = access.command,
            let side = maker.writer(of: access, among: writers).flatMap(writers.firstIndex),
            let file = copy(of: side)?.file, !maker.files([file], namedBy: command).isEmpty
        else { return nil }
        let later = maker.reader.history.entries.reversed().prefix { $0.id > command }
        return later.allSatisfy { maker.files([file], namedBy: $0.id).isEmpty }
            ? (access, side) : nil
    }

    private func caption(of access: SceneMaker.Access, by name: String) -> Phrase {
        switch access.course {
        case .bounce:
            Phrase(
                "The API server compares the versions, and refuses \(name)'s copy.",
                "API 服务器比较版本号后，拒绝了 \(name) 的副本。")
        case .loss:
            Phrase(
                "\(name)'s copy has no version. It is stored, and undoes an earlier change.",
                "\(name) 的副本没有版本号。它被保存了，并覆盖了之前的修改。")
        case .write, .read:
            Phrase(
                "\(name)'s copy is stored, and the object has a new version.",
                "\(name) 的副本已保存，对象有了新的版本号。")
        }
    }

    // MARK: - Shapes

    private var server: [Shape] {
        let frame = Self.serverFrame
        let card = Self.card(in: frame)
        let values = Self.values(current.data, in: card, id: "object") { key in
            // The version that set the current value.
            let origin = versions.reversed().prefix { $0.data[key] == current.data[key] }.last
            return origin?.side.map { Self.hues[$0] }
        }
        let history = versions.indices.suffix(Self.historyMax).enumerated().map { row, index in
            Shape(
                .text, "history \(row)",
                Rect(card.x + 4, card.maxY + 16 + 26 * row, card.width, 20),
                summary(ofVersion: index), state: .faint)
        }
        return [
            Shape(.frame, "server", frame),
            Shape(
                .value, "server's name", Self.nameBox(in: frame), Phrase("API server", "API 服务器")),
            Shape(
                .band, "object", card, Phrase(subject.argument), thing: subject.argument,
                names: [subject.name]),
            Shape(.value, "version", Self.footBox(in: card), "v\(current.revision)"),
        ] + values + history
    }

    /// A line of the history, such as `v512  Bob: price 11`.
    private func summary(ofVersion index: Int) -> Phrase {
        let version = versions[index]
        let before = index > 0 ? versions[index - 1].data : [:]
        let changes = version.data.filter { before[$0.key] != $0.value }.sorted { $0.key < $1.key }
        let author = version.side.map { writers[$0].name + ": " } ?? ""
        return Phrase(
            "v\(version.revision)  \(author)"
                + changes.map { "\($0.key) \($0.value)" }.joined(separator: ", "))
    }

    private func shapes(ofWriter side: Int) -> [Shape] {
        let name = writers[side].name
        let frame = Self.frames[side]
        let card = Self.card(in: frame)
        let hue = Self.hues[side]
        let heading = [
            Shape(.frame, "writer \(side)", frame),
            Shape(
                .value, "name \(side)", Self.nameBox(in: frame), Phrase(name), hue: hue,
                names: [name]),
        ]
        guard let copy = copy(of: side) else { return heading }
        let isOld =
            copy.version.map { $0 != "\(current.revision)" } == true && copy.data != current.data
        // A copy without a version is compared with the object as it was created.
        let base = versions.first { "\($0.revision)" == copy.version } ?? versions[0]
        let values = Self.values(copy.data, in: card, id: "copy \(side)") { key in
            copy.data[key] == base.data[key] ? nil : hue
        }
        let origin: Phrase =
            copy.version.map { Phrase("made from v\($0)", "取自 v\($0)") }
            ?? Phrase("no version", "无版本号")
        return heading + [
            Shape(
                .band, "copy \(side)", card, Phrase(copy.file), state: isOld ? .busy : .plain,
                names: [copy.file]),
            Shape(
                .value, "origin \(side)", Self.footBox(in: card), origin,
                state: isOld ? .busy : .faint),
        ] + values
    }

    private func copy(of side: Int) -> Copy? {
        let files = maker.cluster.terminalMachine.files
        guard let file = writers[side].files.first(where: { files.exists("/root/" + $0) }) else {
            return nil
        }
        let text = TypedWork.apart { files.text("/root/" + file) } ?? ""
        let object = try? YAMLParser.parse(text)
        // The file can have a number where the API server demands a string.
        var data: [String: String] = [:]
        for (key, value) in object["data"].object ?? Object() { data[key] = JSONPath.text(value) }
        return Copy(
            file: file, data: data,
            version: object["metadata"]["resourceVersion"].string)
    }

    private static func values(
        _ data: [String: String], in card: Rect, id: String, hue: (_ key: String) -> Int?
    ) -> [Shape] {
        data.sorted { $0.key < $1.key }.prefix(valuesMax).enumerated().map { row, entry in
            Shape(
                .value, "\(id) \(entry.key)",
                Rect(card.x + 12, card.y + 36 + 32 * row, card.width - 24, 28),
                Phrase("\(entry.key): \(entry.value)"), hue: hue(entry.key))
        }
    }

    private static func nameBox(in frame: Rect) -> Rect {
        Rect(frame.x + 16, 24, frame.width - 32, 28)
    }
    private static func card(in frame: Rect) -> Rect {
        Rect(frame.x + 12, 68, frame.width - 24, 184)
    }
    private static func footBox(in card: Rect) -> Rect {
        Rect(card.x + 12, card.maxY - 40, card.width - 24, 28)
    }
}
