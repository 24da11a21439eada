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

    @Test("every watcher gets its own event in its own form, whatever was remembered")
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
}
