/// All text that a command's programs printed to any destination or read from files.
///
/// Use it to check whether a value existed before a filter changed or removed it.
package struct PassedText: Hashable, Sendable {
    /// Where a text came from, and which run printed it.
    package struct Source: Hashable, Sendable {
        package let origin: Origin
        /// The run that printed the text; nil if the text was read from a file.
        package let writer: Int?
    }

    /// Text with one source.
    package struct Part: Hashable, Sendable {
        package let source: Source
        /// The `Effect.position` at the time when the text was printed or read.
        let position: Int
        package fileprivate(set) var bytes: [UInt8]
    }

    /// The most bytes that are kept for one command.
    private static let mostBytes = 1 << 20
    /// The most parts that are kept for one command.
    private static let mostParts = 2000

    /// The parts, in the order in which they were printed or read.
    package private(set) var parts: [Part] = []
    private var size = 0
    /// The origin of the text that exceeded the limits; nil if all text was kept.
    package private(set) var lost: Origin?

    mutating func add(_ bytes: [UInt8], from source: Source, at position: Int) {
        if bytes.isEmpty || source.origin.isInvented { return }
        guard size + bytes.count <= Self.mostBytes, parts.count < Self.mostParts else {
            lost = lost ?? .nothing
            lost?.add(source.origin)
            return
        }
        size += bytes.count
        if parts.last?.source == source, parts.last?.position == position {
            parts[parts.count - 1].bytes += bytes
        } else {
            parts.append(Part(source: source, position: position, bytes: bytes))
        }
    }

    /// Keeps only the text of the command at `position` in the typed line.
    mutating func keep(position: Int) { parts.removeAll { $0.position != position } }

    /// The text whose source satisfies `fits`. Text that was computed from typed text alone is left out.
    ///
    /// The text of each program, and of each file, begins on a new line, even if the previous text
    /// has no final newline.
    package func text(where fits: (Source) -> Bool) -> String {
        var texts: [[UInt8]] = []
        var places: [Source: Int] = [:]
        for part in parts where fits(part.source) {
            let writer = part.source.writer
            let key = Source(origin: writer == nil ? part.source.origin : .nothing, writer: writer)
            if let place = places[key] {
                texts[place] += part.bytes
            } else {
                places[key] = texts.count
                texts.append(part.bytes)
            }
        }
        let lineEnd = UInt8(ascii: "\n")
        let ended = texts.dropLast().flatMap { $0.last == lineEnd ? $0 : $0 + [lineEnd] }
        return String(decoding: ended + (texts.last ?? []), as: UTF8.self)
    }
}
