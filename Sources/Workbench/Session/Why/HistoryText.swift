import Simulation

/// Writes entries of the history as paragraphs: a command or a reconcile, with what it wrote.
///
/// ```
/// 06:10:15 replicaset-controller reconciles replicaset/web-68d995574f
///   heard  ADDED replicaset/web-68d995574f (revision 512)
///   found  pods: 1 wanted, 0 active, 0 ready
///   wrote  pod/web-68d995574f-x7k2p created (revision 514)
/// ```
struct HistoryText {
    let chain: CausalChain
    let secondsFromUTC: Int

    /// **Unit**: columns.
    private static let width = 80
    /// **Unit**: changed fields that are listed for one write.
    private static let changesMax = 6

    /// One paragraph for each command, each reconcile, and each write that belongs to neither.
    func paragraphs(_ entries: [History.Entry]) -> [[String]] {
        var paragraphs: [[String]] = []
        var places: [Int: Int] = [:]
        for entry in entries {
            let time = String(
                CivilTime(entry.instant, secondsFromUTC: secondsFromUTC).rfc3339.dropFirst(11)
                    .prefix(8))
            switch entry.action {
            case .command(let line):
                places[entry.id] = paragraphs.count
                paragraphs.append(Self.row(time, "you typed: \(line)"))
            case .reconcile(let reconcile):
                places[entry.id] = paragraphs.count
                paragraphs.append(
                    Self.row(time, "\(reconcile.component) reconciles \(reconcile.subject)")
                        + Self.rows("  heard", [trigger(of: entry)].compactMap(\.self))
                        + Self.rows("  found", reconcile.findings + (reconcile.details?() ?? [])))
            case .write(let write):
                if let place = chain.parent(of: entry).flatMap({ places[$0.id] }) {
                    paragraphs[place] += Self.rows(of: write)
                } else {
                    paragraphs.append(Self.row(time, write.user) + Self.rows(of: write))
                }
            }
        }
        return paragraphs
    }

    private func trigger(of entry: History.Entry) -> String? {
        switch entry.cause {
        case .event(let type, let version):
            let subject = chain.parent(of: entry)?.action.subject?.description ?? "an object"
            return "\(type) \(subject) (revision \(version))"
        case .list: return "a full list from the API server"
        case .command, .reconcile, nil: return nil
        }
    }

    private static func rows(of write: History.Write) -> [String] {
        var changes = write.changes()
        if changes.count > changesMax {
            changes = changes.prefix(changesMax) + ["and \(changes.count - changesMax) more"]
        }
        let head = "\(write.subject) \(write.verb) (revision \(write.revision))"
        return rows("  wrote", [head] + changes.map { "  " + $0 })
    }

    /// `texts` below each other, with `label` before the first.
    static func rows(_ label: String, _ texts: [String]) -> [String] {
        texts.enumerated().flatMap { row($0.offset == 0 ? label : "", $0.element) }
    }

    /// Long texts continue on further lines, indented more.
    private static func row(_ label: String, _ text: String) -> [String] {
        let indent = 8 + text.prefix { $0 == " " }.count
        var lines = [label + String(repeating: " ", count: indent - label.count)]
        var used = indent
        for word in text.split(whereSeparator: \.isWhitespace) {
            if used > indent, used + 1 + word.count > width {
                used = indent + 2
                lines.append(String(repeating: " ", count: used))
            }
            lines[lines.count - 1] += " " + word
            used += 1 + word.count
        }
        return lines
    }
}
