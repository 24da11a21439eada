import Diagnosis
import Phrases
import Races

/// The scene `loop` during a race. A click on an event or a button types the command for the corresponding move.
///
/// ```
///   [ rule                                                            ]
///   ┌ API server ───┐ ── pods ────(event)──▶ ┌ actor ── [Step] [Crash] ┐
///   │ objects       │                        │ cache, queue, notes     │
///   │ interventions │ ◀───── next write ──── └─────────────────────────┘
///   └───────────────┘   further actors stand below the first
/// ```
///
/// All actors get the same height, so that a button stays under the pointer from move to move.
struct BoardMap {
    private typealias Row = BoardReading.Row
    private typealias Actor = BoardReading.Actor

    private static let margin = 8
    private static let gap = 6
    private static let serverWidth = 244
    private static let actorWidth = 400
    private static let headingHeight = 34
    /// The heights of a one-line row and a two-line row, including the space below the row.
    private static let lowRow = 25
    private static let highRow = 44
    private static let noteHeight = 17
    /// The width in columns at which a note is wrapped.
    private static let noteColumns = 62
    /// Two events are shown side by side on a wire only if each is at most this many columns wide.
    private static let pairColumns = 17
    private static let wirePitch = 34
    private static let buttonPitch = 32
    /// The maximum number of keys that are shown for one queue.
    private static let keysMax = 2
    /// The most keys that the terminal lists for all actors together.
    private static let listedKeys = 10
    /// The room for the words "cache" and "queue".
    private static let labelWidth = 56

    /// The most rows that are shown below "On the machines".
    private static let machinesMax = 3
    private static let eventsHeading = Phrase("events on their way", "途中的事件")

    private let reading: BoardReading

    private let palette: Palette
    private let server: Rect
    private let actorHeight: Int

    init(_ reading: BoardReading) {
        self.reading = reading
        palette = Palette(reading.truth.compactMap(\.pod))
        let top = Self.margin + (reading.board.rule == nil ? 0 : 28 + Self.gap)
        let count = max(1, reading.actors.count)
        let gaps = Self.gap * (count - 1)
        let needs = reading.actors.map {
            max(
                Self.height(besideCacheOf: $0) + Self.lowRow,
                Self.wirePitch * ($0.watches.count + 1))
        }
        actorHeight = max((Scene.height - Self.margin - top - gaps) / count, needs.max() ?? 0)
        // Shorten the API server's frame to make room for the machines, but keep space for its buttons and all wires.
        let whole = actorHeight * count + gaps
        let wires = Self.wirePitch * ((reading.actors.last?.watches.count ?? 0) + 1)
        let height = max(
            whole - Self.machinesRoom(reading), whole - actorHeight + wires,
            Self.headingHeight + Self.highRow + Self.buttonPitch * reading.board.interventions.count
        )
        server = Rect(Self.margin, top, Self.serverWidth, height)
    }

    var scene: Scene {
        let story = reading.board.story
        let caption =
            story.last.map {
                Phrase("Move \(story.count): ", "第 \(story.count) 步：") + Self.brief($0)
            }
            ?? Phrase("An actor moves only when it is told to.", "只有得到指令，参与者才会行动。")
        let actors = reading.actors.enumerated().map { index, actor in
            let box = Rect(
                Scene.width - Self.margin - Self.actorWidth,
                server.y + index * (actorHeight + Self.gap), Self.actorWidth, actorHeight)
            let parts = belief(of: actor, in: box) + wires(of: actor, to: box, isFirst: index == 0)
            return Shape.box(actor.belief.name, Phrase(actor.belief.title), .plain, parts)
        }
        let safeguards = Self.safeguards(of: reading.board.actors).map { [Shape.line($0.text)] }
        let watchers = Shape(Words(.watchers, Self.eventsHeading), parts: [truth()] + actors)
        return Scene(
            kind: .loop, title: title,
            shapes: rule() + (safeguards ?? []) + [watchers] + machines() + moves, caption: caption)
    }

    private var title: Phrase {
        reading.board.rule.map { Phrase("Rule: ", "规则：") + $0.text } ?? Phrase("The race", "竞态")
    }

