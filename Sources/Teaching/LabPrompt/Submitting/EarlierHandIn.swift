import Encoding
import Session

/// The file that `submit` is about to replace: its proof, and what the learner has added to it.
struct EarlierHandIn {
    /// The proof, with the learner's name if it has one.
    let proof: String
    /// The lines that the learner has added below the proof; empty if there are none.
    let additions: String
    /// Whether the learner has changed the console text above the proof.
    let hasEditedScreen: Bool

    /// Returns nil unless `text` begins as a proof, or as a console text that `submit` wrote.
    init?(_ text: String) {
        let text = String(text.drop(while: \.isWhitespace))
        guard RecordingText.begins(Array(text.utf8.prefix(100))) else { return nil }
        let lines = TextFile.lines(ConsoleTextFile.proof(in: text) ?? text)
        var end =
            lines.firstIndex { $0.hasPrefix("end ") || $0.trimmedEnd == "end" }.map { $0 + 1 }
            ?? lines.count
        if end < lines.count, lines[end].hasPrefix(RecordingText.learnerMark) { end += 1 }
        let below = lines[end...].map { $0 + "\n" }.joined()
        proof = lines[..<end].map { $0 + "\n" }.joined()
        additions = below.allSatisfy(\.isWhitespace) ? "" : below
        hasEditedScreen = ConsoleTextFile.isEdited(text)
    }

    var learner: String? { RecordingText.learner(of: proof) }

    /// Whether the file holds the proof `other`, regardless of the learner's name in the file.
    func holds(_ other: String) -> Bool {
        RecordingText.withOwnLineEnds(proof) == RecordingText.withOwnLineEnds(other)
    }
}
