import Encoding

/// The labels of a proof, which can be read without a replay. Their format is the same in every release.
///
/// A proof may end with a line `learner NAME`. That line is only a label: no digest covers it, and no replay reads it.
extension RecordingText {
    /// How the line with the name begins.
    package static let learnerMark = "learner "

    /// The learner's name in the proof `text`; nil if it has no name or is not a proof.
    package static func learner(of text: String) -> String? {
        guard isRecording(text) else { return nil }
        var lines = TextFile.lines(text)
        return takeLearner(from: &lines)
    }

    /// Returns the last lab that was opened in the proof `text`. Only the line that names the lab is parsed.
    package static func lab(of text: String) -> String? {
        let mark = " . lab ".utf8
        let line = TextFile.lines(text).last {
            $0.utf8.first == UInt8(ascii: "@") && $0.utf8.drop { $0 != 32 }.starts(with: mark)
        }
        let entry = line.flatMap { try? parse("\(magic)\(currentRelease)\n\($0)\nend") }?.entries
            .first
        return if case .lab(let name)? = entry?.input { name } else { nil }
    }

    /// The release that has written the recording `text`.
    package static func release(of text: String) -> Int? {
        release(ofLine: text.utf8.prefix { $0 != 10 && $0 != 13 })
    }

    /// Whether the recording `text` has digests of its outputs. A saved session has none.
    package static func hasDigests(_ text: String) -> Bool {
        TextFile.lines(withOwnLineEnds(text)).last != "end"
    }

    /// The proof's seed. `text` need only be the beginning of the proof.
    package static func seed(of text: String) -> UInt64? {
        text.prefix(100).firstMatch(of: /[\r\n]seed (\d+)/.matchingSemantics(.unicodeScalar))
            .flatMap { UInt64($0.1) }
    }

    /// Returns the proof `text` with the learner's name set to `name`. Other text is returned unchanged.
    package static func naming(_ name: String, in text: String) -> String {
        guard isRecording(text) else { return text }
        let label = learnerMark + name.withoutControlCharacters.trimmed
        return lines(of: text).map { $0 + "\n" }.joined() + label + "\n"
    }

    /// The lines of the recording `text`, without the learner's name and the empty lines at the end.
    package static func lines(of text: String) -> [Substring] {
        var lines = TextFile.lines(text)
        _ = takeLearner(from: &lines)
        return lines
    }

    /// Removes the trailing empty lines and the line with the learner's name. Returns that name.
    private static func takeLearner(from lines: inout [Substring]) -> String? {
        var name: String?
        while let last = lines.last,
            last.allSatisfy(\.isWhitespace) || name == nil && last.hasPrefix(learnerMark)
        {
            if last.hasPrefix(learnerMark) {
                name = String(last.dropFirst(learnerMark.count)).trimmed
            }
            lines.removeLast()
        }
        return name?.isEmpty == true ? nil : name
    }
}
