import NIOCore

/// Answers the other side's HTTP/2 pings before nio-http2 counts them.
///
/// ```
///   bytes ──▶ PING ✕ answered here
///             HEADERS, DATA, ... ──▶ NIOHTTP2Handler
/// ```
/// A grpc-go peer measures its bandwidth by sending a ping after each message. nio-http2 treats
/// more than 200 control frames in 30 seconds as an attack and closes the connection. Without this
/// handler, a client would lose its connection after about a hundred quick requests.
///
/// If the peer stops reading, this handler passes pings on for nio-http2 to count, so that answers cannot pile up.
final class PingAnswerer: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private var frames: PingFilter

    init(behindPreface: Bool) { frames = PingFilter(behindPreface: behindPreface) }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let (passed, answers) = frames.take(
            unwrapInboundIn(data), canAnswer: context.channel.isWritable)
        if answers.readableBytes > 0 {
            context.writeAndFlush(wrapOutboundOut(answers), promise: nil)
        }
        if passed.readableBytes > 0 { context.fireChannelRead(wrapInboundOut(passed)) }
    }
}

/// Removes the pings from a stream of HTTP/2 frames, which may arrive in arbitrary pieces (RFC 9113 §4.1, §6.7).
struct PingFilter {
    private static let prefaceSize = 24
    private static let headSize = 9
    private static let pingType: UInt8 = 6
    private static let acknowledged: UInt8 = 1
    private static let pingSize = 8

    /// Received bytes that are still too few to classify: a partial frame header or a partial ping.
    private var held = ByteBuffer()
    /// How many bytes of the current frame remain to be passed on unchanged.
    private var passing: Int

    /// A stream from a client begins with a connection preface, which is passed on unchanged.
    init(behindPreface: Bool) { passing = behindPreface ? Self.prefaceSize : 0 }

    /// Splits the input into the bytes to pass on, and the answers to the pings that were removed.
    mutating func take(
        _ bytes: ByteBuffer, canAnswer: Bool
    ) -> (passed: ByteBuffer, answers: ByteBuffer) {
        held.writeImmutableBuffer(bytes)
        var passed = ByteBuffer()
        var answers = ByteBuffer()
        while held.readableBytes > 0 {
            if passing > 0 {
                guard var part = held.readSlice(length: min(passing, held.readableBytes)) else {
                    break
                }
                passing -= part.readableBytes
                passed.writeBuffer(&part)
            } else if let size = frameSize {
                guard isPing, canAnswer else {
                    passing = size
                    continue
                }
                guard held.readableBytes >= size else { break }
                held.moveReaderIndex(forwardBy: Self.headSize)
                guard var payload = held.readSlice(length: Self.pingSize) else { break }
                answers.writeBytes(
                    [0, 0, UInt8(Self.pingSize), Self.pingType, Self.acknowledged, 0, 0, 0, 0])
                answers.writeBuffer(&payload)
            } else {
                break
            }
        }
        held.discardReadBytes()
        return (passed, answers)
    }

    /// The size of the first frame in `held`; nil if its header is incomplete.
    private var frameSize: Int? {
        guard held.readableBytes >= Self.headSize,
            let high: UInt8 = held.getInteger(at: held.readerIndex),
            let low: UInt16 = held.getInteger(at: held.readerIndex + 1)
        else { return nil }
        return Self.headSize + Int(high) << 16 + Int(low)
    }

    /// Whether `held` begins with a ping that wants an answer.
    private var isPing: Bool {
        let type: UInt8? = held.getInteger(at: held.readerIndex + 3)
        let flags: UInt8? = held.getInteger(at: held.readerIndex + 4)
        return type == Self.pingType && flags.map { $0 & Self.acknowledged == 0 } == true
            && frameSize == Self.headSize + Self.pingSize
    }
}
