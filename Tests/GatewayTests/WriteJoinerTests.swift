import NIOCore
import NIOEmbedded
import TestSupport
import Testing

@testable import Gateway

@Suite("WriteJoiner", .contained)
struct WriteJoinerTests {
    private func written(to channel: EmbeddedChannel) throws -> [String] {
        var texts: [String] = []
        while let buffer = try channel.readOutbound(as: ByteBuffer.self) {
            texts.append(String(buffer: buffer))
        }
        return texts
    }

    @Test("consecutive small writes are joined, and a large write stays separate and in order")
    func joins() throws {
        let channel = EmbeddedChannel(handler: WriteJoiner())
        let large = String(repeating: "x", count: WriteJoiner.recordBytes)
        for text in ["a", "b", large, "c", "d"] {
            channel.write(ByteBuffer(string: text), promise: nil)
        }
        channel.flush()
        #expect(try written(to: channel) == ["ab", large, "cd"])
    }

    @Test("small writes that are flushed in one turn of the event loop are joined")
    func flushes() throws {
        let channel = EmbeddedChannel(handler: WriteJoiner())
        for text in ["a", "b"] { channel.writeAndFlush(ByteBuffer(string: text), promise: nil) }
        channel.embeddedEventLoop.run()
        #expect(try written(to: channel) == ["ab"])
    }

    @Test("what was flushed is sent before the connection closes")
    func close() throws {
        let channel = EmbeddedChannel(handler: WriteJoiner())
        channel.writeAndFlush(ByteBuffer(string: "a"), promise: nil)
        channel.close(promise: nil)
        #expect(try written(to: channel) == ["a"])
    }

    @Test("a write's promise is fulfilled when it and the writes before it are sent")
    func promise() throws {
        let channel = EmbeddedChannel(handler: WriteJoiner())
        channel.write(ByteBuffer(string: "a"), promise: nil)
        try channel.writeAndFlush(ByteBuffer(string: "b")).wait()
        #expect(try written(to: channel) == ["ab"])
    }
}
