package import Simulation

/// The open streams of a command that a remote client runs in a container.
///
/// The API server creates a session for `exec` and `attach`, and the kubelet connects it to the command. An in-process
/// kubectl uses the session directly; otherwise the gateway carries it over a WebSocket.
package final class RemoteSession: Sendable {
    /// The pipe from the caller to the command. It is closed at once if the caller did not request stdin.
    package let standardInput: BytePipe
    /// Whether the caller asked for stdin.
    package let hasInput: Bool
    package let standardOutput: BytePipe
    package let standardError: BytePipe
    /// The caller's own terminal, if an in-process caller requested a tty. The shell in the container then reads lines
    /// from this terminal, as a local shell would.
    package let terminal: (any Terminal)?
    private let outcome: Mailbox<Outcome>
    private let departure: Mailbox<Void>
    private let window: Confined<TerminalSize>
    private let giveBackTerminal: Confined<(@Sendable () -> Void)?>

    /// How the command ended.
    package enum Outcome: Hashable, Sendable {
        case exited(code: Int)
        /// The command could not be started. The message comes from the runtime.
        case failed(Status)
    }

    /// Creates a session. Ctrl-Z at `terminal` goes to the container's shell if there is one, and otherwise to
    /// `onSuspend`. Ctrl-Z must not suspend the caller, because the remote command would keep reading lines.
    package init(
        _ simulation: Simulation, hasInput: Bool = true, terminal: (any Terminal)? = nil,
        onSuspend: @escaping @Sendable () -> Void = {}
    ) {
        giveBackTerminal = Confined(simulation, terminal?.divertSuspension(to: onSuspend))
        standardInput = BytePipe(simulation)
        self.hasInput = hasInput
        if !hasInput { standardInput.closeWriting() }
        standardOutput = BytePipe(simulation)
        standardError = BytePipe(simulation)
        self.terminal = terminal
        outcome = Mailbox(simulation)
        departure = Mailbox(simulation)
        window = Confined(simulation, TerminalSize())
    }

    /// The last terminal size that the caller has reported.
    package var size: TerminalSize { window.value }

    /// Records the new size of the caller's terminal.
    package func resize(_ size: TerminalSize) { window.value = size }

    /// The kubelet calls this when the command has ended.
    package func finish(_ result: Outcome) {
        giveBackTerminal.value.take()?()
        outcome.send(result)
        outcome.finish()
        departure.finish()
        standardOutput.closeWriting()
        standardError.closeWriting()
        standardInput.closeReading()
    }

    /// Lets the caller wait for the command's outcome. Returns nil if the connection was lost.
    package func wait() async throws(CancellationError) -> Outcome? { try await outcome.next() }

    /// Lets the kubelet wait until the caller has disconnected or the command has ended.
    package func waitForDeparture() async throws(CancellationError) {
        _ = try await departure.next()
    }

    /// Disconnects the caller. A command without a terminal keeps running.
    package func abandon() {
        giveBackTerminal.value.take()?()
        departure.finish()
        standardInput.closeWriting()
        standardOutput.closeReading()
        standardError.closeReading()
    }
}
