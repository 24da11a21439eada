import Cluster
import Diagnosis
import Etcd
import Foundation
import Phrases

/// The zoom `raft`: the members of etcd on the sides of a cut, and their logs.
struct RaftMap {
    static let cutCommand = "partition"
    private static let field = Rect(8, 8, 544, 372)
    /// **Unit**: indices of the log.
    private static let columnsMax = 5

    let maker: SceneMaker
    let group: EtcdGroup
    let sides: EtcdSides
    let logs: RaftLogs

    /// The place of one of `count` things on an ellipse that fills `box`, clockwise from the top.
    static func place(_ index: Int, of count: Int, in box: Rect) -> Point {
        guard count > 2 else { return count == 1 ? box.centre : index == 0 ? box.left : box.right }
        let angle = 2 * Double.pi * Double(index) / Double(count)
        // With an odd count no place is at the very bottom, so the others move down to fill the box.
        let lowest = count.isMultiple(of: 2) ? 1 : cos(Double.pi / Double(count))
        return Point(
            box.centre.x + Int((sin(angle) * Double(box.width) / 2).rounded()),
            box.y + Int(((1 - cos(angle)) / (1 + lowest) * Double(box.height)).rounded()))
    }

    /// Where the members are in one state: each side has a band, and the members that are down have the last.
    struct Seating {
        let bands: [(members: [String], box: Rect)]
        let radius: Int
        private var places: [String: Point] = [:]

        init(_ sides: EtcdSides) {
            let groups = sides.sides + (sides.down.isEmpty ? [] : [sides.down])
            let isRow = groups.map { $0.count < 3 || $0 == sides.down || groups.count > 2 }
            let (weights, gap) = (isRow.map { $0 ? 5 : 9 }, 20)
            let room = RaftMap.field.height - gap * (groups.count - 1)
            var y = RaftMap.field.y
            bands = zip(groups, weights).map { members, weight in
                let height = room * weight / weights.reduce(0, +)
                defer { y += height + gap }
                return (members, Rect(RaftMap.field.x, y, RaftMap.field.width, height))
            }
            radius = min(37, (bands.map(\.box.height).min() ?? 0) / 2 - 8)
            for ((members, box), isRow) in zip(bands, isRow) {
                let inner = Rect(
                    around: box.centre, 320, box.height - 2 * radius - 22)
                for (index, name) in members.enumerated() {
                    let x =
                        (2 * index + 1 - members.count)
                        * min(140, 420 / max(1, 2 * members.count - 1))
                    let spot = RaftMap.place(index, of: members.count, in: inner)
                    // Below a cut the ring is upside down, so that messages to the cut pass between its members.
                    let mirrored =
                        box.y == RaftMap.field.y
                        ? spot : Point(spot.x, 2 * inner.centre.y - spot.y + 6)
                    places[name] = isRow ? box.centre.moved(x: x) : mirrored
                }
            }
        }

        subscript(name: String) -> Point { places[name] ?? RaftMap.field.centre }

        /// The way of a message. One that is lost ends at the cut, or just before its receiver.
        func way(from sender: String, to receiver: String, arrives: Bool) -> Path {
            let (from, to) = (self[sender], self[receiver])
            let (start, end) = (
                from.towards(to, length: radius + 6), to.towards(from, length: radius + 8)
            )
            guard !arrives else { return Path(start, end) }
            guard let band = bands.first(where: { $0.members.contains(sender) }),
                !band.members.contains(receiver)
            else { return Path(start, start.towards(end, percent: 75)) }
            let edge = to.y > from.y ? band.box.maxY + 10 : band.box.y - 10
            return Path(start, from.towards(to, percent: 100 * (edge - from.y) / (to.y - from.y)))
        }
    }

    func drawing() -> Drawing {
        let state = group.presentState
        return Drawing(
            shapes: shapes(of: state, isPresent: true) + traffic(in: state), caption: summary,
            film: film(),
            cutCommand: Self.cutCommand)
    }

