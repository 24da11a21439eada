import Simulation
package import Session
package import Transcript

/// Types a lab's transcript into a console, to verify or demonstrate the lab.
package struct LabRunner {
    private let lab: Lab
    private let console: any Console
    private let texts: Texts

    /// Whether to wait and retry. A real cluster needs this, because its timing differs from the
    /// timing in the transcript.
    private let isPatient: Bool

    /// If `isPatient` is true, the maximum number of retries for a read-only command whose output
    /// differs.
    private static let mostRepeats = 15

    package init(_ lab: Lab, on console: any Console, texts: Texts, isPatient: Bool = false) {
        self.lab = lab
        self.console = console
        self.texts = texts
        self.isPatient = isPatient
    }

    /// Types all commands of the lab, and passes each with its output to `onCommand`.
    ///
    /// - Returns: The first difference from what the lab expects; nil if there is none.
    package func run(
        onCommand: (Transcript.Command) -> Void = { _ in }
    ) -> Finding? {
        var bindings: [String: String] = [:]
        for step in lab.steps {
            let section = lab.section(of: step)
            for command in section.commands {
                var (shown, result) = typist.type(command)
                var finding = judge(command, section.words, result, &bindings)
                for _ in 0..<Self.mostRepeats
                where isPatient && finding != nil && result.record.hasOnlyRead {
                    (shown, result) = typist.type(command)
                    finding = judge(command, section.words, result, &bindings)
                }
                onCommand(shown)
                if let finding { return finding }
            }
            if let finding = solve(step, onCommand) { return finding }
            if let finding = settle(step) { return finding }
        }
        return nil
    }

    /// Types the `solution:` commands of a step. Their output is not compared, because the
    /// transcript has no section for the step.
    private func solve(
        _ step: Lab.Step, _ onCommand: (Transcript.Command) -> Void
    ) -> Finding? {
        for command in step.solution {
            let (shown, result) = typist.type(command, line: step.line)
            onCommand(shown)
            if result.wasInterrupted {
                return Finding(line: step.line, message: texts.hangs, next: nil)
            }
        }
        return nil
    }

    /// Types one command, and returns it with the console's prompt and output.
    package func play(_ command: Transcript.Command) -> Transcript.Command {
        typist.type(command).shown
    }

    /// Returns the prompt at which `command` will be typed. If the command belongs on the host, any
    /// nested shell is exited first.
    package func standingPrompt(for command: Transcript.Command) -> String {
        ConsoleAligner(console).align(to: command.prompt)
        return console.prompt(of: command.prompt.terminal)
    }

    private var typist: ConsoleTypist { ConsoleTypist(console) }

    private func judge(
        _ command: Transcript.Command, _ words: [Transcript.Word], _ result: ConsoleResult,
        _ bindings: inout [String: String]
    ) -> Finding? {
        if result.wasInterrupted {
            return Finding(line: command.line, message: texts.hangs, next: nil)
        }
        if command.isEditor { return nil }
        console.bindReferences(in: command.output, &bindings)
        let expectation = Expectation(command, words: words)
        guard
            let difference = expectation.compare(
                result.output, exitCode: result.exitCode, &bindings)
        else { return nil }
        return Finding(
            line: command.line, message: texts.labDiffers, difference: difference,
            next: command.input.joined(separator: "\n"))
    }

    /// Waits until the goals of `step` hold, and then runs the set-up script of the next step.
    /// Returns the first failure, or nil.
    package func settle(_ step: Lab.Step) -> Finding? {
        if isPatient, let reason = console.unmetState(of: step, patience: .full) {
            return Finding(line: step.line, message: texts.notSo(reason), next: nil)
        }
        for wait in step.waits {
            if case .differs(let reason) = console.wait(until: wait.condition, within: wait.limit) {
                return Finding(line: step.line, message: texts.notSo(reason), next: nil)
            }
        }
        let failure =
            step.isJudgedOnRequest
            ? OutcomeCheck(step, texts, hunt: step.requiredHunts.verdict(at: console)).reasons(
                in: console, isPatient: true)?.joined(
                    separator: "; ")
            : unmetCheck(of: step)
        if let failure { return Finding(line: step.line, message: failure, next: nil) }
        let next = lab.steps.prefix { $0.name != step.name }.count + 1
        return lab.setUp(stepAt: next, in: console).failure.map {
            Finding(line: lab.steps[next].line, message: texts.failedSetUp($0), next: nil)
        }
    }

    private func unmetCheck(of step: Lab.Step) -> String? {
        for check in step.checks {
            if case .differs(let reason) = console.holds(check) { return texts.notSo(reason) }
        }
        return nil
    }
}

/// A problem in a transcript or in a learner's hand-in, with its line number.
package struct Finding: Hashable, Sendable {
    /// The line in the transcript or in the learner's file, counted from 1.
    package var line: Int
    package var message: String
    package var difference: OutputPattern.Difference?
    /// The command whose output differs.
    package var next: String?

    package init(
        line: Int, message: String, difference: OutputPattern.Difference? = nil, next: String?
    ) {
        self.line = line
        self.message = message
        self.difference = difference
        self.next = next
    }

    /// Returns the problem as text for the user.
    package func rendered(_ texts: Texts) -> String {
        var text = texts.line(line) + message + "\n"
        if let next { text += "  \(texts.commandLabel) \(next)\n" }
        if let difference {
            text += "  \(texts.expected) \(difference.expected ?? texts.nothing)\n"
            text += "  \(texts.found) \(difference.found ?? texts.nothing)\n"
        }
        return text
    }
}

extension [String] {
    /// The lines without the empty lines at the end.
    package var droppingEmptyEnd: [String] {
        var lines = self
        while lines.last?.isEmpty == true { lines.removeLast() }
        return lines
    }
}

extension CommandRecord {
    /// Whether the command has sent API requests, and all of them used GET.
    fileprivate var hasOnlyRead: Bool {
        let methods = ownEffects.compactMap {
            if case .request(let request) = $0.action { request.method } else { nil }
        }
        return Set(methods) == ["GET"]
    }
}
