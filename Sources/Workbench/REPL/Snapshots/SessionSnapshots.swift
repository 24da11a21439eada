import HostTerminal
import Interaction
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
        let memory: InteractiveSession.StateKeptAcrossUndo
    }

    private let labSession: LabSession
    private let interactive: InteractiveSession
    private let snapshots = ProcessSnapshots<Mark, Message>()

    init(_ labSession: LabSession, _ interactive: InteractiveSession) {
        self.labSession = labSession
        self.interactive = interactive
    }

    /// Ends the snapshots of any previous cluster, and takes a snapshot if one is due. If the process has just resumed
    /// from that snapshot, returns the event that completes the `undo` or `reset`.
    func takeIfDue() -> InteractiveSession.Event? {
        snapshots.drop { $0.generation != labSession.generation }
        // Exclude the boot from the counted work, or an unused cluster would get a snapshot, which wastes memory.
        if labSession.commands.isEmpty { snapshots.countFromNow() }
        guard labSession.canRewind, snapshots.isDue else { return nil }
        let session = labSession.session
        let mark = Mark(
            generation: labSession.generation, index: session.inputLog.count,
            instant: session.simulation.now)
        guard let message = snapshots.take(at: mark) else { return nil }
        // Discard any Ctrl-C that reached the snapshot while it was waiting.
        _ = KeyboardSignals.takeInterrupt()
        return .resumed(message.rewind, message.memory)
    }

    /// Continues in the latest snapshot from which `rewind` can start. Returns only if there is none.
    func restore(_ rewind: Rewind) {
        let latest = snapshots.marks.lastIndex {
            $0.generation == labSession.generation && $0.index <= rewind.index
                && $0.instant <= rewind.instant
        }
        if let latest {
            snapshots.restore(
                latest, with: Message(rewind: rewind, memory: interactive.stateKeptAcrossUndo))
        }
    }
}
