import UserFiles

/// Stores the lines typed at the prompt, so that the up arrow and Ctrl-R find them in later runs.
///
/// The file is `history` in the state folder, which only its owner can read. It omits lines that
/// begin with a space, input to programs, and pastes of several lines.
package struct HistoryFile: Sendable {
    /// How many lines are kept. Source: a common value of bash's HISTFILESIZE.
    static let lineLimit = 2000

    private let folder: PrivateFolder

    /// Uses the history file in the state folder `folder`.
    package init(folder: String) { self.folder = PrivateFolder(folder) }

    /// The lines of earlier runs, oldest first. Shortens the file if it has grown too long.
    func load() -> [String] {
        guard let data = try? folder.read("history") else { return [] }
        let all = String(decoding: data, as: UTF8.self).split(separator: "\n").map(String.init)
        let lines = Array(all.suffix(Self.lineLimit))
        if all.count > Self.lineLimit * 2 {
            try? folder.write(Array(lines.map { $0 + "\n" }.joined().utf8), to: "history")
        }
        return lines
    }

    /// Appends a line to the file. A failure is ignored.
    func append(_ line: String) { try? folder.append(Array((line + "\n").utf8), to: "history") }
}
