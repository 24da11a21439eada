import Cluster
import Session
package import Simulation
import Transcript

/// Undo and reset: a shortened recording is replayed, from a snapshot or into a new session.
extension LabSession {
    /// Where `undo` or `reset` goes, and what it does not take back.
    package struct Rewind: Codable {
        /// How many entries of the recording stay.
        package let index: Int
        package let instant: SimulatedInstant
        /// Those entries, and then the files that came from outside since.
        let entries: [InputLogEntry]
        let spent: [String]
        let workspace: Workspace.Memory?
        let message: String
    }

    /// Takes back the last command that changed something.
    ///
    /// A stay in a container counts as one command once it is over, so that the learner stands at the
    /// master's prompt afterwards as before.
    func undo() {
        let first = labStart?.index ?? 0
        let commands = follower.marks.filter { !$0.isOwn && $0.index >= first }
        // Looks change nothing; they go with the command before them.
        guard var last = commands.last(where: { !Look.isTyped($0.text) }) else {
            return say("## \(texts.nothingToUndo)\n")
        }
        let prompt = session.existingTerminal(last.terminal)?.prompt ?? ""
        let isOver = Prompt.split(prompt)?.prompt.isHost ?? true
        if !last.isAtHost, isOver, last.terminal == session.control.terminal,
            let opener = commands.last(where: { $0.isAtHost && $0.terminal == last.terminal })
        {
            last = opener
        }
        let instant = session.inputLog[last.index].instant
        rewind(to: last.index, instant, saying: last.text)
    }

    /// Goes back to the start of the open step, or of the lab.
    func reset(toLab: Bool) {
        guard let start = toLab ? labStart : stepStart, let lab = progress.lab else {
            return say("## \(texts.noLab)\n")
        }
        let isStep = !toLab && start.step < lab.steps.count
        let place =
            isStep ? texts.backAtStep(lab.steps[start.step].name) : texts.backAtLab(lab.name)
        rewind(to: start.index, start.instant, saying: place)
    }

    /// Goes back to `instant`, at the earliest to the start of the open lab, and forgets what came after.
    package func rewind(to instant: SimulatedInstant) {
        let instant = min(
            max(instant, labStart?.instant ?? session.origin.instant), session.simulation.now)
        let time = CivilTime(instant, secondsFromUTC: session.cluster.topology.hostSecondsFromUTC)
            .rfc3339
        rewind(to: session.inputLog.prefix { $0.instant <= instant }.count, instant, saying: time)
    }

    /// Makes the session again as it was before entry `index`, at `instant`.
    private func rewind(to index: Int, _ instant: SimulatedInstant, saying what: String) {
        guard canRewind else { return say("## \(texts.keptOnDisk)\n") }
        let log = session.inputLog
        let count = follower.marks.count { $0.index >= index && !$0.isOwn && $0.isLine }
        let rewind = Rewind(
            index: index, instant: instant,
            entries: Array(log[..<index]) + Self.filesFromOutside(log[index...], at: instant),
            spent: progress.spent, workspace: workspace?.memory,
            message: "## " + texts.tookBack(count, what) + "\n")
        returnToSnapshot?(rewind)
        do throws(ClusterError) { try rebuild(rewind) } catch {
            say("## " + texts.cannotRebuild(error.description) + "\n")
        }
    }

    /// The learner's own files stay as they are: no word of ours takes back what an editor outside
    /// has written.
    private static func filesFromOutside(
        _ entries: ArraySlice<InputLogEntry>, at instant: SimulatedInstant
    ) -> [InputLogEntry] {
        entries.compactMap { entry in
            guard case .file = entry.input else { return nil }
            return InputLogEntry(instant: instant, input: entry.input)
        }
    }
}