    /// The commands of all moves and interventions. On the page, they are buttons and events.
    private var moves: [Shape] {
        let commands =
            reading.actors.flatMap(\.moves).map(\.description)
            + reading.board.interventions.map(\.command)
        guard !commands.isEmpty else {
            return [.line(Phrase("No move is possible now.", "现在无步可走。"))]
        }
        return [
            .line(Phrase("Possible moves:", "可走的步：")),
            Shape(Words(.indented), parts: commands.map { Shape(Words(.item, Phrase($0))) }),
        ]
    }

    /// Shortens a sentence to the two lines of the caption. `step` prints the whole sentence.
    private static func brief(_ sentence: Phrase) -> Phrase {
        func brief(_ text: String) -> String {
            TextWidth.shortened(ObjectWords.shortened(text), to: 210)
        }
        return Phrase(brief(sentence.english), brief(sentence.chinese))
    }

    // MARK: - What is true

    private func rule() -> [Shape] {
        guard let rule = reading.board.rule else { return [] }
        let word =
            rule.isBroken
            ? Phrase("broken", "已打破")
            : rule.isJudged
                ? Phrase("not broken", "未打破") : Phrase("judged when all work is done", "待工作全部完成后判定")
        let verdict = word + " · " + rule.finding
        return [
            Shape(
                .band, "rule", Rect(Self.margin, Self.margin, Scene.width - 2 * Self.margin, 28),
                title, note: verdict, state: rule.isBroken ? .bad : rule.isJudged ? .good : .plain
            ).inTerminal(as: .line, verdict)
        ]
    }

    /// The API server with the buttons of the interventions.
    private func truth() -> Shape {
        let interventions = reading.board.interventions
        let buttonsHeight = Self.buttonPitch * interventions.count
        let buttons = interventions.enumerated().map { index, intervention in
            let y = server.maxY - buttonsHeight + Self.buttonPitch * index - 2
            return Self.button(
                "intervention \(intervention.command)",
                Rect(server.x + 10, y, server.width - 20, 26),
                intervention.text, command: intervention.command)
        }
        let title = Phrase("API server: what is true", "API 服务器：实际情况")
        return frame("truth", title, reading.truth, in: server, sparing: buttonsHeight)
            .inTerminal(SceneMaker.apiServer).holding(buttons)
    }

    private func machines() -> [Shape] {
        guard !reading.machines.isEmpty else { return [] }
        let box = Rect(
            server.x, server.maxY + Self.gap, server.width, Self.machinesRoom(reading) - Self.gap)
        return [
            frame(
                "machines", Phrase("On the machines", "机器上的情况"), reading.machines,
                limit: Self.machinesMax, in: box)
        ]
    }

    /// The height of the machines' frame, including the gap above it.
    private static func machinesRoom(_ reading: BoardReading) -> Int {
        let count = min(reading.machines.count, machinesMax)
        return count == 0 ? 0 : gap + headingHeight + highRow * count + 2
    }

    /// Returns a frame that lists `content`, with an empty area of height `spared` at the bottom.
    private func frame(
        _ id: String, _ title: Phrase, _ content: [Row], limit: Int = .max, in box: Rect,
        sparing spared: Int = 0
    ) -> Shape {
        let list = Rect(
            box.x + 10, box.y + Self.headingHeight, box.width - 20,
            box.height - Self.headingHeight - spared)
        let rows = rows(content, of: id, in: list, limit: limit)
        return Shape(.frame, id, box, title).holding([rows])
    }

    /// Places as many of `rows` as fit into `room`, with two lines per row if there is space. If some rows must be left
    /// out, outdated rows are placed first.
    private func rows(_ rows: [Row], of owner: String, in room: Rect, limit: Int = .max) -> Shape {
        let pitch = rows.count * Self.highRow <= room.height ? Self.highRow : Self.lowRow
        let fitting =
            rows.count * pitch <= room.height ? rows.count : max(0, (room.height - 15) / pitch)
        let stale = rows.filter { $0.freshness != .current }
        let ordered = fitting < rows.count ? stale + rows.filter { $0.freshness == .current } : rows
        var shapes = ordered.enumerated().flatMap { index, row in
            let box = Rect(room.x, room.y + pitch * index, room.width, pitch - 4)
            let shapes = self.shapes(of: row, id: "\(owner) \(row.title) \(row.uid)", in: box)
            return index < fitting ? shapes : shapes.terminalOnly
        }
        if fitting < rows.count {
            let hidden = stale.count - fitting
            let text =
                Phrase.more(rows.count - fitting)
                + (hidden > 0 ? Phrase(", \(hidden) out of date", "，其中 \(hidden) 个已过时") : "")
            let box = Rect(room.x, room.y + pitch * fitting, room.width, 14)
            shapes.append(.pageOnly([Shape(.text, "\(owner) rest", box, text, state: .faint)]))
        }
        return .atMost(limit, of: shapes)
    }

