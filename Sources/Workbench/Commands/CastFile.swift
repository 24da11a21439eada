import API
import Foundation

/// A terminal recording for players such as asciinema: one JSON line for the header, and one for
/// each output.
///
/// Source: asciicast file format, version 2.
final class CastFile {
    static let columns = 100
    static let rows = 30

    private var lines: [String] = []
    /// The time since the start of the recording, in seconds.
    var time = 0.0

    init(title: String) {
        let head: Value = [
            "version": 2, "width": .int(Int64(Self.columns)), "height": .int(Int64(Self.rows)),
            "title": .string(title),
        ]
        add(head)
    }

    /// Records `text` as output at the current `time`.
    func show(_ text: String) {
        let milliseconds = Int64((time * 1000).rounded())
        // Add carriage returns, because a player, unlike a terminal driver, does not add them.
        let output = text.replacing("\n", with: "\r\n")
        let moment = String(format: "%d.%03d", milliseconds / 1000, milliseconds % 1000)
        let string = String(decoding: JSONWriter.compact(.string(output)), as: UTF8.self)
        lines.append("[\(moment), \"o\", \(string)]")
    }

    private func add(_ value: Value) {
        lines.append(String(decoding: JSONWriter.compact(value), as: UTF8.self))
    }

    var text: String { lines.map { $0 + "\n" }.joined() }
}
