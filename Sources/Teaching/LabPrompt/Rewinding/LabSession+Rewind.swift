import Cluster
import Labs
import Machine
import Session
package import Simulation
import Tutor
import UserFiles

/// Implements `undo` and `reset`. Both commands drop the end of the recording and replay the rest,
/// either on a new cluster or from a snapshot of the process.
extension LabSession {
    /// Whether `undo` and `reset` are available. They are unavailable in a mock exam, and for a
    /// cluster that is stored on disk.
    package var canRewind: Bool { !state.storage.isKept && !core.isBlind }

    var planner: RewindPlanner {
        RewindPlanner(
            core: core, scriptEntries: scriptEntries, excessEntry: state.attempt.excessEntry)
    }

    /// Marks all input so far as typed by a demo script, so that `undo` does not revert that input.
    package func protectScript() { scriptEntries = session.inputLog.count }

    /// Takes back the last command that changed something.
    func undo() {
        guard let target = planner.beforeLastChange else { return say(texts.nothingToUndo) }
        rewind(to: target)
    }

    /// Rewinds to `start`. If `start` is nil, says that no lab is open.
    func reset(to start: RewindPlanner.Target?, thenSkips: Bool = false) {
        guard let start else { return say(texts.noLab) }
        rewind(to: start, thenSkips: thenSkips)
    }

    /// Rewinds to `instant`, but not further than the start of the open lab.
    package func rewind(to instant: SimulatedInstant) { rewind(to: planner.target(at: instant)) }

    /// Rebuilds the session as it was at `target`.
    private func rewind(to target: RewindPlanner.Target, thenSkips: Bool = false) {
        guard canRewind else { return say(texts.keptOnDisk) }
        save()
        sync.takeFilesIn()
        let rewind = prepareRewind(to: target, thenSkips: thenSkips)
        host.returnToSnapshot(for: rewind)
        let previous = session
        do { state = try makeState(for: core.plan) } catch {
            return say(texts.cannotRebuild(error.description))
        }
        dropped.append(previous)
        complete(rewind)
    }

    /// Collects the data that must survive the rewind, such as the used hints. For `undo`, also
    /// copies the discarded file edits to the trash.
    private func prepareRewind(to target: RewindPlanner.Target, thenSkips: Bool) -> Rewind {
        let index = target.index
        let outside = planner.filesFromOutside(behind: target)
        let count = core.follower.marks.count { $0.index >= index && !$0.isOwn && $0.isLine }
        var attempt = state.attempt
        var trashed: String?
        if target.isUndo {
            // Files in the workspace need no copy here, because `Mirror` preserves their edits.
            trashed = keepEdits(since: index, cause: "undo: \(target.name)") {
                workspace?.name(of: $0) != nil
            }
        } else {
            attempt.number = nil
            attempt.goesOn = true
        }
        let message = [texts.tookBack(count, target.name), trashed.map(texts.editsInTrash)]
        let files = Rewind.Files(
            mirror: state.mirror?.memory, changed: session.home.names(changedSince: index),
            spared: Set(outside.compactMap { $0.input.outsidePath.flatMap(Workspace.name) }),
            undone: target.isUndo ? target.name : nil)
        return Rewind(
            index: index, instant: target.instant,
            entries: Array(session.inputLog[..<index]) + outside,
            usedHelp: progress.usedHelp, clues: progress.clues, message: message.compactMap(\.self),
            hadPrediction: progress.hasPrediction, openStep: progress.active.step?.name,
            files: files,
            attempt: attempt, saverMemory: saver.memory, said: output.said,
            substitutes: substitutes,
            thenSkips: thenSkips)
    }

    /// Copies to the trash each file that the learner has saved in an editor since the recording's
    /// entry `index`. Returns the argument for `kubarium restore`, or nil if nothing was copied.
    ///
    /// - Parameter isSafe: Returns true for a path on the master that needs no copy.
    func keepEdits(since index: Int, cause: String, isSafe: (String) -> Bool) -> String? {
        guard let trash = environment.trash else { return nil }
        var keeper = FileKeeper(cause: cause, trash: trash)
        var opened = session.editor.openedFiles[...]
        for (place, entry) in session.inputLog.enumerated() {
            let file: SessionEditor.Opened?
            let saved: (path: String, contents: [UInt8])?
            switch entry.input {
            case .editorFile(let path, let contents):
                file = opened.first
                saved = (path, contents)
            case .editor(let contents):
                file = opened.popFirst()
                saved = file.flatMap { file in
                    contents.flatMap { $0 == file.contents ? nil : (file.path, $0) }
                }
            default: continue
            }
            guard place >= index, let saved,
                file?.isOnMaster != true || !isSafe(saved.path)
            else { continue }
            do { try keeper.keep(saved.contents, ofSimulated: saved.path) } catch {
                say(lines: [texts.editNotInTrash(saved.path)])
                output.showAsItIs(String(decoding: saved.contents, as: UTF8.self) + "\n")
            }
        }
        return keeper.keptEntries
    }

    /// Finishes a rewind. Silently replays the kept entries that this session has not run yet, and
    /// restores the data that survives a rewind, such as the used hints.
    package func complete(_ rewind: Rewind) {
        core.plan.spent = rewind.usedHelp
        progress.usedHelp = rewind.usedHelp
        state.attempt = rewind.attempt
        saver.memory = rewind.saverMemory
        output.said = rewind.said
        substitutes = rewind.substitutes
        replay(Array(rewind.entries.dropFirst(session.inputLog.count)), until: rewind.instant)
        progress.clues.remember(rewind.clues)
        state.attempt.proved = SessionState.Score(progress)
        let dropsPrediction = rewind.hadPrediction && !progress.hasPrediction
        say(lines: rewind.message + (dropsPrediction ? [texts.predictionTakenBack] : []))
        sync.rewind(rewind.files)
        // Only after `undo`, say which step is open now. The message of `reset` already names the
        // step.
        if rewind.files.undone != nil, let step = progress.active.step, step.name != rewind.openStep
        {
            say(texts.stepIsOpenAgain(step.label))
        }
        if rewind.thenSkips { feed(.word(PromptWord.skip.rawValue), to: session.control.terminal) }
        save()
    }

}
