package import Session
package import Transcript

/// Follows a learner through a lab's steps by the rules of the lab's format.
///
/// Format 1 expects the commands of the transcript (`StepMatcher`), format 2 has goals
/// (`GoalTracker`).
package struct StepFollower {
    private enum Rules {
        case commands(StepMatcher)
        case goals(GoalTracker)
    }
    private var rules: Rules

    package init(_ lab: Lab) {
        rules = lab.format == 1 ? .commands(StepMatcher(lab)) : .goals(GoalTracker(lab))
    }

    package var lab: Lab {
        switch rules {
        case .commands(let matcher): matcher.lab
        case .goals(let tracker): tracker.lab
        }
    }

    /// The step that is to be done now; the number of steps once all are.
    package var stepIndex: Int {
        switch rules {
        case .commands(let matcher): matcher.stepIndex
        case .goals(let tracker): tracker.stepIndex
        }
    }

    package var step: Lab.Step? { lab.step(at: stepIndex) }

    /// Whether only states of the cluster are missing from the open step.
    package var onlyStatesAreLeft: Bool {
        switch rules {
        case .commands(let matcher): matcher.onlyChecksAreLeft
        case .goals(let tracker): tracker.step != nil && tracker.openFacts.isEmpty
        }
    }

    /// The facts of the open step that have not been seen yet; none in a lab of format 1.
    package var openFacts: [Fact] {
        if case .goals(let tracker) = rules { tracker.openFacts } else { [] }
    }

    /// Whether the last command showed something that is to be found, but only because the learner
    /// had typed it.
    package var wasTyped: Bool {
        if case .goals(let tracker) = rules { tracker.wasTyped } else { false }
    }

    /// The command that a lab of format 1 expects next.
    package var nextCommand: Transcript.Command? {
        if case .commands(let matcher) = rules { matcher.nextCommand } else { nil }
    }

    /// The place of that command in the step's section.
    var commandIndex: Int {
        if case .commands(let matcher) = rules { matcher.commandIndex } else { 0 }
    }

    /// Why the last command of the right intent did not count, in a lab of format 1.
    package var lastDifference: OutputPattern.Difference? {
        if case .commands(let matcher) = rules { matcher.lastDifference } else { nil }
    }

    /// Takes a command that was typed, with what it showed and what was written into files
    /// meanwhile.
    package mutating func take(
        _ command: Transcript.Command, output: [String], exitCode: Int?, written: [String] = [],
        in view: any ClusterView
    ) -> StepMatcher.Event {
        switch rules {
        case .commands(var matcher):
            let event = matcher.take(command, output: output, exitCode: exitCode)
            rules = .commands(matcher)
            return event
        case .goals(var tracker):
            let hasSeen = tracker.take(command, output: output, written: written, in: view)
            rules = .goals(tracker)
            if !hasSeen { return .other }
            return tracker.openFacts.isEmpty ? .stepTyped : .matched
        }
    }

    /// Goes on to the next step.
    package mutating func finishStep(in view: any ClusterView) {
        switch rules {
        case .commands(var matcher):
            matcher.finishStep()
            rules = .commands(matcher)
        case .goals(var tracker):
            tracker.finishStep(in: view)
            rules = .goals(tracker)
        }
    }
}
