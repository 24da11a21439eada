import HostTerminal
import LabPrompt
import Tutor
import Labs
import Session
import Simulation

/// Takes snapshots of a session between commands, and lets `undo` and `reset` start from them.
@MainActor
final class SessionSnapshots {
    private struct Mark {
        let generation: Int
        let index: Int
        let instant: SimulatedInstant
    }

    private struct Message: Codable {
        let rewind: Rewind
        /// The typed lines, which stay in the line editor's history even if `undo` reverts them.
        let typed: [String]
        /// The lines that were pasted after the `undo`.
        let pasted: [String]
    }

    private let labSession: LabSession
    private let editor: LineEditor
    private let snapshots = ProcessSnapshots<Mark, Message>()

    init(_ labSession: LabSession, editor: LineEditor) {
        self.labSession = labSession
        self.editor = editor
    }

    /// Ends the snapshots of a cluster that was left, and takes a snapshot if one is due. Returns true if the process
    /// has just resumed from that snapshot.
    func takeIfDue() -> Bool {
        snapshots.drop { $0.generation != labSession.generation }
        // Do not count the boot, because a snapshot would keep the memory of an unused cluster.
        if labSession.commands.isEmpty { snapshots.countFromNow() }
        guard labSession.canRewind, snapshots.isDue else { return false }
        let session = labSession.session
        let mark = Mark(
            generation: labSession.generation, index: session.inputLog.count,
            instant: session.simulation.now)
        guard let message = snapshots.take(at: mark) else { return false }
        // Discard any Ctrl-C that reached the snapshot while it was waiting.
        _ = KeyboardSignals.takeInterrupt()
        editor.recall(message.typed)
        editor.pasted = message.pasted[...]
        labSession.complete(message.rewind)
        return true
    }

    /// Continues in the latest snapshot from which `rewind` can start. Returns only if there is none.
    func restore(_ rewind: Rewind) {
        let latest = snapshots.marks.lastIndex {
            $0.generation == labSession.generation && $0.index <= rewind.index
                && $0.instant <= rewind.instant
        }
        if let latest {
            snapshots.restore(
                latest,
                with: Message(rewind: rewind, typed: editor.typed, pasted: Array(editor.pasted)))
        }
    }
}
