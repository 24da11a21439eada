import API

/// A cache of recently encoded events, because many watchers receive the same event.
///
/// If watchers pause or fall behind, one of them can be hundreds of events ahead of the next. The cache therefore has
/// one slot for each event that fits in a watcher's queue. The object's resource version selects the slot. An entry is
/// reused only for the same value tree in the same format.
///
/// Upstream: kubernetes apiserver/pkg/storage/cacher/caching_object.go.
struct FrameMemory {
    private struct Frame {
        var event: WatchEvent
        var contentType: String?
        var bytes: [UInt8]
    }
    private var frames: [Frame?] = []
    /// How many more bytes may be added before the cache is cleared.
    private var bytesLeft = 0

    mutating func frame(_ event: WatchEvent, contentType: String?) -> [UInt8] {
        if bytesLeft <= 0 {
            frames = Array(repeating: nil, count: Defaults.framesRemembered)
            bytesLeft = Defaults.rememberedBytesMax
        }
        let version = event.object["metadata"]["resourceVersion"].string.flatMap { Int($0) } ?? 0
        let place = abs(version % frames.count)
        if let frame = frames[place], frame.event.type == event.type,
            frame.contentType == contentType, frame.event.object.isIdentical(to: event.object)
        {
            return frame.bytes
        }
        let bytes = event.frame(contentType: contentType)
        frames[place] = Frame(event: event, contentType: contentType, bytes: bytes)
        bytesLeft -= bytes.count
        return bytes
    }
}
