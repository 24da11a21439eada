import Encoding
package import Session
import Simulation
import Transcript

/// Checks the console text that a learner submits by replaying its commands.
///
/// ```
/// the learner's text ─▶ commands ─▶ typed again, from the lab's seed
///                          │                 │
///                          │   claimed output = replayed output?   (`TimingMask`)
///                          └──▶ the next expected command, with its output?  (`StepMatcher`)
/// ```
/// **Invariants**
/// 1. Every claimed output is the replayed one, but for what only timing changes; and all that
///    timing changes can be true together.
/// 2. Every console step has been done, in order, by commands of the same intent.
/// 3. Every check of the lab holds in the replayed cluster.
package struct Judge {
    private let lab: Lab
    private let texts: Texts
    private let console: any Console
    private var matcher: StepFollower
    private var mask = TimingMask()
    /// What the text says about the steps, up to the last command that was replayed.
    var shown: ShownProgress
    /// How many steps the replay has given their whole time to be reached.
    private var awaitedCount = 0
    /// The programs whose meaning the lab rests on.
    private let programs: Set<String>
    /// The width at which the learner's window has broken lines, if it has.
    var window: Int?
    /// Where the file ends, so far.
    private var lastLine = 1
    /// What this file has of its own, by which copies of it can be known.
    private(set) var marks: [CopyMark] = []

    /// `programs` is `programs(of: lab)`, for a caller that judges many texts.
    package init(_ lab: Lab, on console: any Console, texts: Texts, programs: Set<String>? = nil) {
        (self.lab, self.console, self.texts) = (lab, console, texts)
        (matcher, shown) = (StepFollower(lab), ShownProgress(lab))
        self.programs = programs ?? Self.programs(of: lab)
    }

    /// The programs whose meaning a lab rests on.
    static func programs(of lab: Lab) -> Set<String> {
        Set(lab.transcript.commands.compactMap { StepMatcher.intent(of: $0)?.words.first })
            .union(["kubectl", "etcdctl", "curl"])
    }

    /// Whether a command is one of Kubarium's own, which only show progress and prove nothing.
    static func isOwn(_ command: Transcript.Command) -> Bool {
        // An earlier release let the container's shell look for such a program.
        let isOwnInShell =
            PromptCommands.request(
                in: command.input.first ?? "", behind: command.prompt.description) != nil
            && command.output.allSatisfy { $0.hasPrefix("##") || $0.isEmpty }
        return isOwnInShell
            || PromptCommands.areTyped(
                in: command.input.first, at: command.prompt, besides: ["clock", "timeline"])
    }

    /// Nil if the text passes; else the first thing that does not.
    package mutating func judge(_ text: String) -> Finding? {
        do {
            let (screen, transcript) = try CopiedScreen.read(text, of: lab, texts)
            return judge(transcript, window: screen.window)
        } catch {
            return Finding(line: error.line, message: error.message, next: nextInput)
        }
    }

    /// The same for a text that is parsed already, copied from a window that is `window` wide.
    mutating func judge(_ transcript: Transcript, window: Int?) -> Finding? {
        self.window = window
        let commands = TakenBack.removed(from: transcript.commands)
        shown.survey(commands)
        for command in commands {
            if let finding = take(command) { return withAdvice(finding) }
        }
        return finish().map(withAdvice)
    }

    /// A text does not say when its lines were typed, so an honest one can differ from its replay.
    private func withAdvice(_ finding: Finding) -> Finding {
        guard shown.hasEndings, [texts.replayDiffers, texts.contradicts].contains(finding.message)
        else { return finding }
        var finding = finding
        finding.message += texts.proofIsExact(lab)
        return finding
    }

    /// Nil if what has been taken so far is the whole lab; else what is missing or contradicts.
    mutating func finish() -> Finding? {
        awaitedCount = 0
        awaitSteps { _ in true }
        if let finding = settleIfTyped() { return finding }
        if let finding = contradiction() { return finding }
        guard let step = matcher.step else { return nil }
        let goals = OpenGoals(step, facts: matcher.openFacts, in: console, texts).sentences
        let message = lab.format == 1 ? nil : goals.first
        return Finding(
            line: lastLine,
            message: texts.missing(step.name) + (message.map { ": \($0)" } ?? ""),
            difference: matcher.lastDifference,
            next: nextInput)
    }

    /// What cannot be true together with the rest of the file.
    func contradiction() -> Finding? {
        guard let line = mask.contradiction(origin: console.origin) else { return nil }
        let difference = OutputPattern.Difference(
            expected: line.replayed, found: line.claimed, line: 1)
        return Finding(
            line: line.number, message: texts.contradicts, difference: difference,
            next: nextInput)
    }

    /// Where the lab's steps stand; the number of steps once all are done.
    var stepIndex: Int { matcher.stepIndex }

    private var nextInput: String? { matcher.nextCommand?.input.joined(separator: "\n") }

    /// Types the next command of the file again; a finding if that shows something else.
    mutating func take(_ command: Transcript.Command) -> Finding? {
        awaitSteps { [shown] in shown.isDone($0, before: command) }
        return switch replay(command) {
        case .own: nil
        case .differs(let finding): finding
        case .same(let result, let replayed): follow(command, result, replayed)
        }
    }

    /// What came of typing a command of the file again.
    enum Replay {
        /// It is one of Kubarium's own, and shows nothing that is judged.
        case own
        /// It shows what the file says: the lines are the replay's.
        case same(ConsoleResult, [String])
        case differs(Finding)
    }

    /// Types the next command of the file again and compares; which step it is for is not asked.
    mutating func replay(_ command: Transcript.Command) -> Replay {
        lastLine = command.line + command.output.count
        defer { shown.take(command) }
        if Self.isOwn(command) {
            takeOwn(command)
            return .own
        }
        if let name = Redefinition.find(in: command.input, protecting: programs) {
            return .differs(
                Finding(line: command.line, message: texts.redefined(name), next: nextInput))
        }
        ConsoleAligner(console).align(to: command.prompt)
        let standing = console.prompt(of: command.prompt.terminal)
        guard standing.trimmed == command.prompt.description.trimmed else {
            return .differs(
                Finding(line: command.line, message: texts.wrongPrompt(standing), next: nextInput))
        }
        let editorText = Self.shownLines(of: command)
        let hadScreen = !EditorScreen.hasRefusal(editorText)
        let line = ConsoleCommand(
            terminal: command.prompt.terminal, input: command.input,
            editorText: command.isEditor && hadScreen ? editorText : nil,
            linesBeforeInterrupt: Self.linesBeforeInterrupt(editorText))
        if lab.format > 1, shown.mayBeDone(matcher.stepIndex, before: command) { awaitStates() }
        var result = console.run(line)
        if let limit = result.limit {
            return .differs(
                Finding(line: command.line, message: texts.stopped(by: limit), next: nextInput))
        }
        var replayed = result.output.droppingEmptyEnd
        if hadScreen, EditorScreen.hasRefusal(replayed) {
            guard let output = EditorScreen.cancelled(replayed, as: editorText) else {
                return .differs(
                    Finding(line: command.line, message: texts.editNotCopied(lab), next: nil))
            }
            (replayed, result.exitCode) = (output, 0)
        }
        if let count = line.linesBeforeInterrupt { replayed = Array(replayed.prefix(count)) }
        let before = mask
        var difference = compare(command, replayed, result.start)
        // The learner may have been slower: the replay types as fast as a person can.
        let isLook = Look.isAtObjects(command.input.joined(separator: "\n"))
        for pause in Self.retryDelays where lab.format > 1 && difference != nil {
            if isLook {
                guard let again = console.runAgain(line, after: pause) else { break }
                (result, replayed) = (again, again.output.droppingEmptyEnd)
            } else {
                // A job in the background goes on printing until the next command.
                let nothing = ConsoleCommand(terminal: line.terminal, input: [])
                guard Self.claimedOutput(of: command, beside: replayed).count > replayed.count,
                    let more = console.runAgain(nothing, after: pause - .seconds(1))
                else { break }
                replayed += more.output.droppingEmptyEnd
            }
            mask = before
            if compare(command, replayed, result.start) == nil { difference = nil }
        }
        marks += CopyMark.marks(
            of: command, claimed: editorText, replayed: replayed, exitCode: result.exitCode,
            in: lab)
        return difference.map { .differs($0) } ?? .same(result, replayed)
    }

    /// How long a replay lets the cluster go on, one time after another, before it takes another
    /// look at something that is on its way.
    private static let retryDelays: [Duration] = [1, 2, 4, 8, 16, 32].map { .seconds($0) }

    /// Waits for the states of the open steps, and finishes them, as long as they are `due`.
    private mutating func awaitSteps(due: (_ index: Int) -> Bool) {
        while lab.format > 1, matcher.onlyStatesAreLeft, let step = matcher.step,
            matcher.stepIndex >= awaitedCount, due(matcher.stepIndex)
        {
            awaitedCount = matcher.stepIndex + 1
            for state in step.states {
                let limit = step.waits.first { $0.condition == state }?.limit
                let outcome = console.wait(
                    until: state, within: limit ?? Session.Defaults.conditionLimit)
                if outcome != .holds { break }
            }
            _ = settleIfTyped()
        }
    }

    /// Waits for the states of the open step that are on their way: a learner who goes on has seen
    /// that a pod runs.
    private func awaitStates() {
        guard matcher.onlyStatesAreLeft, let step = matcher.step else { return }
        for wait in step.waits where isUnderWay(wait.condition) {
            _ = console.wait(until: wait.condition, within: wait.limit)
        }
    }

    /// Whether the object is there and not yet in the state.
    private func isUnderWay(_ state: StateCondition) -> Bool {
        var object = state
        object.test = .exists
        return console.holds(state) != .holds && console.holds(object) == .holds
    }

    /// They are typed in the replay too, for they take time, but what they show is not judged.
    private func takeOwn(_ command: Transcript.Command) {
        _ = console.run(ConsoleCommand(terminal: command.prompt.terminal, input: command.input))
    }

    /// All lines below the command; a line of our own words at the end is not the command's.
    private static func shownLines(of command: Transcript.Command) -> [String] {
        var lines = command.output
        // In a learner's text a number in brackets is a line like any other.
        if let code = command.exitCode { lines.append("[\(code)]") }
        while let last = lines.last, last.allSatisfy(\.isWhitespace) || isOwnLine(last) {
            lines.removeLast()
        }
        return lines
    }

    /// The claimed output without what Kubarium itself has put between the lines.
    private static func claimedOutput(
        of command: Transcript.Command, beside replayed: [String]
    ) -> [(line: Int, text: String)] {
        var lines: [(line: Int, text: String)] = []
        for (index, shown) in shownLines(of: command).enumerated() {
            let text = shown.withoutBlankEnd
            // A program may print such a line, too.
            let isPrinted = lines.count < replayed.count && replayed[lines.count] == text
            if isPrinted || !isOwnLine(text) && text != "^C" { lines.append((index, text)) }
        }
        return lines
    }

    /// Whether a line is Kubarium's own. Copying takes the blank away from an empty one.
    private static func isOwnLine(_ line: String) -> Bool {
        line.hasPrefix("## ") || line.withoutBlankEnd == "##"
    }

    /// How much was shown before the learner ended the command with Ctrl-C; nil if it ended.
    private static func linesBeforeInterrupt(_ shown: [String]) -> Int? {
        guard shown.last?.trimmed == "^C" else { return nil }
        return shown.dropLast().count { !isOwnLine($0) }
    }

    private mutating func compare(
        _ command: Transcript.Command, _ replayed: [String], _ start: SimulatedInstant
    ) -> Finding? {
        let input = command.input.joined(separator: "\n")
        // Windows that text is copied from cut blanks at the ends of lines, or add some.
        let replayed = replayed.map(\.withoutBlankEnd).droppingEmptyEnd
        var claimed = Self.claimedOutput(of: command, beside: replayed)
        if let window { claimed = CopiedScreen.joined(claimed, beside: replayed, window: window) }
        let top = command.line + command.input.count
        guard
            let index = mask.firstDifference(
                claimed: claimed.map(\.text), replayed: replayed, command: input, line: top,
                start: start)
        else { return nil }
        let difference = OutputPattern.Difference(
            expected: index < replayed.count ? replayed[index] : nil,
            found: index < claimed.count ? claimed[index].text : nil, line: index + 1)
        return Finding(
            line: top + (index < claimed.count ? claimed[index].line : claimed.count),
            message: texts.replayDiffers, difference: difference, next: input)
    }

    private mutating func follow(
        _ command: Transcript.Command, _ result: ConsoleResult, _ output: [String]
    ) -> Finding? {
        if command.isEditor {
            // What the learner wrote into a file is not a fact when it is shown later.
            if lab.format > 1 {
                _ = matcher.take(command, output: [], exitCode: nil, written: output, in: console)
            }
            return nil
        }
        let event = matcher.take(
            command, output: output, exitCode: result.exitCode, in: console)
        switch event {
        case .other, .matched, .differs: break
        case .stepTyped where lab.format == 1:
            if let finding = settleStep() { return finding }
        case .stepTyped: break
        }
        if matcher.onlyStatesAreLeft { _ = settleIfTyped() }
        return nil
    }

    /// Waits for and checks what the steps that are typed say; a finding for what is not so.
    private mutating func settleIfTyped() -> Finding? {
        if lab.format > 1 {
            while matcher.onlyStatesAreLeft, let step = matcher.step,
                step.states.allSatisfy({ console.holds($0) == .holds })
            {
                matcher.finishStep(in: console)
            }
            return nil
        }
        while matcher.onlyStatesAreLeft {
            if let finding = settleStep() { return finding }
        }
        return nil
    }

    /// The same for the step that is to be done now, and no further: what follows may be an exercise
    /// that the learner has not begun.
    private mutating func settleStep() -> Finding? {
        if let step = matcher.step {
            for wait in step.waits {
                let outcome = console.wait(until: wait.condition, within: wait.limit)
                if case .differs(let reason) = outcome {
                    return Finding(line: 1, message: texts.notSo(reason), next: nextInput)
                }
            }
            for check in step.checks {
                if case .differs(let reason) = console.holds(check) {
                    return Finding(line: 1, message: texts.notSo(reason), next: nextInput)
                }
            }
            matcher.finishStep(in: console)
        }
        return nil
    }
}
