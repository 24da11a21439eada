package import Labs
package import Session
import Transcript

/// Replaces outdated outputs in a lab's transcript with the actual ones. Placeholders for varying
/// text are kept wherever they still match.
package struct LabBless {
    private let lab: Lab
    /// The transcript as it is on disk.
    private let text: String

    package init(_ lab: Lab, transcriptText: String) {
        self.lab = lab
        text = transcriptText
    }

    /// Runs the lab with its default seed, and returns the transcript with the actual outputs.
    ///
    /// - Parameter open: Returns a console on a new cluster. It is called once for the lab's
    ///   solution, and once for each alternative solution.
    package func blessed<Failure: Error>(
        _ open: (Lab) throws(Failure) -> any Console
    ) throws(Failure) -> String {
        var changes: [TranscriptRewriter.Change] = []
        for way in [lab] + lab.routes.map(lab.on(route:)) {
            var rehearser = Rehearser(way, on: try open(way), looks: false)
            for change in rehearser.run().shown.compactMap(change)
            // Alternative solutions share most commands, so skip a command that is already listed
            // in `changes`.
            where !changes.contains(where: { $0.command.line == change.command.line }) {
                changes.append(change)
            }
        }
        return TranscriptRewriter(text).rewritten(changes)
    }

    private func change(_ shown: Rehearsal.Shown) -> TranscriptRewriter.Change? {
        guard shown.difference != nil, !shown.wasInterrupted else { return nil }
        let command = shown.command
        let isJSON = shown.words.contains(.json) && !command.output.isEmpty
        let output: [String]
        if isJSON, let repaired = JSONRepair(command.output).repaired(to: shown.output) {
            output = repaired
        } else {
            var repair = OutputRepair(
                command.output, words: isJSON ? [] : shown.words, bindings: shown.bindings)
            output = repair.repaired(to: shown.output.droppingEmptyEnd)
        }
        var code = command.exitCode
        if let stated = code, let actual = shown.exitCode, stated != actual {
            code = actual == 0 ? nil : actual
        }
        return TranscriptRewriter.Change(command, output: output, exitCode: code)
    }
}
