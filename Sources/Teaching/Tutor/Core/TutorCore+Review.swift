package import Drills
package import Labs
import Phrases
import Session

/// The entries that Kubarium itself adds to a recording after the learner's time is over.
///
/// A learner cannot type these entries, because `PromptRequest` rejects such lines.
package enum ClosingEntry: String {
    /// Checks the step even though the lab refuses the ordinary `check`.
    case check = "check after the end"
    /// Starts the review of the work. Later commands earn no points, and `undo` cannot go back past this entry.
    case review = "review after the end"
}

/// Handles the prompt words that the lab refuses (`refusals`), and those typed in a review, which refuses none.
extension TutorCore {
    /// Whether to hide from the learner that the step is done. True outside a review if the lab refuses `check`.
    package var isBlind: Bool { progress.lab?.refusals[.check] != nil && !isInReview }

    /// Returns the reply to `request` if the lab refuses the request, or if the request has a
    /// special reply during a review.
    func refusalOrReviewReply(to request: PromptRequest) -> [TutorEvent]? {
        guard let lab = progress.lab, let drill = lab.drill else { return nil }
        let asksForHint = request.word == .check && request.arguments == [PromptWord.hint.rawValue]
        let word = asksForHint ? .hint : request.word
        if !isInReview, let refusal = lab.refusals[word] { return .note(refusal[texts.language]) }
        switch word {
        case .hint where isInReview, .solution where isInReview: return drill.solutionEvents(texts)
        case .check where isInReview:
            let findings = TaskFindings(of: lab.steps[0], in: console, texts)
            let solved = [texts.solvedInReview, texts.waysOnFromReview]
            return [.notes(findings.isSolved ? solved : texts.lines(of: findings))]
        case .task where isBlind && request.arguments == ["--all"]:
            let kept = drill.protections(in: texts.language)
            return [.task(lab.steps[0])] + .of(TutorEvent.notes, texts.demands([], kept: kept))
        default: return nil
        }
    }

    /// The commands that the learner has typed, except prompt words such as `check`. A command of
    /// several lines is one element.
    package var typedCommands: [String] {
        let log = session.inputLog
        let marks = follower.marks
        return zip(marks, marks.dropFirst().map(\.index) + [log.count]).compactMap { mark, end in
            guard !mark.isOwn, mark.isLine else { return nil }
            return log[mark.index..<end].compactMap { entry -> String? in
                if case .line(let line) = entry.input { line } else { nil }
            }.joined(separator: "\n")
        }
    }
}

extension Drill {
    /// Returns the drill's explanation, followed by the solution. The solution's commands are not
    /// wrapped and have no `## ` prefix, so that the learner can copy them.
    package func solutionEvents(_ texts: Texts) -> [TutorEvent] {
        [
            .notes([texts.explanationHeading]), .markdown(explanation(in: texts.language)),
            .notes(["", texts.solutionHeading]), .table(solution.map { $0 + "\n" }.joined()),
        ]
    }
}
