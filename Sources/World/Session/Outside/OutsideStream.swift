import API
import Cluster
import Simulation

/// Converts one API server response to a call's output, and passes the call's input to the response's streams.
struct OutsideStream: Sendable {
    let simulation: Simulation
    let inputs: Mailbox<CallInput>
    let send: @Sendable (CallOutput) -> Void
    /// Returns the delay for a watch event that the API server sends now.
    var eventDelay: @Sendable () -> Duration = { .zero }

    /// Ends the call with `status` as its answer.
    func refuse(with status: Status) {
        send(.refusal(status))
        send(.end)
    }

    /// Forwards `result` to the client. Returns when the response has ended, or the task is cancelled.
    func carry(_ result: Result<APIResponse, TransportError>) async {
        switch result {
        case .success(let response): await carry(response)
        case .failure(.unreachable):
            send(
                .refusal(
                    .serviceUnavailable(
                        "the session's API server does not answer; at the prompt, type: why")))
        case .failure(.cancelled): break
        }
        send(.end)
    }

    private func carry(_ response: APIResponse) async {
        func begin(_ body: CallOutput.Body) {
            send(.answer(status: response.status, headers: response.headers, body))
        }
        switch response.body {
        case .bytes(let bytes): begin(.bytes(bytes))
        case .value(let value): begin(.bytes(JSONWriter.compact(value)))
        case .watch(let stream):
            defer { stream.stop() }
            begin(.watch)
            await forward(stream)
        case .stream(let source):
            begin(.stream)
            await pump(source, as: CallOutput.bytes)
        case .upgrade(.command(let command)):
            begin(
                .command(
                    stdin: command.stdin, stdout: command.stdout, stderr: command.stderr,
                    tty: command.tty))
            if (try? await inputs.next()) == .start { await run(command) }
        case .upgrade(.ports(let ports)):
            begin(.ports)
            if case .connect(let port)? = try? await inputs.next() {
                await connect(to: port, of: ports)
            }
        }
    }

    /// Sends each event when its delay has passed. No event overtakes an earlier one.
    private func forward(_ stream: WatchStream) async {
        let underWay = Mailbox<(event: WatchEvent, arrival: SimulatedInstant)>(simulation)
        await withTaskGroup(of: Void.self) { group in
            group.addTask {
                while let event = try? await stream.next() {
                    underWay.send((event, simulation.now.advanced(by: eventDelay())))
                }
                underWay.finish()
            }
            while let (event, arrival) = try? await underWay.next() {
                let wait = simulation.now.duration(to: arrival)
                if wait > .zero {
                    do { try await simulation.sleep(for: wait) } catch { return }
                }
                send(.event(event))
            }
        }
    }

    private func run(_ command: RemoteCommandRequest) async {
        let session: RemoteSession
        do { session = try await command.start() } catch { return send(.outcome(.failed(error))) }
        send(.begun)
        let typing = feed(session.standardInput, resize: session.resize)
        defer {
            typing.cancel()
            session.abandon()
        }
        await withTaskGroup(of: Void.self) { group in
            group.addTask { await pump(session.standardOutput, as: CallOutput.bytes) }
            group.addTask { await pump(session.standardError, as: CallOutput.errorBytes) }
        }
        if let outcome = try? await session.wait() { send(.outcome(outcome)) }
    }

    private func connect(to port: Int, of ports: any PodPorts) async {
        let connection: any ByteChannel
        do { connection = try await ports.connect(to: port) } catch {
            return send(.outcome(.failed(.serviceUnavailable(error.message))))
        }
        send(.begun)
        let upload = feed(connection)
        await pump(connection, as: CallOutput.bytes)
        upload.cancel()
    }

    private func pump(_ source: any ByteSource, as output: ([UInt8]) -> CallOutput) async {
        defer { source.closeReading() }
        while let bytes = try? await source.read(upTo: .max) { send(output(bytes)) }
    }

    private func feed(
        _ sink: any ByteSink, resize: @escaping @Sendable (TerminalSize) -> Void = { _ in }
    ) -> Task<Void, Never> {
        simulation.spawn("outside input") {
            defer { sink.closeWriting() }
            while let input = try? await inputs.next(), input != .endOfBytes {
                if case .bytes(let bytes) = input { try? await sink.write(bytes) }
                if case .resize(let columns, let rows) = input {
                    resize(TerminalSize(columns: columns, rows: rows))
                }
            }
        }
    }
}
