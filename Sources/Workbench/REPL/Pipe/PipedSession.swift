package import LabPrompt
import Tutor
import Encoding
import Foundation
package import Labs
import Session
import Simulation

/// A session that reads lines from a pipe or a file, runs them at the `instant` pace, and prints
/// what a terminal would show.
///
/// Nobody can press Ctrl-C, so each command has limits on cluster time, processor time and output.
/// Wall-clock time is not limited, so that the same input gives the same output on every machine.
package final class PipedSession {
    private let labSession: LabSession
    private let host: PipeHost
    private let texts: Texts
    private let limits: Limits

    /// What one command may use up.
    package struct Limits: Sendable {
        package var work = Session.Defaults.commandWork
        /// The output limit, in bytes.
        package var output = Defaults.commandOutputBytes

        package init() {}
    }

    /// `host` must be the host of `labSession`.
    package init(_ labSession: LabSession, host: PipeHost, limits: Limits = Limits()) {
        self.labSession = labSession
        self.host = host
        self.limits = limits
        texts = labSession.texts
    }

    /// Runs all lines, and returns the last command's exit code.
    package func run(lines: some Sequence<String>, lab: Lab? = nil) -> Int32 {
        if let lab { host.show(.own(labSession.open(lab))) }
        // Keep a reference: looking up a terminal after it has ended would open a new one.
        var terminal = labSession.session.terminal("")
        for line in lines {
            let name = labSession.session.control.terminal
            terminal = labSession.session.terminal(name)
            if terminal.hasEnded { break }
            enter(line, at: name)
            // Leaving a lab's shell may have restored the previous session. If so, keep reading.
            let isBack = labSession.session.existingTerminal(name) !== terminal
            if terminal.hasEnded, name.isEmpty, !isBack { break }
        }
        return finish()
    }

    /// Runs the lines of standard input, and returns the last command's exit code.
    ///
    /// A line that is not UTF-8 ends the session with a message and the exit code 2.
    package func runStandardInput(lab: Lab? = nil) -> Int32 {
        let lines = StandardInputLines()
        let code = run(lines: lines, lab: lab)
        guard let error = lines.error else { return code }
        try? FileHandle.standardError.write(contentsOf: Data("kubarium: \(error)\n".utf8))
        return 2
    }

    private func enter(_ line: String, at name: String) {
        let simulation = labSession.session.simulation
        // Pause first, so that what background jobs do during the pause does not count toward this line's limits.
        labSession.session.pause(for: Session.Defaults.typingPause)
        host.outputBytes = 0
        let workBefore = simulation.workTime
        var reason: String?
        labSession.enter(line, at: name, after: .zero) {
            if host.outputBytes > limits.output {
                reason = texts.showedTooMuch
            } else if simulation.workTime - workBefore > limits.work {
                reason = texts.workedTooMuch
            }
            return reason != nil
        } onInterrupt: {
            host.show(.own(OwnLines.marked([reason ?? texts.tookTooLong])))
        }
    }

    /// Sends end-of-file to any program that is still reading, so that the session can return its exit code.
    private func finish() -> Int32 {
        let session = labSession.session
        let name = session.control.terminal
        guard let terminal = session.existingTerminal(name) else { return 0 }
        for _ in 0..<8 where !terminal.hasEnded {
            let prompt = terminal.prompt ?? ""
            if prompt.contains("@") { break }
            labSession.type(.endOfFile, at: name)
            session.advance(
                until: { terminal.isWaiting || terminal.hasEnded },
                limit: Session.Defaults.interruptLimit)
        }
        labSession.finished(at: name)
        return terminal.lastStatus
    }
}
