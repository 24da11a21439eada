import Cluster
import Encoding
import Evidence
import Labs
import Machine
package import SavedWork
import Session
import Simulation
import Transcript
import Tutor

/// Continues a saved attempt. Kubarium or the lab may have changed since the attempt was saved, so
/// a replay does not always reach the step that the attempt's `Seal` records as open.
///
/// ```
/// replay ──▶ reaches the sealed step ──▶ the session goes on as it was
///    └─────▶ does not ──▶ a new cluster ──▶ Kubarium types the solutions of the done steps
///                                       ──▶ the learner's files and points are put in
/// ```
///
/// - Invariant: The saved attempt and its proofs are not changed. The work continues as a new attempt.
extension LabSession {
    /// A folder in the master's home directory. A restored file goes there if the new cluster
    /// already has a file of the same name.
    private static let earlierFolder = "earlier-attempt"
    private static let historyFile = earlierFolder + "/commands.txt"

    /// Continues `attempt` as a new attempt.
    ///
    /// - Precondition: This session has just replayed the attempt's recording.
    package func resume(_ attempt: Attempts.Kept) {
        known = progress.lab
        core.known = progress.lab
        session.endOutsideCalls()
        if let lab = progress.lab, let seal = seal(of: attempt, at: lab),
            !seal.isOf(lab, release: workbench.release)
                || seal.receipts != progress.receipts(of: lab)
        {
            update(attempt, sealed: seal, to: lab)
        } else {
            sync.resume(remembering: attempt.mirror)
            // Restore the saved files that the replay did not create. The recording contains a
            // previously restored file only if a command has read that file.
            putBack(
                (attempt.files ?? [:]).filter { session.home.contents(of: $0.key) == nil },
                of: attempt)
        }
        if workspace == nil, let folder = attempt.mirror?.folder {
            say(texts.withoutEarlierWorkspace(folder))
        }
        sayProgramProblems(session.programs.missingPermissions)
        state.attempt.earlierFiles += (attempt.files ?? [:]).keys.sorted()
        // Merely reopening an attempt does not count as a change. If the learner then works on the
        // lab in another window, that window's attempt becomes the latest.
        state.attempt.lastChange = store?.attempts(at: progress.lab).lastChange
        state.attempt.workAtLastChange = state.work
        if attempt.hasLearnersSeed { noteLearnersSeed() }
        announceIfWithoutProof()
        sayIfAnotherGotFurther()
    }

    /// Returns the attempt's `Seal`, which lists the finished steps and their points.
    ///
    /// If the attempt has no seal, a seal is built by grading the attempt. If grading gives fewer
    /// points than the learner saw at the prompt, the finished steps are taken from the saved
    /// progress instead.
    private func seal(of attempt: Attempts.Kept, at lab: Lab) -> Seal? {
        let recording = attempt.recording
        guard let text = attempt.unsealedText else { return attempt.seal }
        guard let verdict = judge?(text, lab.with(seed: recording.seed)) else { return nil }
        var receipts = verdict.receipts
        var names = verdict.steps.map(\.name)
        if let claim = attempt.claim, verdict.points < min(claim.points, lab.points),
            let book = store?.book
        {
            receipts = book.receipts(of: lab, steps: claim.steps, points: claim.points)
            names = lab.steps.map(\.name)
        }
        let done = Set(receipts.map(\.step))
        // Count only the steps after the last finished step as open. An unfinished step before that
        // point must have been added to the lab later.
        let open = names.reversed().prefix { !done.contains($0) }.reversed()
        var seal = Seal(
            release: attempt.release, lab: lab.name, version: nil, receipts: receipts,
            openSteps: Array(open), understanding: nil)
        // Use the lab's current total, because the points in `receipts` are already scaled to it.
        seal.total = lab.points
        // Ignore the solutions that the replay has marked as seen. If the replay differs from the
        // original session, a recorded `solution` command may have applied to the wrong step.
        let solutions = Set(lab.steps.map { UsedHelp.solution($0.name).key(in: lab) })
        seal.spent = progress.usedHelp.filter { !solutions.contains($0) } + recording.spent
        return seal
    }

