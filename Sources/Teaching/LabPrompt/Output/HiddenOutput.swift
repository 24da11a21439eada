import Labs
import Session
import Simulation

/// What background jobs printed in terminals that the learner is not looking at.
final class HiddenOutput: Sendable {
    /// The maximum number of bytes that are kept for each terminal. Older output is dropped.
    private static let bytesMax = 16 << 10
    private let kept = Locked<[String: [UInt8]]>([:])

    func add(_ bytes: [UInt8], at terminal: String) {
        kept.withLock {
            $0[terminal] = Array(($0[terminal, default: []] + bytes).suffix(Self.bytesMax))
        }
    }

    /// Removes and returns the stored output of `terminal`.
    ///
    /// The caller shows the lines as messages from Kubarium. Otherwise, in text copied from the
    /// terminal, grading would mistake the lines for output of the last command.
    func take(at terminal: String) -> [String] {
        let bytes = kept.withLock { $0.removeValue(forKey: terminal) } ?? []
        return String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline).map(
            String.init)
    }
}
