import API
import Simulation

/// A command in a container, connected to kubectl's own streams or to other streams.
struct RemoteCommand {
    private let invocation: Invocation
    private let pod: ResourceInfo
    private let subresource: String
    private let query: [(String, String)]
    private let streams: Streams
    var wantsTerminal: Bool
    /// The text that kubectl writes to standard error before it connects.
    var greeting: String?

    /// What the command reads and where it writes.
    struct Streams: Sendable {
        /// Nil for a command that reads nothing.
        var input: (any ByteSource)?
        var output: any ByteSink
        var error: any ByteSink
    }

    /// Joins the command to kubectl's own streams, as `-i` and `-t` ask.
    init(
        _ invocation: Invocation, _ pod: ResourceInfo, subresource: String,
        _ query: [(String, String)]
    ) {
        let environment = invocation.environment
        let streams = Streams(
            input: invocation.flags.bool("stdin") ? environment.standardInput : nil,
            output: environment.standardOutput, error: environment.standardError)
        self.init(
            invocation, pod, subresource: subresource, query, streams,
            wantsTerminal: invocation.flags.bool("tty"))
    }

    init(
        _ invocation: Invocation, _ pod: ResourceInfo, subresource: String,
        _ query: [(String, String)], _ streams: Streams, wantsTerminal: Bool = false
    ) {
        self.invocation = invocation
        self.pod = pod
        self.subresource = subresource
        self.query = query
        self.streams = streams
        self.wantsTerminal = wantsTerminal
    }

    /// Runs the command to completion.
    ///
    /// - Throws: `.exit` with the command's code if that is not 0, after printing a message.
    func run() async throws(KubectlError) {
        switch try await outcome() {
        case .exited(0): return
        case .exited(let code):
            try await invocation.printError("command terminated with exit code \(code)\n")
            throw .exit(Int32(truncatingIfNeeded: code))
        case .failed(let status): throw .message(status.message)
        }
    }

    /// Runs the command to its end, and returns the outcome even if it failed.
    func outcome() async throws(KubectlError) -> RemoteSession.Outcome {
        let wantsInput = streams.input != nil
        var tty = wantsTerminal
        if tty, !wantsInput || invocation.environment.terminal == nil {
            if invocation.environment.terminal == nil {
                try await invocation.printError(
                    "Unable to use a TTY - input is not a terminal or the right kind of file\n")
            }
            tty = false
        }
        if let greeting { try await invocation.printError(greeting) }
        let terminal = tty ? reachableTerminal() : nil
        var query = self.query
        if wantsInput { query.append(("stdin", "true")) }
        query.append(("stdout", "true"))
        if tty { query.append(("tty", "true")) } else { query.append(("stderr", "true")) }
        let session = try await open(query, terminal)
        let outcome = try await join(session, input: terminal == nil ? streams.input : nil).get()
        if let redirected = terminal as? RedirectedTerminal {
            try? await redirected.waitForRoom()
            // On a broken pipe, kubectl exits without reporting the command's result.
            if redirected.isBroken { throw .exit(1) }
        }
        return outcome
    }

    /// The learner's terminal. If the output is redirected, only the terminal's keyboard is used.
    private func reachableTerminal() -> (any Terminal)? {
        let environment = invocation.environment
        guard let terminal = environment.terminal, !environment.isOutputTerminal else {
            return environment.terminal
        }
        return RedirectedTerminal(
            invocation.simulation, keyboard: terminal, output: streams.output)
    }

    private func open(
        _ query: [(String, String)], _ terminal: (any Terminal)?
    ) async throws(KubectlError) -> RemoteSession {
        let response = try await invocation.client().send(
            "POST", pod.path(subresource), query: query, terminal: terminal)
        guard case .upgrade(.command(let command)) = response.body else {
            throw .message("unable to upgrade connection: empty server response")
        }
        // A runtime error is not a server error, so its message is printed unchanged.
        do { return try await command.start() } catch { throw .message(error.message) }
    }

    /// Copies the streams until the command has ended and its output is written, or until the output has no reader.
    private func join(
        _ session: RemoteSession, input: (any ByteSource)?
    ) async -> Result<RemoteSession.Outcome, KubectlError> {
        if input == nil { session.standardInput.closeWriting() }
        return await withTaskCancellationHandler {
            await withTaskGroup(of: Bool.self) { group in
                group.addTask { [streams] in
                    await session.standardOutput.copy(to: streams.output)
                }
                group.addTask { [streams] in await session.standardError.copy(to: streams.error) }
                let typing = input.map { input in
                    invocation.simulation.spawn("kubectl stdin") {
                        [simulation = invocation.simulation] in
                        // Wait briefly, so that a session that fails at once does not consume the next typed line.
                        guard (try? await simulation.sleep(for: .milliseconds(1))) != nil else {
                            return
                        }
                        await input.copy(to: session.standardInput)
                        session.standardInput.closeWriting()
                    }
                }
                let isBroken = await group.contains(false)
                typing?.cancel()
                if Task.isCancelled || isBroken { session.abandon() }
                if Task.isCancelled { return .failure(.interrupted) }
                if isBroken {
                    // On a broken pipe, kubectl exits without reporting the command's result.
                    group.cancelAll()
                    return .failure(.exit(1))
                }
                return (try? await session.wait()).map { .success($0) } ?? .failure(.interrupted)
            }
        } onCancel: {
            session.abandon()
        }
    }
}

extension ByteSource {
    /// Copies to `sink` until either side ends. Returns false if the sink ended first.
    @discardableResult
    func copy(to sink: any ByteSink) async -> Bool {
        while let bytes = try? await read(upTo: 65_536) {
            do { try await sink.write(bytes) } catch { return false }
        }
        return true
    }
}
