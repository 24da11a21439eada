import Foundation
import NIOCore
import NIOPosix
import Platform

/// Wakes an event loop from any thread, by writing to a socket that the loop polls.
///
/// SwiftNIO polls its sockets only when it has no task left. Work that reschedules itself with
/// `execute` would starve the clients; work that uses the doorbell alternates with them.
final class Doorbell: Sendable {
    private let button: FileHandle
    private let bell: FileHandle

    init() {
        guard let ends = Sockets.pair() else { preconditionFailure("no file descriptor is left") }
        button = FileHandle(fileDescriptor: ends.own, closeOnDealloc: true)
        bell = FileHandle(fileDescriptor: ends.other, closeOnDealloc: true)
    }

    /// Wakes the event loop. If `listen` has not been called yet, the ring is delivered when `listen` starts.
    func ring() { Sockets.send([0], to: button.fileDescriptor) }

    /// Calls `action` after each ring, until `loop` ends. Call it on `loop`.
    func listen(on loop: any EventLoop, _ action: @escaping () -> Void) {
        let listener = NIOLoopBound(Listener(action), eventLoop: loop)
        ClientBootstrap(group: loop).channelInitializer { channel in
            loop.makeCompletedFuture {
                try channel.pipeline.syncOperations.addHandler(listener.value)
            }
        }.withConnectedSocket(bell.duplicate()).whenFailure {
            preconditionFailure("an event loop cannot use a pair of sockets: \($0)")
        }
    }

    private final class Listener: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer
        private let action: () -> Void

        init(_ action: @escaping () -> Void) { self.action = action }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) { action() }
    }
}

extension FileHandle {
    /// A second descriptor of the same socket, for SwiftNIO to own and close.
    func duplicate() -> Int32 { fcntl(fileDescriptor, F_DUPFD_CLOEXEC, 0) }
}
