/// A reason why `grade` gives a hand-in no points until the teacher accepts it.
enum Doubt: Hashable, Sendable {
    /// The proof lacks the checksum that Kubarium writes into it, so an edit would not be noticed.
    case unsealed
    /// The proof was made with this release, but replaying it gives different output.
    case replayDiffers
    /// The teacher has given each learner a personal seed, but the hand-in is text copied from a
    /// terminal, which does not say which seed was used.
    case consoleText
    /// The hand-in is text copied from a terminal, and may have lost points because the copy is
    /// incomplete. The value says what is missing, such as a file saved in an editor.
    case incompleteText(String)
    /// Each learner should use a personal seed, but the proof has the lab's default seed.
    case labSeed
    /// Each learner should use a personal seed, but the proof's seed is not this learner's seed. It
    /// is not the lab's default seed either.
    case otherSeed
    /// The proof does not have the lab's default seed, and the teacher has not said which personal
    /// seed to expect.
    case unknownSeed
    /// Other learners have handed in work with the same seed. The value has their names.
    case sharedSeed([String])
    /// The proof contains the name of another learner. The value is that name.
    case otherName(String)
    /// The file name has this learner's Moodle number but a different name, perhaps the name of a
    /// group. The associated value is that name.
    case otherUploader(String)
    case fitsNobody
    /// The platform hides the learner's name, and the user number in the file's name is not on the class list.
    case anonymous
    case fitsSeveral([String])
    /// Several people with the same name have uploaded files, but the class list has only one
    /// learner with that name. The value is the name.
    case namesakes(String)
    /// The hand-in belongs to a lab that `--lab` did not select. The value names that lab.
    case otherLab(String)
    /// The file is not a proof, and earns no points in `lab`. It may be a note, or work for another
    /// lab.
    case noWork(lab: String)

    /// The category under which the JSON report lists this doubt.
    var code: String {
        switch self {
        case .unsealed: "unsealed"
        case .replayDiffers: "replay-differs"
        case .consoleText, .incompleteText: "console-text"
        case .labSeed, .otherSeed, .unknownSeed, .sharedSeed: "seed"
        case .otherName, .otherUploader, .fitsNobody, .anonymous, .fitsSeveral, .namesakes:
            "learner"
        case .otherLab, .noWork: "lab"
        }
    }

    /// Whether the doubt is about something that the judge could not check.
    var comesFromJudge: Bool {
        switch self {
        case .unsealed, .replayDiffers, .incompleteText: true
        default: false
        }
    }

    /// Whether this doubt means that the file contains no work for any lab that is being graded.
    var meansNoWork: Bool {
        switch self {
        case .otherLab, .noWork: true
        default: false
        }
    }
}