    private var summary: Phrase {
        let (count, quorum) = (sides.voters.count, sides.quorum)
        if !sides.sides.contains(where: { $0.count >= quorum }) {
            return Phrase(
                "No side has \(quorum) of the \(count) members, so nothing can be committed.",
                "没有哪一侧拥有 \(count) 个成员中的 \(quorum) 个，因此无法提交任何内容。")
        }
        return sides.sides.count > 1
            ? Phrase(
                "Only the side with at least \(quorum) of the \(count) members can commit an entry.",
                "只有拥有 \(count) 个成员中至少 \(quorum) 个的一侧才能提交条目。")
            : Phrase(
                "An entry counts when \(quorum) of \(count) have it.",
                "一条日志被 \(count) 个成员中的 \(quorum) 个保存后才生效。")
    }

    /// `expired` is a member whose election timer has just run out.
    func shapes(of state: RaftRecord.State, isPresent: Bool = false, expired: String? = nil)
        -> [Shape]
    {
        let sides = sides.at(state)
        let seating = Seating(sides)
        var shapes: [Shape] = []
        for (index, (members, box)) in seating.bands.enumerated() {
            let (isDown, hasQuorum) = (members == sides.down, members.count >= sides.quorum)
            shapes.append(
                Shape(
                    .band, "side \(index)", box,
                    isDown
                        ? Phrase("down", "已停止")
                        : Phrase(
                            "\(members.count) of \(sides.voters.count)",
                            "\(members.count)/\(sides.voters.count)"),
                    note: isDown
                        ? ""
                        : hasQuorum ? Phrase("quorum", "达到法定人数") : Phrase("no quorum", "不足法定人数"),
                    state: isDown ? .off : hasQuorum ? .good : .bad))
            if index > 0, !isDown {
                let y = box.y - 10
                shapes.append(
                    Shape(wire: "cut \(index)", Path(Point(2, y), Point(558, y)), .bad, head: .none)
                )
            }
        }
        for name in sides.voters {
            var shape = Shape(
                .member, "etcd/\(name)",
                Rect(around: seating[name], 2 * seating.radius, 2 * seating.radius), Phrase(name),
                state: .off, thing: "etcd/\(name)", names: [name])
            shape.member = name
            if let details = state.members[name] {
                let standing = details.standing
                (shape.note, shape.state) =
                    switch standing.role {
                    case .leader
                    where state.members.values.contains { $0.standing.term > standing.term }:
                        (Phrase("old leader", "旧 leader"), .bad)
                    case .leader: ("leader", .good)
                    case .follower: (Phrase("follower", "跟随者"), .plain)
                    case .candidate: (Phrase("candidate", "候选者"), .busy)
                    }
                shape.remark = Phrase("term \(standing.term)", "任期 \(standing.term)")
                if standing.role != .leader {
                    // The present timer changes ten times a second, so the page lets it run: as far as
                    // it gets between two heartbeats, or to its end.
                    let isLed = standing.leader != 0
                    shape.share =
                        isPresent
                        ? (isLed ? 12 : 100)
                        : name == expired ? 100 : max(4, details.electionProgress)
                    shape.pulses = isPresent
                }
            }
            shapes.append(shape)
        }
        return shapes + rows(of: state, seating)
    }

    /// The heartbeats of each leader, and the requests of one candidate on a side that has no leader.
    private func traffic(in state: RaftRecord.State) -> [Shape] {
        let seating = Seating(sides)
        return sides.sides.flatMap { side -> [Shape] in
            func first(_ role: MemberStanding.Role) -> String? {
                side.first { state.members[$0]?.standing.role == role }
            }
            guard let sender = first(.leader) ?? first(.candidate) else { return [] }
            return sides.voters.filter { $0 != sender }.map { receiver in
                let arrives = state.reaches(sender, receiver) && state.members[receiver] != nil
                return Shape(
                    wire: "\(sender) \(receiver)",
                    seating.way(from: sender, to: receiver, arrives: arrives),
                    first(.leader) == nil ? .busy : .good, head: arrives ? .arrow : .cross
                ).with { $0.pulses = true }
            }
        }
    }

