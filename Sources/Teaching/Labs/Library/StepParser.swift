package import Phrases
import Scenes
import Encoding
import Session
import Transcript

/// Reads the lines that define one step.
///
/// ```
/// do: Create a ConfigMap `prices` in which `tea` costs 12.
/// points: 5
/// wait until pod/web is Running within 60s
/// goal: configmap/prices has {.data.price} = 12
/// name: Tea costs 12
/// missing: The price is not 12 yet.
/// goal: seen ${configmap/prices .metadata.uid}
/// or: did request verb=get resource=configmaps name=prices
/// hint: A nudge.
/// hint when configmap/prices is there: It is there; look at its key.
/// hint unless configmap/prices is there: kubectl create configmap takes a name.
/// solution: cat > prices.txt <<EOF
///   12
///   EOF
/// solution: kubectl create configmap prices --from-file=price=prices.txt
/// ```
/// `check:` works like `goal:`, but accepts only a condition on the cluster. A line that begins
/// with two spaces continues the command on the previous line.
package struct StepParser {
    package internal(set) var step: Lab.Step
    /// The parts of the parsed lines that affect a replay. Texts for the learner are left out. The
    /// lab's version is computed from these parts.
    package private(set) var judgedLines: [String] = []
    /// The file from which the next line comes.
    var file: String
    /// The kind of command that an indented line continues.
    var open: Command?

    enum Command { case solution, trial, preparation, demonstration }
    /// The index of the goal that `name:`, `missing:` and similar lines refer to.
    var current: Int?
    /// The kind of text on the previous line, if a following `zh:` line may translate that text.
    private var translatable: Wording?

    /// The error for the first duplicate goal.
    private var repetition: LabError?

    private enum Wording { case name, advice, obstacle, action }

    private let functions: String
    private let language: Language

    /// Creates a parser for one step. `functions` has the shell functions that the commands in the
    /// step's goals can call.
    package init(
        name: String, line: Int, file: String, functions: String = "",
        language: Language = .english
    ) {
        step = Lab.Step(name: name, line: line)
        self.file = file
        self.functions = functions
        self.language = language
    }

    private static let lines =
        "do:, points:, after:, scene:, wait until, goal:, then:, or:, from:, line:, until:, keep:, never:, name:, missing:, zh:, blocked when, blocked unless, harmless:, check:, hint:, hint when, hint unless, solution:, trial:, action:, live:, clue:, needs:, real:, "
        + linesOfTests.joined(separator: ", ")

    package mutating func take(_ line: String, _ number: Int) throws(LabError) {
        if let open, line.hasPrefix("  ") {
            let rest = String(line.dropFirst(2).trimmedEnd)
            switch open {
            case .solution: step.solution[step.solution.count - 1].input.append(rest)
            case .trial: step.trial.append(rest)
            case .preparation: continuePreparation(with: rest)
            case .demonstration: currentDemonstration?.input.append(rest)
            }
            if open != .solution { judgedLines.append(rest) }
            return
        }
        open = nil
        let text = line.trimmed
        if text.isEmpty { return }
        let above = translatable.take()
        if let chinese = text.after("zh:") {
            return try translate(above, as: chinese.trimmed, number)
        }
        try takeLine(text, number)
        if let judged = judgedPart(of: text) { judgedLines.append(judged) }
    }

    /// Returns the step after all its lines have been parsed.
    ///
    /// - Throws: If the step has the same goal twice, or has no goal that the learner must reach.
    package func finish() throws(LabError) -> Lab.Step {
        if let repetition { throw repetition }
        guard step.hasStatesToReach || !step.facts.isEmpty else {
            throw error(step.line, "the step \(step.name) needs a `goal:`")
        }
        return step
    }

    private mutating func translate(_ wording: Wording?, as text: String, _ number: Int)
        throws(LabError)
    {
        guard let wording, !text.isEmpty else {
            throw error(
                number, "zh: translates the name:, missing:, action: or blocked line above it")
        }
        guard language == .chinese else { return }
        switch (wording, current) {
        case (.name, let current?): step.goals[current].name = text
        case (.advice, let current?): step.goals[current].advice = text
        case (.action, _): step.trialActions[step.trialActions.count - 1] = text
        default: step.obstacles[step.obstacles.count - 1].text = text
        }
    }

    /// Returns the replay-relevant part of the line that was just parsed; nil if no part affects a replay.
    private func judgedPart(of text: String) -> String? {
        let word = String(text.prefix { $0 != " " && $0 != ":" })
        let condition: Lab.HintCondition?
        switch word {
        case "do", "missing", "harmless", "guessed", "needs", "real", "action": return nil
        case "name": return word
        case "solution": return step.solution.count <= 1 ? word : nil
        case "hint": condition = step.hints.last?.condition
        case "blocked": condition = step.obstacles.last?.condition
        default: return text
        }
        return switch condition {
        case nil: word
        case .holds(let state): "\(word) when \(state.description)"
        case .fails(let state): "\(word) unless \(state.description)"
        }
    }

    private mutating func takeLine(_ text: String, _ number: Int) throws(LabError) {
        if let rest = text.after("wait until ") {
            let wait = try wait(rest, number)
            add(.state(wait.condition), number, waitLimit: wait.limit)
        } else if try takeNamedGoalLine(text, number) {
            return
        } else if try takeLineOfTest(text, number) {
            return
        } else if let rest = text.after("check:") {
            try add(.state(condition(rest, "checked", number)), number)
        } else if let rest = text.after("goal:") {
            try add(rule(rest.trimmed, number), number)
        } else if let rest = text.after("or:") {
            guard currentFact != nil, let sign = try sign(rest.trimmed, number)
            else { throw error(number, "or: joins two goals that begin with find, seen or did") }
            currentFact?.signs.append(sign)
        } else if let rest = text.after("missing:") {
            guard let current else { throw error(number, "missing: must follow a goal") }
            step.goals[current].advice = rest.trimmed
            translatable = .advice
        } else if let rest = text.after("do:") {
            guard step.task.isEmpty else { throw error(number, "do is there twice") }
            step.task = rest.trimmed
        } else if let rest = text.after("scene:") {
            do { step.scene = try SceneName(rest.parts(between: " ", omittingEmpty: true)) } catch {
                throw self.error(number, error.reason.text(in: .english))
            }
        } else if let rest = text.after("hint") {
            step.hints.append(try hint(rest, number))
        } else if let rest = text.after("points:") {
            try takePoints(rest.trimmed, number)
        } else if let rest = text.after("after:") {
            step.prerequisites =
                rest.trimmed == "nothing" ? [] : rest.parts(between: ",").map(\.trimmed)
        } else if let rest = text.after("trial:") {
            step.trial.append(rest.trimmed)
            open = .trial
        } else if let rest = text.after("live:") {
            guard rest.trimmed == "yes" else {
                throw error(number, "write `live: yes`, or leave it out")
            }
            step.isLive = true
        } else if let rest = text.after("needs:") {
            step.need = Lab.Need(rawValue: rest.trimmed)
            guard step.need != nil else {
                throw error(
                    number,
                    "needs: is one of " + Lab.Need.allCases.map(\.rawValue).joined(separator: ", "))
            }
        } else if let rest = text.after("real:") {
            try takeFallback(rest.trimmed, number)
        } else if let rest = text.after("clue:") {
            guard !rest.trimmed.isEmpty else { throw error(number, "the clue has no text") }
            step.clues.append(rest.trimmed.parts(between: " | "))
        } else if let rest = text.after("solution:") {
            try takeSolution(rest.trimmed, number)
        } else {
            throw error(number, "unknown line: \(text); a step has: \(Self.lines)")
        }
    }

    private static let namedGoalLines = [
        "then:", "from:", "line:", "until:", "keep:", "never:", "name:", "harmless:", "guessed:",
        "action:", "blocked when ", "blocked unless ",
    ]

    /// Parses a line that begins with one of the keywords in `namedGoalLines`. Returns false for
    /// any other line.
    private mutating func takeNamedGoalLine(_ text: String, _ number: Int) throws(LabError) -> Bool
    {
        guard let start = Self.namedGoalLines.first(where: text.hasPrefix) else { return false }
        let word = String(start.prefix { $0 != " " })
        let rest = String(text.dropFirst(word.count)).trimmed
        guard !rest.isEmpty else { throw error(number, "\(word) has no text") }
        switch word {
        case "then:":
            guard current != nil, let sign = try sign(rest, number) else {
                throw error(number, "then: follows a goal, and begins with find, seen or did")
            }
            var fact = Fact(sign)
            fact.isOrdered = true
            add(.fact(fact), number)
        case "from:": try takeSource(rest, number)
        case "line:": try takeLineMark(rest, number)
        case "until:":
            guard currentFact != nil, case .did(let pattern)? = try sign(rest, number) else {
                throw error(
                    number, "until: follows a goal with find, seen or did, and begins with did")
            }
            currentFact?.ends.append(pattern)
        case "keep:": try add(keptRule(rest, number), number)
        case "never:":
            guard case .did(let pattern)? = try sign(rest, number) else {
                throw error(number, "never: begins with did")
            }
            add(.watch(.never(pattern)), number)
        case "name:":
            guard let current, step.goals[current].name == nil else {
                throw error(number, "one name: may follow a goal")
            }
            step.goals[current].name = rest
            translatable = .name
        case "guessed:":
            guard let current, rest == "yes" else {
                throw error(number, "`guessed: yes` follows a goal")
            }
            step.goals[current].isGuessed = true
        case "action:":
            guard !step.trial.isEmpty else { throw error(number, "action: follows a trial:") }
            step.trialActions.append(rest)
            translatable = .action
        case "harmless:": step.harmless.append(rest)
        default:
            step.obstacles.append(try hint(" " + rest, number))
            translatable = .obstacle
        }
        return true
    }

    /// The most recent goal, if that goal begins with `find`, `seen` or `did`. Lines such as `or:`
    /// and `from:` modify this goal.
    private var currentFact: Fact? {
        get { current.flatMap { step.goals[$0].fact } }
        set { if let current, let newValue { step.goals[current].rule = .fact(newValue) } }
    }

    /// Parses a `from:` line, which says where a goal's value must come from. If the line follows
    /// `real: find ...` or `real: seen ...`, it applies to that replacement goal for real clusters.
    private mutating func takeSource(_ text: String, _ number: Int) throws(LabError) {
        let refusal = error(
            number, "from: follows a goal with find, seen or did, and begins with did")
        guard let current, case .did(let pattern)? = try sign(text, number) else { throw refusal }
        if case .rule(.fact(var fact))? = step.goals[current].fallback, !fact.isEffect {
            fact.sources.append(pattern)
            step.goals[current].fallback = .rule(.fact(fact))
        } else {
            guard currentFact != nil else { throw refusal }
            currentFact?.sources.append(pattern)
        }
    }

    private mutating func takeLineMark(_ text: String, _ number: Int) throws(LabError) {
        guard let current, let fact = currentFact, !fact.isEffect, !fact.sources.isEmpty,
            step.goals[current].fallback == nil
        else {
            throw error(number, "line: follows the from: lines of a goal with find or seen")
        }
        do { _ = try LinePattern(text) } catch { throw self.error(number, error.description) }
        if let excluded = text.after("without ") {
            currentFact?.excludedLineMarks.append(excluded)
        } else if let rival = text.after("apart from ") {
            currentFact?.rivals.append(rival)
        } else {
            currentFact?.lineMarks.append(text)
        }
    }

    /// Parses the text after `keep:`. The text is either a field that must not change, such as
    /// `${pod/web .metadata.uid}`, or a condition that must keep holding.
    private func keptRule(_ text: String, _ number: Int) throws(LabError) -> Goal.Rule {
        let field = text.wholeMatch(of: /\$\{(.+)\}/).flatMap { FieldReference(parsing: $0.1) }
        if let field { return .watch(.unchanged(field)) }
        var state = try condition(text, "kept", number)
        state.isGuard = true
        return .state(state)
    }

    /// Adds a goal. Following lines such as `name:` apply to this goal. A `wait until` line and a
    /// `goal:` line with the same condition become one goal.
    private mutating func add(_ rule: Goal.Rule, _ number: Int, waitLimit: Duration? = nil) {
        if case .state = rule, let same = step.goals.firstIndex(where: { $0.rule == rule }),
            waitLimit != nil || step.goals[same].waitLimit != nil
        {
            step.goals[same].waitLimit = step.goals[same].waitLimit ?? waitLimit
            current = same
            return
        }
        if repetition == nil, step.goals.contains(where: { $0.rule.text == rule.text }) {
            repetition = error(number, "the step has this goal twice: \(rule.text)")
        }
        var goal = Goal(rule)
        goal.waitLimit = waitLimit
        current = step.goals.count
        step.goals.append(goal)
    }

    func error(_ line: Int, _ text: String) -> LabError {
        LabError("\(file):\(line): \(text)")
    }

    func condition(
        _ text: String, _ use: String, _ number: Int
    ) throws(LabError) -> StateCondition {
        guard let condition = try state(text, number) else {
            throw error(number, "not a state that can be \(use): \(text.trimmed)")
        }
        return condition
    }

    private func state(_ text: String, _ number: Int) throws(LabError) -> StateCondition? {
        guard var state = StateCondition(parsing: text) else { return nil }
        do { try RequestWords.check(state) } catch { throw self.error(number, error.description) }
        state.isIndependent = true
        state.functions = functions
        return state
    }

    private func wait(_ text: String, _ number: Int) throws(LabError) -> Lab.Wait {
        var state = text
        var limit = Session.Defaults.conditionLimit
        if let (front, duration) = text.splitOnce(" within ") {
            guard let length = parseDuration(duration.trimmed) else {
                throw error(number, "not a length of time: \(duration)")
            }
            state = front
            limit = length
        }
        return Lab.Wait(condition: try condition(state, "waited for", number), limit: limit)
    }

    /// Parses the text after `hint`: `: TEXT`, ` when STATE: TEXT` or ` unless STATE: TEXT`.
    private func hint(_ rest: String, _ number: Int) throws(LabError) -> Lab.Hint {
        let hint: Lab.Hint
        if let text = rest.after(":") {
            hint = Lab.Hint(text.trimmed, line: number)
        } else if let rest = rest.after(" when ") {
            let (state, text) = try conditional(rest, number)
            hint = Lab.Hint(text, condition: .holds(state), line: number)
        } else if let rest = rest.after(" unless ") {
            let (state, text) = try conditional(rest, number)
            hint = Lab.Hint(text, condition: .fails(state), line: number)
        } else {
            throw error(
                number,
                "a hint is `hint: TEXT`, `hint when STATE: TEXT` or `hint unless STATE: TEXT`")
        }
        guard !hint.text.isEmpty else { throw error(number, "the hint has no text") }
        return hint
    }

    /// Splits `CONDITION: TEXT` at the first colon that follows a valid condition, because the
    /// condition itself may contain colons.
    private func conditional(
        _ rest: String, _ number: Int
    ) throws(LabError) -> (state: StateCondition, text: String) {
        var front = ""
        var back = rest
        while let (before, after) = back.splitOnce(": ") {
            front += (front.isEmpty ? "" : ": ") + before
            back = after
            if let state = try state(front, number) { return (state, after.trimmed) }
        }
        throw error(number, "not a state for a hint, followed by a colon: \(rest)")
    }

    /// Parses `seen TEXT`, `find VALUE` or `did EFFECT`; returns nil for any other text.
    private func sign(_ text: String, _ number: Int) throws(LabError) -> Fact.Sign? {
        if let words = text.after("seen ") ?? text.after("find ") {
            do { _ = try LinePattern(words) } catch { throw self.error(number, error.description) }
            return text.hasPrefix("seen ") ? .seen(words.trimmed) : .find(words.trimmed)
        }
        guard let effect = text.after("did ") else { return nil }
        do { return .did(try EffectPattern(parsing: effect.trimmed)) } catch {
            throw self.error(number, error.description)
        }
    }

    /// Parses the text after `goal:`, which is `seen ...`, `find ...`, `did ...` or a condition on
    /// the cluster.
    private func rule(_ text: String, _ number: Int) throws(LabError) -> Goal.Rule {
        if let sign = try sign(text, number) { return .fact(Fact(sign)) }
        return .state(try condition(text, "a goal", number))
    }

    private mutating func takeFallback(_ text: String, _ number: Int) throws(LabError) {
        guard let current, step.goals[current].fallback == nil else {
            throw error(number, "one real: may follow a goal")
        }
        step.goals[current].fallback = text == "none" ? .nothing : .rule(try rule(text, number))
    }

    static func refusal(ofPoints text: String) -> String {
        "points is not a number: \(text); write a whole one from 0 to \(Session.Defaults.mostPoints)"
    }

    private mutating func takePoints(_ text: String, _ number: Int) throws(LabError) {
        guard step.points == nil else { throw error(number, "points is there twice") }
        guard let points = Int(text), (0...Session.Defaults.mostPoints).contains(points) else {
            throw error(number, Self.refusal(ofPoints: text))
        }
        step.points = points
    }

    private mutating func takeSolution(_ text: String, _ number: Int) throws(LabError) {
        guard !text.isEmpty else { throw error(number, "the solution has no command") }
        guard text != Handout.withheld else {
            step.isSolutionWithheld = true
            return
        }
        step.solution.append(ConsoleCommand(input: [text]))
        open = .solution
    }
}

extension String {
    /// Returns the text after `prefix`; nil if the text does not begin with `prefix`.
    fileprivate func after(_ prefix: String) -> String? {
        hasPrefix(prefix) ? String(dropFirst(prefix.count)) : nil
    }
}
