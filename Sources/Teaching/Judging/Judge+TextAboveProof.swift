package import Evidence
import Labs
import Transcript

/// `submit FILE.txt` writes a readable copy of the session above the proof. This extension lets
/// `verify` report edits in that copy.
extension Judge {
    /// Compares `screen`, the readable part of a file, with the `replay` of the file's proof. Returns the differences.
    package func differences(in screen: String, from replay: ReplayedScreen) -> [OutputDifference] {
        func commands(_ screen: String) -> [Transcript.Command]? {
            let lines = CopiedText.lines(of: screen.withPlainSpaces)
            return try? Transcript(parsing: lines.joined(separator: "\n")).commands
        }
        guard let expected = commands(replay.text) else { return [] }
        let found = commands(screen) ?? []
        var differences: [OutputDifference] = []
        for index in 0..<max(found.count, expected.count) {
            let own = found.dropFirst(index).first
            let other = expected.dropFirst(index).first
            let step = replay.stepEnds.count { $0 < other?.line ?? .max }
            var difference = OutputDifference(
                step: min(step, lab.steps.count - 1), command: (own ?? other)?.input.first ?? "",
                line: own?.line ?? screen.utf8.count { $0 == 10 } + 2)
            guard let own, let other,
                own.input.map(\.withoutBlankEnd) == other.input.map(\.withoutBlankEnd)
            else {
                difference.problem = texts.commandIsNotInProof
                return differences + [difference]
            }
            guard !other.isOwn else { continue }
            differences += OutputComparison(shown: ShownOutput(of: own), window: 0)
                .mismatches(with: [ShownOutput(of: other).lines]).map(difference.at)
        }
        return differences
    }
}
