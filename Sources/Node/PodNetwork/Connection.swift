package import Simulation

/// One end of a TCP connection: bytes to read, bytes to write, and perhaps TLS.
///
/// ```
///   client end                                 server end
///   write ──▶ [ outbound, one-way latency ] ──▶ read
///   read  ◀── [ inbound,  one-way latency ] ◀── write
/// ```
/// The TLS handshake exchanges real certificates (`TLSHandshake.swift`). The data after it is
/// not encrypted, because it never leaves the simulation.
package final class Connection: ByteSource, ByteSink, PassageCarrier {
    package let local: Endpoint
    /// The peer's address as this end sees it: for a client of a Service, the Service's address.
    package let remote: Endpoint
    /// At the server's end, the typed command that has opened the connection.
    package let opener: TypedWork?
    /// At the server's end, the servers that the typed command's connection has passed.
    package let passage: Passage?
    /// At the server's end, the pass of a `Routine` that has opened the connection.
    let pass: Routine.Pass?
    /// The check that has opened the connection, if servers are not to log its requests.
    let quietPeek = Peek.isQuiet ? Peek.current : nil
    let simulation: Simulation
    let inbound: Wire
    let outbound: Wire
    private let onClose: @Sendable () -> Void
    private let tls: Confined<TLSSession?>

    init(
        _ simulation: Simulation, local: Endpoint, remote: Endpoint, inbound: Wire, outbound: Wire,
        opener: TypedWork? = nil, passage: Passage? = nil, pass: Routine.Pass? = nil,
        onClose: @escaping @Sendable () -> Void
    ) {
        self.simulation = simulation
        self.pass = pass
        self.opener = opener
        self.passage = passage
        self.onClose = onClose
        self.local = local
        self.remote = remote
        self.inbound = inbound
        self.outbound = outbound
        tls = Confined(simulation, nil)
    }

    /// What the TLS handshake agreed on; nil on a plain connection.
    package internal(set) var tlsSession: TLSSession? {
        get { tls.value }
        set { tls.value = newValue }
    }

    /// The next bytes; nil at the end of the stream or after a reset.
    package func read(upTo limit: Int = .max) async throws(CancellationError) -> [UInt8]? {
        while let segment = try await inbound.next(upTo: limit) {
            switch segment {
            case .bytes(let bytes): return bytes
            // A server without TLS gets the start of a TLS record, and refuses it like any other malformed line.
            case .handshake(.clientHello): return Array("\u{16}\u{3}\u{1}\n".utf8.prefix(limit))
            case .handshake: continue
            }
        }
        return nil
    }

    package func write(_ bytes: [UInt8]) async throws(WriteError) {
        try await outbound.send(.bytes(bytes))
    }

    package func closeReading() { inbound.breakOff() }
    package func closeWriting() { outbound.end() }

    /// Closes both directions.
    package func close() {
        onClose()
        outbound.end()
        inbound.breakOff()
    }

    /// Passes on all that arrives on either connection to the other, then closes both.
    package func splice(with other: Connection) async {
        await withDiscardingTaskGroup { group in
            for (from, to) in [(self, other), (other, self)] {
                group.addTask {
                    while let segment = try? await from.inbound.next(),
                        (try? await to.outbound.send(segment)) != nil
                    {}
                    to.closeWriting()
                    from.closeReading()
                }
            }
        }
        close()
        other.close()
    }
}
