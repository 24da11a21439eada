import Labs
import Phrases
import Session

/// Checks a lab's quiz questions. The cluster must confirm each right answer, and no right answer
/// may be mistaken for a listed wrong answer.
struct QuestionLint {
    private let lab: Lab
    private let texts: Texts

    init(_ lab: Lab, _ texts: Texts) {
        self.lab = lab
        self.texts = texts
    }

    /// The findings that come from reading the lab, without running it.
    var textFindings: [LintFinding] {
        lab.questions.flatMap { question in
            let isUnproven = question.answers.allSatisfy(\.isLiteral) && question.proofs.isEmpty
            return (isUnproven ? [finding(question, texts.unprovenAnswer)] : [])
                + (question.mistakes.isEmpty ? [finding(question, texts.noWrongAnswer)] : [])
        }
    }

    /// Checks the questions that are due when the number of finished steps is `done`. Each answer must have a
    /// value in the cluster `view`, and the conditions in the question's `proof:` lines must hold.
    func findings(afterSteps done: Int, in view: any ClusterView, seed: UInt64) -> [LintFinding] {
        let judged = lab.questions.filter { $0.judgedAfter == done }
        // Read the answers first, because checking a `proof:` line may change the cluster.
        var findings = judged.flatMap { question in
            problems(of: question, in: view).map {
                finding(question, Phrase("at seed \(seed): ", "种子 \(seed)：")[texts.language] + $0)
            }
        }
        let step = done == 0 ? nil : lab.steps[done - 1].name
        for question in lab.questions {
            for proof in question.proofs
            where proof.step == nil ? question.judgedAfter == done : proof.step == step {
                if case .differs(let reason) = view.holds(proof.state) {
                    findings.append(finding(question, texts.notSoAtSeed(seed, reason)))
                }
            }
        }
        return findings
    }

    private func problems(of question: LabQuestion, in view: any ClusterView) -> [String] {
        let key = AnswerKey(question, in: view)
        if key.right.isEmpty { return [texts.answerHasNoValue] }
        let misread =
            key.right.filter { key.judge($0) != .right }
            + key.wrong.enumerated().flatMap { index, values in
                values.filter { key.judge($0) != .wrong(mistake: index) }
            }
        return misread.map(texts.answerIsMisread)
    }

    private func finding(_ question: LabQuestion, _ message: String) -> LintFinding {
        LintFinding(.questions, lab.file, question.line, "\(question.name): \(message)")
    }
}

extension Texts {
    fileprivate var unprovenAnswer: String {
        Phrase(
            "nothing proves the answer; take it from the cluster with ${...}, or add proof: STATE",
            "答案没有依据；请用 ${...} 从集群取值，或添加 proof: STATE")[language]
    }

    fileprivate var noWrongAnswer: String {
        Phrase(
            "name a likely wrong answer and its misunderstanding: wrong VALUE: TEXT",
            "请写出一个常见的错误答案及其误解：wrong VALUE: TEXT")[language]
    }

    fileprivate var answerHasNoValue: String {
        Phrase("the cluster has no value for the answer", "集群中没有答案所指的值")[language]
    }

    fileprivate func answerIsMisread(_ value: String) -> String {
        Phrase("\(value) cannot be distinguished from the other answers", "\(value) 无法与其他答案区分")[
            language]
    }
}
