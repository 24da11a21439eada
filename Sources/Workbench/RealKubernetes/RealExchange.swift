import API
import Cluster
import NIOHTTP1
import Simulation

/// One request from a task in a simulation to a real server. The socket is read only as fast as that task consumes the
/// response.
final class RealExchange: ByteSource {
    private enum Arrival: Sendable {
        case event(RealServer.Event, onTaken: UnsafeContinuation<Void, Never>)
        case failure(String)
    }

    private let arrivals: Mailbox<Arrival>
    private let messages: AsyncStream<[UInt8]>.Continuation
    private let socket: Task<Void, Never>
    private let state: Confined<(failure: String?, unread: ArraySlice<UInt8>)>

    /// Starts the request. The response's head must arrive within `limit`, not counting an exec plugin's time.
    init(
        _ request: APIRequest, subprotocols: [String] = [], to server: RealServer, limit: Duration,
        _ simulation: Simulation
    ) {
        let arrivals = Mailbox<Arrival>(simulation)
        let hasHead = Confined(simulation, false)
        let (stream, messages) = AsyncStream<[UInt8]>.makeStream()
        self.arrivals = arrivals
        self.messages = messages
        state = Confined(simulation, (nil, []))
        socket = Task.detached {
            do throws(ClusterError) {
                try await server.exchange(request, subprotocols: subprotocols, messages: stream) {
                    simulation.inject {
                        try? await simulation.sleep(for: limit)
                        if !hasHead.value {
                            arrivals.send(.failure("net/http: timeout awaiting response headers"))
                        }
                    }
                } take: { event in
                    await withUnsafeContinuation { taken in
                        let isAdmitted = simulation.inject {
                            hasHead.value = true
                            arrivals.isFinished
                                ? taken.resume() : arrivals.send(.event(event, onTaken: taken))
                        }
                        if !isAdmitted { taken.resume() }
                    }
                }
            } catch { simulation.inject { arrivals.send(.failure(error.description)) } }
        }
    }

    /// Why the exchange has ended early; nil if it has not.
    var failure: String? { state.value.failure }

    func head() async throws(TransportError) -> HTTPResponseHead {
        if case .head(let head)? = await next() { return head }
        throw failure.map(TransportError.unreachable) ?? .cancelled
    }

    /// The next part of the body, or the next message; nil at the end.
    func nextBytes() async -> [UInt8]? {
        if case .bytes(let bytes)? = await next() { bytes } else { nil }
    }

    private func next() async -> RealServer.Event? {
        switch try? await arrivals.next() {
        case .event(let event, let taken)?:
            taken.resume()
            if case .end = event { closeReading() }
            return event
        case .failure(let reason)?: state.value.failure = reason
        case nil: break
        }
        closeReading()
        return nil
    }

    func send(_ message: [UInt8]) { messages.yield(message) }

    func read(upTo limit: Int) async throws(CancellationError) -> [UInt8]? {
        while state.value.unread.isEmpty {
            guard let bytes = await nextBytes() else {
                if Task.isCancelled { throw CancellationError() }
                return nil
            }
            state.value.unread = bytes[...]
        }
        defer { state.value.unread = state.value.unread.dropFirst(limit) }
        return Array(state.value.unread.prefix(limit))
    }

    func closeReading() {
        arrivals.finish()
        while let arrival = arrivals.nextNow() {
            if case .event(_, let taken) = arrival { taken.resume() }
        }
        socket.cancel()
    }
}
