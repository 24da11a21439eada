import Simulation

/// A terminal that reads the learner's keyboard, but writes to a pipe or a file, as in
/// `kubectl exec -it web -- env | grep HOME`.
///
/// When the output of `kubectl exec -it` is redirected, input is echoed on the learner's
/// screen, not into the pipe, and lines end with LF instead of CR LF.
final class RedirectedTerminal: Terminal {
    private struct State {
        /// The output that `show` has received and that is not written yet.
        var pending: [UInt8] = []
        var isWriting = false
        var isBroken = false
    }

    private let keyboard: any Terminal
    private let output: any ByteSink
    private let state: Confined<State>
    private let writers: WaitQueue

    init(_ simulation: Simulation, keyboard: any Terminal, output: any ByteSink) {
        self.keyboard = keyboard
        self.output = output
        state = Confined(simulation, State())
        writers = WaitQueue(simulation)
    }

    var size: TerminalSize { keyboard.size }
    var interrupts: InterruptStack { keyboard.interrupts }

    /// Whether the reader has closed the pipe, as after `| head -n 2`.
    var isBroken: Bool { state.value.isBroken }

    func show(_ bytes: [UInt8]) { state.value.pending += bytes }

    /// Writes the pending output.
    ///
    /// - Throws: If the pipe is broken, which ends the program.
    func waitForRoom() async throws(CancellationError) {
        while state.value.isWriting { try await writers.wait() }
        state.value.isWriting = true
        defer {
            state.value.isWriting = false
            writers.wakeAll()
        }
        while !state.value.pending.isEmpty {
            let bytes = state.value.pending
            state.value.pending = []
            do { try await output.write(bytes) } catch {
                state.value.isBroken = true
                throw CancellationError()
            }
        }
    }

    func setEcho(_ isOn: Bool) { keyboard.setEcho(isOn) }

    func readLine(prompt: String) async throws(TerminalReadError) -> String? {
        show(Array(prompt.utf8))
        do { try await waitForRoom() } catch { throw .cancelled }
        return try await keyboard.readLine(prompt: "")
    }
}
