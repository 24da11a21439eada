import Encoding
import Session

/// The text of a session or a proof that an earlier release has written.
///
/// The lines are rewritten into the current format and then parsed. Rewriting invalidates the
/// digests and the checksum. Grading therefore reads the list of finished steps (`Seal`) from the
/// original text, and does not compare the digests.
struct EarlierSession {
    let text: String
    let release: Release

    /// Returns nil unless an earlier release has written `text`.
    init?(_ text: String) {
        guard let release = RecordingText.release(of: text).flatMap(Release.init(_:)) else {
            return nil
        }
        self.text = text
        self.release = release
    }

    /// Converts the text into a recording in the current format.
    ///
    /// - Throws: If the text is damaged. The error's line number refers to the original text.
    func migrated() throws(RecordingText.SyntaxError) -> SessionRecording {
        var recording = try recording()
        recording.lacksOptions = !release.recordsOptions
        if release.opensLabsInPlace { recording.entries = Self.openingLabs(recording.entries) }
        if release.hasPuzzleWithOneSafeguard {
            recording.entries = recording.entries.map(Self.removingOwnWrites)
        }
        return recording
    }

    /// The release in which the learner began the session. The value comes from the `began-in`
    /// line, if there is one. A continued session kept the cluster of that first release.
    var firstRelease: Release {
        RecordingText.lines(of: text).first { $0.hasPrefix(Self.beganIn) }
            .flatMap { Int($0.dropFirst(Self.beganIn.count).trimmedEnd) }.flatMap(Release.init(_:))
            ?? release
    }

    private static let beganIn = "began-in "

    // MARK: - Lines

    private func recording() throws(RecordingText.SyntaxError) -> SessionRecording {
        let stored = RecordingText.lines(of: text)
        if !release.hasSeals, let index = stored.firstIndex(where: { $0.hasPrefix("seal ") }) {
            throw RecordingText.SyntaxError(
                line: index + 1,
                message: "release \(release.number) wrote no seal; the first line was changed")
        }
        // If the first line ends with a space, a text editor has added a space to every line.
        // Trailing spaces are then not part of what the learner typed.
        let keepsBlanks = release.keepsBlanksAtLineEnds && stored.first?.utf8.last != 32
        let kept = stored.indices.dropFirst().filter { !stored[$0].hasPrefix(Self.beganIn) }
        let lines =
            [RecordingText.magic + String(RecordingText.currentRelease)]
            + kept.map { keepsBlanks ? Self.escapingLastBlank(stored[$0]) : String(stored[$0]) }
        do { return try RecordingText.parse(lines.joined(separator: "\n")) } catch {
            let index = kept.dropFirst(max(0, error.line - 2)).first ?? stored.count
            throw RecordingText.SyntaxError(line: index + 1, message: error.message)
        }
    }

    /// Escapes a space at the end of a typed line, because the current parser drops trailing spaces.
    private static func escapingLastBlank(_ line: Substring) -> String {
        let words = line.utf8.split(separator: 32, maxSplits: 3, omittingEmptySubsequences: false)
        guard words.count == 4, words[3].last == 32,
            ["line", "word"].contains(String(decoding: words[2], as: UTF8.self))
        else { return String(line) }
        return String(decoding: line.utf8.dropLast(), as: UTF8.self) + "\\20;"
    }

    // MARK: - The puzzle of lab 43

    /// Disables the safeguard `own-writes` in the stored puzzle, too. That safeguard would block the stored moves.
    private static func removingOwnWrites(_ entry: InputLogEntry) -> InputLogEntry {
        guard case .labFile(let path, let contents) = entry.input,
            path == "/root/too-many-pods.yaml"
        else { return entry }
        let puzzle = String(decoding: contents, as: UTF8.self).replacing(
            "without: [expectations]", with: "without: [expectations, own-writes]")
        var entry = entry
        entry.input = .labFile(path: path, contents: Array(puzzle.utf8))
        return entry
    }

    // MARK: - Labs that were opened in place

    /// The labs of release 1.
    private static let firstLabs = [
        "01-request-path", "02-watch", "03-downward-env", "04-downward-volume", "05-rest-api",
        "06-in-pod-api", "07-ambassador", "08-client-libraries", "20-etcdctl",
        "21-optimistic-locking", "22-registry", "23-brain-split",
    ]

    /// Inserts the entry that opens a lab after each typed command `lab N`. Release 1 recorded only
    /// the typed command.
    private static func openingLabs(_ entries: [InputLogEntry]) -> [InputLogEntry] {
        var result: [InputLogEntry] = []
        var wanted: [String: String] = [:]
        for entry in entries {
            result.append(entry)
            if case .line(let line) = entry.input {
                let words = line.split(separator: " ").map(String.init)
                wanted[entry.terminal] = words.count == 2 && words[0] == "lab" ? words[1] : nil
            } else if entry.input == .commandFinished,
                let word = wanted.removeValue(forKey: entry.terminal)
            {
                let name = firstLabs.first { Int($0.prefix(2)) == Int(word) } ?? word
                result.append(InputLogEntry(instant: entry.instant, input: .lab(name)))
            }
        }
        return result
    }
}
