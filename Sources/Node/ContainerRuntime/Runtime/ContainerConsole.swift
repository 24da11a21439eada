import Machine
import PodNetwork
package import Simulation
package import Userland

/// The standard streams of a container's main process. Output goes to the log and attached clients.
///
/// A container with `stdin` reads from attached clients. With `tty` it also has a terminal, which
/// exists even when no client is attached (`ConsoleTerminal`).
package final class ContainerConsole: Sendable {
    /// An attached client.
    private struct Listener {
        var token: Int
        var output: any ByteSink
        var error: any ByteSink
    }
    private struct State {
        var nextToken = 0
        var listeners: [Listener] = []
    }
    package let log: ContainerLog
    /// Nil if the container was made without `stdin`.
    package let input: BytePipe?
    /// Whether standard input closes when the first attached client closes its input (`stdinOnce`).
    package let isInputOnce: Bool
    /// Nil if the container was made without `tty`.
    package let terminal: ConsoleTerminal?
    private let state: Confined<State>

    init(
        _ simulation: Simulation, hasInput: Bool, isInputOnce: Bool = false, hasTerminal: Bool,
        entryCount: Confined<Int>? = nil
    ) {
        self.isInputOnce = isInputOnce
        let log = ContainerLog(simulation, entryCount: entryCount)
        self.log = log
        input = hasInput && !hasTerminal ? BytePipe(simulation) : nil
        terminal = hasTerminal ? ConsoleTerminal(simulation, log: log) : nil
        state = Confined(simulation, State())
    }

    /// The standard streams for the container's main process.
    func streams(_ simulation: Simulation) -> Process.Streams {
        if let terminal {
            return Process.Streams(
                input: TerminalSource(simulation, terminal), output: TerminalSink(terminal),
                error: TerminalSink(terminal), terminal: terminal, isOutputTerminal: true)
        }
        return Process.Streams(
            input: input ?? FixedSource(simulation),
            output: Sink(console: self, stream: .standardOutput),
            error: Sink(console: self, stream: .standardError))
    }

    /// Copies all future output to these sinks. Returns a token to pass to `detach`.
    package func attach(output: any ByteSink, error: any ByteSink) -> Int {
        let token = state.value.nextToken
        state.value.nextToken += 1
        state.value.listeners.append(Listener(token: token, output: output, error: error))
        return token
    }

    package func detach(_ token: Int) { state.value.listeners.removeAll { $0.token == token } }

    func write(_ bytes: [UInt8], to stream: ContainerLog.Stream) async throws(WriteError) {
        if Peek.isQuiet { return }
        log.append(bytes, to: stream)
        for listener in state.value.listeners {
            let sink = stream == .standardOutput ? listener.output : listener.error
            do { try await sink.write(bytes) } catch {
                if case .cancelled = error { throw error }
                detach(listener.token)  // the attached client has disconnected
            }
        }
    }

    func close() {
        log.close()
        input?.closeReading()
        terminal?.hangUp()
    }

    private struct Sink: ByteSink {
        let console: ContainerConsole
        let stream: ContainerLog.Stream

        func write(_ bytes: [UInt8]) async throws(WriteError) {
            try await console.write(bytes, to: stream)
        }
    }
}

/// A container's terminal, which clients can attach to and detach from.
package final class ConsoleTerminal: ShellTerminal, Sendable {
    private struct State {
        var seat: (any Terminal)?
        var shell: ShellSession?
        var isHungUp = false
        var isEchoOn = true
    }
    private let log: ContainerLog
    private let state: Confined<State>
    private let arrivals: WaitQueue
    package let interrupts: InterruptStack

    init(_ simulation: Simulation, log: ContainerLog) {
        self.log = log
        state = Confined(simulation, State())
        arrivals = WaitQueue(simulation)
        interrupts = InterruptStack(simulation)
    }

    package var size: TerminalSize { state.value.seat?.size ?? TerminalSize() }

    /// The shell that runs on this terminal, if any. An attached client's terminal gets the same shell.
    package var shell: ShellSession? {
        get { state.value.shell }
        set {
            state.value.shell = newValue
            (state.value.seat as? any ShellTerminal)?.shell = newValue
        }
    }

    package func show(_ bytes: [UInt8]) {
        log.append(bytes, to: .standardOutput)
        state.value.seat?.show(bytes)
    }

    package func waitForRoom() async throws(CancellationError) {
        try await state.value.seat?.waitForRoom()
    }

    package func setEcho(_ isOn: Bool) {
        state.value.isEchoOn = isOn
        state.value.seat?.setEcho(isOn)
    }

    package func readLine(prompt: String) async throws(TerminalReadError) -> String? {
        while true {
            if state.value.isHungUp { return nil }
            if let seat = state.value.seat { return try await seat.readLine(prompt: prompt) }
            do { try await arrivals.wait() } catch { throw .cancelled }
        }
    }

    /// Attaches a client's terminal; Ctrl-C there reaches the container's foreground program.
    ///
    /// Returns a closure that detaches it.
    package func attach(_ terminal: any Terminal) -> @Sendable () -> Void {
        state.value.seat = terminal
        terminal.setEcho(state.value.isEchoOn)
        let outer = (terminal as? any ShellTerminal)?.shell
        if let shell = state.value.shell { (terminal as? any ShellTerminal)?.shell = shell }
        let token = terminal.interrupts.push { [interrupts] in interrupts.interrupt() }
        arrivals.wakeAll()
        return { [state] in
            terminal.interrupts.remove(token)
            terminal.setEcho(true)
            (terminal as? any ShellTerminal)?.shell = outer
            state.value.seat = nil
        }
    }

    func hangUp() {
        state.value.isHungUp = true
        arrivals.wakeAll()
    }
}
