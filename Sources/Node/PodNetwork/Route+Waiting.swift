package import Simulation

/// Support for connections that carry a stream without a `Wire`, as `kubectl logs -f` does.
extension SimulatedNetwork.Route {
    /// Waits until no cut and no packet rule blocks the connection. Returns immediately if the connection is open.
    package func waitUntilOpen() async throws(CancellationError) {
        while !path.isOpen { try await namespace.network.changes.wait() }
    }

    /// Waits until a cut or a packet rule blocks the connection.
    package func waitUntilBlocked() async throws(CancellationError) {
        while path.isOpen { try await namespace.network.changes.wait() }
    }

    /// Wraps `channel` for the remote end, so that reads and writes wait while the connection is blocked.
    package func carrying(bothWays channel: any ByteSource & ByteSink) -> any ByteSource & ByteSink
    {
        RoutedChannel(source: carrying(channel), sink: channel, route: self)
    }

    /// Wraps `source` for the remote end, so that no bytes arrive while the connection is blocked.
    package func carrying(_ source: any ByteSource) -> any ByteSource {
        RoutedSource(source: source, route: self)
    }
}

private struct RoutedSource: ByteSource {
    let source: any ByteSource
    let route: SimulatedNetwork.Route

    var isEndless: Bool { source.isEndless }

    func read(upTo limit: Int) async throws(CancellationError) -> [UInt8]? {
        let bytes = try await source.read(upTo: limit)
        try await route.waitUntilOpen()
        return bytes
    }

    func closeReading() { source.closeReading() }

    func waitWhileEndless() async throws(CancellationError) { try await source.waitWhileEndless() }
}

private struct RoutedChannel: ByteSource, ByteSink {
    let source: any ByteSource
    let sink: any ByteSink
    let route: SimulatedNetwork.Route

    func read(upTo limit: Int) async throws(CancellationError) -> [UInt8]? {
        try await source.read(upTo: limit)
    }

    func write(_ bytes: [UInt8]) async throws(WriteError) {
        do { try await route.waitUntilOpen() } catch { throw .cancelled }
        try await sink.write(bytes)
    }

    func closeReading() { source.closeReading() }

    func closeWriting() { sink.closeWriting() }
}
