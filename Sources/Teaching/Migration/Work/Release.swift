import Session

/// An earlier release of Kubarium. The properties say what that release's sessions and proofs
/// contain.
///
/// `docs/reference/releases.md` lists the releases.
struct Release {
    /// The release's number, as in the first line of a saved session or a proof.
    let number: Int

    static let second = Release(number: 2)

    private init(number: Int) { self.number = number }

    /// Returns nil unless `number` belongs to a release before the running one.
    init?(_ number: Int) {
        guard (1..<RecordingText.currentRelease).contains(number) else { return nil }
        self.number = number
    }

    /// Whether the command `lab N` opened the lab in the running cluster, without recording an
    /// entry for the opening.
    var opensLabsInPlace: Bool { number == 1 }

    /// Whether this release's saved sessions keep a space at the end of a typed line without
    /// escaping the space.
    var keepsBlanksAtLineEnds: Bool { number <= 2 }

    /// Whether this release's saved sessions store the add-ons and admission plugins that were
    /// given on the command line.
    var recordsOptions: Bool { number >= 4 }

    /// Whether the puzzle of lab 43 removed only the safeguard `expectations`.
    var hasPuzzleWithOneSafeguard: Bool { number == 6 }

    /// Whether this release's files list their finished steps and points. If not, the points come from a replay
    /// against the goals that the lab had then.
    var hasSeals: Bool { number >= 4 }

    /// Whether a session's profile must equal the current profile. Earlier profiles differ, because
    /// release 4 made the nodes of the Killercoda profiles smaller.
    var requiresCurrentProfile: Bool { number >= 4 }
}
