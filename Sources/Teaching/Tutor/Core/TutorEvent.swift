import Encoding
package import Labs
package import Scenes
package import Session
package import Transcript

/// Something that the tutor reports after an input. The terminal, the page and the judge each use
/// the events that they need.
package enum TutorEvent {
    /// A command has finished, and has been checked against the lab's goals.
    case commandEnded(EndedCommand)
    /// The lab's heading. `step` is the open step's index if the task is being shown again, as
    /// after `task`.
    case labOpened(Lab, step: Int?)
    /// The heading of the step with this index.
    case stepOpened(Int, of: Lab)
    /// Prose of the lab, as Markdown.
    case lesson(String)
    /// The question that is asked before a step.
    case asked([String])
    /// What to do in this step.
    case task(Lab.Step)
    /// A line from a long output. The line contains a value that a goal asks for. This event
    /// precedes the event that announces the goal or the finished step.
    case found(line: String)
    /// Lists the open step's newly reached goals, and any guards (conditions that must stay true)
    /// that were just broken or repaired. The list is empty if the only change is that a reached
    /// goal is no longer met.
    case goalsChanged([Checklist.Item])
    /// The step with this index is done. `goals` names its goals that have not been reported yet.
    case stepDone(Int, of: Lab, goals: [String])
    /// The diagram that explains the step that has just been finished.
    case scene(SceneName)
    /// The lesson pauses in this phase until Enter or a command.
    case pause(StepPhase)
    /// The output of `check` for the named step, which is not finished yet.
    case checked(step: String, [String])
    /// The text of a hint. `isMarkdown` is true for the hints of a scenario.
    case hint(String, isMarkdown: Bool)
    /// The reply to an answer or a prediction, followed by the questions that are still open.
    case question([String])
    /// Why a command has failed.
    case advice([String])
    /// The lab is done. The event is sent again if the learner types `task` or `check` afterwards.
    case labDone(Lab, points: Int, Understanding?, openQuestions: [Int])
    /// Plain messages for the learner, one for each line.
    case notes([String])
    case markdown(String)
    /// Text that is printed unchanged, without the prefix `## ` that marks Kubarium's messages.
    case table(String)
    case stumble(Stumble)
    /// Work that the interactive prompt does after it has shown the other events. A replay ignores
    /// this event.
    case action(PromptAction)

}

/// A finished command with its result, as it was checked against the lab's goals.
package struct EndedCommand {
    /// The typed command; nil if only background jobs or outside clients have acted.
    package let command: Transcript.Command?
    package let result: ConsoleResult
    /// The texts that the learner has written since the previous command, for example in an editor.
    package let written: [String]
    /// The index of the step that was open.
    package let step: Int
    /// Whether the command line ran the diagnostic command `why`, and `why` found the cause of a
    /// problem.
    let hasNamedCause: Bool
    /// The common mistake that made the command fail.
    var slip: Slip?

    /// Whether the learner has only pressed Enter.
    var isEmptyLine: Bool { command?.input.allSatisfy(\.trimmed.isEmpty) == true }
}

extension TutorEvent {
    var isPause: Bool { if case .pause = self { true } else { false } }
}

/// A failed command or a wrong answer. A class collects these, so that the teacher sees common mistakes.
package struct Stumble: Sendable {
    package enum Kind: String, Sendable { case error, answer }

    package let lab: Lab
    /// The step's index in the lab.
    package let step: Int
    package let kind: Kind
    package let text: String
}

extension [TutorEvent] {
    /// Returns one event of `kind` with `lines`, or no event if `lines` is empty.
    static func of(_ kind: ([String]) -> TutorEvent = TutorEvent.notes, _ lines: [String]) -> Self {
        lines.isEmpty ? [] : [kind(lines)]
    }

    static func of(_ foundValues: [FoundValue], _ texts: Texts) -> Self {
        foundValues.map { foundValue in
            switch foundValue {
            case .line(let line): .found(line: line)
            case .inLongOutput: .notes([texts.valueInLongOutput])
            case .survivedHunt(let lines): .notes(lines)
            }
        }
    }

    package static func note(_ sentence: String) -> Self { [.notes([sentence])] }

    package static func lesson(_ markdown: String) -> Self {
        markdown.isEmpty ? [] : [.lesson(markdown)]
    }

    static func action(_ action: PromptAction) -> Self { [.action(action)] }

    /// The actions among the events, in their order.
    package var actions: [PromptAction] {
        compactMap { if case .action(let action) = $0 { action } else { nil } }
    }

    package var endedCommand: EndedCommand? {
        lazy.compactMap { if case .commandEnded(let ended) = $0 { ended } else { nil } }.first
    }

}
