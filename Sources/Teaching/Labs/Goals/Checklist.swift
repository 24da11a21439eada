import Drills
import Encoding
import Phrases
import Session
import Transcript

/// The named goals of a step in the lab's order, with the status of each goal.
package struct Checklist {
    /// Why a goal is not reached.
    package struct Gap: Equatable {
        /// The result that the goal's rule requires. `check --all` shows this text next to `found`.
        package var expected: String
        package let found: String
        /// Advice on how to reach the goal.
        package var remedy: String?
        /// A sentence that describes the actual state, such as "There is no pod `web`." Nil if the
        /// sentence would only repeat the goal's name.
        package var instead: String?
        /// A sentence for a report that says what was expected and what was found.
        var comparison: String?
        /// Whether `comparison` is clear on its own, so that a report can omit the goal's name.
        var isSelfExplanatory = false
        package var subject: Subject?
        package var topic = Topic.other
        /// A step's trial is a hidden script that tests the learner's solution, for example by
        /// rebooting the nodes. If the goal held only before the trial, this sentence says what the
        /// trial did.
        package var lapse: String?
    }

    /// What a goal tests. This decides whether `why` can explain the unmet goal.
    package enum Topic: Equatable {
        /// An object's health, as in `pod/web is Running`, or a field below `status`.
        case health
        /// A command's output. Such a goal names no object.
        case command
        case other

        init(_ state: StateCondition) {
            switch state.test {
            case .isInState where !state.isTest: self = .health
            case .has(let path, _) where path.hasPart(".status."): self = .health
            default: self = state.command.isEmpty ? .other : .command
            }
        }
    }

    /// The object that a goal is about, or the pod or host where the goal's command must run.
    /// `SlipFinder` uses the subject to detect common mistakes of learners.
    package enum Subject: Equatable {
        case object(NamedObject)
        case runningPod(NamedObject)
        case place(CommandPlace)

        package var object: NamedObject? {
            switch self {
            case .object(let object), .runningPod(let object), .place(.pod(let object, _)): object
            case .place(.host): nil
            }
        }
    }

    /// Whether a goal is met.
    enum Standing {
        case met
        /// The goal is not met. The value gives the reason, and is nil if the goal cannot be
        /// checked yet.
        case open(Gap?)
    }

    /// One line of the checklist: a goal to reach, or a guard (a condition that the learner must
    /// not break).
    package struct Item {
        package let name: String
        package let isGuard: Bool
        package let isMet: Bool
        /// Why the item is not met; nil if the item is met or has not been checked.
        package var gap: Gap?
        /// The advice for the learner, in this order: `gap.lapse`, the goal's `missing:` line in
        /// the lab, and `gap.remedy`. Parts that are nil are left out.
        package var advice: [String] = []

        /// Sentences that describe the actual state and give advice. Empty if the item is met.
        package var explanation: [String] { [gap?.instead].compactMap(\.self) + advice }

        /// Returns the line that reports the item as not met.
        package func headline(_ texts: Texts) -> String {
            isGuard ? texts.broken(name) : texts.notReached(name)
        }

        /// Returns what was expected and what was found, as one line of a report; nil if `gap` is nil.
        func summary(_ texts: Texts) -> String? {
            gap.map { texts.feedback(on: name, $0, isGuard: isGuard) }
        }

        /// Returns the lines that `check --all` shows below the item's name.
        func details(_ texts: Texts) -> [String] {
            guard let gap else { return [] }
            return ["\(texts.expected) \(gap.expected)", "\(texts.found) \(gap.found)"] + advice
        }
    }

    package private(set) var items: [Item] = []

    /// Creates the checklist for a step that has just opened, with no goal reached and nothing
    /// broken.
    package init(_ step: Lab.Step?) {
        items = (step?.goals ?? []).filter(\.isListed).map {
            Item(name: $0.label, isGuard: $0.isGuard, isMet: $0.isGuard)
        }
    }

    /// Creates the checklist of `step`. `standing` returns whether a goal is met.
    init(_ step: Lab.Step, standing: (Goal) -> Standing) {
        items = step.goals.filter(\.isListed).map { goal in
            guard case .open(let gap) = standing(goal) else {
                return Item(name: goal.label, isGuard: goal.isGuard, isMet: true)
            }
            return Item(goal, gap: gap)
        }
    }

    /// The item to report first. A broken guard (a condition that must keep holding) comes before
    /// an unmet goal.
    package var firstOpen: Item? {
        let open = items.filter { $0.gap != nil }
        return open.first(where: \.isGuard) ?? open.first
    }

    /// The names of the guards that the learner has broken. A guard is a condition that must keep holding.
    package var brokenGuards: [String] { items.filter { $0.isGuard && !$0.isMet }.map(\.name) }

    /// The number of goals before the first unmet goal.
    package var reachedInOrder: Int { items.filter { !$0.isGuard }.prefix(while: \.isMet).count }

    /// Returns the lines of `check --all`: each item with a checkbox, and the rule of each unmet
    /// item.
    package func rules(_ texts: Texts) -> [String] {
        items.flatMap { item in
            let box = item.isGuard ? (item.isMet ? "[=]" : "[!]") : (item.isMet ? "[x]" : "[ ]")
            return ["\(box) \(item.name)"] + item.details(texts).map { "  " + $0 }
        }
    }
}

