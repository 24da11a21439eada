import Simulation

/// An output stream of a command that can outlive its client.
///
/// The runtime keeps the pipe open after the client has gone, so the command gets no SIGPIPE.
/// Its writes succeed until the pipe is full, and then block.
final class ExecOutput: ByteSink, Sendable {
    private struct State {
        var unreadBytes = 0
        var isClosed = false
    }
    private let client: any ByteSink
    private let state: Confined<State>
    private let blocked: WaitQueue

    init(_ simulation: Simulation, client: any ByteSink) {
        self.client = client
        state = Confined(simulation, State())
        blocked = WaitQueue(simulation)
    }

    var discards: Bool { client.discards }

    func write(_ bytes: [UInt8]) async throws(WriteError) {
        do throws(WriteError) {
            return try await client.write(bytes)
        } catch {
            guard error == .broken else { throw error }
        }
        state.value.unreadBytes += bytes.count
        while !state.value.isClosed {
            if state.value.unreadBytes <= Defaults.unreadExecBytesMax { return }
            do { try await blocked.wait() } catch { throw .cancelled }
        }
        throw .broken
    }

    /// Closes the pipe, so that writes fail for background jobs that the command has left running.
    func close() {
        state.value.isClosed = true
        blocked.wakeAll()
    }

    func closeWriting() { client.closeWriting() }

    func countEndless(writers: Int) { client.countEndless(writers: writers) }
}
