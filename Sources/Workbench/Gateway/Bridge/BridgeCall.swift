import API
import Cluster
import Simulation

/// The gateway's end of one call through a session's bridge: a watch, a log, a command or a connection.
final class BridgeCall: ByteSource, ByteSink {
    private struct State {
        /// The total size of `outputs`, in bytes.
        var backlog = 0
        var unread: ArraySlice<UInt8> = []
        var isStarted = false
    }

    private let simulation: Simulation
    private let outputs: Mailbox<CallOutput>
    private let state: Confined<State>
    private let onInput: @Sendable (CallInput) -> Void
    private let onEnd: @Sendable () -> Void

    init(
        _ simulation: Simulation, onInput: @escaping @Sendable (CallInput) -> Void,
        onEnd: @escaping @Sendable () -> Void
    ) {
        self.simulation = simulation
        self.onInput = onInput
        self.onEnd = onEnd
        outputs = Mailbox(simulation)
        state = Confined(simulation, State())
    }

    func submit(_ input: CallInput) { if !outputs.isFinished { onInput(input) } }

    /// Queues an output. Ends the call if the client has stopped reading, because the session cannot wait.
    func take(_ output: CallOutput) {
        if case .end = output { return end() }
        outputs.send(output)
        state.value.backlog += output.size
        if state.value.backlog > Defaults.bridgeBacklogBytes { leave() }
    }

    func next() async -> CallOutput? {
        let output = try? await outputs.next()
        state.value.backlog -= output?.size ?? 0
        return output
    }

    func leave() {
        submit(.leave)
        end()
    }

    private func end() {
        outputs.finish()
        onEnd()
    }

    func watch() -> WatchStream {
        let stream = WatchStream(simulation, onStop: leave)
        simulation.spawn("bridge watch") { [self] in
            while stream.backlog < Defaults.bridgeBacklogEvents,
                case .event(let event)? = await next()
            {
                stream.send(event)
            }
            stream.stop()
        }
        return stream
    }

    // MARK: - Commands

    /// Ends the call unless it starts within `limit`. The gateway does not report a failed handshake in any other way.
    func leave(unlessStartedWithin limit: Duration) {
        simulation.spawn("bridge handshake") { [self] in
            try? await simulation.sleep(for: limit)
            if !state.value.isStarted { leave() }
        }
    }

    /// Starts the command, or opens the connection.
    func begin(_ input: CallInput) async throws(Status) {
        state.value.isStarted = true
        submit(input)
        switch await next() {
        case .begun?: return
        case .outcome(.failed(let status))?: throw status
        default: throw Self.gone
        }
    }

    func start(hasInput: Bool) async throws(Status) -> RemoteSession {
        try await begin(.start)
        let session = RemoteSession(simulation, hasInput: hasInput)
        simulation.spawn("bridge command output") { [self] in
            while let output = await next() {
                switch output {
                case .bytes(let bytes): try? await session.standardOutput.write(bytes)
                case .errorBytes(let bytes): try? await session.standardError.write(bytes)
                case .outcome(let outcome): return session.finish(outcome)
                case .answer, .event, .begun, .end: break
                }
            }
            session.finish(.failed(Self.gone))
        }
        simulation.spawn("bridge command input") { [self] in
            var size = TerminalSize()
            while let bytes = try? await session.standardInput.read() {
                if exchange(&size, with: session.size) != size {
                    submit(.resize(columns: size.columns, rows: size.rows))
                }
                submit(.bytes(bytes))
            }
            if hasInput { submit(.endOfBytes) }
            try? await session.waitForDeparture()
            leave()
        }
        return session
    }

    private static let gone = Status.serviceUnavailable("the session has ended this stream")

    // MARK: - Logs and connections

    func read(upTo limit: Int) async throws(CancellationError) -> [UInt8]? {
        if state.value.unread.isEmpty {
            guard case .bytes(let bytes)? = await next() else { return nil }
            state.value.unread = bytes[...]
        }
        defer { state.value.unread = state.value.unread.dropFirst(limit) }
        return Array(state.value.unread.prefix(limit))
    }

    func closeReading() { leave() }

    func write(_ bytes: [UInt8]) async throws(WriteError) {
        if outputs.isFinished { throw .broken }
        submit(.bytes(bytes))
    }

    func closeWriting() { submit(.endOfBytes) }
}

extension CallOutput {
    /// The size of the stream data in this output, in bytes.
    fileprivate var size: Int {
        switch self {
        case .bytes(let bytes), .errorBytes(let bytes): bytes.count
        case .answer, .event, .begun, .outcome, .end: 0
        }
    }
}
