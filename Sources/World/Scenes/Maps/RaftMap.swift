import CStandard
import Cluster
import Diagnosis
import Etcd
import Simulation
import Phrases

/// The scene `raft`. It shows the etcd members on each side of a partition, their logs, and the last `etcdctl` call.
struct RaftMap {
    static let cutCommand = "partition"
    private static let title = Phrase("The members of etcd and their logs", "etcd 的成员及其日志")
    private static let field = Rect(8, 26, 516, 358)

    let maker: SceneMaker
    let group: EtcdGroup
    let sides: EtcdSides
    let logs: RaftLogs

    /// Returns nil if etcd has only one member.
    init?(_ maker: SceneMaker) {
        guard let group = maker.cluster.etcdGroup, let sides = EtcdSides(maker.cluster) else {
            return nil
        }
        self.maker = maker
        self.group = group
        self.sides = sides
        let typed = maker.reader.history.entries.filter { $0.command != nil }
        logs = RaftLogs(group, sides, typed: Set(typed.compactMap(\.write?.subject.name)))
    }

    static func sceneOfOneMember(_ examiner: Examiner) -> Scene {
        let fault = examiner.stopped(.etcd)?.cause
        let state =
            fault
            ?? Phrase(
                "It is its own quorum. If it stops, nothing can be written.",
                "它自己就构成法定人数；它一停止就无法写入。")
        let advice = Phrase(
            "For several members: kubarium --etcd-members 5, or lab 23",
            "要体验多个成员：kubarium --etcd-members 5，或 lab 23")
        return Scene(
            kind: .raft, title: title,
            shapes: [
                .box(
                    "etcd", Phrase("one member", "只有一个成员"), fault == nil ? .good : .bad,
                    [.line(state)]), .line(advice, .faint),
            ],
            caption: Phrase(
                "This cluster's etcd has one member. For several, open lab 23.",
                "这个集群的 etcd 只有一个成员。要体验多个成员，请打开实验 23。"))
    }

    /// The place of one of `count` things on an ellipse that fills `box`, clockwise from the top.
    static func place(_ index: Int, of count: Int, in box: Rect) -> Point {
        guard count > 2 else { return count == 1 ? box.centre : index == 0 ? box.left : box.right }
        let angle = 2 * Double.pi * Double(index) / Double(count)
        // With an odd count, no item is at the very bottom, so the items move down to fill the box.
        let lowest = count.isMultiple(of: 2) ? 1 : cos(Double.pi / Double(count))
        return Point(
            box.centre.x + Int((sin(angle) * Double(box.width) / 2).rounded()),
            box.y + Int(((1 - cos(angle)) / (1 + lowest) * Double(box.height)).rounded()))
    }

    /// The members' positions in one state. Each side of a partition has a band. A stopped member keeps its position.
    struct Seating {
        static let gap = 12

        let bands: [(members: [String], box: Rect)]
        let radius: Int
        private var places: [String: Point] = [:]

        init(_ voters: [String], _ state: RaftRecord.State) {
            var groups: [[String]] = []
            for name in voters {
                let side = groups.firstIndex {
                    $0.allSatisfy { state.reaches(name, $0) && state.reaches($0, name) }
                }
                if let side { groups[side].append(name) } else { groups.append([name]) }
            }
            let field = RaftMap.field
            let room = field.height - Self.gap * (groups.count - 1)
            var y = field.y
            bands = groups.map { members in
                let height = room * (members.count + 1) / (voters.count + groups.count)
                defer { y += height + Self.gap }
                return (members, Rect(field.x, y, field.width, height))
            }
            radius = max(20, min(38, ((bands.map(\.box.height).min() ?? 0) - 28) / 2))
            for (members, box) in bands {
                let inner = Rect(190, box.y + radius + 8, 284, box.height - 2 * radius - 32)
                for (index, name) in members.enumerated() {
                    places[name] = Self.place(
                        index, of: members.count, in: inner, isBelowCut: box.y > field.y)
                }
            }
        }

        /// Gives each member a different x coordinate, so that the client's wire can reach every member from below.
        private static func place(_ index: Int, of count: Int, in box: Rect, isBelowCut: Bool)
            -> Point
        {
            guard count > 2 else {
                return box.centre.moved(x: (2 * index + 1 - count) * 100)
            }
            if count == 3, isBelowCut {
                return Point(box.x + index * box.width / 2, index == 1 ? box.maxY : box.y)
            }
            if count == 4 {
                return Point(
                    box.x + [0, 4, 3, 1][index] * box.width / 4, index < 2 ? box.y : box.maxY)
            }
            let spot = RaftMap.place(index, of: count, in: box)
            // Below a partition line, flip the ring vertically, so that messages to the line pass between the members.
            return isBelowCut ? Point(spot.x, 2 * box.centre.y - spot.y) : spot
        }

        /// Returns the position of the client that calls `member`, and the path of its request.
        func client(of member: String) -> (box: Rect, way: [Point]) {
            let band = bands.first { $0.members.contains(member) }?.box ?? RaftMap.field
            let box = Rect(14, band.maxY - 36, 92, 30)
            let end = self[member].moved(y: radius + 4)
            let y = band.maxY - 9
            return (box, [Point(box.maxX, y), Point(end.x, y), end])
        }

        subscript(name: String) -> Point { places[name] ?? RaftMap.field.centre }

