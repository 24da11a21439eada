import Cluster
import Diagnosis
import Encoding
import Etcd
import Simulation

/// The logs of the running etcd members, and the entries that are worth showing.
struct RaftLogs {
    private struct Log {
        let lines: Set<LogLine>
        let lost: Set<LogLine>
        let commitIndex: UInt64
    }

    /// The most entries that are searched in each log.
    private static let entriesMax = 3000
    /// The usual number of entries that are shown.
    private static let shownMax = 7

    private var logs: [String: Log] = [:]
    /// The entries to show, sorted by index and then by term.
    let shown: [LogLine]

    /// `typed` are the names of the objects that commands have written.
    init(_ group: EtcdGroup, _ sides: EtcdSides, typed: Set<String>) {
        for name in sides.sides.joined() {
            logs[name] = group.member(name).map {
                Log(
                    lines: Set($0.lastEntries(Self.entriesMax)), lost: Set($0.replacedEntries),
                    commitIndex: $0.standing?.commitIndex ?? 0)
            }
        }
        let all = logs.values.reduce(into: Set<LogLine>()) { $0.formUnion($1.lines.union($1.lost)) }
            .sorted { ($0.index, $0.term) < ($1.index, $1.term) }
        let written = all.filter { !$0.isRoutine }
        // Prefer keys that a user wrote by hand, and then the most recently written objects.
        let own = written.filter { $0.key?.hasPrefix("/registry/") == false }.suffix(
            Self.shownMax - 2)

        let objects = written.filter { line in
            line.key.map {
                $0.hasPrefix("/registry/") && typed.contains($0.parts(between: "/").last ?? "")
            } == true
                && line.index >= own.first?.index ?? 0
        }.suffix(own.isEmpty ? 4 : 2)
        var chosen = Set(own + objects)
        // Also show the entries of later terms that replace an uncommitted entry at the same index.
        chosen.formUnion(
            all.filter { line in own.contains { $0.index == line.index && $0.term < line.term } })
        shown = all.filter(chosen.contains).suffix(Self.shownMax + 2)
    }

    /// Whether a later leader has overwritten `line` in the log of `member`.
    func hasLost(_ line: LogLine, _ member: String) -> Bool {
        logs[member]?.lost.contains(line) == true
    }

    func isCommitted(_ line: LogLine, _ member: String) -> Bool {
        line.index <= logs[member]?.commitIndex ?? 0
    }

    /// Whether `member` has `line`. A stopped member is assumed to have every line that no running member has lost.
    func has(_ line: LogLine, _ member: String) -> Bool {
        guard let log = logs[member] else {
            return !logs.values.contains { $0.lost.contains(line) }
        }
        // A member that received a snapshot has an entry's effect, but not the entry itself.
        return log.lines.contains(line)
            || isCommitted(line, member) && !log.lines.contains { $0.index == line.index }
    }
}
