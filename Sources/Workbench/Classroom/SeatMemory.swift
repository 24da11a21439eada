import API
import PageData

/// The messages that a browser needs if it connects after the session has begun.
struct SeatMemory {
    /// The last value of each message type, except for the types that make up the picture.
    private var values: Value = [:]
    private var parts: [(type: String, at: Int, line: String)] = []
    private var size = 0

    func latest(_ type: ToPage) -> Value? { values[type.rawValue] }

    /// The messages, as `PageFeed` sent them.
    var lines: [String] {
        parts.map(\.line)
            + (values.object ?? Object()).map {
                JSONWriter.text(["type": .string($0), "value": $1])
            }
    }

    mutating func add(_ message: Value, line: String) {
        let type = message.text("type")
        guard let at = message["at"].int else { return values[type] = message["value"] }
        if type == ToPage.forget.rawValue { return parts.removeAll { $0.at > at } }
        parts.append((type, at, line))
        size += line.utf8.count
        guard size > Defaults.pictureBytes else { return }
        // Drop the oldest output. Drop every other scene, so that the remaining scenes still span the whole session.
        var counts: [String: Int] = [:]
        var printed: Int = 0
        parts = parts.reversed().filter {
            if $0.type == ToPage.printed.rawValue {
                printed += $0.line.utf8.count
                return printed < Defaults.pictureBytes / 4
            }
            counts[$0.type, default: 0] += 1
            return counts[$0.type, default: 0] % 2 == 1
        }.reversed()
        size = parts.reduce(0) { $0 + $1.line.utf8.count }
    }
}