        /// Returns the path of a message. A lost message ends at the partition, or just before its receiver.
        func way(from sender: String, to receiver: String, arrives: Bool) -> Path {
            let from = self[sender]
            let to = self[receiver]
            let start = from.towards(to, length: radius + 6)
            let end = to.towards(from, length: radius + 8)
            guard !arrives else { return Path(start, end) }
            guard let band = bands.first(where: { $0.members.contains(sender) }),
                !band.members.contains(receiver)
            else { return Path(start, start.towards(end, percent: 75)) }
            let edge = to.y > from.y ? band.box.maxY + Self.gap / 2 : band.box.y - Self.gap / 2
            return Path(start, from.towards(to, percent: 100 * (edge - from.y) / (to.y - from.y)))
        }
    }

    var scene: Scene {
        let state = group.presentState
        let members = shapes(of: state) + traffic(in: state)
        let call = calls.last.map { client($0, in: state, isOver: true) }
        return Scene(
            kind: .raft, title: Self.title,
            shapes: [.line(summary)] + members + [.pageOnly(call ?? [])] + table, caption: summary,
            film: film(), cutCommand: Self.cutCommand, atRest: call == nil ? nil : members)
    }

    private var summary: Phrase {
        let count = sides.voters.count
        let quorum = sides.quorum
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

    /// `number` identifies a recorded `state`, and is nil for the present. `expired` is a member
    /// whose election timer has just run out.
    func shapes(of state: RaftRecord.State, at number: Int? = nil, expired: String? = nil)
        -> [Shape]
    {
        let seating = Seating(sides.voters, state)

        var shapes = [
            Shape(
                .text, "rings", Rect(12, 4, 400, 18),
                Phrase("members; a ring is an election timer", "成员；圆环是选举计时器"), state: .faint)
        ]
        var bands: [Shape] = []
        var down: [Shape] = []
        for (index, (names, box)) in seating.bands.enumerated() {
            let members = names.map {
                member($0, in: state, seating, isPresent: number == nil, expired: expired)
            }
            let running = members.filter { $0.state != .off }
            let hasQuorum = running.count >= sides.quorum
            let share = "\(running.count)/\(sides.voters.count)"
            let label =
                Phrase("\(running.count) of \(sides.voters.count)", share)
                + (hasQuorum ? Phrase(": quorum", "：达到法定人数") : Phrase(": no quorum", "：不足法定人数"))
            let power =
                hasQuorum
                ? Phrase("can elect a leader and commit", "能选出领导者并提交")
                : Phrase("commits nothing, and may hold old data", "无法提交，数据可能过时")
            bands.append(
                .pageOnly([
                    Shape(.band, "side \(index)", box, label, state: hasQuorum ? .good : .bad)
                ]))
            if !running.isEmpty {
                bands.append(
                    .box(
                        running.map(\.member).joined(separator: ","), label,
                        hasQuorum ? .good : .bad,
                        running + [.line(power, .faint)]))
            }
            down += members.filter { $0.state == .off }
            if index > 0 {
                let y = box.y - Seating.gap / 2
                shapes.append(
                    Shape(
                        wire: "cut \(index)", Path(Point(2, y), Point(Scene.width - 2, y)), .bad,
                        head: .none))
            }
        }
        return [
            .pageOnly(shapes + rows(of: state, at: number, seating)), .columns(bands, isCut: true),
        ] + down
    }

    private func member(
        _ name: String, in state: RaftRecord.State, _ seating: Seating, isPresent: Bool,
        expired: String?
    ) -> Shape {
        var shape = Shape(
            .member, "etcd/\(name)",
            Rect(around: seating[name], 2 * seating.radius, 2 * seating.radius), Phrase(name),
            note: Phrase("down", "已停止"), state: .off, thing: "etcd/\(name)", names: [name])
        shape.member = name
        guard let details = state.members[name] else {
            return shape.inTerminal(Phrase("down: \(name)", "已停止：\(name)"))
        }
        let standing = details.standing
        (shape.note, shape.state) =
            switch standing.role {
            case .leader
            where state.members.values.contains { $0.standing.term > standing.term }:
                (Phrase("old leader", "旧领导者"), .bad)
            case .leader: (Phrase("leader", "领导者"), .good)
            case .follower: (Phrase("follower", "跟随者"), .plain)
            case .candidate: (Phrase("candidate", "候选者"), .busy)
            }
        let term = Phrase("term \(standing.term)", "任期 \(standing.term)")
        if seating.radius > 30 { shape.remark = term }
        if standing.role != .leader {
            // The real timer changes ten times a second, so the page animates the timer instead. The
            // animation runs until the next heartbeat, or (if there is no leader) until the timer expires.
            let isLed = standing.leader != 0
            shape.share =
                isPresent
                ? (isLed ? 12 : 100)
                : name == expired ? 100 : max(4, details.electionProgress)
            shape.pulses = isPresent
        }
        let role = shape.state == .good ? Phrase("LEADER", "领导者") : shape.note
        return shape.inTerminal(
            Phrase("{0}: {1}, {2}", "{0}: {1}，{2}", Phrase(name), role, term), tone: .plain)
    }

    /// Draws each leader's heartbeats. For a side without a leader, draws one candidate's requests.
    private func traffic(in state: RaftRecord.State) -> [Shape] {
        let seating = Seating(sides.voters, state)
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
}
