/// Joins the messages in which a page sends one paste.
///
/// Nothing is typed before the last part is here, so a lost connection cannot cut a paste.
struct Paste {
    private var bytes: [UInt8] = []

    /// Stops collecting once the paste is too long for `Keyboard`, which then refuses it.
    mutating func add(_ part: String) {
        if bytes.count <= Defaults.pasteBytes { bytes += part.utf8 }
    }

    /// The whole paste, or the key if no parts came before it.
    mutating func finish(with last: String) -> [UInt8] {
        add(last)
        return exchange(&bytes, with: [])
    }
}
