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
            // A recording has no content of a file that was put back, unless a command has read it.
            putBack((attempt.files ?? [:]).filter { session.home.contents(of: $0.key) == nil })
        }
        if attempt.hasLearnersSeed { noteLearnersSeed() }
        announceIfWithoutProof()
        sayIfAnotherGotFurther()
    }

    /// An attempt of a release without seals has the receipts that the teacher's judge gives it. If those are
    /// worth less than its prompt had given, the progress of that time says which steps were done.
    private func seal(of attempt: Attempts.Kept, at lab: Lab) -> Seal? {
        let recording = attempt.recording
        guard recording.release < Session.Defaults.firstSealedRelease else { return attempt.seal }
        guard
            let verdict = judge?(RecordingText(recording).rendered, lab.with(seed: recording.seed))
        else { return nil }
        var (receipts, names) = (verdict.receipts, verdict.steps.map(\.name))
        if let claim = attempt.claim, verdict.points < min(claim.points, lab.points),
            let book = store?.book
        {
            (receipts, names) = (
                book.receipts(of: lab, steps: claim.steps, points: claim.points),
                lab.steps.map(\.name)
            )
        }
        let done = Set(receipts.map(\.step))
        // A step before a done one was not open then: it is new.
        let open = names.reversed().prefix { !done.contains($0) }.reversed()
        return Seal(
            release: recording.release, lab: lab.name, version: nil, receipts: receipts,
            openSteps: Array(open), understanding: nil)
    }

    private func update(_ attempt: Attempts.Kept, sealed seal: Seal, to lab: Lab) {
        let place = seal.openPlace(in: lab)
        catchUp(to: place)
        if progress.stepIndex < place, rebuild(attempt, sealed: seal, in: lab) { return }
        let replayed = progress.receipts(of: lab)
        if replayed.map(\.instant) != seal.receipts.map(\.instant) {
            state.attempt.hasBrokenStamps = true
        }
        say(texts.replayedAfterUpdate)
        resumeWorkspace(remembering: attempt.mirror)
        putBack(attempt.files ?? [:])
        renewLabFiles(since: attempt.recording)
        guard progress.points < seal.receipts.earned(of: lab.points) else { return }
        carry(
            carriedSteps(of: seal, in: lab).filter { step in
                !step.isShown && step.points > replayed.first { $0.step == step.name }?.earned ?? 0
            })
    }

    /// `undo` and `reset` stop behind these entries, so they come last.
    private func carry(_ steps: [CarriedStep]) {
        silently { for step in steps { feed(.carried(step), to: "") } }
    }

    /// The files of `attempt` that a new cluster lacks, with one that lists its commands.
    private func files(of attempt: Attempts.Kept) -> [String: HomeRecord.File] {
        var files = attempt.files ?? session.home.writtenFiles
        if attempt.files == nil, attempt.mirror != nil {
            files = files.filter { workspace?.name(of: Workspace.path(of: $0.key)) == nil }
        }
        let typed = core.follower.marks.filter { $0.index >= core.carriedEntries && $0.isLine }
        files[Self.historyFile] = HomeRecord.File(
            contents: (session.home.contents(of: Self.historyFile) ?? [])
                + typed.map { $0.text + "\n" }.joined().utf8, isExecutable: false)
        return files
    }

    /// Gives the states of the last finished step time, since today's cluster may be a little slower.
    private func catchUp(to place: Int) {
        guard progress.stepIndex == place - 1, progress.waitsForStates, let step = progress.step
        else { return }
        silently { wait(for: step) }
    }

    /// Replaces the session by a new one that stands at the open step of `seal`. False if none can be made.
    private func rebuild(_ attempt: Attempts.Kept, sealed seal: Seal, in lab: Lab) -> Bool {
        let (files, added) = (files(of: attempt), addedSteps(of: seal, in: lab))
        let (steps, before) = (added + carriedSteps(of: seal, in: lab), session)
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
        if case let missed = added.filter({ $0.points > 0 }).map(\.name), !missed.isEmpty {
            say(texts.addedSteps(missed))
        }
        attachWorkspace(remembering: nil)
        takeFilesIn()
        putBack(files, sparing: solved)
        if lab.course == nil { offerToWorkspace(lab.files.keys.sorted()) }
        renewLabFiles(since: attempt.recording)
        carry(steps)
        return true
    }

    /// The receipts of `seal` under today's names.
    private func carriedSteps(of seal: Seal, in lab: Lab) -> [CarriedStep] {
        let points = lab.pointsOfSteps
        return zip(seal.receipts, seal.places(in: lab)).map { receipt, place in
            CarriedStep(
                name: place.map { lab.steps[$0].name } ?? receipt.step,
                points: max(receipt.points, place.map { points[$0] } ?? 0),
                isShown: receipt.isShown,
                release: receipt.carriedFrom ?? seal.release)
        }
    }

    /// The new steps before the open one. They earn nothing, because Kubarium does them.
    private func addedSteps(of seal: Seal, in lab: Lab) -> [CarriedStep] {
        let (places, points) = (seal.places(in: lab), lab.pointsOfSteps)
        return (0..<seal.openPlace(in: lab)).filter { !places.contains($0) }.map {
            CarriedStep(
                name: lab.steps[$0].name, points: points[$0], isShown: true, release: seal.release)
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

    /// Gives the home the learner's files as they were saved. They come in as a workspace's do, so a proof has only
    /// those that a command reads.
    ///
    /// Where another file must stay, the learner's goes into `earlierFolder`: that is one of `solved`, one of the
    /// workspace, or a hidden one such as the kubeconfig.
    private func putBack(_ files: [String: HomeRecord.File], sparing solved: Set<String> = []) {
        var (moved, placed): ([String], [String]) = ([], [])
        for (name, file) in files.sorted(by: { $0.key < $1.key }) {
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
        offerToWorkspace(placed)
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
