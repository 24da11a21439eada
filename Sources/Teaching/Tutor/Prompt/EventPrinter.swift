import Encoding
import Labs
import Scenes

/// Writes the tutor's events as the lines of a terminal.
struct EventPrinter {
    let texts: Texts
    /// Whether a person reads the lines. Scripts read a pipe, which keeps the lines of the earlier releases.
    var isForTerminal = false

    /// Stands for an empty line without the mark.
    private static let gap = "\n"

    /// Whole lines, not yet wrapped.
    func text(of events: [TutorEvent]) -> String {
        (isForTerminal ? Self.withStampsInFront(events) : events).map { event in
            if case .table(let rows) = event { return rows }
            return lines(of: event).map { $0 == Self.gap ? "\n" : OwnLines.marked([$0]) }.joined()
        }.joined()
    }

    /// Moves each stamp in front of the verdicts that it covers, so that a success and its explanation stay together.
    private static func withStampsInFront(_ events: [TutorEvent]) -> [TutorEvent] {
        let first = events.firstIndex { if case .stepDone = $0 { true } else { false } }
        guard let first,
            let stamp = events[first...].firstIndex(where: {
                if case .stamp = $0 { true } else { false }
            })
        else { return events }
        var events = events
        events.insert(events.remove(at: stamp), at: first)
        return events
    }

    private func lines(of event: TutorEvent) -> [String] {
        switch event {
        case .stepDone(let place, let lab):
            let name = lab.steps[place].name
            return [
                lab.isOptional
                    ? texts.optionalStepDone(name)
                    : texts.stepDone(name, place + 1, of: lab.steps.count)
            ]
        case .stepOpened(let card) where texts.isBesideLesson: return plain(card.title ?? "")
        case .stepOpened(let card), .task(let card):
            let lesson =
                plain(card.title.map { $0 + "\n\n" + card.prose } ?? card.prose)
                + (card.scene.map { [texts.picture($0.description)] } ?? [])
            let goals =
                card.checklist.items.count > 1
                ? card.checklist.lines(texts, withDetails: false) : []
            let task = card.task.isEmpty ? [] : plain(texts.task(card.task)) + goals
            let parts = [lesson, card.question, task].filter { !$0.isEmpty }
            guard isForTerminal else { return parts.flatMap(\.self) }
            return Array(parts.flatMap { [Self.gap] + $0 }.dropFirst(card.title == nil ? 0 : 1))
        case .goalsChanged(let goals):
            let listed = goals.checklist.lines(texts, withDetails: false)
            let count = texts.goalsReached(goals.reached, of: goals.count)
            return listed.isEmpty || !isForTerminal && goals.reached > 0 ? [count] + listed : listed
        case .checked(let step, let lines):
            return isForTerminal ? lines : [texts.stepOpen(step)] + lines
        case .hint(let text, let isMarkdown):
            return isMarkdown ? plain(texts.hint("").trimmed + "\n" + text) : [texts.hint(text)]
        case .labDone(let lab, _, _, _) where lab.isOptional: return [texts.optionalDone]
        case .labDone(let lab, let points, let understanding, let open):
            return [
                texts.labDone(lab, points: points), understanding.map(texts.summary) ?? "",
                open.isEmpty ? "" : texts.stillOpen(open),
            ].filter { !$0.isEmpty }
        case .question(let lines), .advice(let lines), .notes(let lines): return lines
        case .found(let line): return [texts.found(line: line)]
        case .stamp(let line): return [line]
        case .markdown(let text): return plain(text)
        case .commandEnded, .table, .stumble, .duty: return []
        }
    }

    private func plain(_ markdown: String) -> [String] {
        markdown.isEmpty ? [] : PlainMarkdown.lines(markdown)
    }
}
