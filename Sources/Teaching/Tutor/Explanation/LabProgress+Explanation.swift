import Labs
import Transcript

/// Explanations of failed attempts.
extension LabProgress {
    /// The reasons; where none can be told, the two lines that differ.
    func explanation(of attempt: Attempt, _ texts: Texts) -> String {
        let reasons = Explainer.explain(attempt)
        if !reasons.isEmpty { return Self.sentences(reasons, texts) }
        guard let difference = attempt.difference else { return "" }
        return "## \(texts.expected) \(difference.expected ?? texts.nothing)\n"
            + "## \(texts.found) \(difference.found ?? texts.nothing)\n"
    }

    /// Where the learner's manifests differ from the lab's, of those that the open step sends as they
    /// are. A file that the lab lets the learner edit is meant to differ.
    func manifestExplanation(_ texts: Texts, files: (String) -> String?) -> String {
        guard let lab, let step else { return "" }
        func uses(_ step: Lab.Step) -> [Attempt] {
            Solution(lab).commands(of: step).map { Attempt(expected: $0, typed: $0, output: []) }
        }
        let (sent, soFar) = (uses(step).flatMap(\.manifests), lab.steps[...stepIndex].flatMap(uses))
        let unedited = lab.textFiles.filter { name, _ in
            sent.contains(name)
                && soFar.allSatisfy { use in
                    use.typedWords.count { $0.hasSuffix(name) }
                        == use.manifests.count { $0 == name }
                }
        }
        return Self.sentences(Explainer.explain(files: unedited, file: files), texts)
    }

    static func sentences(_ reasons: [Reason], _ texts: Texts) -> String {
        Explainer.firstDistinct(reasons).map { "## \(texts.sentence($0))\n" }.joined()
    }
}

extension Lab {
    /// The lab's files that can be read as text, by name.
    var textFiles: [String: String] {
        files.compactMapValues { String(validating: $0, as: UTF8.self) }
    }
}
