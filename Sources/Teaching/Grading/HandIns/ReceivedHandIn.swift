import Drills
import Encoding
import Judging
import Labs

/// One hand-in that the teacher has received, with its learner and its lab. The hand-in is a proof,
/// or text copied from a terminal.
package struct ReceivedHandIn: Sendable {
    /// The learner, or the group whose `members` get the points.
    package var learner: String
    /// The file's path below the graded folder. It is empty for a learner who has handed in nothing.
    package var path: String
    /// The lab's name, or nil if it is unknown.
    package var lab: String?

    var text: Result<String, HandInText.Refusal> = .failure(.empty)
    var label = HandInLabel()
    /// The day on which the file was last changed.
    var day = ""
    /// Whether the learner has added text below the proof in the file.
    var hasAddedLines = false
    /// What Moodle or Canvas has added to the file's name. Nil if the file comes from neither.
    var upload: Upload?

    /// Other spellings of `learner`, and the learner's ids in the class list.
    var spellings: [String] = []
    var members: [String] = []
    /// If the file's owner is unknown, the possible owners; this list can be empty. Nil if the
    /// owner is known.
    var candidates: [String]?
    /// The random seed with which the hand-in is replayed, or nil for the lab's default seed.
    var seed: UInt64?

    var doubts: [Doubt] = []
    /// Whether the teacher has decided that the hand-in earns its points despite its `doubts`.
    var isAccepted = false
    /// Facts that the teacher should know, and that do not affect the points.
    var notes: [String] = []

    package init(learner: String, path: String, lab: String? = nil) {
        self.learner = learner
        self.path = path
        self.lab = lab
    }

    var isAssigned: Bool { candidates == nil }

    /// The learners who get the points.
    var owners: [String] { members.isEmpty ? [learner] : members }

    /// The exam task that the hand-in answers, or nil for any other lab.
    var examTask: DrillName.Task? { lab.flatMap(DrillName.init)?.task }

    /// Identifies the assignment, so that a learner's best hand-in for it can be chosen. This is
    /// the lab's name, or for an exam, the exam's id and the task's number.
    ///
    /// An exam task's lab name cannot be used, because it differs for each learner.
    var assignment: String? { examTask.map { "\($0.paper) \($0.number)" } ?? lab }

    /// Whether the hand-in belongs to a lab that `--lab` did not select.
    var isOfOtherLab: Bool {
        doubts.contains { if case .otherLab = $0 { true } else { false } }
    }
}
