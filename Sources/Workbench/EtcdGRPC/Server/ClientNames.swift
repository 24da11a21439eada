import NIOCore
import NIOSSL
import NIOTLS
import PKI
import Synchronization

/// The common name of the client certificate on each connection.
///
/// gRPC gives a service the peer's address but not its certificate. So the name is recorded after
/// the TLS handshake, and looked up by the address.
final class ClientNames: Sendable {
    private let names = Mutex<[String: String]>([:])

    /// Returns the common name of the client at `peer`, an address in gRPC's format such as `ipv4:127.0.0.1:40312`.
    func name(of peer: String) -> String? { names.withLock { $0[peer] } }

    fileprivate func note(_ name: String?, for peer: String) {
        names.withLock { $0[peer] = name }
    }
}

/// Records the client's name after the TLS handshake, and removes the name when the connection
/// ends. Closes the connection if the handshake takes too long.
final class HandshakeObserver: ChannelInboundHandler {
    typealias InboundIn = Any
    private let names: ClientNames
    private var peer = ""
    private var deadline: Scheduled<Void>?

    init(_ names: ClientNames) { self.names = names }

    func handlerAdded(context: ChannelHandlerContext) {
        let address = context.remoteAddress
        peer = "ipv4:\(address?.ipAddress ?? ""):\(address?.port ?? 0)"
        let channel = context.channel
        deadline = context.eventLoop.scheduleTask(in: Defaults.handshakeMax) {
            channel.close(promise: nil)
        }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case TLSUserEvent.handshakeCompleted = event {
            deadline?.cancel()
            let leaf = try? context.pipeline.syncOperations.nioSSL_peerCertificate()?.toDERBytes()
            let subject = leaf.flatMap { CertificateVerifier.subject(ofDER: $0) }
            names.note(subject?.commonName, for: peer)
        }
        context.fireUserInboundEventTriggered(event)
    }

    func channelInactive(context: ChannelHandlerContext) {
        deadline?.cancel()
        names.note(nil, for: peer)
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // The TLS handshake has failed, so no error can be sent to the client.
        context.close(promise: nil)
    }
}
