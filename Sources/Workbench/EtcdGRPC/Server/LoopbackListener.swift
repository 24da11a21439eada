import GRPCNIOTransportHTTP2Posix
import NIOCore
import NIOPosix
import NIOSSL

/// Accepts connections on 127.0.0.1 with mutual TLS.
struct LoopbackListener: HTTP2ServerTransport.ListenerFactory {
    /// The event loop of all connections.
    let loop: any EventLoop
    let tls: NIOSSLContext
    let names: ClientNames
    let port: Int
    /// This promise succeeds with the listening port, or fails if the port cannot be bound.
    let bound: EventLoopPromise<Int>
    let entrance: SimulationEntrance
    let pages: PlainAnswer.Source?

    var eventLoopGroup: any EventLoopGroup { loop }

    func makeListeningChannel(
        listenerConfigurator: HTTP2ServerTransport.ListenerConfigurator,
        connectionConfigurator: HTTP2ServerTransport.ConnectionConfigurator
    ) async throws -> NIOAsyncChannel<
        HTTP2ServerTransport.ConnectionConfigurator.ConnectionChannel, Never
    > {
        do {
            let channel = try await ServerBootstrap(group: loop)
                .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
                .serverChannelInitializer { listenerConfigurator.configure(channel: $0) }
                .bind(host: "127.0.0.1", port: port) { channel in
                    channel.eventLoop.makeCompletedFuture {
                        let operations = channel.pipeline.syncOperations
                        try operations.addHandler(NIOSSLServerHandler(context: tls))
                        try operations.addHandler(HandshakeObserver(names))
                        if let pages { try operations.addHandler(ProtocolSwitch(entrance, pages)) }
                        try operations.addHandler(PingAnswerer(behindPreface: true))
                    }.flatMap {
                        connectionConfigurator.configure(
                            channel: channel, tls: .configured(requireALPN: false))
                    }
                }
            bound.succeed(channel.channel.localAddress?.port ?? port)
            return channel
        } catch {
            bound.fail(error)
            throw error
        }
    }
}
