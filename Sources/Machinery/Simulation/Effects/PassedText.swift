/// What has gone through the pipes of a command, and what its programs have read from files.
///
/// It tells whether a value that a filter has changed or left out was there before the filter.
package struct PassedText: Hashable, Sendable {
    private struct Part: Hashable {
        let origin: Origin
        var bytes: [UInt8]
    }

    /// **Unit**: bytes, and parts, for one command.
    private static let (mostBytes, mostParts) = (1 << 20, 2000)

    private var parts: [Part] = []
    private var size = 0
    /// The origin of the text for which there was no room.
    private var lost: Origin?

    mutating func add(_ bytes: [UInt8], from origin: Origin) {
        if bytes.isEmpty || origin.isInvented { return }
        guard size + bytes.count <= Self.mostBytes, parts.count < Self.mostParts else {
            lost = lost ?? .nothing
            lost?.add(origin)
            return
        }
        size += bytes.count
        if parts.last?.origin == origin {
            parts[parts.count - 1].bytes += bytes
        } else {
            parts.append(Part(origin: origin, bytes: bytes))
        }
    }

    /// The text whose origin `fits`; nil if some of it was too much to keep.
    package func text(where fits: (Origin) -> Bool) -> String? {
        if let lost, fits(lost) { return nil }
        return String(
            decoding: parts.filter { fits($0.origin) }.flatMap(\.bytes), as: UTF8.self)
    }
}
