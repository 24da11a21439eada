import Encoding
import Labs
import Phrases
import Scenes
import Tutor

/// Formats the tutor's events as text for a terminal or a pipe.
///
/// The layout is the same for both. The text for a pipe also contains status lines for scripts,
/// such as `step create done (1 of 5)`.
struct EventPrinter {
    let texts: Texts
    var addsScriptLines = false
    var columns = Int.max
    var rows = Int.max
    /// The quiz replies that the web page already shows. The terminal omits these replies.
    var repliesOnCard: [[String]] = []
    /// Returns a text diagram of the cluster's current state, or nil if the diagram cannot be
    /// drawn.
    var draw: (SceneName) -> [String]? = { _ in nil }

    /// Returns `events` as complete lines. Messages get the prefix `## ` and are wrapped to `columns`. If a
    /// diagram would push the lesson off the screen, the `draw` command for that diagram is shown instead.
    func text(of events: [TutorEvent]) -> String {
        let whole = text(of: events, drawsPictures: true)
        let fits = whole.utf8.count { $0 == UInt8(ascii: "\n") } <= rows - Self.reservedRows
        return fits ? whole : text(of: events, drawsPictures: false)
    }

    /// The number of rows reserved for the last command, the end of its output, and the next prompt.
    private static let reservedRows = 6

    private func text(of events: [TutorEvent], drawsPictures: Bool) -> String {
        var text = ""
        var previous: TutorEvent?
        let events = texts.isBesideLesson ? withoutLesson(events) : events
        for event in addsScriptLines ? withScriptLines(events) : events {
            let own = self.text(of: event, drawsPictures: drawsPictures)
            if own.isEmpty { continue }
            text += gap(between: previous, and: event) + own
            previous = event
        }
        return text
    }

    /// Removes the events that the web page already displays. If the learner has typed `task` in
    /// the terminal, all events are kept.
    private func withoutLesson(_ events: [TutorEvent]) -> [TutorEvent] {
        if events.contains(where: { if case .labOpened(_, _?) = $0 { true } else { false } }) {
            return events
        }
        let hasResult = events.contains { if case .stepDone = $0 { true } else { false } }
        return events.compactMap { event in
            switch event {
            case .stepOpened, .lesson, .asked, .task, .scene, .pause, .goalsChanged, .hint: nil
            case .question(let lines): hasResult || repliesOnCard.contains(lines) ? nil : event
            case .stepDone(let place, let lab, _):
                lab.drill == nil ? .notes([texts.stepMark(place, of: lab)]) : nil
            case .labDone(let lab, let points, _, _):
                .labDone(lab, points: points, nil, openQuestions: [])
            default: event
            }
        }
    }

    /// Inserts the status lines for scripts, such as `step create done (1 of 5)`, before the events
    /// that they describe.
    private func withScriptLines(_ events: [TutorEvent]) -> [TutorEvent] {
        events.flatMap { event in scriptLine(of: event).map { [.notes([$0]), event] } ?? [event] }
    }

    private func scriptLine(of event: TutorEvent) -> String? {
        switch event {
        case .stepDone(let place, let lab, _) where lab.isOptional:
            texts.optionalStepDone(lab.steps[place].name)
        case .stepDone(let place, let lab, _):
            texts.stepDone(lab.steps[place].name, place + 1, of: lab.steps.count)
        case .checked(let step, _): texts.stepOpen(step)
        case .labDone(let lab, let points, _, _) where !lab.isOptional:
            texts.labDone(lab, points: points)
        default: nil
        }
    }

    /// Returns the separator between two events. An empty line precedes a new step and the end of
    /// the lab. A line with only `##` separates the parts of a step, such as the text and the task.
    private func gap(between previous: TutorEvent?, and event: TutorEvent) -> String {
        switch (previous, event) {
        case (_, .stepOpened), (_, .labDone): return "\n"
        case (nil, _), (.labDone, .lesson), (.asked, .pause): return ""
        case (_, .lesson), (_, .asked), (_, .task), (_, .scene), (.scene, _):
            return OwnLines.marked([""])
        default: return ""
        }
    }

    private func text(of event: TutorEvent, drawsPictures: Bool) -> String {
        switch event {
        case .table(let rows): return rows
        case .scene(let scene):
            guard let rows = draw(scene) else { return "" }
            // Replace a diagram that is too wide with a one-line note, because a wrapped diagram is
            // unreadable.
            let fits = rows.allSatisfy { TextWidth.columns(Texts.mark + $0) <= columns }
            return OwnLines.marked(
                fits && drawsPictures ? rows : [texts.picture(scene.description)])
        default: return OwnLines.wrapped(OwnLines.marked(lines(of: event)), to: columns)
        }
    }

    private func lines(of event: TutorEvent) -> [String] {
        switch event {
        case .labOpened(let lab, let step): return heading(of: lab, step: step)
        case .stepOpened(let place, let lab):
            let isNamed = lab.step(at: place)?.title.isEmpty == false
            let isShown = isNamed || lab.steps.count > 1
            return isShown ? [texts.stepHeading(place, of: lab)] : []
        case .task(let step):
            var seen: Set<String> = []
            let goals = step.goals.map(\.label).filter {
                step.listsGoals && seen.insert($0).inserted
            }
            return (step.task.isEmpty ? [] : PlainMarkdown.lines(texts.task(step.task)))
                + texts.demands(goals, kept: [])
        case .goalsChanged(let items): return items.flatMap(lines(of:))
        case .stepDone(_, _, let goals):
            return (goals.isEmpty ? [texts.allReached] : goals).map(texts.reached)
        case .pause(let phase): return [phase == .see ? texts.enterGoesOn : texts.enterSkips]
        case .hint(let text, let isMarkdown):
            return isMarkdown
                ? PlainMarkdown.lines(texts.hint("").trimmed + "\n" + text) : [texts.hint(text)]
        case .labDone(let lab, _, _, _) where lab.isOptional: return [texts.optionalDone]
        case .labDone(let lab, let points, let understanding, let open):
            // List the unanswered questions only if the learner has answered at least one question
            // correctly.
            let isAnswering = understanding?.understood ?? 0 > 0 && !open.isEmpty
            return [texts.labEnd(lab, points: points, understanding)]
                + (isAnswering ? [texts.stillOpen(open)] : [])
        case .checked(_, let lines), .asked(let lines), .question(let lines), .advice(let lines),
            .notes(let lines):
            return lines
        case .found(let line): return [texts.found(line: line)]
        case .lesson(let text), .markdown(let text): return PlainMarkdown.lines(text)
        case .commandEnded, .table, .scene, .stumble, .action: return []
        }
    }

    private func heading(of lab: Lab, step: Int?) -> [String] {
        guard step == nil, lab.drill == nil, !texts.isBesideLesson else {
            return [texts.labHeading(lab)]
        }
        return [texts.labHeading(lab), texts.extent(of: lab)]
    }

    private func lines(of item: Checklist.Item) -> [String] {
        [item.isMet ? texts.reached(item.name) : texts.broken(item.name)] + item.explanation
    }
}
