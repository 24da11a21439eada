package import Phrases
import Simulation

/// The outcome of a sync by a learner's program. The program's controller adds the report to the history for `why`.
package struct ProgramReport: History.Report {
    package let problem: Phrase?
    package let writeError: String?

    /// `problem` says why the program's answer was not used, and `writeError` why one of its writes failed.
    package init(problem: Phrase?, writeError: String? = nil) {
        self.problem = problem
        self.writeError = writeError
    }

    /// Empty, because the history already has the program's error output and failure as findings.
    package func lines() -> [String] { [] }
}
