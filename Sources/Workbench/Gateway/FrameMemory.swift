import API

/// A cache of recently encoded events, because many watchers receive the same event in turn.
///
/// The object's resource version selects the slot, and a new event evicts the old one. An entry is
/// reused only for the same value tree in the same format.
///
/// Upstream: kubernetes apiserver/pkg/storage/cacher/caching_object.go.
struct FrameMemory {
    private struct Frame {
        var event: WatchEvent
        var contentType: String?
        var bytes: [UInt8]
    }
    private var frames = [Frame?](repeating: nil, count: Defaults.framesRemembered)

    mutating func frame(_ event: WatchEvent, contentType: String?) -> [UInt8] {
        let version = event.object["metadata"]["resourceVersion"].string.flatMap { Int($0) } ?? 0
        let place = abs(version % frames.count)
        if let frame = frames[place], frame.event.type == event.type,
            frame.contentType == contentType, frame.event.object.isIdentical(to: event.object)
        {
            return frame.bytes
        }
        let bytes = event.frame(contentType: contentType)
        if bytes.count <= Defaults.rememberedFrameBytesMax {
            frames[place] = Frame(event: event, contentType: contentType, bytes: bytes)
        }
        return bytes
    }
}
