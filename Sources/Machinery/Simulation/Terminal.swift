/// The user's terminal: reads typed lines, shows output, and delivers Ctrl-C.
///
/// One terminal is shared by a shell, the program it runs in the foreground, and any shell that this program has opened
/// inside a container (`kubectl exec -it`). Each reader supplies its own prompt; Ctrl-C goes to the foreground program.
///
/// Implementations: the prompt (GNU readline), a transcript being replayed, a WebSocket.
package protocol Terminal: Sendable {
    /// Columns and rows; 80 by 24 if unknown.
    var size: TerminalSize { get }

    /// Shows bytes. Never waits.
    func show(_ bytes: [UInt8])

    /// Suspends a program that writes faster than the terminal accepts; most terminals never wait.
    func waitForRoom() async throws(CancellationError)

    /// Shows `prompt` and reads a line, without its newline; nil on Ctrl-D.
    ///
    /// - Throws: `.interrupted` on Ctrl-C while the line is typed, `.cancelled` if the task is cancelled.
    func readLine(prompt: String) async throws(TerminalReadError) -> String?

    /// Like `readLine(prompt:)`, for the prompt of a shell that runs in a real container.
    func readLine(atRemotePrompt prompt: String) async throws(TerminalReadError) -> String?

    /// Turns the display of typed lines on or off. A program turns it off while it reads a password.
    func setEcho(_ isOn: Bool)

    /// The stack of Ctrl-C handlers; only the top one is called.
    var interrupts: InterruptStack { get }

    /// Sends Ctrl-Z to `handler` instead of the foreground shell, as happens when a client puts the
    /// terminal in raw mode. Returns a closure that undoes this.
    func divertSuspension(to handler: @escaping @Sendable () -> Void) -> @Sendable () -> Void
}

extension Terminal {
    package func waitForRoom() async throws(CancellationError) {}

    /// Shows `prompt`, and reads a line without showing it.
    package func readPassword(prompt: String) async throws(TerminalReadError) -> String? {
        setEcho(false)
        defer { setEcho(true) }
        return try await readLine(prompt: prompt)
    }

    package func divertSuspension(to handler: @escaping @Sendable () -> Void)
        -> @Sendable () -> Void
    { {} }

    package func readLine(atRemotePrompt prompt: String) async throws(TerminalReadError) -> String?
    {
        try await readLine(prompt: prompt)
    }
}

package struct TerminalSize: Sendable, Hashable {
    package var columns: Int
    package var rows: Int

    package init(columns: Int = 80, rows: Int = 24) {
        self.columns = columns
        self.rows = rows
    }
}

package enum TerminalReadError: Error, Sendable {
    case interrupted
    case cancelled
}

/// A stack of Ctrl-C handlers. The foreground program's handler is on top.
package final class InterruptStack: Sendable {
    private struct State {
        var nextToken = 0
        var handlers: [(token: Int, handler: @Sendable () -> Void)] = []
    }
    private let state: Confined<State>

    package init(_ simulation: Simulation) { state = Confined(simulation, State()) }

    /// Puts `handler` on top of the stack, and returns a token for `remove`.
    package func push(_ handler: @escaping @Sendable () -> Void) -> Int {
        let token = state.value.nextToken
        state.value.nextToken += 1
        state.value.handlers.append((token, handler))
        return token
    }

    package func remove(_ token: Int) { state.value.handlers.removeAll { $0.token == token } }

    /// Delivers Ctrl-C. Returns false if there is no handler.
    @discardableResult
    package func interrupt() -> Bool {
        guard let last = state.value.handlers.last else { return false }
        last.handler()
        return true
    }
}

/// A terminal's keyboard as a source of bytes, for a program without a prompt, such as `cat`.
package final class TerminalSource: ByteSource, Sendable {
    package let terminal: any Terminal
    private let pending: Confined<[UInt8]>

    package init(_ simulation: Simulation, _ terminal: any Terminal) {
        self.terminal = terminal
        pending = Confined(simulation, [])
    }

    package func read(upTo limit: Int) async throws(CancellationError) -> [UInt8]? {
        if pending.value.isEmpty {
            let line: String?
            do { line = try await terminal.readLine(prompt: "") } catch {
                throw CancellationError()
            }
            guard let line else { return nil }
            pending.value = Array(line.utf8) + [10]
        }
        let head = Array(pending.value.prefix(limit))
        pending.value.removeFirst(head.count)
        return head
    }

    package func discardRestOfLine() { pending.value = [] }
}

/// A terminal's screen as a sink.
package struct TerminalSink: ByteSink {
    package let terminal: any Terminal

    package init(_ terminal: any Terminal) { self.terminal = terminal }

    package func write(_ bytes: [UInt8]) async throws(WriteError) {
        terminal.show(bytes)
        do { try await terminal.waitForRoom() } catch { throw .cancelled }
    }
}
