import Labs
import Transcript

/// Explanations of failed attempts.
extension LabProgress {
    /// The reasons; where none can be told, the two lines that differ.
    func explanation(of attempt: Attempt, _ texts: Texts) -> [TutorEvent] {
        let reasons = Explainer.explain(attempt)
        if !reasons.isEmpty { return Self.advice(reasons, texts) }
        return .of(TutorEvent.advice, attempt.difference.map(texts.lines(of:)) ?? [])
    }

    /// Where the learner's manifests differ from the lab's, of those that the open step sends as they
    /// are. A file that the lab lets the learner edit is meant to differ.
    func manifestExplanation(_ texts: Texts, files: (String) -> String?) -> [TutorEvent] {
        guard let lab, let step else { return [] }
        func uses(_ step: Lab.Step) -> [Attempt] {
            Solution(lab).commands(of: step).map { Attempt(expected: $0, typed: $0, output: []) }
        }
        let (sent, soFar) = (uses(step).flatMap(\.manifests), lab.steps[...stepIndex].flatMap(uses))
        let unedited = lab.textFiles.filter { name, _ in
            sent.contains(name)
                && soFar.allSatisfy { use in
                    use.runWords.count { $0.hasSuffix(name) }
                        == use.manifests.count { $0 == name }
                }
        }
        return Self.advice(Explainer.explain(files: unedited, file: files), texts)
    }

    static func advice(_ reasons: [Reason], _ texts: Texts) -> [TutorEvent] {
        .of(TutorEvent.advice, Explainer.firstDistinct(reasons).map(texts.sentence))
    }
}

extension Texts {
    func lines(of difference: OutputPattern.Difference) -> [String] {
        [
            "\(expected) \(difference.expected ?? nothing)",
            "\(found) \(difference.found ?? nothing)",
        ]
    }
}

extension Lab {
    /// The lab's files that can be read as text, by name.
    var textFiles: [String: String] {
        files.compactMapValues { String(validating: $0, as: UTF8.self) }
    }
}