    private func update(_ attempt: Attempts.Kept, sealed seal: Seal, to lab: Lab) {
        let place = seal.openPlace(in: lab)
        catchUp(to: place)
        // If the attempt used the lab's default seed, switch to the lab's current default seed,
        // because the teacher grades with that seed.
        let seed = seal.labSeed == core.plan.seed ? lab.seed : core.plan.seed
        // Rebuild the attempt if the replayed cluster no longer fits the lab. For example, a set-up
        // script fails if the lab now needs a different cluster.
        let hasDrifted =
            progress.hasFailedSetUp || progress.stepIndex < place || core.hasPassedStep
            || seed != core.plan.seed || core.plan.profile != lab.profile
        if hasDrifted, rebuild(attempt, sealed: seal, in: lab, seed: seed) { return }
        let replayed = progress.receipts(of: lab)
        say(texts.replayedAfterUpdate)
        sync.resume(remembering: attempt.mirror)
        putBack(attempt.files ?? [:], of: attempt)
        sync.renewLabFiles(since: attempt.recording)
        guard progress.points < seal.points(in: lab) else { return }
        carry(
            carriedSteps(of: seal, in: lab).filter { step in
                !step.isShown && step.points != replayed.first { $0.step == step.name }?.earned ?? 0
            })
    }

    /// Credits `steps` as finished in the earlier attempt. Call this method after all other changes, because
    /// it records entries, and `undo` and `reset` cannot go back past those entries.
    private func carry(_ steps: [CarriedStep]) {
        silently { for step in steps { feed(.carried(step), to: "") } }
    }

    /// Returns the files that the learner wrote in `attempt`, and a file that lists the typed commands.
    private func files(of attempt: Attempts.Kept) -> [String: HomeRecord.File] {
        var files = attempt.files ?? session.home.writtenFiles()
        var history = files[Self.historyFile]?.contents ?? []
        for case .line(let line) in session.inputLog.dropFirst(core.carriedEntries).map(\.input) {
            history += (line + "\n").utf8
        }
        files[Self.historyFile] = HomeRecord.File(contents: history, isExecutable: false)
        return files
    }

    /// Gives the replayed cluster time to meet the goals of the last step that the learner had
    /// finished. The replayed cluster may be slightly slower than the original cluster.
    private func catchUp(to place: Int) {
        guard progress.stepIndex == place - 1, progress.waitsForStates, let step = progress.step
        else { return }
        silently { wait(for: step) }
    }

    /// Replaces the session with a new cluster, on which Kubarium solves the steps that `seal`
    /// lists as finished. Returns false if the cluster cannot be created.
    private func rebuild(_ attempt: Attempts.Kept, sealed seal: Seal, in lab: Lab, seed: UInt64)
        -> Bool
    {
        let files = files(of: attempt)
        let added = addedSteps(of: seal, in: lab)
        let steps = added + carriedSteps(of: seal, in: lab)
        let before = session
        var start = lab.start
        start.seed = seed
        start.pace = core.plan.pace
        if !lab.isStaged { start.options = core.plan.options }
        let shown = steps.filter(\.isShown).map { UsedHelp.solution($0.name).key(in: lab) }
        start.spent = Set(seal.spent + shown).sorted()
        let edits = keepEdits(since: 0, cause: "--continue") { Workspace.name(inHome: $0) != nil }
        do { state = try makeState(for: start) } catch {
            say(texts.cannotRebuild(error.description))
            return false
        }
        dropped.append(before)
        replay(start.entries, until: nil)
        state.attempt.goesOn = true
        let solved = silently { solve(lab, upTo: seal.openPlace(in: lab), carrying: steps) }
        let points = steps.map { Receipt($0, at: session.simulation.now) }.earned(in: lab)
        say(texts.rebuilt(keeping: points, history: Self.historyFile))
        if let edits { say(texts.editsInTrash(edits)) }
        if case let missed = added.filter({ $0.points > 0 }).map(\.name), !missed.isEmpty {
            say(texts.addedSteps(missed))
        }
        sync.attach(remembering: nil)
        // Let the learner's workspace files silently overwrite the files that the lab and the
        // solutions have created.
        let said = output.said
        silently { sync.takeFilesIn() }
        output.said = said
        putBack(files, of: attempt, sparing: solved)
        if lab.course == nil { sync.offer(lab.files.keys.sorted()) }
        sync.renewLabFiles(since: attempt.recording)
        carry(steps)
        return true
    }

    /// Returns the finished steps that `seal` lists, with the names and points that those steps
    /// have in the current `lab`.
    private func carriedSteps(of seal: Seal, in lab: Lab) -> [CarriedStep] {
        zip(seal.receipts(in: lab), seal.places(in: lab)).map { receipt, place in
            let origin = seal.origin(of: receipt)
            return CarriedStep(
                name: place.map { lab.steps[$0].name } ?? receipt.step, points: receipt.points,
                isShown: receipt.isShown, release: origin.release, version: origin.version?.value)
        }
    }

