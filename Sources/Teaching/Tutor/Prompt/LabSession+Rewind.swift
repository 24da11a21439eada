import Labs
import Cluster
import Machine
import Session
package import Simulation
import Transcript
import UserFiles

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
        let clues: ClueLog
        let message: [String]
        let hadPrediction: Bool
        /// The name of the step that was open; nil if none was.
        let openStep: String?
        let files: Files
        let attempt: SessionState.Attempt
        let kept: Kept
        /// Whether the open step's solution is to be typed afterwards.
        let thenSkips: Bool
    }

    /// What a rewind means for the workspace folder.
    struct Files: Codable {
        let mirror: Mirror.Memory?
        /// The names that the commands which are taken back have written or removed.
        let changed: [String]
        /// The names that were changed from outside since the first of those commands.
        let spared: Set<String>
        /// The command that `undo` takes back in the folder, too; nil if the folder keeps its files.
        let undone: String?
    }

    /// Whether the session can be taken back; one with a stored cluster cannot.
    package var canRewind: Bool { !state.storage.isKept }

    /// The first entry that `undo` may take back.
    var firstUndoable: Int { max(core.labStart?.index ?? scriptEntries, core.carriedEntries) }

    /// Takes back the last command that changed something.
    ///
    /// A stay in a container counts as one command once it is over, so that the learner stands at the
    /// master's prompt afterwards as before.
    func undo() {
        let commands = core.follower.marks.filter {
            !$0.isOwn && !$0.isQuit && $0.index >= firstUndoable
        }
        // Looks change nothing; they go with the command before them. But a look can make the proof too large.
        let typed = commands.last { $0.mayHaveChanged || $0.index == state.attempt.excessEntry }
        if let change = outsideChange(after: typed?.index) {
            return rewind(
                to: change.entry, change.instant, saying: texts.fromOutside(change.text),
                isUndo: true)
        }
        guard var last = typed else { return say(texts.nothingToUndo) }
        let isOver = session.existingTerminal(last.terminal)?.reader != .shellElsewhere
        if !last.isAtHost, isOver, last.terminal == session.control.front,
            let opener = commands.last(where: { $0.isAtHost && $0.terminal == last.terminal })
        {
            last = opener
        }
        let instant = session.inputLog[last.index].instant
        rewind(to: last.index, instant, saying: last.text, isUndo: true)
    }

    /// Goes back to the start of the open step, or of the lab.
    func reset(toLab: Bool, thenSkips: Bool = false) {
        // A finished lab has no open step to go back to.
        let toLab = toLab || progress.active.step == nil
        guard let start = toLab ? core.labStart : core.stepStart, let lab = progress.lab else {
            return say(texts.noLab)
        }
        let place = toLab ? texts.backAtLab(lab.name) : texts.backAtStep(start.step ?? "")
        rewind(to: start.index, start.instant, saying: place, thenSkips: thenSkips)
    }

    /// Goes back to a cluster in which nothing was typed; in a lab, to the lab's start.
    func resetCluster() {
        guard progress.lab == nil else { return reset(toLab: true) }
        rewind(to: 0, session.origin.instant, saying: texts.backAtFreshCluster)
    }

    /// Goes back to `instant`, at the earliest to the start of the open lab, and forgets what came after.
    package func rewind(to instant: SimulatedInstant) {
        let earliest =
            core.carriedEntries > 0
            ? session.inputLog[core.carriedEntries - 1].instant : core.labStart?.instant
        let instant = min(max(instant, earliest ?? session.origin.instant), session.simulation.now)
        let time = CivilTime(instant, secondsFromUTC: session.cluster.topology.hostSecondsFromUTC)
            .rfc3339
        rewind(to: session.inputLog.prefix { $0.instant <= instant }.count, instant, saying: time)
    }

    /// Makes the session again as it was before entry `index`, at `instant`.
    ///
    /// `undo` stays in its attempt and takes the command back in the workspace, too. Any other rewind
    /// begins a new attempt, and neither removes nor replaces a file there.
    private func rewind(
        to index: Int, _ instant: SimulatedInstant, saying what: String, isUndo: Bool = false,
        thenSkips: Bool = false
    ) {
        guard canRewind else { return say(texts.keptOnDisk) }
        save()
        takeFilesIn()
        let log = session.inputLog
        let outside = Self.filesFromOutside(log[index...], at: instant)
        let count = core.follower.marks.count { $0.index >= index && !$0.isOwn && $0.isLine }
        var attempt = state.attempt
        if !isUndo { (attempt.number, attempt.goesOn) = (nil, true) }
        // `undo` removes the edits from the attempt. The mirror keeps those of the workspace's files.
        let trashed =
            isUndo
            ? keepEdits(since: index, cause: "undo: \(what)") { workspace?.name(of: $0) != nil }
            : nil
        let rewind = Rewind(
            index: index, instant: instant,
            entries: Array(log[..<index]) + outside,
            spent: progress.usedHelp, clues: progress.clues,
            message: [texts.tookBack(count, what), trashed.map(texts.editsInTrash)].compactMap(
                \.self),
            hadPrediction: progress.hasPrediction, openStep: progress.active.step?.name,
            files: Files(
                mirror: state.mirror?.memory, changed: session.home.names(changedSince: index),
                spared: Set(outside.compactMap { $0.input.outsidePath.flatMap(Workspace.name) }),
                undone: isUndo ? what : nil),
            attempt: attempt, kept: kept, thenSkips: thenSkips)
        returnToSnapshot?(rewind)
        let previous = session
        do { state = try makeState(for: core.plan) } catch {
            return say(texts.cannotRebuild(error.description))
        }
        dropped.append(previous)
        complete(rewind)
    }

    /// Puts what editors have saved from entry `index` on into the trash, except the master's files at whose paths
    /// `isSafe` holds. Returns the entries of the trash.
    func keepEdits(since index: Int, cause: String, isSafe: (String) -> Bool) -> String? {
        guard let trash else { return nil }
        var (keeper, opened) = (
            FileKeeper(cause: cause, trash: trash), session.editor.openedFiles[...]
        )
        for (place, entry) in session.inputLog.enumerated() {
            let (file, saved): (SessionEditor.Opened?, (path: String, contents: [UInt8])?)
            switch entry.input {
            case .editorFile(let path, let contents):
                (file, saved) = (opened.first, (path, contents))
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
                showAsItIs(String(decoding: saved.contents, as: UTF8.self) + "\n")
            }
        }
        return keeper.keptEntries
    }

    /// Replays the entries of `rewind` that this session has not had yet, without showing them.
    package func complete(_ rewind: Rewind) {
        (core.plan.spent, progress.usedHelp) = (rewind.spent, rewind.spent)
        (state.attempt, kept) = (rewind.attempt, rewind.kept)
        replay(Array(rewind.entries.dropFirst(session.inputLog.count)), until: rewind.instant)
        progress.clues.remember(rewind.clues)
        state.attempt.provedSteps = progress.lab.map(progress.book.doneSteps) ?? 0
        state.attempt.provedPoints = progress.points
        state.attempt.provedAnswers = progress.understanding?.understood ?? 0
        let dropsPrediction = rewind.hadPrediction && !progress.hasPrediction
        say(lines: rewind.message + (dropsPrediction ? [texts.predictionTakenBack] : []))
        rewindWorkspace(rewind.files)
        // The message of `reset` names the step itself.
        if rewind.files.undone != nil, let step = progress.active.step, step.name != rewind.openStep
        {
            say(texts.stepIsOpenAgain(step.name))
        }
        if rewind.thenSkips { feed(.word(PromptWord.skip.rawValue), to: session.control.terminal) }
        save()
    }

    private func rewindWorkspace(_ files: Files) {
        attachWorkspace(remembering: files.mirror)
        // A session that was saved and continued lacks the content of files that it never read.
        let unknown = Set(session.home.pathsWithoutContent.compactMap(Workspace.name))
        dropPlaceholders()
        let (changed, spared) = (Set(files.changed), files.spared.union(unknown))
        let home = session.master.files
        var left: [String] = []
        withMirror { mirror in
            if let undone = files.undone {
                mirror.takeBack(
                    files.changed, sparing: spared, from: home, cause: "undo: \(undone)")
                left = changed.intersection(files.spared).sorted()
            } else {
                left = mirror.offer(files.changed.filter { !unknown.contains($0) }, from: home)
            }
        }
        let lost = unknown.subtracting(files.spared).filter {
            Mirror.lineage(of: $0).contains(where: changed.contains)
        }
        if !lost.isEmpty { say(texts.onlyInTrash(Mirror.list(lost.sorted()))) }
        if !left.isEmpty { say(texts.workspaceKeeps(Mirror.list(left))) }
        takeFilesIn()
        if files.undone == nil, progress.stepIndex == 0 { layOutLabFiles(missingToo: true) }
    }

    /// The last of the entries for each path that came from outside: no word of ours takes back what
    /// the learner has done there, or a file that an update of the lab has brought.
    private static func filesFromOutside(
        _ entries: ArraySlice<InputLogEntry>, at instant: SimulatedInstant
    ) -> [InputLogEntry] {
        var paths: Set<String> = []
        return entries.reversed()
            .filter { entry in
                let path: String? =
                    if case .labFile(let path, _) = entry.input { path } else {
                        entry.input.outsidePath
                    }
                return path.map { paths.insert($0).inserted } ?? false
            }
            .reversed().map { InputLogEntry(instant: instant, input: $0.input) }
    }
}
