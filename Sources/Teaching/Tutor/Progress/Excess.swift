import Session
import Simulation

/// In what a session is beyond the limits of a proof.
enum Excess: Hashable, Sendable {
    /// The cluster's clock has run for longer than `Defaults.recordingSpan`.
    case span
    /// It has more than `Defaults.recordingEntries`.
    case entries
    /// Its proof has more than `Defaults.proofBytes`.
    case bytes

    /// What `submit --name` may add to a proof. **Unit**: bytes.
    private static let nameBytes = 1000
    private static let start = Simulation(seed: 0).now

    /// Nil if `recording` is within the limits. `plainBytes` is the size of its text without digests.
    init?(of recording: SessionRecording, plainBytes: Int = 0) {
        let bytes = RecordingText.proofBytes(of: recording, plainBytes: plainBytes) + Self.nameBytes
        if recording.entries.last?.instant ?? Self.start
            > Self.start.advanced(by: Session.Defaults.recordingSpan)
        {
            self = .span
        } else if recording.entries.count > Session.Defaults.recordingEntries {
            self = .entries
        } else if bytes > Session.Defaults.proofBytes {
            self = .bytes
        } else {
            return nil
        }
    }

    /// Whether such a session can still be saved, and go on later.
    var canBeRead: Bool { self == .bytes }
}
