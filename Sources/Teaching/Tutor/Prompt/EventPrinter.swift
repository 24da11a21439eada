import Encoding
import Labs
import Scenes

/// Writes the tutor's events as the lines of a terminal.
struct EventPrinter {
    let texts: Texts

    /// Whole lines, not yet wrapped.
    func text(of events: [TutorEvent]) -> String {
        events.map { event in
            if case .table(let rows) = event { rows } else { OwnLines.marked(lines(of: event)) }
        }.joined()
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
            return plain(card.title.map { $0 + "\n\n" + card.prose } ?? card.prose)
                + (card.scene.map { [texts.picture($0.description)] } ?? []) + card.question
                + (card.task.isEmpty ? [] : plain(texts.task(card.task)))
        case .goalsReached(let count, let all): return [texts.goalsReached(count, of: all)]
        case .hint(let text, let isMarkdown):
            return isMarkdown ? plain(texts.hint("").trimmed + "\n" + text) : [texts.hint(text)]
        case .labDone(let lab, _, _, _) where lab.isOptional: return [texts.optionalDone]
        case .labDone(let lab, let points, let understanding, let open):
            return [
                texts.labDone(lab, points: points), understanding.map(texts.summary) ?? "",
                open.isEmpty ? "" : texts.stillOpen(open),
            ].filter { !$0.isEmpty }
        case .question(let lines), .advice(let lines), .notes(let lines): return lines
        case .stamp(let line): return [line]
        case .markdown(let text): return plain(text)
        case .commandEnded, .table, .stumble, .duty: return []
        }
    }

    private func plain(_ markdown: String) -> [String] {
        markdown.isEmpty ? [] : PlainMarkdown.lines(markdown)
    }
}