    /// Draws a row. A pod's row has a hexagon at the left, as on the other maps.
    private func shapes(of row: Row, id: String, in box: Rect) -> [Shape] {
        let state: Shape.State =
            switch row.freshness {
            case .current: .plain
            case .old: .busy
            case .missing, .deleted, .forgotten: .untrue
            }
        let indent = row.pod == nil ? 0 : min(box.height, 30) + 2
        var card = Shape(
            .object, id, Rect(box.x + indent, box.y, box.width - indent, box.height),
            Phrase(row.title), note: row.facts, state: state,
            thing: row.freshness == .current ? row.thing : "")
        card.remark =
            switch row.freshness {
            case .current: Phrase(row.version)
            case .old: Phrase(row.version) + Phrase(", ", "，") + row.freshness.remark
            case .missing, .deleted, .forgotten: row.freshness.remark
            }
        let remark = state == .plain ? "" : Phrase("({0})", "（{0}）", row.freshness.remark)
        let blank = row.facts.isEmpty || remark.isEmpty ? "" : Phrase(" ", "")
        card.terminalWords = Words(
            .entry, card.label, value: row.facts + blank + remark,
            tone: state == .plain ? .plain : .bad)
        guard let pod = row.pod else { return [card] }
        let hexagon = Shape(
            .pod, id + " sign",
            Rect(around: Point(box.x + indent / 2 - 3, box.centre.y), indent - 2, indent - 4),
            state: row.freshness == .missing ? .open : pod.state, hue: palette.hue(of: pod))
        return [card, .pageOnly([hexagon])]
    }

    // MARK: - What an actor believes

    private static func height(besideCacheOf actor: Actor) -> Int {
        headingHeight + lowRow + noteHeight * notes(of: actor).count + 2
    }

    /// Names the safeguards that `actors` lack, or else the safeguards that have been restored.
    private static func safeguards(of actors: [Board.Belief]) -> (text: Phrase, isInPlace: Bool)? {
        let removed = Set(actors.flatMap(\.removedSafeguards)).sorted().joined(separator: ", ")
        let restored = Set(actors.flatMap(\.restoredSafeguards)).sorted().joined(separator: ", ")
        if !removed.isEmpty {
            return (Phrase("safeguard removed: \(removed)", "已去掉的保护措施：\(removed)"), false)
        }
        if restored.isEmpty { return nil }
        return (Phrase("safeguard in place: \(restored)", "已恢复的保护措施：\(restored)"), true)
    }

    /// The notes and the removed safeguards, line by line.
    private static func notes(of actor: Actor) -> [(text: Phrase, state: Shape.State)] {
        let lines = actor.belief.notes.flatMap { note -> [Phrase] in
            let english = TextWidth.wrapWords(note.english, to: noteColumns)
            let chinese = TextWidth.wrapWords(note.chinese, to: noteColumns)
            return (0..<max(english.count, chinese.count)).map {
                Phrase(english.dropFirst($0).first ?? " ", chinese.dropFirst($0).first ?? " ")
            }
        }
        return lines.map { ($0, .faint) }
            + (safeguards(of: [actor.belief]).map {
                [($0.text, $0.isInPlace ? .good : .bad)]
            } ?? [])
    }

