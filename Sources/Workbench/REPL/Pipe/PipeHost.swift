package import LabPrompt
import Tutor

/// The host of a `PipedSession`. It forwards all output, and counts the bytes that the current command has printed.
package final class PipeHost: SessionHost {
    private let write: (LabSession.Shown) -> Void
    /// How many bytes programs have printed since `PipedSession` last reset this count.
    var outputBytes = 0

    /// `write` gets what a terminal would show, echoes included.
    package init(write: @escaping (LabSession.Shown) -> Void) { self.write = write }

    package func show(_ shown: LabSession.Shown) {
        if case .output(let bytes) = shown { outputBytes += bytes.count }
        write(shown)
    }
}
