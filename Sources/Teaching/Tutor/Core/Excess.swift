package import Session
import Simulation

/// The proof-size limit that a session has exceeded.
package enum Excess: Hashable, Sendable {
    /// The cluster's clock has run for longer than `Defaults.recordingSpan`.
    case span
    /// The recording has more than `Defaults.recordingEntries` entries.
    case entries
    /// The proof has more than `Defaults.proofBytes` bytes.
    case bytes
    /// Replaying the session takes more than `Defaults.replayJobs` jobs of the simulation, so
    /// grading may time out.
    case work

    /// The maximum number of bytes that `submit --name` may add to a proof.
    private static let nameBytes = 1000
    private static let start = Simulation(seed: 0).now

    /// Finds the first limit that `recording` exceeds. Returns nil if `recording` is within all
    /// limits.
    ///
    /// - Parameter plainBytes: The size of the recording's text, without the digests of command
    ///   output that a proof adds.
    /// - Parameter jobs: The number of jobs that the simulation has run.
    package init?(of recording: SessionRecording, plainBytes: Int = 0, jobs: Int = 0) {
        let room = Session.Defaults.proofBytes - Self.nameBytes
        if recording.entries.last?.instant ?? Self.start
            > Self.start.advanced(by: Session.Defaults.recordingSpan)
        {
            self = .span
        } else if recording.entries.count > Session.Defaults.recordingEntries {
            self = .entries
        } else if RecordingText.proof(of: recording, plainBytes: plainBytes, exceeds: room) {
            self = .bytes
        } else if jobs > Session.Defaults.replayJobs {
            self = .work
        } else {
            return nil
        }
    }

    /// Whether a session that exceeds this limit can still be saved and continued.
    package var canBeRead: Bool { self == .bytes || self == .work }

    /// Whether Kubarium stops writing proofs for a session that exceeds this limit. A session that
    /// is only slow to replay still gets proofs, because a teacher can allow more time for grading.
    package var stopsProofs: Bool { self != .work }
}
