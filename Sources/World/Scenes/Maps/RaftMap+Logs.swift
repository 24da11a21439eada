import Encoding
import Cluster
import Diagnosis
import Etcd
import Phrases

/// The logs in the scene `raft`: a row for each member, with the entries that commands have written.
extension RaftMap {
    /// An entry in the log of one member.
    private struct Held {
        let line: LogLine
        /// Whether this member knows that the entry is committed.
        let isCommitted: Bool
    }

    /// The most entries in one row.
    private static let columnsMax = 4

    /// The hue for each value that is a colour name. `page/map/map.css` defines the hues.
    private static let hues = ["purple": 0, "blue": 3, "red": 6, "green": 7]

    /// `number` identifies the recorded `state`, or is nil for the current state.
    func rows(of state: RaftRecord.State, at number: Int?, _ seating: Seating) -> [Shape] {
        var details: [String: MemberDetails] = [:]
        var held: [String: [Held]] = [:]
        for name in sides.voters {
            details[name] = state.members[name] ?? lastDetails(of: name, before: number)
            held[name] = details[name].map { entries(of: name, $0) }
        }
        let committed = Set(held.values.joined().filter(\.isCommitted).map(\.line))
        let longest = held.values.map(\.count).max() ?? 0
        let hidden = max(0, longest - Self.columnsMax)
        var shapes = [
            Shape(
                .text, "logs", Rect(536, 4, 416, 18),
                Phrase(
                    "your writes in the logs; ✓ committed, dashed: not committed",
                    "日志中你的写入；✓ 已提交，虚线：未提交"), state: .faint)
        ]
        for (members, band) in seating.bands {
            let pitch = min(62, band.height / members.count)
            for (row, name) in members.enumerated() {
                let y = band.centre.y + (2 * row + 1 - members.count) * pitch / 2
                let line = Rect(around: Point(776, y), 352, min(50, pitch - 5))
                let own = held[name] ?? []
                let isDown = state.members[name] == nil
                func box(_ place: Int) -> Rect {
                    line.cell(
                        place - hidden, columns: longest < 3 ? 3 : Self.columnsMax,
                        height: line.height, gap: 4)
                }
                shapes.append(
                    Shape(
                        .text, "log \(name)", Rect(536, y - 9, 44, 18), Phrase(name),
                        state: isDown ? .off : .plain))
                if hidden > 0, !own.isEmpty {
                    shapes.append(Shape(.text, "earlier \(name)", Rect(582, y - 9, 16, 18), "…"))
                }
                // A lost entry is shown crossed out, at the position of the entry that replaced it.
                var stamps: [Int: LogLine] = [:]
                for lost in details[name].map({ overwritten(in: name, $0) }) ?? [] {
                    let place = own.count { $0.line.term <= lost.term }
                    if (hidden..<hidden + Self.columnsMax).contains(place) { stamps[place] = lost }
                }
                for (place, entry) in own.enumerated().dropFirst(hidden) {
                    // A stopped member's last recorded state may predate the commit.
                    let isCommitted = isDown ? committed.contains(entry.line) : entry.isCommitted
                    let (label, note) = Self.words(of: entry.line)
                    let value = entry.line.value ?? ""
                    shapes.append(
                        Shape(
                            .cell, "entry \(name) \(entry.line.index)", box(place),
                            label + (isCommitted ? " ✓" : ""),
                            note: stamps[place] == nil ? note : " ",
                            state: !isCommitted ? .open : isDown ? .done : .plain,
                            hue: Self.hues[value], names: Self.hues[value] == nil ? [] : [value]))
                }
                for (place, lost) in stamps.sorted(by: { $0.key < $1.key }) {
                    let cell = box(place)
                    shapes.append(
                        Shape(
                            .stamp, "lost \(name) \(lost.index)",
                            Rect(cell.x + 3, cell.centre.y + 3, cell.width - 6, 17),
                            Self.words(of: lost).label, state: .bad))
                }
            }
        }
        return shapes
    }

    /// The present logs for the terminal: a row for each entry, and a column for each member.
    var table: [Shape] {
        let members = Array(sides.sides.joined())
        let rows = logs.shown.map { line -> [Phrase] in
            let key = line.key.map {
                Phrase(
                    $0.replacing("/registry/", with: "", maxReplacements: 1)
                        + (line.value.map { " = " + $0 } ?? ""))
            }
            let entry =
                (line.isDeletion ? Phrase("delete ", "删除 ") : "")
                + (key ?? Phrase("(Raft's own entry)", "（Raft 自身的条目）"))
            return ["\(line.index)", "\(line.term)", entry]
                + members.map { member -> Phrase in
                    if logs.hasLost(line, member) { return Phrase("lost", "丢弃") }
                    guard logs.has(line, member) else { return "-" }
                    return logs.isCommitted(line, member)
                        ? Phrase("yes", "有") : Phrase("open", "未决")
                }
        }
        let headings = [Phrase("index", "序号"), Phrase("term", "任期"), Phrase("entry", "条目")]
        let legend = Phrase(
            "yes: committed. open: in its log, but not known to be committed. lost: no longer in its log. -: not received. Routine entries are left out.",
            "有：已提交。未决：在日志中，但还不知道是否已提交。丢弃：已不在日志中。-：没有收到。例行条目已省略。")
        let table = Words(.table([headings + members.map { Phrase($0) }] + rows))
        return rows.isEmpty ? [] : [Shape(table), .line(legend, .faint)]
    }

    /// The last recorded state of a member that is down.
    private func lastDetails(of member: String, before number: Int?) -> MemberDetails? {
        group.record.entries.last {
            $0.number <= number ?? .max && $0.state.members[member] != nil
        }?.state.members[member]
    }

    /// Returns the entries that `member` had at the time of `details`, sorted by index, without routine entries.
    private func entries(of member: String, _ details: MemberDetails) -> [Held] {
        logs.shown.runs(by: \.index).compactMap { rivals in
            // If a log's last entry is in term T, the log also has all earlier entries of term T.
            let line = rivals.last {
                $0.term == details.lastTerm || $0.term < details.lastTerm && logs.has($0, member)
            }
            guard let line, !line.isRoutine, line.index <= details.standing.lastIndex else {
                return nil
            }
            return Held(line: line, isCommitted: line.index <= details.standing.commitIndex)
        }
    }

    private func overwritten(in member: String, _ details: MemberDetails) -> [LogLine] {
        logs.shown.filter {
            !$0.isRoutine && $0.term < details.lastTerm && logs.hasLost($0, member)
        }
    }

    /// Returns the entry's key, or the name of the object stored under that key.
    private static func name(in line: LogLine) -> String {
        let key = line.key ?? ""
        return key.hasPrefix("/registry/") ? String(key.split(separator: "/").last ?? "") : key
    }

    /// Returns a cell's text, such as the value `red` above the key `colour`, or an object's name.
    private static func words(of line: LogLine) -> (label: Phrase, note: Phrase) {
        let name = Phrase(Self.name(in: line))
        if line.isDeletion { return (Phrase("delete", "删除"), name) }
        if let value = line.value, !value.isEmpty { return (Phrase(value), name) }
        return (name, line.key?.hasPrefix("/registry/") == true ? Phrase("object", "对象") : "")
    }

    /// Returns a caption's text, such as `colour=red` or an object's name.
    static func label(of line: LogLine) -> Phrase {
        guard !line.isRoutine else { return Phrase("a routine entry", "例行条目") }
        return (line.isDeletion ? Phrase("delete ", "删除 ") : "")
            + Phrase(name(in: line) + (line.value.map { "=" + $0 } ?? ""))
    }
}
