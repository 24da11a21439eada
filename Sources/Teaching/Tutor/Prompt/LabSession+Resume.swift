import Cluster
import Encoding
import Evidence
import Labs
import Machine
import Scenes
import Session
import Simulation
import Transcript

/// Going on with a saved attempt, which may be of another release or another version of its lab.
///
/// ```
/// replay ──▶ earns what the seal says ──▶ the session goes on as it was
///    └─────▶ does not ──▶ a new cluster ──▶ Kubarium types the solutions of the done steps
///                                       ──▶ the learner's files and points are put in
/// ```
/// **Invariant**: the saved attempt and its proofs stay as they are; what goes on is a new attempt.
extension LabSession {
    /// The folder in the home for what a new cluster has no place for.
    private static let earlierFolder = "earlier-attempt"
    private static let historyFile = earlierFolder + "/commands.txt"

    /// Carries on `attempt`, whose recording this session has just replayed, as a new attempt.
    package func resume(_ attempt: Attempts.Kept) {
        (known, core.known) = (progress.lab, progress.lab)
        core.plan.continueInThisRelease()
        state.attempt.hasBrokenStamps = attempt.hasBrokenStamps
        session.endOutsideCalls()
        if let lab = progress.lab, let seal = seal(of: attempt, at: lab),
            !seal.isOf(lab, release: workbench.release)
                || seal.receipts != progress.receipts(of: lab)
        {
            update(attempt, sealed: seal, to: lab)
        } else {
            resumeWorkspace(remembering: attempt.mirror)
        }
        if attempt.hasLearnersSeed { noteLearnersSeed() }
        announceIfWithoutProof()
        sayIfAnotherGotFurther()
    }

    /// An attempt of a release without seals has the receipts that the teacher's judge gives it.
    private func seal(of attempt: Attempts.Kept, at lab: Lab) -> Seal? {
        let recording = attempt.recording
        guard recording.release < Session.Defaults.firstSealedRelease else { return attempt.seal }
        guard
            let verdict = judge?(RecordingText(recording).rendered, lab.with(seed: recording.seed))
        else { return nil }
        let done = Set(verdict.receipts.map(\.step))
        return Seal(
            release: recording.release, lab: lab.name, version: nil, receipts: verdict.receipts,
            openSteps: verdict.steps.map(\.name).filter { !done.contains($0) }, understanding: nil)
    }

    private func update(_ attempt: Attempts.Kept, sealed seal: Seal, to lab: Lab) {
        let place = seal.openPlace(in: lab)
        catchUp(to: place)
        let receipts = progress.receipts(of: lab)
        let hasDrifted =
            progress.stepIndex < place
            || receipts.earned(of: lab.points) < seal.receipts.earned(of: lab.points)
        if hasDrifted, rebuild(lab, sealed: seal, with: files(of: attempt)) { return }
        if receipts.map(\.instant) != seal.receipts.map(\.instant) {
            state.attempt.hasBrokenStamps = true
        }
        if seal.version != nil { say(texts.replayedAfterUpdate) }
        resumeWorkspace(remembering: attempt.mirror)
        putBack(attempt.files ?? [:], sparing: [])
        renewLabFiles(since: attempt.recording)
    }

    /// The files of `attempt` that a new cluster lacks, with one that lists its commands.
    private func files(of attempt: Attempts.Kept) -> [String: HomeRecord.File] {
        var files = attempt.files ?? session.home.writtenFiles
        if attempt.files == nil, attempt.mirror != nil {
            files = files.filter { !isMirrored($0.key) }
        }
        let typed = core.follower.marks.filter { $0.index >= core.carriedEntries && $0.isLine }
        files[Self.historyFile] = HomeRecord.File(
            contents: (session.home.contents(of: Self.historyFile) ?? [])
                + typed.map { $0.text + "\n" }.joined().utf8, isExecutable: false)
        return files
    }

    private func isMirrored(_ name: String) -> Bool {
        workspace?.name(of: Workspace.path(of: name)) != nil
    }

    /// Gives the states of the last finished step time, since today's cluster may be a little slower.
    private func catchUp(to place: Int) {
        guard progress.stepIndex == place - 1, progress.waitsForStates, let step = progress.step
        else { return }
        silently { wait(for: step) }
    }

