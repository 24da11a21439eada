package import Etcd
import Foundation
import GRPCCore
import GRPCNIOTransportHTTP2Posix
import NIOCore
import NIOPosix
import NIOSSL
package import PKI
package import Simulation

/// etcd's gRPC interface on 127.0.0.1, in front of an etcd inside a simulation.
///
/// ```
///   etcdctl ──TLS──▶ LoopbackListener ──▶ EtcdRPCService ──▶ SimulationEntrance ──▶ EtcdService
///                    (one thread: an event loop of NIO)      (the simulation's thread)
/// ```
/// Requests wait until somebody drives the simulation.
package final class EtcdGRPCServer: Sendable {
    /// The port on which the server listens.
    package let port: Int
    private let serving: Task<Void, Never>

    /// Listens on `port` (0 for any free port), presents `identity`, and accepts only client
    /// certificates signed by one of `authorities` (DER).
    ///
    /// `service` is called in the simulation for every request. `members` has the real addresses
    /// for member lists. `pages` answers HTTP/1.1 clients.
    ///
    /// - Throws: If the port or the identity cannot be used.
    package init(
        simulation: Simulation, identity: Identity, authorities: [[UInt8]], port: Int,
        members: ServedMembers = ServedMembers(), pages: PlainAnswer.Source? = nil,
        service: @escaping @Sendable () -> any EtcdService
    ) throws(EtcdGRPCError) {
        let tls: NIOSSLContext
        do {
            tls = try EtcdTLS.serverContext(
                identity, authorities: authorities, offersHTTP1: pages != nil)
        } catch {
            throw EtcdGRPCError("cannot use etcd's certificate: \(error)")
        }
        let loop = MultiThreadedEventLoopGroup.singleton.next()
        let bound = loop.makePromise(of: Int.self)
        let names = ClientNames()
        let transport = HTTP2ServerTransport.Custom(
            listenerFactory: LoopbackListener(
                loop: loop, tls: tls, names: names, port: port, bound: bound,
                entrance: SimulationEntrance(simulation: simulation), pages: pages),
            config: Self.configuration)
        let server = GRPCServer(
            transport: transport,
            services: [
                EtcdRPCService(
                    entrance: SimulationEntrance(simulation: simulation), names: names,
                    members: members, service: service)
            ])
        serving = Task.detached(executorPreference: EventLoopExecutor(loop)) {
            try? await server.serve()
        }
        do { self.port = try bound.futureResult.wait() } catch {
            throw EtcdGRPCError(port: port, error)
        }
    }

    /// Closes the listener and every connection.
    package func close() { serving.cancel() }

    private static var configuration: HTTP2ServerTransport.Custom<LoopbackListener>.Config {
        var configuration = HTTP2ServerTransport.Custom<LoopbackListener>.Config.defaults
        configuration.rpc.maxRequestPayloadSize = Defaults.requestBytesMax
        configuration.http2.maxConcurrentStreams = Defaults.streamsMax
        configuration.http2.targetWindowSize = 1 << 20
        // etcdctl pings every 2 s, even if it has no active calls.
        configuration.connection.keepalive.clientBehavior = .init(
            minPingIntervalWithoutCalls: .seconds(1), allowWithoutCalls: true)
        return configuration
    }
}
