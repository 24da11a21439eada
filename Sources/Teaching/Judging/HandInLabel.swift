import Evidence
package import Labs
import Session

/// The lab, learner and seed that a hand-in names in its text. Reading them needs no replay.
package struct HandInLabel: Sendable {
    /// The names of the labs in which the hand-in shows work. Empty for plain text copied from a
    /// terminal.
    package var labs: [String] = []
    /// The names in `labs`, plus those of the labs that the learner opened without working in them.
    package var openedLabs: Set<String> = []
    /// The name that the learner gave with `--learner` or `submit --name`.
    package private(set) var learner: String?
    package private(set) var isProof = false
    /// The random seed with which the proof was made. Nil if the hand-in is not a proof.
    package private(set) var seed: UInt64?
    /// The lab's default seed at the time when the proof was made, as the proof records it.
    private var sealedLabSeed: UInt64?
    /// Tests whether a seed matches the hand-in. Set only if the hand-in has a checksum in place of its seed.
    package var fitsSeed: (@Sendable (UInt64) -> Bool)?

    /// Makes the empty label of a file that cannot be read.
    package init() {}

    package init(_ text: String) {
        guard RecordingText.isRecording(text) else { return }
        isProof = true
        labs = [RecordingText.lab(of: text)].compactMap(\.self)
        openedLabs = Set(labs)
        learner = RecordingText.learner(of: text)
        seed = RecordingText.seed(of: text)
        sealedLabSeed = Seal(in: text)?.labSeed
    }

    /// Whether the hand-in identifies the seed that was used.
    package var namesSeed: Bool { seed != nil || fitsSeed != nil }

    package func isMade(with seed: UInt64) -> Bool { self.seed == seed || fitsSeed?(seed) == true }

    /// Whether the hand-in was made with the lab's current default seed, or with the default seed
    /// that the proof records.
    package func hasOwnSeed(of lab: Lab) -> Bool {
        isMade(with: lab.seed) || seed != nil && seed == sealedLabSeed
    }
}
