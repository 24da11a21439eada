import PageData

/// Reassembles one paste or one file that a page sends in several messages.
///
/// Nothing is typed until the last part arrives, so a lost connection cannot truncate a paste.
struct Paste {
    private var bytes: [UInt8] = []
    private let limit: Int

    /// `limit` is the largest number of bytes that the receiver accepts.
    init(limit: Int = PageData.Defaults.pasteBytes) { self.limit = limit }

    /// Appends `part`, unless the paste is already over the limit. The receiver refuses a paste that is too long.
    mutating func add(_ part: String) {
        if bytes.count <= limit { bytes += part.utf8 }
    }

    /// Adds the `last` part, and returns the whole paste. A single keystroke is treated as a one-part paste.
    mutating func finish(with last: String) -> [UInt8] {
        add(last)
        return exchange(&bytes, with: [])
    }
}
