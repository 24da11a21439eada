import API
import TestSupport
import Testing

@testable import Gateway

@Suite("FrameMemory", .contained)
struct FrameMemoryTests {
    private static func event(_ type: WatchEvent.Kind, _ colour: String) -> WatchEvent {
        WatchEvent(
            type: type,
            object: [
                "kind": "ConfigMap", "apiVersion": "v1",
                "metadata": ["name": "a", "resourceVersion": "17"], "data": ["c": .string(colour)],
            ])
    }

    @Test("every watcher gets the right event in its own format, whatever is cached")
    func frames() {
        var memory = FrameMemory()
        let events = [
            Self.event(.added, "red"), Self.event(.added, "blue"), Self.event(.deleted, "blue"),
        ]
        for event in events + events.reversed() {
            for type in [MediaType.json, MediaType.protobuf + ";stream=watch", nil, nil] {
                #expect(memory.frame(event, contentType: type) == event.frame(contentType: type))
            }
        }
    }

    @Test("a watcher that is 1000 events behind reuses the bytes encoded for the first watcher")
    func backlog() {
        var memory = FrameMemory()
        let events = (1...1000).map {
            WatchEvent(type: .added, object: ["metadata": ["resourceVersion": .string("\($0)")]])
        }
        let first = events.map { memory.frame($0, contentType: nil) }
        let second = events.map { memory.frame($0, contentType: nil) }
        func address(_ bytes: [UInt8]) -> UnsafeRawPointer? { bytes.withUnsafeBytes(\.baseAddress) }
        #expect(first.map(address) == second.map(address))
    }
}