    private func belief(of actor: Actor, in box: Rect) -> [Shape] {
        let name = actor.belief.name
        let left = box.x + 10
        let top = box.y + Self.headingHeight
        let list = Rect(
            left + Self.labelWidth, top, box.width - 20 - Self.labelWidth,
            box.height - Self.height(besideCacheOf: actor))
        func label(_ id: String, _ text: Phrase, y: Int, _ content: Phrase) -> Shape {
            Shape(
                .text, "\(name) \(id)", Rect(left, y, Self.labelWidth - 4, 21), text,
                names: [text.english, text.chinese]
            ).inTerminal(text + Phrase(": ", "：") + content)
        }
        var shapes =
            [Shape(.frame, "actor \(name)", box, names: [name])] + heading(of: actor, in: box)
        if actor.cache.isEmpty { shapes.append(Self.empty("\(name) cache", x: list.x, y: top)) }

        let queueTop = list.maxY
        shapes += Self.keys(of: actor, in: Rect(list.x, queueTop, list.width, 21))
        for (index, note) in Self.notes(of: actor).enumerated() {
            let y = queueTop + Self.lowRow + Self.noteHeight * index
            shapes.append(
                Shape(
                    .text, "\(name) note \(index)", Rect(left, y, box.width - 20, 15), note.text,
                    state: note.state))
        }
        let stale = actor.cache.count { $0.freshness != .current }
        let empty = Phrase("empty", "空")
        let cache =
            actor.cache.isEmpty
            ? empty
            : stale == 0
                ? Phrase("up to date", "最新") : Phrase("\(stale) out of date", "\(stale) 项已过时")
        let keys = Phrase.first(
            max(1, Self.listedKeys / reading.actors.count), of: actor.queue.map { Phrase($0) })
        return [
            .pageOnly(shapes), label("cache", Phrase("cache", "缓存"), y: top, cache),
            Shape(Words(.indented), parts: [rows(actor.cache, of: name, in: list)]),
            label("queue", Phrase("queue", "队列"), y: queueTop, keys.isEmpty ? empty : .list(keys)),
        ] + actor.belief.notes.map { .line($0) }
    }

    /// The actor's name and its buttons. "Step" is always there, and is grey when the actor has nothing to do.
    private func heading(of actor: Actor, in box: Rect) -> [Shape] {
        let name = actor.belief.name
        let title = Phrase(
            "\(actor.belief.title): what it believes", "\(actor.belief.title)：它以为的情况")
        let step = Self.button(
            "step \(name)", Rect(box.maxX - 78, box.y + 5, 68, 24), Phrase("Step", "走一步"),
            command: actor.move(.proceed)?.description)
        let crash = actor.move(.crash).map {
            Self.button(
                "crash \(name)", Rect(box.maxX - 146, box.y + 5, 62, 24), Phrase("Crash", "崩溃"),
                command: $0.description)
        }
        let room = (crash ?? step).box.x - box.x - 16
        return [Shape(.text, "title \(name)", Rect(box.x + 10, box.y + 7, room, 18), title), step]
            + (crash.map { [$0] } ?? [])
    }

    private static func keys(of actor: Actor, in room: Rect) -> [Shape] {
        let name = actor.belief.name
        let queue = actor.queue
        guard !queue.isEmpty else { return [empty("\(name) queue", x: room.x, y: room.y)] }
        let restWidth = queue.count > keysMax ? 40 : 0
        let cells = Rect(room.x, room.y, room.width - restWidth, room.height)
        var shapes = queue.prefix(keysMax).enumerated().map { index, key in
            Shape(
                .cell, "\(name) key \(key)",
                cells.cell(index, columns: keysMax, height: room.height, gap: 4), Phrase(key))
        }
        if queue.count > keysMax {
            shapes.append(
                Shape(
                    .tag, "\(name) other keys", Rect(cells.maxX, room.y, restWidth, room.height),
                    "+\(queue.count - keysMax)"))
        }
        return shapes
    }

    private static func empty(_ id: String, x: Int, y: Int) -> Shape {
        Shape(.text, "\(id) is empty", Rect(x, y, 80, 21), Phrase("empty", "空"), state: .faint)
    }

    private static func button(_ id: String, _ box: Rect, _ label: Phrase, command: String?)
        -> Shape
    {
        Shape(.button, id, box, label, state: command == nil ? .off : .plain).with {
            $0.command = command ?? ""
        }
    }

    // MARK: - What is on its way