    /// Returns the steps that were added to the lab after the attempt was saved, and that precede
    /// the learner's open step. These steps earn no points, because Kubarium solves them.
    private func addedSteps(of seal: Seal, in lab: Lab) -> [CarriedStep] {
        let places = seal.places(in: lab)
        let points = lab.pointsOfSteps
        return (0..<seal.openPlace(in: lab)).filter { !places.contains($0) }.map {
            CarriedStep(
                name: lab.steps[$0].name, points: points[$0], isShown: true,
                release: seal.release)
        }
    }

    /// Opens `lab`, and types the solutions of the steps before `place`. Returns the names of the
    /// files that the solutions wrote.
    private func solve(_ lab: Lab, upTo place: Int, carrying steps: [CarriedStep]) -> Set<String> {
        feed(.lab(lab.name), to: "")
        sync.layOutLabFiles(missingToo: true)
        let first = session.inputLog.count
        while progress.stepIndex < place, let step = progress.step,
            let carried = steps.first(where: { $0.name == step.name })
        {
            _ = typeSolution()
            // Move past the step even if the step has no solution, or the solution did not work.
            if progress.step?.name == step.name { feed(.carried(carried), to: "") }
        }
        leaveNestedShells(at: "")
        if let step = lab.steps.first {
            play(ConsoleCommand(input: ["history -c"]).asTyped(in: step))
        }
        return Set(session.home.names(changedSince: first))
    }

    /// Restores the learner's saved files in the master's home directory. As with workspace files,
    /// a proof includes a restored file only if a command reads the file.
    ///
    /// A file is placed in `earlierFolder` instead if its name is already taken. The name can be
    /// taken by a file in `solved`, by a workspace file, or by a hidden file such as the
    /// kubeconfig.
    private func putBack(
        _ files: [String: HomeRecord.File], of attempt: Attempts.Kept,
        sparing solved: Set<String> = []
    ) {
        var moved: [String] = []
        var placed: [String] = []
        let hasSameFolder = state.mirror?.isOfSameFolder(as: attempt.mirror) == true
        for (name, file) in files.sorted(by: { $0.key < $1.key }) {
            // Skip a file if it is synchronized with the workspace folder that the saved attempt used. Either
            // the folder has the newest version, or the learner has deleted the file on purpose.
            let isMirrored = workspace?.name(of: Workspace.path(of: name)) != nil
            if hasSameFolder, isMirrored, name != Self.historyFile { continue }
            let present = session.home.contents(of: name)
            if present == file.contents { continue }
            let isTaken =
                present != nil && name != Self.historyFile
                && (solved.contains(name) || name.hasPrefix(".")
                    || workspace?.contents(of: name) != nil)
            let place = isTaken ? "\(Self.earlierFolder)/\(name)" : name
            for folder in Mirror.lineage(of: place).filter({ $0 != place }).sorted().map(
                Workspace.path)
            where !session.master.files.isDirectory(folder) {
                feed(.outside(path: folder, .folder), to: "")
            }
            feed(
                .outside(
                    path: Workspace.path(of: place),
                    .file(file.contents, isExecutable: file.isExecutable)), to: "")
            placed.append(place)
            if isTaken { moved.append(name) }
        }
        if !moved.isEmpty { say(texts.movedAside(Mirror.list(moved), to: Self.earlierFolder)) }
        sync.offer(placed)
        state.attempt.earlierFiles = placed
    }

    /// Tells the learner if another unfinished attempt has more finished steps than this attempt.
    /// Ignores attempts with another seed, such as those without the class word.
    private func sayIfAnotherGotFurther() {
        guard seat == nil, let lab = progress.lab, let attempts = store?.attempts(at: lab) else {
            return
        }
        let done = progress.receipts(of: lab).count
        let further = attempts.numbers.compactMap { number -> (steps: Int, number: Int)? in
            guard let summary = attempts.summary(of: number), !summary.isFinished,
                summary.steps > done, attempts.seed(ofAttempt: number) == core.plan.seed
            else { return nil }
            return (summary.steps, number)
        }
        if let (steps, number) = further.max(by: <) {
            say(texts.furtherAttempt(number, steps: steps, of: lab, workbench.library))
        }
    }
}
