import Cluster
import Evidence
import Labs
import Session
import Transcript
import Tutor

/// Replays the commands of a text that a learner has copied from a terminal, and finds the lines of
/// the text that differ from the replay's output.
///
/// The text does not say when each command was typed, and some outputs depend on that. So if the first replay differs,
/// the reader replays the text with other pauses between the commands. The replay that finishes the most steps is used.
/// The lab's goals are checked against the replay's output, never against the output in the text.
struct ConsoleTextReader {
    let lab: Lab
    let workbench: LabWorkbench

    /// The maximum number of extra replays for testing whether a command was wrapped over two rows.
    private static let mostRereadRows = 12

    /// - Parameter readings: The attempts that the text may show, the likeliest first.
    /// - Returns: The first replay, the best one, and the lines that differ from all replays.
    /// - Throws: If no cluster can be made.
    /// - Precondition: `readings` is not empty.
    func read(_ readings: [ConsoleText], in fresh: LabWorkbench.FreshSession?) throws(ClusterError)
        -> (first: Retyping, best: Retyping, differences: [OutputDifference])
    {
        var first = try Retyping(readings[0], of: lab, workbench, fresh: fresh)
        for reading in readings.dropFirst() where first.doneSteps < lab.steps.count {
            let other = try Retyping(reading, of: lab, workbench)
            if other.doneSteps > first.doneSteps { first = other }
        }
        first = try withRowsReread(first)
        var replays = [first]
        var best = first
        var differences = self.differences(among: replays, best: best)
        for pace in TypingPace.others where !replays.contains(where: \.hasRunAway) {
            // If two replays stop at the same step, the learner has probably not finished the lab,
            // and further replays would not get any further.
            let isSettled =
                best.doneSteps == lab.steps.count
                || replays.count { $0.doneSteps == best.doneSteps } > 1
            if differences.isEmpty, isSettled { break }
            let replay = try Retyping(first.text, of: lab, workbench, pace: pace)
            replays.append(replay)
            if replay.doneSteps > best.doneSteps { best = replay }
            differences = self.differences(among: replays, best: best)
        }
        return (first, best, differences)
    }

    /// Corrects wrong guesses about wrapped commands. For each command whose output differs in the
    /// replay `first`, this joins the command's rows in another way, and replays again.
    ///
    /// - Returns: The last replay that has removed a difference, or `first` if none has.
    private func withRowsReread(_ first: Retyping) throws(ClusterError) -> Retyping {
        var current = first
        var tries = 0
        for line in first.text.commands.map(\.line) where current.differs(atCommand: line) {
            for reading in current.text.otherReadings(ofCommandAt: line, of: lab)
            where tries < Self.mostRereadRows && current.differs(atCommand: line) {
                tries += 1
                let other = try Retyping(reading, of: lab, workbench)
                if !other.differs(atCommand: line) { current = other }
            }
        }
        return current
    }

    /// Returns the output lines of the learner's text that match none of `replays`. Each difference
    /// is assigned to the step that was open when the replay `best` ran the command.
    private func differences(among replays: [Retyping], best: Retyping) -> [OutputDifference] {
        best.text.commands.flatMap { command -> [OutputDifference] in
            let replies = replays.compactMap { $0.replies[command.line] }
            guard let own = best.replies[command.line],
                !replies.contains(where: \.isAccepted)
            else { return [] }
            var difference = OutputDifference(
                step: min(own.step, lab.steps.count - 1), command: command.input[0],
                line: command.line)
            let outputs = replies.flatMap(\.outputs)
            guard !outputs.isEmpty else {
                difference.problem = own.problem
                return [difference]
            }
            return own.comparison.mismatches(with: outputs).map(difference.at)
        }
    }
}

extension Retyping {
    /// The details by which `grade` detects that another hand-in is a copy of this text.
    var marks: [CopyMark] {
        let ofCommands = text.commands.flatMap { command -> [CopyMark] in
            guard let reply = replies[command.line], let output = reply.outputs.first
            else { return [] }
            return CopyMark.marks(
                of: command, claimed: reply.comparison.shown.lines, replayed: output,
                exitCode: reply.exitCode, in: lab)
        }
        return ofCommands + [CopyMark(.text, text.lines.joined(separator: "\n"))]
    }
}
