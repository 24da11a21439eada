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

    @Test("small writes become one, and a large one keeps its place between them")
    func joins() throws {
        let channel = EmbeddedChannel(handler: WriteJoiner())
        let large = String(repeating: "x", count: WriteJoiner.recordBytes)
        for text in ["a", "b", large, "c", "d"] {
            channel.write(ByteBuffer(string: text), promise: nil)
        }
        channel.flush()
        #expect(try written(to: channel) == ["ab", large, "cd"])
    }

    @Test("a write's promise is fulfilled when it and the writes before it are sent")
    func promise() throws {
        let channel = EmbeddedChannel(handler: WriteJoiner())
        channel.write(ByteBuffer(string: "a"), promise: nil)
        try channel.writeAndFlush(ByteBuffer(string: "b")).wait()
        #expect(try written(to: channel) == ["ab"])
    }
}
