import Evidence
import Judging
import LabPrompt
import Labs
import Tutor
import Encoding
import Cluster
import Session
import Simulation
import Transcript

/// A simulated learner who types the lines of a test script (`LearnerRoute`) at a lab's prompt.
final class RouteLearner {
    private let labSession: LabSession
    private let pauses: RoutePlayer.Pauses?
    private let rewriteSeed: UInt64?
    private var rewriter: RouteRewriter?
    /// A line that is held back, to be typed together with the next one as `first; second`.
    private var held: String?
    private let host = RouteHost()
    /// Whether `open(_:)` has already opened the lab, so that `follow` need not open it.
    private var isOpen = false
    private var random = SeededGenerator(seed: 0, stream: "")

    /// Starts the cluster of `lab`, without opening the lab.
    init(
        _ workbench: LabWorkbench, clusterOf lab: Lab, pauses: RoutePlayer.Pauses?,
        rewriteSeed: UInt64?
    ) throws(ClusterError) {
        self.pauses = pauses
        self.rewriteSeed = rewriteSeed
        labSession = try LabSession(workbench, recording: lab.start, host: host)
    }

    func shutDown() { labSession.shutDown() }

    /// Opens `lab`. Call this before forking, so that the forked processes need not each open the
    /// lab.
    func open(_ lab: Lab) {
        _ = labSession.open(lab)
        host.isListening = true
        isOpen = true
    }

    /// The name of the open step; nil if the lab is done.
    var stepName: String? { labSession.progress.step?.name }

    /// Types `route`, starting from the session's current state, and returns its unmet expectations.
    func follow(_ route: LearnerRoute, through lab: Lab, keepsHomework: Bool = false) -> CheckResult
    {
        random = SeededGenerator(seed: pauses?.seed ?? 0, stream: lab.name + route.name)
        rewriter = rewriteSeed.map { RouteRewriter(seed: $0, route: lab.name + route.name) }
        let width = rewriter?.width()
        if let width { host.columns = width }
        if !isOpen, !route.opensLabItself { _ = labSession.open(lab) }
        host.isListening = true
        var problems = route.lines.flatMap { follow($0, in: lab) }
        typeHeld()
        stateValues()
        let isDone = labSession.progress.lab?.name == lab.name && labSession.progress.step == nil
        if !isDone { problems.append("the lab is not done; \(place)") }
        // Random pauses may put the cluster in states that the script's author did not expect. So
        // do not report unmet expectations.
        if pauses != nil { problems = [] }
        let homework = CheckResult.Homework(
            screen: Self.copied(host.screen, from: width),
            proof: labSession.proof.rendered)
        if rewriter != nil { problems += disagreements(about: homework, in: lab) }
        let isKept =
            keepsHomework && isDone && labSession.progress.book.points(of: lab) == lab.points
        return CheckResult(problems: problems, homework: isKept ? homework : nil)
    }

    /// Runs one line of the script, and returns a message for each unmet expectation.
    private func follow(_ line: String, in lab: Lab) -> [String] {
        let (word, rest) = line.splitOnce(" ") ?? (line, "")
        if word.starts(with: /(\?\?|!!)\w/) {
            return ["\(line): write a blank after \(word.prefix(2))"]
        }
        guard ["??", "!!", "solve"].contains(word) else {
            if word != PromptWord.answer.rawValue { stateValues() }
            host.said = ""
            typeRewritten(line)
            // Let `?? TEXT` also match the descriptions of the goals that `check` has just tested.
            host.said += labSession.takeRulesOfCheck().map { Texts.mark + $0 + "\n" }.joined()
            return []
        }
        typeHeld()
        if word == "??" {
            // If the commands were respelled, accept any message. Kubarium's advice may depend on
            // the spelling.
            var isSaid: Bool {
                rewriter != nil || Self.unwrapped(host.said).contains(Self.unwrapped(rest))
            }
            if !isSaid { stateValues() }
            return isSaid ? [] : ["\(rest) was not said; \(place)"]
        }
        if word != "!!" { stateValues() }
        // The script may have opened another lab, so use the lab that is open now.
        let lab = labSession.progress.lab ?? lab
        guard lab.steps.contains(where: { $0.name == rest }) || line == "solve" else {
            return ["\(line): the lab has no such step, or it is optional"]
        }
        if word == "solve" {
            solve(lab, until: rest)
            return []
        }
        if lab.steps.dropFirst(labSession.progress.stepIndex + 1).contains(where: {
            $0.name == rest
        }) {
            return ["\(line): the route has not come to that step; \(place)"]
        }
        return staysOpen(rest) ? [] : ["\(rest) has been passed; \(place)"]
    }

    /// Types `answer VALUE` if the lab asks which value the learner has found in a long output.
    /// Scripts therefore need not contain that line.
    private func stateValues() {
        labSession.stateValuesInLongOutput(at: labSession.session.control.terminal)
    }

    /// Removes all whitespace and the `## ` prefix of continuation lines from `text`, so that line
    /// wrapping does not affect a comparison.
    private static func unwrapped(_ text: String) -> String {
        text.replacing("\n" + Texts.mark, with: "").filter { !$0.isWhitespace }
    }