    // MARK: - The logs

    private func rows(of state: RaftRecord.State, _ seating: Seating) -> [Shape] {
        let indices = Set(logs.shown.map(\.index)).sorted().suffix(Self.columnsMax)
        guard !indices.isEmpty else { return [] }
        func cell(_ column: Int, _ y: Int, height: Int = 33) -> Rect {
            Rect(66, y, 486, 0).cell(column, columns: max(indices.count, 4), height: height, gap: 5)
        }
        var y = Self.field.maxY + 26
        var shapes =
            [Shape(.text, "logs", Rect(8, y - 19, 54, 16), Phrase("logs", "日志"), state: .faint)]
            + indices.enumerated().map {
                Shape(.tag, "index \($1)", cell($0, y - 19, height: 16), "#\($1)")
            }
        for (side, band) in seating.bands.enumerated() {
            if side > 0, state.members[band.members[0]] != nil {
                shapes.append(
                    Shape(
                        wire: "log cut \(side)", Path(Point(2, y + 2), Point(558, y + 2)), .bad,
                        head: .none))
                y += 8
            }
            for name in band.members {
                let details = state.members[name]
                shapes.append(
                    Shape(
                        .text, "log \(name)", Rect(8, y, 54, 33), Phrase(name),
                        state: details == nil ? .off : .plain))
                for (column, index) in indices.enumerated() {
                    shapes +=
                        details.map { entry(at: index, of: name, $0, in: cell(column, y)) } ?? []
                }
                y += 36
            }
        }
        return shapes + [
            Shape(
                .text, "rings", Rect(8, y + 4, 150, 18), Phrase("ring: election timer", "圆环：选举计时器"),
                state: .faint),
            Shape(
                .text, "colours", Rect(170, y + 4, 120, 18), Phrase("shade: term", "颜色：任期"),
                state: .faint),
            Shape(.cell, "committed", Rect(300, y + 4, 112, 18), Phrase("committed", "已提交")),
            Shape(
                .cell, "not committed", Rect(420, y + 4, 132, 18), Phrase("not committed", "未提交"),
                state: .open),
        ]
    }

    /// A cell in the colour of its term. If it has replaced another entry, that one is crossed out on it.
    private func entry(at index: UInt64, of member: String, _ details: MemberDetails, in box: Rect)
        -> [Shape]
    {
        guard index <= details.standing.lastIndex else { return [] }
        let lost = logs.shown.first { $0.index == index && logs.hasLost($0, member) }
        let isReplaced = lost.map { $0.term < details.lastTerm } ?? false
        let line =
            lost != nil && !isReplaced
            ? lost
            : logs.shown.last {
                $0.index == index && $0.term <= details.lastTerm && logs.has($0, member)
            }
        let cell = Shape(
            .cell, "entry \(member) \(index)", box, line.map(Self.label) ?? "·",
            state: index <= details.standing.commitIndex ? .plain : .open,
            hue: line.map { Int($0.term % UInt64(Palette.count)) }
        ).with { $0.note = line.map { Phrase("term \($0.term)", "任期 \($0.term)") } ?? "" }
        guard let lost, isReplaced else { return [cell] }
        let place = Rect(box.x + 6, box.y + 17, box.width - 12, 15)
        return [
            cell.with { $0.note = " " },
            Shape(.stamp, "lost \(member) \(index)", place, Self.label(of: lost), state: .bad),
        ]
    }

    /// `colour=red`, or an object's name.
    static func label(of line: LogLine) -> Phrase {
        guard let key = line.key, !line.isRoutine else { return Phrase("other entry", "其他条目") }
        let name = key.hasPrefix("/registry/") ? String(key.split(separator: "/").last ?? "") : key
        return (line.isDeletion ? Phrase("delete ", "删除 ") : "")
            + Phrase(name + (line.value.map { "=" + $0 } ?? ""))
    }
}
