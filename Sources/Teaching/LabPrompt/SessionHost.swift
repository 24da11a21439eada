package import Tutor
package import Userland

/// The user interface of a `LabSession`: the screen, the keyboard, the editor and the web page.
///
/// A host needs to implement only `show`. The default implementations of the other members assume
/// that no person is present.
///
/// The session calls the host on the thread that runs the simulation, and does not cache the host's
/// properties. The session holds a strong reference to the host, so the host must not hold a strong
/// reference to the session.
package protocol SessionHost: AnyObject {
    /// Puts a piece of output on the screen.
    func show(_ shown: LabSession.Shown)
    /// Puts a piece of `terminal`'s output on the screen of that terminal.
    func show(_ shown: LabSession.Shown, at terminal: String)
    /// Whether each terminal has a separate screen, as in the web page.
    var hasPanes: Bool { get }
    /// The width to which Kubarium's messages are wrapped, in characters.
    var columns: Int { get }
    /// The height of the screen, in lines; `Int.max` if the output has no such limit.
    var rows: Int { get }
    /// True if a person reads the output, and false if a script does.
    var isTerminal: Bool { get }
    /// Whether the learner uses a screen reader, so that sentences replace drawings.
    var isReadAloud: Bool { get }
    /// Runs the slow function `work`, and shows `note` until `work` returns.
    func showing<Result>(_ note: String, during work: () -> Result) -> Result

    /// Asks the learner a yes-or-no question, and calls `answer` now or later. The answer is nil if
    /// no person is present.
    func ask(_ question: String, then answer: @escaping (Bool?) -> Void)
    /// Whether Ctrl-C was pressed since the last call.
    func takeInterrupt() -> Bool
    /// Opens the learner's editor, and calls `finish` now or later with the file as it was saved,
    /// or with nil if there is no editor. The cluster is paused until then.
    func edit(_ request: EditRequest, then finish: @escaping ([UInt8]?) -> Void)

    /// Receives the events that each input causes. Not called during a replay.
    func didCause(_ events: [TutorEvent])
    /// Receives all output of the terminals, except during a replay.
    func didPrint(_ printed: LabSession.Printed)
    /// Called each time that Kubarium has typed a command of a solution for the learner.
    func didPlayCommand(in labSession: LabSession)

    /// Hands control to an earlier snapshot of the process, which then completes `rewind`. This
    /// method returns only if no suitable snapshot exists.
    func returnToSnapshot(for rewind: Rewind)
}

extension SessionHost {
    package func show(_ shown: LabSession.Shown, at terminal: String) { show(shown) }
    package var hasPanes: Bool { false }
    package var columns: Int { UnattendedHost.columns }
    package var rows: Int { .max }
    package var isTerminal: Bool { false }
    package var isReadAloud: Bool { false }
    package func showing<Result>(_ note: String, during work: () -> Result) -> Result { work() }
    package func ask(_ question: String, then answer: @escaping (Bool?) -> Void) { answer(nil) }
    package func takeInterrupt() -> Bool { false }
    package func edit(_ request: EditRequest, then finish: @escaping ([UInt8]?) -> Void) {
        finish(nil)
    }
    package func didCause(_ events: [TutorEvent]) {}
    package func didPrint(_ printed: LabSession.Printed) {}
    package func didPlayCommand(in labSession: LabSession) {}
    package func returnToSnapshot(for rewind: Rewind) {}
}

/// The host of a session without a person, such as a replay or a lint run.
package final class UnattendedHost: SessionHost {
    /// The width to which Kubarium's messages are wrapped if there is no screen.
    package static let columns = 100

    private let onShown: (LabSession.Shown) -> Void

    /// Creates a host that passes all output to `onShown` instead of to a screen.
    package init(onShown: @escaping (LabSession.Shown) -> Void = { _ in }) {
        self.onShown = onShown
    }

    package func show(_ shown: LabSession.Shown) { onShown(shown) }
}