extension Checklist.Item {
    /// Creates the item for a goal that is not met.
    init(_ goal: Goal, gap: Checklist.Gap?) {
        self.init(name: goal.label, isGuard: goal.isGuard, isMet: false, gap: gap)
        guard let gap else { return }
        advice = [gap.lapse, goal.advice(found: gap.found), gap.remedy].compactMap(\.self)
        // The lab's advice already quotes the actual value through `{found}`, so do not describe
        // that value twice.
        if goal.advice?.hasPart("{found}") == true { self.gap?.instead = nil }
    }
}

extension Checklist.Gap {
    /// Returns a copy in which each reference, such as `${pod/web .status.podIP}`, is replaced by
    /// its current value. If the goal's object does not exist, the copy says so. The cluster's
    /// clock does not advance.
    func filled(in view: any ClusterView, _ texts: Texts) -> Self {
        var gap = self
        // Avoid the regular expression if possible. Swift compiles it at each use, and this code
        // runs after each command.
        if expected.hasPart("${") {
            gap.expected = expected.replacing(/\$\{([^}]*)\}/) { match in
                guard let reference = FieldReference(parsing: match.1) else {
                    return String(match.0)
                }
                return view.cachedValues(of: reference)?.first ?? "<\(match.1)>"
            }
        }
        if let object = subject?.object, object.isAbsent(in: view) {
            gap.instead = texts.thereIsNo(object)
            gap.comparison = gap.instead
        }
        return gap
    }

    /// Describes why the cluster does not satisfy `state`, given the `reason` from the check.
    init(
        _ state: StateCondition, of step: Lab.Step, reason: Phrase, in view: any ClusterView,
        _ texts: Texts
    ) {
        self.init(state, of: step, reason: reason, texts)
        topic = Checklist.Topic(state)
        remedy = state.isGuard ? texts.mayUndo : nil
        // Describe what was found instead. Skip this if the goal runs a command and its step is
        // judged only on `check`. Such a command prints the results of several tests at once. That
        // output would not help the learner.
        if state.command.isEmpty || !step.isJudgedOnRequest {
            instead = texts.instead(of: state, found: found, in: view)
        }
        let mustRun = [.isInState("Running"), .isInState("Ready")].contains(state.test)
        subject = NamedObject(state).map {
            mustRun && $0.kind == "Pod" ? .runningPod($0) : .object($0)
        }
        self = filled(in: view, texts)
        comparison = texts.comparison(of: state, self, in: view)
        isSelfExplanatory =
            switch state.test {
            case .exists, .isGone, .sets, .selects, .works, .rollsOut, .gives: true
            default: false
            }
    }

    private init(_ state: StateCondition, of step: Lab.Step, reason: Phrase, _ texts: Texts) {
        let (wanted, found) = state.comparison(reason, in: texts.language)
        guard case .prints = state.test else {
            self.init(expected: wanted, found: found)
            return
        }
        func spoken(_ output: String) -> String {
            guard texts.language == .chinese else { return output }
            return output == StateCondition.nothing
                ? "没有输出" : step.phrasebook?.chinese(output) ?? output
        }
        let all = texts.wildcards(wanted.parts(between: " | ").map(spoken))
        self.init(
            expected: all.joined(separator: Phrase(", or ", "，或")[texts.language]),
            found: spoken(found))
    }
}

