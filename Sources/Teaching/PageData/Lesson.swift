import Drills
package import API
package import Labs
package import Races
package import Tutor

/// The content of the web page's lesson panel: the lab's text up to the current step, and the
/// learner's progress. `page/messages.d.ts` defines the JSON shape.
package struct Lesson {

    private let lab: Lab
    private let step: Int
    private let standing: StepStanding
    private let isInReview: Bool
    /// The board of the running race; nil outside a race.
    private let board: Board?
    /// The lab's optional steps and the progress in them. Nil until the learner opens the optional
    /// steps.
    private var optional: (lab: Lab, step: Int, standing: StepStanding)?

    /// Creates the lesson for the open lab. Returns nil if no lab is open.
    package init?(_ progress: LabProgress, isInReview: Bool = false, board: Board? = nil) {
        guard let lab = progress.lab else { return nil }
        self.isInReview = isInReview
        self.board = board
        self.lab = lab
        step = progress.stepIndex
        standing = progress.standing
        let active = progress.active
        if active !== progress {
            optional = active.lab.map { ($0, active.stepIndex, active.standing) }
        }
    }

    /// Removes the list of goals from the JSON of one step. A mock exam (`isBlind`) hides the
    /// goals, and the review after an exam shows the goals in a separate list.
    private static func withoutGoals(_ section: Value, isBlind: Bool) -> Value {
        var section = section
        section["goals"] = nil
        if isBlind { section["judge"] = "end" }
        return section
    }

    private enum Kind: String { case lab, drill, task, exam }

    private var kind: Kind {
        lab.isExam ? .exam : lab.drill.map { $0.isBuilding ? .task : .drill } ?? .lab
    }

    package var value: Value {
        var sections =
            Self.sections(of: lab, upTo: step, standing)
            + (optional.map { Self.sections(of: $0.lab, upTo: $0.step, $0.standing) } ?? [])
        if lab.isMock || isInReview {
            sections = sections.map { Self.withoutGoals($0, isBlind: !isInReview) }
        }
        return [
            "lab": lab.pageKey, "kind": .string(kind.rawValue), "label": .string(lab.label),
            "title": .string(lab.title),
            "step": Value(count: step),
            "steps": Value(count: lab.steps.count), "sections": .array(sections),
            "phase": .string((optional?.standing ?? standing).shown.phase.rawValue),
            "offersOptional": .bool(optional == nil && !lab.optionalBlocks.isEmpty),
            "race": board.map(Self.value(of:)) ?? .null,
            "score": [
                "points": Value(count: standing.points), "of": Value(count: lab.points),
                "understood": Value(count: standing.understood),
                "questions": Value(count: lab.questions.count),
            ],
        ]
    }

    /// Returns one JSON section for each step that has been shown. After the last step, a further
    /// section holds the lab's summary.
    private static func sections(of lab: Lab, upTo open: Int, _ standing: StepStanding) -> [Value] {
        (0...min(open, standing.shown.place)).map { index in
            let step = lab.step(at: index)
            let isAsked = index == standing.shown.place && standing.shown.phase == .predict
            var section: Value = [
                "number": Value(count: index + 1), "isOptional": .bool(lab.isOptional),
                "introduction": .string(index == 0 ? lab.introduction : ""),
                "title": .string(step?.title ?? ""),
                "prose": .string(lab.lead(of: index)),
                "instructions": .string(isAsked ? "" : lab.prose(belowQuestionOf: index)),
                "explanation": .string(index < open ? step?.explanation ?? "" : ""),
                "task": step.map { .string($0.task) } ?? .null,
                "isDone": .bool(index < open),
                "question": standing.cards.first { $0.question.place == index }.map(value(of:))
                    ?? .null,
            ]
            guard let step else { return section }
            guard index == open else {
                section["reached"] = Value(
                    texts: Checklist(step).items.filter { !$0.isGuard }.map(\.name))
                section["isShown"] = .bool(standing.shownSteps.contains(step.name))
                return section
            }
            section["hints"] = Value(texts: standing.hints)
            section["judge"] =
                step.checker == .reading
                ? "reading"
                : step.checker != nil
                    ? "checker"
                    : !step.isJudgedOnRequest
                        ? "goals" : step.givesPartialCredit ? "parts" : "trial"
            if !step.solutionText.isEmpty {
                section["solution"] = standing.hasSeenSolution ? .string(step.solutionText) : ""
            }
            section["goals"] = [
                "count": Value(
                    count: standing.goals?.count ?? step.facts.count + step.states.count),
                "reached": Value(count: standing.goals?.reached ?? 0),
                "missing": Value(texts: standing.marks?.notes ?? standing.goals?.sentences ?? []),
                "checklist": .array(
                    ((step.isJudgedOnRequest
                        ? standing.marks?.checklist : standing.goals?.checklist) ?? Checklist(step))
                        .items.map(value(of:))),
            ]
            return section
        }
    }

    private static func value(of board: Board) -> Value {
        [
            "moves": Value(count: board.story.count),
            "par": board.par.map { Value(count: $0) } ?? .null,
        ]
    }

    private static func value(of item: Checklist.Item) -> Value {
        [
            "name": .string(item.name), "isGuard": .bool(item.isGuard), "isMet": .bool(item.isMet),
            "explanation": Value(texts: item.explanation),
        ]
    }

    private static func value(of card: Quiz.Card) -> Value {
        [
            "number": Value(count: card.number),
            "isPrediction": .bool(card.question.kind == .prediction),
            "text": .string(card.question.text), "options": Value(texts: card.question.options),
            "form": card.form.map { .string($0.rawValue) } ?? .null,
            "reply": Value(texts: card.reply),
            "isRight": card.isRight.map(Value.bool) ?? .null,
        ]
    }
}

extension Lab {
    /// The lab's images as a JSON object. Each key is an image address as written in the lab's
    /// text, and each value is the URL that the web page loads.
    package var pagePictures: Value {
        .object(Object(pictures.urls.sorted { $0.key < $1.key }.map { ($0, .string($1)) }))
    }

    /// The value that identifies the lab in messages to the web page: the number of a built-in lab,
    /// or the name of a drill or of a lab from an installed course.
    package var pageKey: Value {
        drill == nil && course == nil ? Value(count: number) : .string(name)
    }
}
