package import PodNetwork
import Simulation

/// Carries the streams of a command that runs for a client on another machine, as with `ssh` and `kubectl exec`.
///
/// While a network cut or a packet rule blocks the connection, the command keeps running, and its output is held as in
/// a socket's send buffer. The client gets that output when packets pass again.
package final class RemoteStreams: Sendable {
    private struct State {
        var held: [(sink: any ByteSink, bytes: [UInt8])] = []
        var heldBytes = 0
        /// The task that delivers the held output; nil if no output is held.
        var delivery: Task<Void, Never>?
        var isClosed = false
    }

    private let route: SimulatedNetwork.Route
    private let simulation: Simulation
    private let state: Confined<State>
    private let progress: WaitQueue

    /// `route` leads from the client to the command's machine.
    package init(over route: SimulatedNetwork.Route) {
        self.route = route
        simulation = route.namespace.network.simulation
        state = Confined(simulation, State())
        progress = WaitQueue(simulation)
    }

    /// Returns the command's streams, which are connected to the client's `streams`.
    package func carrying(_ streams: Process.Streams) -> Process.Streams {
        var carried = streams
        if streams.input is BytePipe { carried.input = route.carrying(streams.input) }
        carried.output = Sink(connection: self, client: MeteredSink.unwrapping(streams.output))
        carried.error = Sink(connection: self, client: MeteredSink.unwrapping(streams.error))
        carried.isConnected = { [route] in route.path.isOpen }
        return carried
    }

    /// Waits until no output is held.
    package func flush() async throws(CancellationError) {
        while state.value.delivery != nil { try await progress.wait() }
    }

    /// Drops the held output, because the client has gone.
    package func close() {
        state.value.isClosed = true
        state.value.delivery?.cancel()
    }

    private func write(_ bytes: [UInt8], to sink: any ByteSink) async throws(WriteError) {
        while state.value.heldBytes >= Defaults.sendBufferBytes {
            do { try await progress.wait() } catch { throw .cancelled }
        }
        if state.value.delivery == nil, route.path.isOpen { return try await sink.write(bytes) }
        if state.value.isClosed { throw .broken }
        state.value.held.append((sink, bytes))
        state.value.heldBytes += bytes.count
        if state.value.delivery == nil {
            state.value.delivery = simulation.spawn("held output") { await self.deliver() }
        }
    }

    private func deliver() async {
        while !state.value.held.isEmpty {
            guard (try? await route.waitUntilOpen()) != nil, !state.value.isClosed else { break }
            let (sink, bytes) = state.value.held.removeFirst()
            state.value.heldBytes -= bytes.count
            progress.wakeAll()
            try? await sink.write(bytes)
        }
        state.value.held = []
        state.value.heldBytes = 0
        state.value.delivery = nil
        progress.wakeAll()
    }

    /// The command's end of one output stream.
    private struct Sink: ByteSink {
        let connection: RemoteStreams
        let client: any ByteSink

        var discards: Bool { client.discards }

        func write(_ bytes: [UInt8]) async throws(WriteError) {
            try await connection.write(bytes, to: client)
        }

        /// If output is held, the stream stays open until the session ends.
        func closeWriting() {
            if connection.state.value.delivery == nil { client.closeWriting() }
        }

        func countEndless(writers: Int) { client.countEndless(writers: writers) }
    }
}