    /// Whether the step called `name` is open now and half a minute later.
    private func staysOpen(_ name: String) -> Bool {
        for _ in 0..<3 where labSession.progress.step?.name == name {
            labSession.session.advance(until: { false }, limit: .seconds(10))
            labSession.judgeCommand(at: "")
        }
        return labSession.progress.step?.name == name
    }

    /// Judges the proof in `homework`, and returns a message if the result differs from what the
    /// learner earned at the prompt.
    private func disagreements(about homework: CheckResult.Homework, in lab: Lab) -> [String] {
        let book = labSession.progress.book
        guard book.doneSteps(of: lab) > 0 else { return [] }
        let verdict = Judge(lab, labSession.workbench).verdict(of: homework.proof)
        let given = book.points(of: lab)
        if verdict.points == given, verdict.receipts == labSession.progress.receipts(of: lab) {
            return []
        }
        let reason = verdict.reason ?? ""
        return ["the prompt gave \(given) points, and the proof earns \(verdict.points): \(reason)"]
    }

    /// Returns `screen` as a learner would copy it, row by row, from a window with `width` columns.
    private static func copied(_ screen: String, from width: Int?) -> String {
        guard let width else { return screen }
        return screen.withoutTerminalCodes.parts(between: "\n").flatMap { line in
            var rows = [""]
            var used = 0
            for character in line {
                if used + character.columns > width {
                    rows = rows + [""]
                    used = 0
                }
                rows[rows.count - 1].append(character)
                used += character.columns
            }
            return rows.map(\.withoutBlankEnd)
        }.joined(separator: "\n")
    }

    private var place: String {
        let progress = labSession.progress
        let lab = progress.lab?.name ?? "no lab"
        let step = progress.step?.name ?? "none"
        return "\(lab), step \(step); said: " + host.said
    }

    /// Pauses for a random time, as a thinking person would. The open step's goals are checked
    /// during the pause, as they are at the real prompt.
    private func think(_ pauses: RoutePlayer.Pauses) {
        var left = Double.random(in: 0.1...1, using: &random) * pauses.longest
        while left > 0 {
            labSession.session.pause(for: .seconds(min(left, 1)))
            if labSession.isStateCheckDue { labSession.judgeState() }
            left -= 1
        }
    }

    /// Whether the shell on the master host is ready for a new command.
    private var isAtMaster: Bool {
        let terminal = labSession.session.terminal(labSession.session.control.terminal)
        return terminal.reader == .shellOnMaster && terminal.prompt != "> "
    }

    /// Types `line`, in an equivalent spelling if `rewriter` is set. If `pauses` is set too, this
    /// sometimes inserts harmless commands, or joins two lines with a semicolon.
    private func typeRewritten(_ line: String) {
        guard isAtMaster, let new = rewriter?.rewritten(line) else { return type(line) }
        guard pauses != nil, RouteRewriter.isClosed(line) else {
            typeHeld()
            return type(new)
        }
        if let first = held.take() { return type(first + "; " + new) }
        if rewriter?.once(in: 5) == true { rewriter?.detour().forEach(type) }
        if rewriter?.once(in: 5) == true { held = new } else { type(new) }
    }

    private func typeHeld() { held.take().map(type) }

    private func type(_ line: String) {
        let name = labSession.session.control.terminal
        let thinking = labSession.session.terminal(name).prompt == "> " ? nil : pauses
        thinking.map(think)
        // Allow one simulated hour, because some commands wait 15 minutes for a Job.
        labSession.enter(
            line, at: name, after: thinking == nil ? Session.Defaults.typingPause : .zero,
            limit: .hours(1))
    }

    /// Types the solution of each remaining step, and stops before the step called `end`.
    private func solve(_ lab: Lab, until end: String) {
        while stepName != end {
            guard solveOpenStep(of: lab) else { return }
        }
    }

    /// Types the solution of the open step, and returns whether the step is then done.
    func solveOpenStep(of lab: Lab) -> Bool {
        guard let step = labSession.progress.step else { return false }
        let index = labSession.progress.stepIndex
        for var command in Solution(lab).commands(of: step) {
            if let pauses { think(pauses) }
            if command.prompt.isHost, command.input.count == 1 {
                command.input[0] = rewriter?.rewritten(command.input[0]) ?? command.input[0]
            }
            labSession.whilePlaying { labSession.play(command) }
        }
        labSession.wait(for: step)
        return labSession.progress.stepIndex > index
    }
}

/// Collects what the session prints while a `RouteLearner` types.
private final class RouteHost: SessionHost {
    var columns = UnattendedHost.columns
    /// Whether output is collected. It is false until the script begins.
    var isListening = false
    /// The lines that Kubarium has printed since the last command.
    var said = ""
    var screen = ""

    func show(_ shown: LabSession.Shown) {
        guard isListening else { return }
        switch shown {
        case .own(let text):
            said += text
            screen += text
        case .echo(let text, _): screen += text
        case .output(let bytes): screen += String(decoding: bytes, as: UTF8.self)
        }
    }
}