    /// Returns one wire for each watch, and a wire for the next write below the others.
    private func wires(of actor: Actor, to box: Rect, isFirst: Bool) -> [Shape] {
        let count = actor.watches.count + 1
        let bottom = min(box.maxY, server.maxY)
        let hasHeading = isFirst && bottom - box.y >= Self.wirePitch * count + Self.headingHeight
        let top = box.y + (hasHeading ? Self.headingHeight : 0)
        let pitch = (bottom - top) / count
        func lane(_ index: Int) -> Rect {
            Rect(server.maxX, top + pitch * index + pitch / 2 + 4, box.x - server.maxX, 0)
        }
        var shapes = actor.watches.enumerated().flatMap {
            Self.shapes(of: $1, by: actor.belief.name, along: lane($0))
        }
        shapes += Self.write(of: actor, along: lane(count - 1))
        guard hasHeading else { return shapes }
        let headings = [
            Shape(
                .text, "events", Rect(server.maxX + 8, box.y + 7, 150, 18),
                Self.eventsHeading, names: ["event", "events", "事件"]),
            Shape(
                .advice, "advice", Rect(box.x - 138, box.y + 7, 130, 18),
                Phrase("click to deliver", "点击即可送达")),
        ]
        return shapes + [.pageOnly(headings)]
    }

    /// Draws a watch's events. Only the oldest event, nearest to the actor, can be delivered. If there are exactly two
    /// short events, both are shown in full. Otherwise, the events after the oldest are shown as a count.
    private static func shapes(of watch: BoardReading.Watch, by name: String, along lane: Rect)
        -> [Shape]
    {
        let id = "\(name) \(watch.resource)"
        let count = watch.events.count
        let label = Phrase(watch.resource)
        let isPair =
            count == 2
            && watch.events.allSatisfy { event in
                Language.allCases.allSatisfy {
                    TextWidth.columns(event.text[$0]) <= pairColumns
                }
            }
        let width = isPair ? 137 : 230
        let first = Rect(lane.maxX - 14 - width, lane.y - 11, width, 22)
        let second = Rect(lane.x + 8, first.y, first.x - lane.x - 12, first.height)
        let events = watch.events.prefix(2).enumerated().map { index, event in
            Shape(
                .event, "event \(id) \(event.version)", index == 0 ? first : second,
                index == 0 || isPair ? event.text : "+\(count - 1)",
                state: index == 0 ? .plain : .open, hue: 0
            ).with { $0.command = index == 0 ? watch.move?.description ?? "" : "" }
        }
        let expiry = watch.expiry.map {
            Self.button(
                $0.description, Rect(lane.maxX - 74, lane.y - 29, 60, 16), Phrase("Expire", "过期"),
                command: $0.description)
        }
        let title = Shape(
            .text, "watch \(id) label",
            Rect(lane.x + 8, lane.y - (count > 0 ? 28 : 17), lane.width - 90, 14), label,
            state: .faint)
        let cargo = watch.events.map(\.text)
        return [
            .pageOnly(events + [expiry, title].compactMap(\.self)),
            Shape(wire: "watch \(id)", Path(lane.left, lane.right))
                .inTerminal(
                    as: count == 0 ? .hidden : .wire(cargo: cargo, isBack: false), label),
        ]
    }

    private static func write(of actor: Actor, along lane: Rect) -> [Shape] {
        let name = actor.belief.name
        let write = actor.belief.nextWrite
        let label = Phrase("next write", "下一次写入")
        let text = label + Phrase(": ", "：") + (write ?? Phrase("none", "无"))
        let labels: [(action: Move.Action, text: Phrase)] = [
            (.loseAnswer, Phrase("Lose answer", "丢失响应")),
            (.loseRequest, Phrase("Lose request", "丢失请求")),
            (.refuse, Phrase("Refuse", "拒绝")),
        ]
        let width = (lane.width - 24) / 3
        let faults = labels.enumerated().compactMap { index, label in
            actor.move(label.action).map {
                button(
                    $0.description, Rect(lane.x + 14 + width * index, lane.y - 10, width - 4, 20),
                    label.text,
                    command: $0.description)
            }
        }
        return [
            Shape(
                wire: "write \(name)", Path(lane.right, lane.left), write == nil ? .faint : .busy
            ).inTerminal(as: write.map { .wire(cargo: [$0], isBack: true) } ?? .hidden, label),
            Shape(
                .tag, "write \(name) label",
                Rect(lane.x + 8, lane.y - (faults.isEmpty ? 18 : 26), lane.width - 16, 14), text,
                state: write == nil ? .plain : .busy),
        ] + faults
    }
}
