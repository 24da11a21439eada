import Labs

/// What is wrong with a lab, and where.
package struct LintFinding: Hashable, Sendable, CustomStringConvertible {
    /// What a finding is about.
    package enum Rule: String, Hashable, Sendable, CaseIterable {
        /// The files of a lab cannot be read as a lab.
        case syntax
        /// The English and the Chinese version differ in more than their prose.
        case languages
        /// A step has too few hints, or a hint that can never be shown.
        case hints
        /// The lab has no solution, or the solution fails with some seed.
        case solution
        /// A step passes, or one of the step's goals holds, before the learner has worked on that step.
        case start
        /// The solution does not reach a goal, or the goal is met before its step.
        case goals
        /// A placeholder in the transcript accepts more values than necessary.
        case holes
        /// A file of the lab is unused or invalid, or differs from the content that the transcript
        /// writes to that file.
        case files
        /// A goal requires a name that the lab has not mentioned.
        case names
        /// A question's answer cannot be confirmed from the cluster, or is wrong at some seed.
        case questions
        /// An incomplete solution passes, or a correct alternative solution fails.
        case verdicts
        /// A puzzle cannot be played, or a search shows that its solution or safeguards are wrong.
        case puzzles
        /// A set-up script of a Killercoda scenario fails.
        case setUp
        /// A Killercoda scenario needs a feature that Kubarium does not simulate.
        case gap
        /// Lint cannot run the solution of a Killercoda scenario, so a person must try the step.
        case untested
        /// A note that requires no change.
        case remark
    }
    package var rule: Rule
    /// The path of the faulty file, relative to the root folder of the labs.
    package var file: String
    /// The line in `file`, counted from 1. It is 0 if the finding concerns the whole file.
    package var line: Int
    package var message: String

    package init(_ rule: Rule, _ file: String, _ line: Int, _ message: String) {
        self.rule = rule
        self.file = file
        self.line = line
        self.message = message
    }

    /// Whether the author must change the lab.
    package var needsMending: Bool { ![.remark, .untested].contains(rule) }

    package var description: String {
        if file.isEmpty { return message }
        return line == 0 ? "\(file): \(message)" : "\(file):\(line): \(message)"
    }
}
