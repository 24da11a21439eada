import Evidence
import Labs
import Session
import Tutor

/// The lab, learner and seed that a hand-in names in its text. They are read without a replay.
struct HandInLabel: Sendable {
    /// The names of the labs in which the hand-in shows work. Empty for plain text copied from a
    /// terminal.
    private(set) var labs: [String] = []
    /// The names in `labs`, plus those of the labs that the learner opened without working in them.
    private(set) var openedLabs: Set<String> = []
    /// The name that the learner gave with `--learner` or `submit --name`.
    private(set) var learner: String?
    private(set) var isProof = false
    /// The random seed with which the proof was made. Nil if the hand-in is not a proof.
    private(set) var seed: UInt64?
    /// The lab's default seed at the time when the proof was made, as the proof records it.
    private var sealedLabSeed: UInt64?
    /// The labs and seeds that `WorkMigrator` has found in a hand-in that is not a proof.
    private var screenWork: [ScreenWork] = []

    /// Makes the empty label of a file that cannot be read.
    init() {}

    init(_ text: String, among known: [Lab], _ migrator: any WorkMigrator) {
        guard RecordingText.isRecording(text) else {
            screenWork = migrator.work(onScreen: text.withPlainSpaces, among: known.map(\.name))
            openedLabs = Set(screenWork.map(\.lab))
            labs = openedLabs.sorted()
            return
        }
        // Migrate the proof unless it is in the current format, because migrating may change which
        // labs the proof opens.
        let isCurrent = RecordingText.release(of: text) == RecordingText.currentRelease
        let migrated = isCurrent ? nil : try? migrator.session(text)
        let opened =
            migrated?.recording.labs.compactMap { Self.name(ofLab: $0, among: known) }
            ?? [RecordingText.lab(of: text)].compactMap(\.self)
        isProof = true
        labs = opened.suffix(1)
        openedLabs = Set(opened)
        learner = RecordingText.learner(of: text)
        seed = RecordingText.seed(of: text)
        sealedLabSeed = Seal(in: text)?.labSeed
    }

    /// Returns the name of the lab that `word` refers to. `word` is a lab's name or its number.
    private static func name(ofLab word: String, among known: [Lab]) -> String? {
        guard let number = Int(word) else { return word }
        return known.first { $0.course == nil && $0.number == number }?.name
    }

    /// Whether the hand-in says with which seed it was made.
    var namesSeed: Bool { seed != nil || !screenWork.isEmpty }

    func isMade(with seed: UInt64) -> Bool {
        self.seed == seed || screenWork.contains { $0.isMade(with: seed) }
    }

    /// Whether the hand-in was made with the lab's default seed. The default seed at the time of
    /// the proof counts too.
    func hasOwnSeed(of lab: Lab) -> Bool {
        isMade(with: lab.seed) || seed != nil && seed == sealedLabSeed
    }
}
