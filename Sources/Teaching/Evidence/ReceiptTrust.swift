package import Labs
import Session

/// Decides whether a step earns points when the hand-in has a receipt for it, but the replay does not finish it.
package enum ReceiptTrust: Sendable {
    /// Every recorded step earns its points. Used when learners check their work, and for
    /// `grade --any-version`.
    case all
    /// A recorded step earns points only if it was done in a released version of the lab, or in a version
    /// that the teacher has opened. If a learner edits a goal, the lab gets an unknown version.
    case knownVersions
    /// A recorded step earns points only if the replay confirms it. Used for `grade --confirmed-only`.
    case nothing

    /// Whether a recorded step earns points in `lab`, given the release and lab version in `origin`.
    package func accepts(_ origin: Receipt.Origin, in lab: Lab)
        -> Bool
    {
        switch self {
        case .all: true
        case .knownVersions: origin.isKnown(to: lab)
        case .nothing: false
        }
    }
}

extension Receipt.Origin {
    /// Whether this version of `lab` is the current version, a released version, or a version that
    /// the user has opened. Also true if the version cannot be checked.
    package func isKnown(to lab: Lab) -> Bool {
        // Check a drill's version only if the running release created the drill. A drill's version
        // depends on its seed, so there is no list of known versions.
        let firstChecked =
            lab.drill == nil ? lab.firstReleaseWithKnownVersions : RecordingText.currentRelease
        return release < firstChecked || version == lab.version
            || version.flatMap { lab.knownVersions[$0] } != nil
    }
}
