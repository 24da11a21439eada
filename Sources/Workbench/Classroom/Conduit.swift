import NIOCore
import NIOPosix

/// The server's end of a `PageLink`, on the event loop.
final class Conduit: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer

    private var channel: (any Channel)?
    private let onBytes: (ByteBuffer) -> Void
    private let onEnd: () -> Void

    /// Takes ownership of the descriptor.
    init(
        _ descriptor: Int32, on loop: any EventLoop, onEnd: @escaping () -> Void = {},
        onBytes: @escaping (ByteBuffer) -> Void
    ) {
        self.onBytes = onBytes
        self.onEnd = onEnd
        let bound = NIOLoopBound(self, eventLoop: loop)
        NIOPipeBootstrap(group: loop).channelOption(
            .writeBufferWaterMark, value: .init(low: 1, high: Defaults.inputBytes)
        ).channelInitializer { channel in
            bound.value.channel = channel
            return loop.makeCompletedFuture {
                try channel.pipeline.syncOperations.addHandler(bound.value)
            }
        }.takingOwnershipOfDescriptor(inputOutput: descriptor).whenFailure { _ in
            bound.value.onEnd()
        }
    }

    /// Sends one whole message, or drops it if the other side has left `Defaults.inputBytes` unread.
    func write(_ text: String) {
        if channel?.isWritable == true {
            channel?.writeAndFlush(ByteBuffer(string: text), promise: nil)
        }
    }

    func setReading(_ isReading: Bool) {
        try? channel?.syncOptions?.setOption(.autoRead, value: isReading)
    }
    func close() { channel?.close(promise: nil) }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        onBytes(unwrapInboundIn(data))
    }
    func errorCaught(context: ChannelHandlerContext, error: any Error) { close() }
    func channelInactive(context: ChannelHandlerContext) { onEnd() }
}
