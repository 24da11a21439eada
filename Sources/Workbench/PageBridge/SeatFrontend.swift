import API
package import Interaction
package import LabPrompt
import PageData

/// The frontend for a seat of `kubarium web` or of a class. It passes the page's messages to an
/// `InteractiveSession`, and the session's messages back to the page.
///
/// Create it before the `LabSession`, which needs `host`.
package final class SeatFrontend: Frontend {
    package private(set) lazy var host = InteractiveHost(
        for: self, appearance: Appearance(usesColour: true), isSeat: true)
    private let link = PageLink(descriptor: PageLink.inherited)
    /// The messages that arrived during long work, while the session was checking its input only for Ctrl-C.
    private var backlog: [Value] = []
    private var lastLook = ContinuousClock.now

    /// Creates the frontend of a process that a class's server has started.
    package init() { ChildProcess.closeOtherFiles() }

    /// Runs until the session or the server ends, and returns the exit code.
    package func run(_ labSession: LabSession, settings: InteractiveSession.Settings) -> Int32 {
        let session = InteractiveSession(labSession, host: host, settings: settings)
        while true {
            if case .ended(let code) = session.expectation { return code }
            if backlog.isEmpty { link.wait(atMost: session.timeUntilTick) }
            let message = backlog.isEmpty ? link.receive() : backlog.removeFirst()
            show(session.handle(message.map { .page($0) } ?? (link.isClosed ? .closed : .tick)))
        }
    }

    /// Shows `text` in the first terminal at once, such as a warning or a progress bar.
    package static func write(_ text: String) {
        PageLink(descriptor: PageLink.inherited).send(.output(text, at: ""))
    }

    package func show(_ outputs: [InteractiveSession.Output]) {
        for case .page(let message) in outputs { link.send(message) }
    }

    package func takeInterrupt(at terminal: String) -> Bool {
        // Limit the polling rate: the session calls this after each cluster job, which is too often for a system call.
        guard lastLook.duration(to: .now) > .milliseconds(10) else { return false }
        lastLook = .now
        while let message = link.receive() { backlog.append(message) }
        let index = backlog.firstIndex {
            FromPage(of: $0) == .interrupt && $0["value"]["terminal"].string == terminal
        }
        return index.map { backlog.remove(at: $0) } != nil
    }

    /// Does nothing. A seat takes no snapshots, because a class can limit only one process per learner.
    package func returnToSnapshot(for rewind: Rewind) {}
}
