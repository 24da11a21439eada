import Cluster
import Labs

/// Checks that the two language versions of a lab differ only in their prose.
struct LanguageLint {
    private let english: Lab
    private let chinese: Lab
    private let texts: Texts

    init(_ english: Lab, _ chinese: Lab, _ texts: Texts) {
        self.english = english
        self.chinese = chinese
        self.texts = texts
    }

    var findings: [LintFinding] {
        var messages: [(line: Int, text: String)] = chinese.translationGaps.map { (1, $0) }
        func compare(_ key: String, _ own: String, _ other: String) {
            if own != other { messages.append((1, texts.otherHead(key, own, other))) }
        }
        compare("section", chinese.section, english.section)
        compare("seed", "\(chinese.seed)", "\(english.seed)")
        compare("etcd-members", "\(chinese.etcdMembers)", "\(english.etcdMembers)")
        compare("points", "\(chinese.points)", "\(english.points)")
        if chinese.profile != english.profile {
            compare("profile", chinese.profile?.text ?? "", english.profile?.text ?? "")
        }
        let own = chinese.steps.map(\.name)
        let other = english.steps.map(\.name)
        if own != other {
            messages.append((1, texts.otherSteps(own, other)))
        } else {
            for (own, other) in zip(chinese.steps, english.steps) {
                for part in differences(own, other) {
                    messages.append((own.line, texts.otherStep(own.name, part)))
                }
            }
        }
        if chinese.questions.count != english.questions.count {
            messages.append(
                (
                    1,
                    texts.otherHead(
                        "questions", "\(chinese.questions.count)", "\(english.questions.count)")
                ))
        }
        for (own, other) in zip(chinese.questions, english.questions) where !isSame(own, other) {
            messages.append((own.line, texts.otherStep(own.name, "answer")))
        }
        return messages.map { LintFinding(.languages, chinese.file, $0.line, $0.text) }
    }

    private func isSame(_ own: LabQuestion, _ other: LabQuestion) -> Bool {
        (own.name, own.kind, own.place, own.options.count) == (
            other.name, other.kind, other.place, other.options.count
        )
            && own.hidesMap == other.hidesMap && own.proofs == other.proofs
            // Require only that one version's list of answers is a prefix of the other version's
            // list, because a translation may accept additional answers after the English ones.
            && own.answers.starts(with: other.answers)
            && own.mistakes.elementsEqual(other.mistakes) { $0.values.starts(with: $1.values) }
    }

    /// Returns the parts in which two language versions of a step differ, by their keywords in the
    /// lab's file, such as `goal` or `points`.
    private func differences(_ own: Lab.Step, _ other: Lab.Step) -> [String] {
        var parts: [String] = []
        if own.waits != other.waits { parts.append("wait until") }
        if own.checks != other.checks || own.facts != other.facts || own.guards != other.guards {
            parts.append("goal")
        }
        if own.task.isEmpty != other.task.isEmpty { parts.append("do") }
        if own.goals.count(where: { $0.advice != nil })
            != other.goals.count(where: { $0.advice != nil })
        {
            parts.append("missing")
        }
        if own.obstacles.map(\.condition) != other.obstacles.map(\.condition) {
            parts.append("blocked")
        }
        if own.scene != other.scene { parts.append("scene") }
        if own.points != other.points { parts.append("points") }
        if own.solution != other.solution { parts.append("solution") }
        if own.setUp != other.setUp { parts.append("setup") }
        if own.trial != other.trial { parts.append("trial") }
        if own.clues != other.clues { parts.append("clue") }
        if own.hints.map(\.condition) != other.hints.map(\.condition) { parts.append("hint") }
        return parts
    }
}
