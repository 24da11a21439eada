import Drills
import Labs
import Practice
package import SavedWork
package import Session
package import UserFiles

/// Where a `LabSession` saves the learner's work, and how that work is graded. With the default
/// values, nothing is saved.
package struct SessionEnvironment {
    /// Where the option `--proof` sends the proof.
    package enum ProofOutput {
        /// A file that is written after each command.
        case file(SessionFile)
        /// A device such as `/dev/stdout`. The caller writes the proof to the device when the
        /// session has ended.
        case stream
    }

    /// The state folder, with the progress and the attempts.
    package var store: ProgressStore?
    /// The real folder that is kept in sync with the master's home directory.
    package var workspace: Workspace?
    /// The real folder in which the learner started Kubarium. The folder is not synchronized with
    /// the cluster, and only `submit` writes there.
    package var startFolder: Workspace?
    /// The trash that receives edited files when `undo` discards the edits. Nil if the learner has
    /// no access to a trash.
    package var trash: Trash?
    /// Where the proof is written. Nil if the option `--proof` was not given.
    package var proofOutput: ProofOutput?
    /// Grades a proof in the same way as the teacher's `kubarium grade`. Nil in sessions from which
    /// nothing is handed in.
    package var judge: HandIn.Judge?
    /// Returns the real time in seconds since 1970, which decides when an exam ends. Nil if exams
    /// are not available.
    package var wallClock: (() -> Int)?
    /// The name from `--learner`, which goes into the session's proofs.
    package var learner: String?
    /// A sentence that tells the learner which name and which class word produced the seed. Nil on
    /// a class's server, which keeps the class word secret.
    package var seedNote: String?
    /// Whether the working directory is the learner's own. False on a class's server.
    package var isOnOwnComputer = false
    /// Downloads real files from the internet. Nil if Kubarium does not run on the learner's own
    /// computer.
    package var downloads: (any DownloadSource)?
    /// Runs controller programs on the learner's own computer. Nil without `--allow-program`.
    package var programs: ComputerPrograms?
    /// The options that the learner must give again to continue with the same files and programs.
    package var optionsToContinue: [String] = []

    /// Creates an environment. Its `trash` and `seedNote` are nil until the caller sets them.
    package init(
        store: ProgressStore? = nil, workspace: Workspace? = nil, proofOutput: ProofOutput? = nil,
        judge: HandIn.Judge? = nil, wallClock: (() -> Int)? = nil
    ) {
        self.store = store
        self.workspace = workspace
        self.proofOutput = proofOutput
        self.judge = judge
        self.wallClock = wallClock
    }

    var streamsProof: Bool {
        if case .stream = proofOutput { true } else { false }
    }

    /// Returns the exam runner for the current time, or nil if exams are not available.
    func examRunner(for library: LabLibrary?) -> ExamRunner? {
        guard let library, let store, let now = wallClock?() else { return nil }
        return ExamRunner(library, store, now: now)
    }

    /// Whether `lab` is a task of an exam that the learner began for practice. A class does not
    /// collect practice tasks, because each task would add a column to the gradebook and raise
    /// everyone's maximum points.
    func isOwnExam(_ lab: Lab, in library: LabLibrary?) -> Bool {
        lab.isExam && examRunner(for: library)?.isOwnPractice(lab) == true
    }

    /// Returns `judge`, wrapped so that `host` shows a "please wait" note during grading. Grading
    /// replays the session, which can take a while.
    func judge(on host: any SessionHost, _ texts: Texts) -> HandIn.Judge? {
        guard let judge else { return nil }
        return { text, lab in host.showing(texts.judging) { judge(text, lab) } }
    }
}
