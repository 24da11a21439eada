import Simulation

/// One direction of a connection. Segments arrive in order, after the route's latency.
///
/// While a cut or a packet rule blocks the connection, no segment arrives.
///
/// Differs: a blocked connection waits until packets pass again; Linux gives up after about 15 minutes.
final class Wire: Sendable {
    /// A unit of transfer: either bytes or one message of a TLS handshake.
    enum Segment: Sendable {
        case bytes([UInt8])
        case handshake(TLSMessage)
    }

    private struct State {
        var segments: [(arrival: SimulatedInstant, segment: Segment)] = []
        var bufferedBytes = 0
        var isEnded = false
        var isBroken = false
        /// Whether a reader has had to wait for a blocked path.
        var hasStalled = false
    }
    private let simulation: Simulation
    private let latency: Duration
    private let path: ConnectionPath
    private let networkChanges: WaitQueue
    private let tap: (@Sendable ([UInt8]?) -> Void)?
    private let state: Confined<State>
    private let readers: WaitQueue
    private let writers: WaitQueue

    /// `tap` is called with the data of each segment, and with nil at the end.
    init(along route: SimulatedNetwork.Route, tap: (@Sendable ([UInt8]?) -> Void)?) {
        self.tap = tap
        simulation = route.namespace.network.simulation
        latency = route.latency
        path = route.path
        networkChanges = route.namespace.network.changes
        state = Confined(simulation, State())
        readers = WaitQueue(simulation)
        writers = WaitQueue(simulation)
    }

    func send(_ segment: Segment) async throws(WriteError) {
        while true {
            if state.value.isBroken || state.value.isEnded { throw .broken }
            if state.value.bufferedBytes < Defaults.bufferBytes { break }
            do { try await writers.wait() } catch { throw .cancelled }
        }
        if case .bytes(let bytes) = segment {
            if bytes.isEmpty { return }
            state.value.bufferedBytes += bytes.count
            tap?(bytes)
        }
        state.value.segments.append((simulation.now.advanced(by: latency), segment))
        readers.wakeAll()
    }

    /// Returns at most `limit` bytes of the next segment; nil after the sender has closed its side.
    func next(upTo limit: Int = .max) async throws(CancellationError) -> Segment? {
        while state.value.segments.isEmpty {
            if state.value.isEnded || state.value.isBroken { return nil }
            try await readers.wait()
        }
        let arrival = state.value.segments[0].arrival
        if arrival > simulation.now { try await simulation.sleep(until: arrival) }
        while !state.value.isBroken, !path.isOpen {
            state.value.hasStalled = true
            try await networkChanges.wait()
        }
        // Another reader may have taken the segment while this reader was waiting.
        guard !state.value.segments.isEmpty else { return try await next(upTo: limit) }
        defer { writers.wakeAll() }
        guard case .bytes(let bytes) = state.value.segments[0].segment else {
            return state.value.segments.removeFirst().segment
        }
        state.value.bufferedBytes -= min(bytes.count, limit)
        if bytes.count <= limit {
            state.value.segments.removeFirst()
            return .bytes(bytes)
        }
        state.value.segments[0].segment = .bytes(Array(bytes.dropFirst(limit)))
        return .bytes(Array(bytes.prefix(limit)))
    }

    /// Closes the sending side.
    func end() {
        if !state.value.isEnded { tap?(nil) }
        state.value.isEnded = true
        readers.wakeAll()
        writers.wakeAll()
    }

    /// Closes the receiving side: later writes fail.
    func breakOff() {
        state.value.isBroken = true
        state.value.segments = []
        if state.value.hasStalled { networkChanges.wakeAll() }
        readers.wakeAll()
        writers.wakeAll()
    }
}
