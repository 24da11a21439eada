import Cluster
import Labs
import Machine
package import Session
package import Simulation
import Transcript

/// Finds the position in a recording to which `undo`, `reset` or the web page's timeline goes back.
/// The planner does not change the session.
package struct RewindPlanner {
    /// A position in the recording to go back to.
    package struct Target {
        /// The number of entries at the start of the recording that are kept.
        package let index: Int
        package let instant: SimulatedInstant
        /// The description of the target in the message to the learner: the reverted command, or a
        /// phrase for a position such as the start of the step.
        package let name: String
        /// True for `undo`, which continues the attempt and also reverts the command in the workspace. Any other rewind
        /// begins a new attempt, and leaves the workspace's files alone.
        package var isUndo = false
    }

    /// If an outside client writes within this time after the previous change, `undo` reverts both
    /// changes together. For example, one `kubectl apply` may write several times, or an external
    /// controller may react to a change.
    private static let reactionTime = Duration.seconds(3)

    let core: TutorCore
    /// The number of entries at the start of the recording that a demo script has typed. `undo`
    /// does not revert those entries.
    let scriptEntries: Int
    /// The index of the first entry of the command that made the session too large for a proof.
    let excessEntry: Int?

    package init(core: TutorCore, scriptEntries: Int = 0, excessEntry: Int? = nil) {
        self.core = core
        self.scriptEntries = scriptEntries
        self.excessEntry = excessEntry
    }

    private var session: LearnerSession { core.session }
    private var texts: Texts { core.texts }

    /// The first entry that `undo` may take back.
    private var firstUndoable: Int {
        max(core.labStart?.index ?? scriptEntries, core.carriedEntries)
    }

    /// The position just before the last command that changed something. Nil if no command has
    /// changed anything.
    ///
    /// If the learner has entered and left a container's shell, that whole visit counts as one
    /// command, so that `undo` returns to the master's prompt.
    package var beforeLastChange: Target? {
        let commands = core.follower.marks.filter {
            !$0.isOwn && !$0.isQuit && $0.index >= firstUndoable
        }
        // Skip read-only commands, which are reverted together with the last change. The exception
        // is a read-only command that made the proof too large.
        let typed = commands.last { $0.mayHaveChanged || $0.index == excessEntry }
        if let change = outsideChange(after: typed?.index) {
            return Target(
                index: change.entry, instant: change.instant, name: texts.fromOutside(change.text),
                isUndo: true)
        }
        guard var last = typed else { return nil }
        let isOver = session.existingTerminal(last.terminal)?.reader != .shellElsewhere
        if !last.isAtHost, isOver, last.terminal == session.control.front,
            let opener = commands.last(where: { $0.isAtHost && $0.terminal == last.terminal })
        {
            last = opener
        }
        let instant = session.inputLog[last.index].instant
        return Target(index: last.index, instant: instant, name: last.text, isUndo: true)
    }

    /// The start of the open step, or the start of the lab if all steps are done. Nil if no lab is
    /// open.
    package var stepStart: Target? {
        guard let step = core.progress.active.step else { return labStart }
        guard let start = core.stepStart, core.progress.lab != nil else { return nil }
        return Target(
            index: start.index, instant: start.instant, name: texts.backAtStep(step.label))
    }

    /// The start of the open lab; nil outside a lab.
    package var labStart: Target? {
        guard let start = core.labStart, let lab = core.progress.lab else { return nil }
        return Target(
            index: start.index, instant: start.instant,
            name: texts.backAtLab(lab.drill == nil ? lab.label : lab.title))
    }

    /// The start of the session, before anything was typed. If a lab is open, the start of the lab
    /// instead.
    package var clusterStart: Target? {
        guard core.progress.lab == nil else { return labStart }
        return Target(index: 0, instant: session.origin.instant, name: texts.backAtFreshCluster)
    }

    /// Returns the position in the recording at the simulated time `instant`, but not earlier than
    /// the start of the open lab.
    package func target(at instant: SimulatedInstant) -> Target {
        let earliest =
            core.carriedEntries > 0
            ? session.inputLog[core.carriedEntries - 1].instant : core.labStart?.instant
        let instant = min(max(instant, earliest ?? session.origin.instant), session.simulation.now)
        let time = CivilTime(instant, secondsFromUTC: session.cluster.topology.hostSecondsFromUTC)
        let index = session.inputLog.prefix { $0.instant <= instant }.count
        return Target(index: index, instant: instant, name: time.rfc3339)
    }

    /// Returns the file entries after `target` that a rewind must keep, retimed to the target's
    /// instant.
    ///
    /// A rewind never reverts the learner's changes in the real workspace folder, or files supplied
    /// by a lab update. Only the last version of each file is returned.
    package func filesFromOutside(behind target: Target) -> [InputLogEntry] {
        var paths: Set<String> = []
        return session.inputLog[target.index...].reversed()
            .filter { entry in
                let path: String? =
                    if case .labFile(let path, _) = entry.input { path } else {
                        entry.input.outsidePath
                    }
                return path.map { paths.insert($0).inserted } ?? false
            }
            .reversed().map { InputLogEntry(instant: target.instant, input: $0.input) }
    }

    /// Returns the outside client's change that `undo` should revert. Returns nil if `undo` should
    /// revert the typed command at entry `typed` instead.
    private func outsideChange(after typed: Int?) -> OutsideCalls.Change? {
        let first = typed ?? firstUndoable
        var changes = session.calls.changes.filter { $0.entry >= first }.sorted {
            $0.entry < $1.entry
        }
        while let last = changes.popLast() {
            let before = changes.last?.instant ?? typed.map { session.inputLog[$0].instant }
            guard let before, before.duration(to: last.instant) < Self.reactionTime else {
                return last
            }
        }
        return nil
    }
}
