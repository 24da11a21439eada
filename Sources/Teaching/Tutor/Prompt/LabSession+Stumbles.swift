import Encoding
package import Labs

/// What has gone wrong for a learner, for a teacher who wants to know what many get wrong.
extension LabSession {
    package struct Stumble: Sendable {
        package enum Kind: String, Sendable { case error, answer }

        package let lab: Lab
        /// The step's place in the lab.
        package let step: Int
        package let kind: Kind
        package let text: String
    }

    /// Tells of the first of `lines` that names an error, or else of the last.
    func stumble(_ kind: Stumble.Kind, over lines: [String], at step: Int) {
        guard !isReplaying, let onStumble, let lab = progress.lab else { return }
        let lines = lines.map(\.trimmed).filter { !$0.isEmpty }
        guard let line = lines.first(where: { $0.lowercased().hasPrefix("error") }) ?? lines.last
        else { return }
        onStumble(Stumble(lab: lab, step: step, kind: kind, text: String(line.prefix(200))))
    }
}
