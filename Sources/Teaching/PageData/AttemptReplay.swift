package import API
package import Cluster
package import Labs
package import Session
import Transcript
package import Tutor

/// Replays a saved attempt, so that the teacher's web page can show the learner's commands and
/// their output for each step.
package struct AttemptReplay {
    private struct ReplayedCommand {
        let command: [String]
        let output: [String]
        /// The index of the step that was open when the command was typed.
        let step: Int
        /// The number of entries in the recording after the command had finished.
        let entries: Int
    }

    private var commands: [ReplayedCommand] = []
    private var lastStep = 0

    /// The maximum number of lines that are shown from one command's output.
    private static let mostLines = 60
    /// The maximum number of commands that are shown.
    private static let mostCommands = 200

    package init(_ recording: SessionRecording, of lab: Lab, _ workbench: LabWorkbench)
        throws(ClusterError)
    {
        let core = try TutorCore(workbench, for: recording, known: lab)
        core.replay(recording.entries) { _, events in
            guard let ended = events.endedCommand, let command = ended.command,
                core.progress.lab?.name == lab.name
            else { return }
            commands.append(
                ReplayedCommand(
                    command: command.input, output: ended.result.output, step: ended.step,
                    entries: core.session.inputLog.count))
        }
        lastStep = core.progress.stepIndex
    }

    /// Returns the commands that were typed during `step`, as a JSON array of
    /// `{command, output, entries, step}`. The `step` field is the index of the step that was open
    /// after the command had finished.
    package func commands(inStep step: Int) -> Value {
        let following = commands.dropFirst().map(\.step) + [lastStep]
        return .array(
            zip(commands, following).filter { $0.0.step == step }.suffix(Self.mostCommands).map {
                replayed, next in
                let cut = replayed.output.count > Self.mostLines ? ["..."] : []
                return [
                    "command": .string(replayed.command.joined(separator: "\n")),
                    "output": .string(
                        (cut + replayed.output.suffix(Self.mostLines).map { String($0.prefix(400)) })
                            .joined(separator: "\n")),
                    "entries": Value(count: replayed.entries), "step": Value(count: next),
                ]
            })
    }
}
