package import Simulation

/// One end of a TCP connection, with a byte stream in each direction and optional TLS.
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
    /// The peer's address as this end sees it. A client of a Service sees the Service's address.
    package let remote: Endpoint
    /// The typed command that opened the connection. Set only at the server's end.
    package let opener: TypedWork?
    /// The servers through which the typed command's connection has passed. Set only at the server's end.
    package let passage: Passage?
    /// The `Routine` pass that opened the connection. Set only at the server's end.
    let pass: Routine.Pass?
    /// The lab check that opened the connection. Set only if servers must not log the check's requests.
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
            // A server without TLS reads the start of a TLS record, and rejects it as a malformed line.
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

    /// Copies data in both directions between the two connections, and then closes both.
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
