import Foundation
import UserFiles

/// The lines typed at the prompt, kept between runs: arrow up and Ctrl-R find them.
///
/// `history` in the folder of state (`StateFolder`); only its owner can read it. A line
/// that begins with a blank is not kept, nor is what a program reads.
package struct HistoryFile: Sendable {
    /// How many lines are kept. Source: as readline's users are used to (HISTFILESIZE).
    static let lineLimit = 2000

    private let folder: PrivateFolder
    private var path: String { folder.path + "/history" }

    /// The file of a state folder.
    package init(folder: String) { self.folder = PrivateFolder(folder) }

    /// Whether a line is kept at all.
    static func keeps(_ line: String) -> Bool {
        !line.isEmpty && line.first?.isWhitespace != true && !line.contains("\n")
    }

    /// The lines of earlier runs, oldest first. Shortens the file if it has grown too long.
    func load() -> [String] {
        guard let data = FileManager.default.contents(atPath: path) else { return [] }
        let all = String(decoding: data, as: UTF8.self).split(separator: "\n").map(String.init)
        let lines = Array(all.suffix(Self.lineLimit))
        if all.count > Self.lineLimit * 2 {
            try? folder.write(Array(lines.map { $0 + "\n" }.joined().utf8), to: "history")
        }
        return lines
    }

    /// Adds a line; what cannot be written is forgotten with this run.
    func append(_ line: String) {
        try? folder.make()
        let descriptor = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC | O_NOFOLLOW, 0o600)
        guard descriptor >= 0 else { return }
        let bytes = Array((line + "\n").utf8)
        _ = write(descriptor, bytes, bytes.count)
        close(descriptor)
    }
}