extension Texts {
    /// Returns one line that reports the goal `name` as not reached, and shows the goal's rule.
    func unmet(_ name: String, _ gap: Checklist.Gap) -> String {
        Phrase(
            "not reached: \(name) (expected: \(gap.expected); found: \(gap.found))",
            "尚未达成：\(name)（应为：\(gap.expected)；实际：\(gap.found)）")[language]
    }
    var shownOutput: String {
        Phrase("an output of this step that shows it", "本步骤中有一条命令的输出显示它")[language]
    }
    var notInOutput: String {
        Phrase("none in which Kubarium recognizes it", "Kubarium 没有在任何输出中识别到它")[language]
    }
    var mayAnswer: String {
        Phrase("If you know the value, type: answer VALUE", "如果你已经知道这个值，请输入：answer 值")[language]
    }
    func shownOutput(of source: String) -> String {
        Phrase("an output that shows it, from \(source)", "有输出显示它，且来自\(source)")[language]
    }
    func effect(_ effect: String, causedBy source: String) -> String {
        Phrase("\(effect), which comes from \(source)", "\(effect)，且来自\(source)")[language]
    }
    var otherCause: String { Phrase("one that comes from something else", "有，但来源不同")[language] }
    func noSuchEffect(isOrdered: Bool) -> String {
        isOrdered
            ? Phrase(
                "no command has done that since the goals above it were reached",
                "上面的目标达成之后，还没有命令这样做")[language]
            : Phrase("no command of this step has done that", "本步骤中还没有命令这样做")[language]
    }
    var goalsAboveFirst: String {
        Phrase("this comes after the goals above it", "先达成上面的目标，再做这一项")[language]
    }
    var goalAboveIsOpen: String { Phrase("a goal above it is still open", "上面还有目标没有达成")[language] }
    func lapsed(by lapse: FactSheet.Lapse) -> String {
        guard case .command(let command) = lapse else {
            return Phrase("the program that did that has ended", "这样做的程序已经结束")[language]
        }
        return Phrase(
            "`\(command)` took that back too early",
            "`\(command)` 过早地撤销了这一项")[language]
    }
    func forbidden(_ command: String) -> String {
        Phrase("`\(command)` did that", "`\(command)` 这样做了")[language]
    }
    var mayUndo: String {
        Phrase(
            "`undo` takes back the last change, and `reset` begins the step again.",
            "`undo` 撤销上一次修改，`reset` 重新开始本步骤。")[language]
    }
    func field(_ field: FieldReference, being value: String) -> String {
        "\(field.source) = \(spelled(value))"
    }
    func noValue(_ field: FieldReference) -> String {
        Phrase(
            "\(field.kind)/\(field.name) does not exist now, or has no \(field.path)",
            "\(field.kind)/\(field.name) 现在不存在，或者没有 \(field.path)")[language]
    }
    func spelled(_ value: String) -> String {
        value.isEmpty ? Phrase("no value", "没有值")[language] : value
    }
    package var notTheValue: String {
        Phrase(
            "That does not finish a goal of this step. A value counts if it is right and was in a reply to a command of this step. `check` says what is open.",
            "这个回答没有达成本步骤的目标。正确的值只有在本步骤某条命令的结果中出现过，才算数。`check` 会说明还缺什么。")[language]
    }
    package var notTheValueEither: String {
        Phrase(
            "That does not finish a goal of this step either. `check` says what is open.",
            "这个回答也没有达成本步骤的目标。`check` 会说明还缺什么。")[language]
    }
    package var predictionTakenBack: String {
        Phrase(
            "Your prediction is taken back, too. To see the question again, type: answer",
            "你的预测也被撤销了。要再看一遍问题，请输入：answer")[language]
    }
    package func doneEarly(_ number: Int, whileOpen open: Int) -> String {
        Phrase(
            "Step \(number) is done, and its points count. Step \(open) is still open.",
            "第 \(number) 步已完成，并已计分。第 \(open) 步还没有完成。")[language]
    }
    package func stillAt(_ step: String) -> String {
        Phrase(
            "Step \(step) is still open. To see what is missing, type: check",
            "步骤 \(step) 还没有完成。要看还差什么，请输入：check")[language]
    }
}
