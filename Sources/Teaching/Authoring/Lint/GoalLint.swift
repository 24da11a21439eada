import Labs
import Phrases
import Transcript

/// Checks a lab's goals. The solution must reach each goal, no goal may be met before its step, and
/// the lab's text must not give away a value that the learner should find.
struct GoalLint {
    private let lab: Lab
    private let texts: Texts

    init(_ lab: Lab, _ texts: Texts) {
        self.lab = lab
        self.texts = texts
    }

    /// Makes a finding for a flaw that still leaves the lab solvable. The finding is only a warning
    /// if the lab's goals were derived from its transcript instead of being written by its author.
    private func flaw(_ file: String, _ line: Int, _ message: String) -> LintFinding {
        lab.hasDerivedGoals
            ? LintFinding(.remark, file, line, Phrase("warning: ", "警告：")[texts.language] + message)
            : LintFinding(.goals, file, line, message)
    }

    /// The findings that come from reading the lab, without running it.
    var textFindings: [LintFinding] {
        lab.steps.enumerated().flatMap { index, step in
            var messages: [String] = step.task.isEmpty ? [texts.noTask(step.name)] : []
            let shownText =
                lab.prose(before: index) + "\n"
                + ([step.task] + step.goals.compactMap(\.name)).joined(
                    separator: "\n")
            messages += step.facts.filter { gives($0, away: shownText) }
                .map { texts.givenAway($0.text) }
            messages += step.goals.filter { $0.isListed && $0.name == nil }.map(\.rule.text).map(
                texts.unnamed)
            return messages.map { flaw(lab.file, step.line, $0) }
                + step.goals.filter(\.isGuessed).map(\.rule.text).map {
                    LintFinding(.remark, lab.file, step.line, texts.guessed($0, in: step.name))
                }
        } + literals
    }

    /// Checks the goals that require the learner to show or do something. Reports each goal that
    /// was already met before its step, and each goal that the solution has not met.
    func findings(_ rehearsal: Rehearsal) -> [LintFinding] {
        zip(lab.steps, rehearsal.steps).flatMap { step, seen in
            seen.seenBefore.map {
                flaw(lab.file, step.line, texts.seenBefore($0.text))
            }
                + seen.unseen.map {
                    LintFinding(.goals, lab.file, step.line, texts.unseen($0.text))
                }
        }
    }

    private func gives(_ fact: Fact, away text: String) -> Bool {
        guard !fact.isEffect, fact.sources.isEmpty, fact.references.isEmpty else { return false }
        let words = fact.text.split(separator: " ").map(String.init)
        return text.split(separator: "\n").contains { Fact.shows(String($0), words) }
    }

    /// The findings for pod IP addresses that the transcript spells out. They must be placeholders,
    /// because a recreated pod gets another address.
    private var literals: [LintFinding] {
        lab.transcript.commands.filter { !$0.isEditor }.flatMap { command in
            command.output.enumerated().compactMap { index, line in
                guard let word = Self.podAddress(in: line) else { return nil }
                let place = command.line + command.input.count + index
                return flaw(lab.transcriptFile, place, texts.literalValue(word))
            }
        }
    }

    /// Returns the first pod address in `line`, or nil if there is none.
    private static func podAddress(in line: String) -> String? {
        line.split { !($0.isASCII && ($0.isNumber || $0 == ".")) }.map(String.init)
            .first(where: isPodAddress)
    }

    /// Whether `word` is an IP address in the pod network, 10.244.0.0/16.
    static func isPodAddress(_ word: String) -> Bool {
        word.hasPrefix("10.244.") && HoleType.ip.accepts(word[...])
    }
}

extension Texts {
    fileprivate func guessed(_ goal: String, in step: String) -> String {
        Phrase(
            "the recorder had to guess a goal of step \(step): \(goal); correct it if the task asks for something else, and remove the line `guessed: yes`",
            "步骤 \(step) 的一个目标是录制时猜的：\(goal)；如果任务要的不是它，请修改，然后删除 `guessed: yes` 这一行")[language]
    }
}
