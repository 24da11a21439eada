package import Phrases
package import Simulation

/// Formats history entries as paragraphs. Each paragraph shows a command or a reconcile, and its writes.
///
/// ```
/// 06:10:15 replicaset-controller reconciles replicaset/web-68d995574f
///   heard  ADDED replicaset/web-68d995574f (revision 512)
///   found  pods: 1 wanted, 0 active, 0 ready
///   wrote  pod/web-68d995574f-x7k2p created (revision 514)
/// ```
///
/// A component's findings are in its own words, like its log, and are not translated.
package struct HistoryText {
    private let chain: CausalChain
    private let secondsFromUTC: Int
    private let language: Language

    package init(chain: CausalChain, secondsFromUTC: Int, language: Language) {
        self.chain = chain
        self.secondsFromUTC = secondsFromUTC
        self.language = language
    }

    /// How much of a paragraph is written.
    package enum Depth: Sendable {
        case everything
        /// Omits the changed fields, and the values behind each finding.
        case outline
        /// For a reconcile, only its findings are written.
        case findings
    }

    /// The width of the text, in columns.
    private static let width = 80
    /// The most changed fields that are listed for one write.
    private static let changesMax = 6

    /// Describes `entries` in at most `height` lines. If the findings alone need more lines, the
    /// middle is left out.
    package func lines(_ entries: [History.Entry], height: Int) -> [String] {
        let whole = paragraphs(entries).joined()
        if whole.count <= height { return Array(whole) }
        func note(_ text: Phrase) -> [String] {
            rows("...", [(text + Phrase("; --all shows everything", "；加上 --all 可查看全部"))[language]])
        }
        let shortened: [String] = note(Phrase("without details", "已省略细节"))
        let outline = paragraphs(entries, depth: .outline).joined()
        if outline.count < height { return outline + shortened }
        var rest = paragraphs(entries, depth: .findings).map { $0.prefix(height / 3) }[...]
        var head: [String] = []
        var tail: [String] = []
        // Take paragraphs alternately from the start (the trigger) and the end (the current state).
        var takesFromHead = true
        while let next = takesFromHead ? rest.first : rest.last,
            head.count + tail.count + next.count < height
        {
            if takesFromHead { head += rest.removeFirst() } else { tail = rest.removeLast() + tail }
            takesFromHead.toggle()
        }
        if rest.isEmpty { return head + tail + shortened }
        return head + note(Phrase("\(rest.count) more steps", "中间还有 \(rest.count) 步")) + tail
    }

    /// One paragraph for each command, each reconcile, and each write that belongs to neither.
    package func paragraphs(_ entries: [History.Entry], depth: Depth = .everything) -> [[String]] {
        var paragraphs: [[String]] = []
        var places: [Int: Int] = [:]
        for entry in entries {
            let time = String(
                CivilTime(entry.instant, secondsFromUTC: secondsFromUTC).rfc3339.dropFirst(11)
                    .prefix(8))
            switch entry.action {
            case .command(let line):
                places[entry.id] = paragraphs.count
                paragraphs.append(Self.row(time, Phrase("you typed: ", "你输入了：")[language] + line))
            case .visit(let client):
                places[entry.id] = paragraphs.count
                let name = String(client.prefix { $0 != " " })
                paragraphs.append(
                    Self.row(time, Phrase("from outside: ", "来自外部：")[language] + name))
            case .reconcile(let reconcile):
                places[entry.id] = paragraphs.count
                let found = reconcile.findings + (reconcile.report?.lines() ?? [])
                let verb: String = Phrase("reconciles", "调谐")[language]
                let heard: Phrase? = depth == .findings ? nil : Self.trigger(of: entry, in: chain)
                paragraphs.append(
                    Self.row(time, "\(reconcile.component) \(verb) \(reconcile.subject)")
                        + rows(Phrase("  heard", "  收到"), heard.map { [$0[language]] } ?? [])
                        + rows(
                            Phrase("  found", "  发现"),
                            found.filter { depth == .everything || !$0.hasPrefix(" ") }))
            case .write(let write):
                let rows = self.rows(of: write, hasChanges: depth == .everything)
                guard let parent = chain.parent(of: entry), let place = places[parent.id] else {
                    paragraphs.append(Self.row(time, write.user) + rows)
                    continue
                }
                // Always list the writes of a `.visit` entry, because its own line does not describe them.
                let isVisit = if case .visit = parent.action { true } else { false }
                if depth != .findings || write.verb == .deleted || isVisit {
                    paragraphs[place] += rows
                }
            }
        }
        return paragraphs
    }

    /// Returns the event that made a component reconcile, which is either a watch event or a list.
    package static func trigger(of entry: History.Entry, in chain: CausalChain) -> Phrase? {
        switch entry.cause {
        case .event(let type, let version):
            let subject: Phrase =
                (chain.parent(of: entry)?.action.subject).map { Phrase($0.description) }
                ?? Phrase("an object", "某个对象")
            return Phrase(
                "\(type) {0} (revision \(version))", "\(type) {0}（修订号 \(version)）", subject)
        case .list: return Phrase("a full list from the API server", "API 服务器返回的完整列表")
        case .command, .reconcile, nil: return nil
        }
    }

    private func rows(of write: History.Write, hasChanges: Bool) -> [String] {
        var changes = hasChanges ? write.changes() : []
        if changes.count > Self.changesMax {
            let more: String = Phrase.more(changes.count - Self.changesMax)[language]
            changes = changes.prefix(Self.changesMax) + [more]
        }
        let verb: Phrase =
            switch write.verb {
            case .created: Phrase("created", "已创建")
            case .updated: Phrase("updated", "已更新")
            case .deleted: Phrase("deleted", "已删除")
            }
        let head = Phrase(
            "\(write.subject) {0} (revision \(write.revision))",
            "\(write.subject) {0}（修订号 \(write.revision)）", verb)
        return rows(Phrase("  wrote", "  写入"), [head[language]] + changes.map { "  " + $0 })
    }

    /// Formats `texts` as one row each, with `label` before the first.
    package func rows(_ label: Phrase, _ texts: [String]) -> [String] {
        texts.enumerated().flatMap { Self.row($0.offset == 0 ? label[language] : "", $0.element) }
    }

    /// Formats one row. A long text continues on further lines with a deeper indent.
    private static func row(_ label: String, _ text: String) -> [String] {
        let indent = 8 + text.prefix { $0 == " " }.count
        var lines = [label.padding(to: indent)]
        var used = indent
        for word in text.split(whereSeparator: \.isWhitespace) {
            let columns: Int = TextWidth.columns(word)
            if used > indent, used + 1 + columns > width {
                used = indent + 2
                lines.append(String(repeating: " ", count: used))
            }
            lines[lines.count - 1] += " " + word
            used += 1 + columns
        }
        return lines
    }
}
