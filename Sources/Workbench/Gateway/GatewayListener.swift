package import Cluster
import Foundation
import NIOCore
import NIOPosix
import NIOSSL
package import PKI
package import Simulation

/// An HTTPS listener on 127.0.0.1 in front of an API server inside a simulation.
///
/// Clients wait until `driver.run()` is called, and are disconnected when it ends.
package final class GatewayListener: Sendable {
    package let driver: RealTimeDriver
    /// The port on which the gateway listens.
    package var port: Int { socket.number }
    private let socket: LoopbackPort
    private let requests: RequestPipeline

    /// Listens on `port` (0 for any free port), and presents `identity` to clients. `authorities`
    /// are the CAs whose client certificates the API server accepts.
    ///
    /// - Throws: `GatewayError` if the port or the identity cannot be used.
    package init(
        simulation: Simulation, driver: RealTimeDriver, identity: Identity, port: Int,
        timeouts: ClientTimeouts = ClientTimeouts(),
        authorities: ClientAuthorities = ClientAuthorities(),
        handler: @escaping @Sendable () -> ComponentTransport.APIHandler?
    ) throws(GatewayError) {
        self.driver = driver
        let context: NIOSSLContext
        do {
            context = try TLSSettings.makeContext(identity, authorities: authorities.named)
        } catch {
            throw GatewayError("cannot use the server's certificate: \(error)")
        }
        requests = RequestPipeline(
            simulation: simulation, driver: driver, timeouts: timeouts, handler: handler)
        let connections = ConnectionPipeline(
            tls: context, intermediates: authorities.intermediates, pipeline: requests)
        socket = try LoopbackPort(port)
        driver.whenRunning { [socket] loop in
            ServerBootstrap(group: loop)
                .serverChannelOption(.backlog, value: Defaults.backlog)
                .childChannelInitializer { connections.configure($0) }
                .withBoundSocket(socket.handle.duplicate()).whenFailure {
                    preconditionFailure("an event loop cannot use a listening socket: \($0)")
                }
        }
    }

    /// Ends every watch and log cleanly, so that clients see no error, then calls `done`.
    ///
    /// Call it from any thread. `done` runs in the simulation.
    package func endStreams(_ done: @escaping @Sendable () -> Void) {
        driver.inject { [requests] in
            await requests.endStreams()
            done()
        }
    }

    /// Frees the port. Call this method only while the driver is not running.
    package func close() { socket.close() }
}

/// The CAs for client certificates.
package struct ClientAuthorities: Sendable {
    /// The CA certificates (DER) that the server lists when it requests a client certificate.
    package var named: [[UInt8]]
    /// The DER certificates that link a client's certificate to the API server's CA. Clients may omit them.
    package var intermediates: [[UInt8]]

    package init(named: [[UInt8]] = [], intermediates: [[UInt8]] = []) {
        self.named = named
        self.intermediates = intermediates
    }
}

/// An error that keeps the gateway from serving, with a message for the user.
package struct GatewayError: Error, Sendable, CustomStringConvertible {
    package var description: String

    package init(_ description: String) { self.description = description }

    init(port: Int, _ error: any Error) {
        switch (error as? IOError)?.errnoCode {
        case EADDRINUSE:
            description =
                "port \(port) of 127.0.0.1 is in use; choose another with --port, or 0 for any"
        case EACCES:
            description = "port \(port) of 127.0.0.1 is not allowed to this user; choose another"
        default: description = "cannot listen on 127.0.0.1:\(port): \(error)"
        }
    }
}
