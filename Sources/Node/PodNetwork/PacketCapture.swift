package import Simulation

/// The packets that pass the interfaces of one namespace, for `tcpdump`.
///
/// Differs: `tcpdump` sees only connections that open while it runs, without bare acknowledgements of
/// data, TLS handshakes, ICMP, or the requests of components and kubectl to the API server.
package final class PacketCapture: Sendable {
    /// One packet at one interface.
    package struct Frame: Sendable {
        package let instant: SimulatedInstant
        package let device: String
        package let isIncoming: Bool
        package let packet: Packet
        /// TCP's flags as tcpdump writes them: `S`, `S.`, `P.`.
        package let flags: String
        package let payload: [UInt8]
    }

    let namespace: NetworkNamespace
    package let frames: Mailbox<Frame>

    /// Starts capturing. The caller must call `stop` later.
    package init(_ namespace: NetworkNamespace) {
        self.namespace = namespace
        frames = Mailbox(namespace.network.simulation)
        namespace.network.captures.append(self)
    }

    /// Ends the capture; frames that were captured can still be read.
    package func stop() {
        namespace.network.captures.removeAll { $0 === self }
        frames.finish()
    }
}

/// The captured interfaces on a connection's path, with the packet's addresses at each interface.
struct CapturePoints: Sendable {
    private var points:
        [(capture: PacketCapture, device: String, isIncoming: Bool, packet: Packet)] = []

    mutating func add(
        _ packet: Packet, at device: String, of namespace: NetworkNamespace, isIncoming: Bool
    ) {
        for capture in namespace.network.captures where capture.namespace === namespace {
            points.append((capture, device, isIncoming, packet))
        }
    }

    /// Records one packet from the client or the server at each capture point.
    func show(_ flags: String, _ payload: [UInt8] = [], isReply: Bool = false) {
        for point in isReply ? points.reversed() : points
        where point.capture.frames.count < Defaults.captureBacklog {
            var packet = point.packet
            if isReply { swap(&packet.source, &packet.destination) }
            point.capture.frames.send(
                .init(
                    instant: point.capture.namespace.network.simulation.now, device: point.device,
                    isIncoming: point.isIncoming != isReply, packet: packet, flags: flags,
                    payload: payload))
        }
    }

    /// The callback that a `Wire` calls for one direction; nil if no capture is running.
    func tap(isReply: Bool) -> (@Sendable ([UInt8]?) -> Void)? {
        if points.isEmpty { return nil }
        return { show($0 == nil ? "F." : "P.", $0 ?? [], isReply: isReply) }
    }
}
