package import Simulation

/// The open streams of a command that a remote client runs in a container.
///
/// Made by the API server for `exec` and `attach`, joined to the process by the kubelet, used by
/// kubectl in this process or carried over a WebSocket by the gateway.
package final class RemoteSession: Sendable {
    /// What the caller writes and the command reads; closed at once if no stdin was asked for.
    package let standardInput: BytePipe
    /// Whether the caller asked for stdin.
    package let hasInput: Bool
    package let standardOutput: BytePipe
    package let standardError: BytePipe
    /// The caller's own terminal, when a tty was asked for from inside this process: the shell in
    /// the container then reads lines from it as a local one would.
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

    /// Ctrl-Z at `terminal` does not stop the caller, because its command would keep reading lines.
    /// The key goes to a shell in the container, or else to `onSuspend`.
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

    /// For the caller: its terminal has another size now.
    package func resize(_ size: TerminalSize) { window.value = size }

    /// For the kubelet: the command has ended.
    package func finish(_ result: Outcome) {
        giveBackTerminal.value.take()?()
        outcome.send(result)
        outcome.finish()
        departure.finish()
        standardOutput.closeWriting()
        standardError.closeWriting()
        standardInput.closeReading()
    }

    /// For the caller: how the command ended; nil if the connection was lost.
    package func wait() async throws(CancellationError) -> Outcome? { try await outcome.next() }

    /// For the kubelet: returns once the caller has gone away, or the command has ended.
    package func waitForDeparture() async throws(CancellationError) {
        _ = try await departure.next()
    }

    /// For the caller: it disconnects. A command without a terminal keeps running.
    package func abandon() {
        giveBackTerminal.value.take()?()
        departure.finish()
        standardInput.closeWriting()
        standardOutput.closeReading()
        standardError.closeReading()
    }
}
