package import Simulation
import Session
package import Transcript

/// Follows a learner through a lab's steps: which are done, which command comes next.
///
/// A console step is done when each of its commands with output has been matched, in order, by a
/// command with the same intent and the expected output. Commands without output (`export`, an
/// editor) and preparations (`crash etcd3`) are not matched: the learner may do them in any way.
/// Output from another of the lab's routes is accepted too.
package struct StepMatcher {
    package let lab: Lab
    /// The step that is to be done now; the number of steps once all are.
    package private(set) var stepIndex = 0
    /// The command of the step's section that is expected next.
    private(set) var commandIndex = 0
    private var bindings: [String: String] = [:]
    /// The lab on its other ways.
    private let others: [Lab]
    /// Why the last command of the right intent did not count.
    package private(set) var lastDifference: OutputPattern.Difference?

    package init(_ lab: Lab) {
        self.lab = lab
        others = lab.routes.map { lab.on(route: $0) }
        skipSilentCommands()
    }

    package enum Event: Hashable, Sendable {
        /// The command has nothing to do with what comes next.
        case other
        /// It is one of the step's commands; more follow.
        case matched
        /// All commands of the step have been matched: wait and check, then call `finishStep`.
        case stepTyped
        /// A try at the right command, but its output is not what is expected.
        case differs(OutputPattern.Difference)
    }

    package var step: Lab.Step? {
        stepIndex < lab.steps.count ? lab.steps[stepIndex] : nil
    }

    package var isDone: Bool { step == nil }

    /// The command that is expected next; nil when only checks are left of the step.
    package var nextCommand: Transcript.Command? {
        guard let step else { return nil }
        let commands = lab.section(of: step).commands
        return commandIndex < commands.count ? commands[commandIndex] : nil
    }

    /// Takes a command that was typed, with what it showed.
    package mutating func take(
        _ command: Transcript.Command, output: [String], exitCode: Int?,
        _ record: CommandRecord = .empty
    ) -> Event {
        guard let step, let expected = nextCommand else { return .other }
        guard let wanted = Self.intent(of: expected), let typed = Self.intent(of: command),
            wanted.accepts(typed)
        else { return .other }
        if Self.isImitation(command, of: wanted, record) { return .other }
        let expectation = Expectation(expected, words: lab.section(of: step).words)
        if let difference = expectation.compare(output, exitCode: exitCode, &bindings),
            !isExpectedElsewhere(output, exitCode)
        {
            // A learner who explores is not wrong, nor is one who keeps an output in a file.
            guard typed.isTry(of: wanted), !output.isEmpty else { return .other }
            lastDifference = difference
            return .differs(difference)
        }
        lastDifference = nil
        commandIndex += 1
        skipSilentCommands()
        return nextCommand == nil ? .stepTyped : .matched
    }

    /// Whether an alias, a function or a script has made up the output in the program's place.
    private static func isImitation(
        _ command: Transcript.Command, of wanted: Intent, _ record: CommandRecord
    ) -> Bool {
        let isTextTool = record.runs.contains {
            $0.arguments.first == wanted.words.first && [.text, .selects].contains($0.kind)
        }
        let typed = command.input.joined(separator: "\n")
        return !isTextTool && record.inventedLines.contains { !$0.isEmpty && !typed.contains($0) }
    }

    /// Whether another route has this output at this place.
    private mutating func isExpectedElsewhere(_ output: [String], _ exitCode: Int?) -> Bool {
        let commands = step.map { lab.section(of: $0).commands } ?? []
        let rank = commands.prefix(commandIndex).count { !Self.isMeans($0) }
        for other in others {
            guard let step = step.flatMap({ step in other.steps.first { $0.name == step.name } })
            else { continue }
            let section = other.section(of: step)
            let counting = section.commands.filter { !Self.isMeans($0) }
            guard rank < counting.count else { continue }
            var found = bindings
            let expectation = Expectation(counting[rank], words: section.words)
            if expectation.compare(output, exitCode: exitCode, &found) == nil {
                bindings = found
                return true
            }
        }
        return false
    }

    /// Goes on to the next step.
    package mutating func finishStep() {
        guard stepIndex < lab.steps.count else { return }
        stepIndex += 1
        commandIndex = 0
        lastDifference = nil
        skipSilentCommands()
    }

    private mutating func skipSilentCommands() {
        while let command = nextCommand, Self.isMeans(command) { commandIndex += 1 }
    }

    /// Whether it proves nothing: it shows nothing, or nothing of the cluster's own.
    private static func isMeans(_ command: Transcript.Command) -> Bool {
        command.isEditor || command.output.isEmpty || command.isOwn
            || intent(of: command) == nil
    }

    /// What a command of a transcript is for.
    package static func intent(of command: Transcript.Command) -> Intent? {
        Intent(command.input.joined(separator: "\n"), at: command.prompt)
    }
}
