package import LabPrompt
import Tutor
package import Userland

/// Plays the user of a session in a test. A test may change its settings at any time.
package final class TestHost: SessionHost {
    package var columns: Int
    package var isTerminal = false
    /// The answer to every question; nil if nobody answers.
    package var answer: Bool?
    package var editor: ((EditRequest) -> [UInt8]?)?
    /// All that the terminals have shown, including echoed input and Kubarium's messages.
    private(set) var printed = ""
    private let onShown: (LabSession.Shown) -> Void

    package init(
        columns: Int = UnattendedHost.columns, onShown: @escaping (LabSession.Shown) -> Void
    ) {
        self.columns = columns
        self.onShown = onShown
    }

    package func show(_ shown: LabSession.Shown) { onShown(shown) }

    package func ask(_ question: String, then finish: @escaping (Bool?) -> Void) { finish(answer) }

    package func edit(_ request: EditRequest, then finish: @escaping ([UInt8]?) -> Void) {
        finish(editor?(request))
    }

    package func didPrint(_ piece: LabSession.Printed) {
        printed += String(decoding: piece.bytes, as: UTF8.self)
    }
}
