import PageData

/// Joins the messages in which a page sends one paste, or one file.
///
/// Nothing is typed before the last part is here, so a lost connection cannot cut a paste.
struct Paste {
    private var bytes: [UInt8] = []
    private let limit: Int

    /// `limit` is the most that the receiver takes. Unit: bytes.
    init(limit: Int = PageData.Defaults.pasteBytes) { self.limit = limit }

    /// Stops collecting once the paste is too long for the receiver, which then refuses it.
    mutating func add(_ part: String) {
        if bytes.count <= limit { bytes += part.utf8 }
    }

    /// Adds the `last` part, and returns the whole paste. A single key is a paste with one part.
    mutating func finish(with last: String) -> [UInt8] {
        add(last)
        return exchange(&bytes, with: [])
    }
}