    /// Replaces the session by a new one that stands at the open step of `seal`. False if none can be made.
    private func rebuild(_ lab: Lab, sealed seal: Seal, with files: [String: HomeRecord.File])
        -> Bool
    {
        let (steps, before) = (carriedSteps(of: seal, in: lab), session)
        var start = lab.start
        (start.seed, start.pace) = (core.plan.seed, core.plan.pace)
        if !lab.isStaged { start.options = core.plan.options }
        let shown = steps.filter(\.isShown).map { Spent.solution($0.name).key(in: lab) }
        // The drifted replay may have taken `solution` for another step than the learner did.
        let solutions = Set(lab.steps.map { Spent.solution($0.name).key(in: lab) })
        let spent = progress.spent.filter { !solutions.contains($0) } + core.plan.spent + shown
        start.spent = Set(spent).sorted()
        do { state = try makeState(for: start) } catch {
            say(texts.cannotRebuild(error.description))
            return false
        }
        dropped.append(before)
        replay(start.entries, until: nil)
        (state.attempt.goesOn, state.attempt.hasBrokenStamps) = (true, true)
        let solved = silently { solve(lab, upTo: seal.openPlace(in: lab), carrying: steps) }
        say(
            texts.rebuilt(
                keeping: seal.receipts.earned(of: lab.points), history: Self.historyFile))
        attachWorkspace(remembering: nil)
        takeFilesIn()
        putBack(files, sparing: solved)
        if workspace != nil { layOutLabFiles(missingToo: true) }
        // These come last, so that `undo` and `reset` stop behind all that was put in.
        silently { for step in steps { feed(.carried(step), to: "") } }
        return true
    }

    /// The receipts of `seal` under today's names, and one without points for each new step among them.
    private func carriedSteps(of seal: Seal, in lab: Lab) -> [CarriedStep] {
        let (places, points) = (seal.places(in: lab), lab.pointsOfSteps)
        let added = (0..<seal.openPlace(in: lab)).filter { !places.contains($0) }.map {
            CarriedStep(
                name: lab.steps[$0].name, points: points[$0], isShown: true, release: seal.release)
        }
        return added
            + zip(seal.receipts, places).map { receipt, place in
                CarriedStep(
                    name: place.map { lab.steps[$0].name } ?? receipt.step,
                    points: max(receipt.points, place.map { points[$0] } ?? 0),
                    isShown: receipt.isShown, release: receipt.carriedFrom ?? seal.release)
            }
    }

    /// Opens `lab`, and types the solutions of its steps before `place`. Returns the names that they have written.
    private func solve(_ lab: Lab, upTo place: Int, carrying steps: [CarriedStep]) -> Set<String> {
        feed(.lab(lab.name), to: "")
        layOutLabFiles(missingToo: true)
        let first = session.inputLog.count
        while progress.stepIndex < place, let step = progress.step,
            let carried = steps.first(where: { $0.name == step.name })
        {
            _ = typeSolution()
            // A step without a solution, or whose solution has failed, is passed all the same.
            if progress.step?.name == step.name { feed(.carried(carried), to: "") }
        }
        leaveNestedShells(at: "")
        play(ConsoleCommand(input: ["history -c"]).asTyped(in: lab.steps[0]))
        return Set(session.home.names(changedSince: first))
    }

    /// Gives the home the learner's files as they were saved. Where the cluster needs its own file, such as one of
    /// `solved` or a kubeconfig, the learner's goes into `earlierFolder`.
    private func putBack(_ files: [String: HomeRecord.File], sparing solved: Set<String>) {
        var (moved, programs): ([String], [String]) = ([], [])
        for (name, file) in files.sorted(by: { $0.key < $1.key }) {
            let present = session.home.contents(of: name)
            // The workspace has the learner's own version, and that may be newer.
            let isKept = isMirrored(name) && present != nil && name != Self.historyFile
            if present == file.contents || isKept { continue }
            let isTaken = present != nil && (solved.contains(name) || name.hasPrefix("."))
            let path = Workspace.path(of: isTaken ? "\(Self.earlierFolder)/\(name)" : name)
            feed(.file(path: path, contents: file.contents), to: "")
            if isTaken { moved.append(name) }
            if file.isExecutable, present == nil || isTaken { programs.append(path.asShellWord) }
        }
        if !programs.isEmpty, let step = progress.lab?.steps.first {
            let line = "chmod +x " + programs.joined(separator: " ")
            _ = silently { play(ConsoleCommand(input: [line]).asTyped(in: step)) }
        }
        if !moved.isEmpty { say(texts.movedAside(Mirror.list(moved), to: Self.earlierFolder)) }
        giveFilesOut(cause: "--continue")
    }

    private func sayIfAnotherGotFurther() {
        guard let lab = progress.lab, let attempts = store?.attempts(at: lab) else { return }
        let others = attempts.numbers.compactMap { number in
            attempts.summary(of: number).flatMap { $0.isFinished ? nil : (number, $0.steps) }
        }
        if let (number, steps) = others.max(by: { ($0.1, $0.0) < ($1.1, $1.0) }),
            steps > progress.receipts(of: lab).count, seat == nil
        {
            say(texts.furtherAttempt(number, steps: steps, of: lab, workbench.library))
        }
    }
}
