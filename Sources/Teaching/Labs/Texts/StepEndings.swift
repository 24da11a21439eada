import Phrases

/// Finds the lines with which the prompt ends a lab's steps, in any language.
package struct StepEndings {
    /// For each such line, how many steps are done then.
    private let counts: [String: Int]

    package init(_ lab: Lab) {
        let steps = lab.steps
        let lines = steps.enumerated().flatMap { index, step in
            Language.allCases.map {
                (Texts($0).stepDone(step.name, index + 1, of: steps.count), index + 1)
            }
        }
        counts = Dictionary(lines, uniquingKeysWith: max)
    }

    /// How many steps these lines show as done.
    package func doneCount(in lines: [String]) -> Int {
        lines.lazy.filter { $0.hasPrefix("## ") }.compactMap { counts[$0.withoutBlankEnd] }.max()
            ?? 0
    }
}
