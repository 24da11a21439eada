import Cluster
import Drills
import Encoding
import Labs
import SavedWork
import Session
import Simulation
import Tutor
import UserFiles

/// Saves the learner's work after each command, and remembers which writes have failed.
///
/// ```
///   the recording ──▶ this attempt's file, --proof FILE      progress ──▶ progress.json
///   more steps, points or right answers ──▶ one more proof ──▶ a class's teacher
///   the machines' files, images ──▶ data folder
/// ```
final class WorkSaver {
    /// The saver's state, which must survive `undo` and `reset`. The state is `Codable`, because a
    /// `Rewind` may send it to a snapshot of the process.
    struct Memory: Codable {
        /// The problems of the last save. A problem that persists is not reported again.
        var problems: Set<String> = []
        /// The file to which the session's proof is written after each command, as with
        /// `--proof FILE`.
        var file: SessionFile?
        /// Why the last write to the state folder failed.
        var storeProblem: String?
        /// Why the last write to `file` failed.
        var fileProblem: String?
        /// The path of the fallback copy of the last proof, if that proof could not be written to
        /// the state folder.
        var sparePath: String?
        /// The results of the drills since Kubarium started. A session without a state folder uses
        /// this list to choose the next drill.
        var drills: [DrillHistory.Outcome] = []
    }

    /// The text that saving the session now would write, and the size limit that the text exceeds,
    /// if any.
    private struct Draft {
        let text: String
        let excess: Excess?

        var givesProof: Bool { excess?.stopsProofs != true }
    }

    /// The work on an exam task that could not be saved while the exam was running.
    private struct UnsavedTask {
        let lab: Lab
        let text: String
        let summary: Attempts.Summary
        let mirror: Mirror.Memory?
        let number: Int?
    }

    var memory = Memory()
    /// The latest work on an exam task, if writing that work to the state folder failed. The work
    /// stays in memory for a retry, even after the learner leaves the task.
    private var unsavedTask: UnsavedTask?
    private let environment: SessionEnvironment
    private let participant: Participant
    private let output: SessionOutput
    private let texts: Texts

    private var store: ProgressStore? { environment.store }

    init(
        _ environment: SessionEnvironment, for participant: Participant, output: SessionOutput,
        texts: Texts
    ) {
        self.environment = environment
        self.participant = participant
        self.output = output
        self.texts = texts
        if case .file(let file) = environment.proofOutput { memory.file = file }
    }

    // MARK: - Saving

    /// Writes everything that the last command has changed, and reports each new problem.
    func save(_ state: SessionState) {
        var problems = state.core.session.cluster.saveDisks().map { [$0] } ?? []
        let draft = draft(of: state)
        noteExcess(draft?.excess, in: state)
        if draft != nil { noteChange(in: state) }
        memory.storeProblem = nil
        do {
            if let draft { try saveAttempt(draft, of: state) }
            try savePractice(state.progress)
            if let warning = try store?.merge(state.progress.book) { output.say(warning) }
        } catch {
            memory.storeProblem = error.description
            if let draft, draft.givesProof, let lab = state.progress.lab, lab.isExam {
                unsavedTask = UnsavedTask(
                    lab: lab, text: draft.text, summary: summary(draft, of: state),
                    mirror: state.mirror?.memory, number: state.attempt.number)
            }
        }
        memory.fileProblem = nil
        do { if draft?.givesProof != false { try saveFile(state) } } catch {
            memory.fileProblem = "\(memory.file?.path ?? "") cannot be written: \(error)"
        }
        problems += [memory.storeProblem, memory.fileProblem].compactMap(\.self)
        output.say(lines: problems.filter { !memory.problems.contains($0) })
        memory.problems = Set(problems)
    }

    /// Writes only the attempt's recording, without a proof or the progress. A failure is ignored
    /// here, because the next `save` reports it.
    func saveRecording(_ state: SessionState) {
        guard let draft = draft(of: state), let attempts = store?.attempts(at: state.progress.lab)
        else { return }
        noteChange(in: state)
        _ = try? saveSession(draft, of: state, to: attempts)
    }

    /// Tries again to save the work on an exam task after a failed write. The retry is allowed
    /// after the exam has ended, because the work was done in time.
    ///
    /// - Throws: If the state folder still cannot be written.
    func saveUnsavedTask() throws(ProgressStore.Failure) {
        guard let task = unsavedTask, let store else { return }
        _ = try store.attempts(at: task.lab).save(
            task.text, task.summary, mirror: task.mirror, as: task.number)
        // Remove the task from the judged tasks, because `ExamCloser` may have judged it without
        // this work.
        try store.changePractice { record in
            for index in record.exams.indices {
                record.exams[index].judgedTasks.removeAll { $0 == task.lab.name }
            }
        }
        unsavedTask = nil
    }

    /// Marks this attempt as the lab's most recent attempt, if the attempt is new or the learner
    /// has changed something.
    private func noteChange(in state: SessionState) {
        // After a failed save, mark the attempt again even without a change, because the other
        // attempts' counters may have been unreadable at that time.
        guard state.work != state.attempt.workAtLastChange || memory.storeProblem != nil,
            let attempts = store?.attempts(at: state.progress.lab)
        else { return }
        state.attempt.lastChange = attempts.lastChange + 1
        state.attempt.workAtLastChange = state.work
    }

    /// Returns the session as it would be saved, or nil if this session is not saved at all.
    private func draft(of state: SessionState) -> Draft? {
        let isSeat = participant.seat != nil
        guard !state.storage.isKept, state.progress.lab != nil || isSeat,
            store != nil || environment.proofOutput != nil || isSeat
        else { return nil }
        let saved = state.core.saved
        let text = saved.rendered
        let jobs = state.core.session.simulation.jobs
        return Draft(
            text: text, excess: Excess(of: saved.recording, plainBytes: text.utf8.count, jobs: jobs)
        )
    }

    /// Warns the learner once when the session has become too large or too slow to replay. Also
    /// remembers the command that crossed the limit, so that `undo` reverts that command.
    private func noteExcess(_ excess: Excess?, in state: SessionState) {
        // Warn again if the session was only too slow before and now exceeds a size limit.
        if state.excess == .work, excess != .work { state.attempt.excessEntry = nil }
        state.excess = state.progress.lab == nil ? nil : excess
        let marks = state.core.follower.marks
        guard let excess = state.excess else { return state.attempt.excessEntry = nil }
        if marks.contains(where: { $0.index == state.attempt.excessEntry }) { return }
        state.attempt.excessEntry = (marks.last { !$0.isOwn } ?? marks.last)?.index
        output.say(texts.outgrown(excess))
    }

    private func saveAttempt(_ draft: Draft, of state: SessionState) throws(ProgressStore.Failure) {
        let lab = state.progress.lab
        guard
            !state.core.follower.marks.isEmpty || state.attempt.goesOn
                || state.attempt.number != nil
        else { return }
        let score = SessionState.Score(state.progress)
        let isFurther = score.isFurther(than: state.attempt.proved)
        let proof = isFurther && draft.givesProof ? state.core.proof.rendered : nil
        if let proof, let lab, state.attempt.unsavedSteps != score.steps {
            deliver(proof, of: lab, from: state.core)
        }
        if let attempts = store?.attempts(at: lab) {
            // Write the proof before the session. A session that is saved as finished cannot be
            // continued, so a missing proof could never be written afterwards.
            if let proof, let lab { try saveProof(proof, draft, of: state, at: lab, to: attempts) }
            try saveSession(draft, of: state, to: attempts)
        }
        if proof != nil { state.attempt.proved = score }
    }

    /// Sends the class's server the proof of the step that has just been finished. A drill is not
    /// sent automatically: the learner must type `submit`.
    private func deliver(_ proof: String, of lab: Lab, from core: TutorCore) {
        guard let deliver = participant.seat?.deliver, lab.drill == nil || lab.isExam,
            !environment.isOwnExam(lab, in: core.workbench.library)
        else { return }
        // Avoid a replay here. Grading gives the same points as the prompt, unless grading refuses
        // the proof outright, for example because of a wrong seed.
        let graded = lab.with(seed: participant.seed(for: lab))
        let isRefused = core.workbench.refusal(of: core.recording, in: graded) != nil
        let handIn = HandIn(
            lab: lab, text: proof, seed: core.plan.seed,
            points: isRefused ? 0 : core.progress.points,
            steps: isRefused ? 0 : core.progress.book.doneSteps(of: lab))
        deliver(.proof(handIn, isAsked: false))
    }

    /// Adds `proof` to the attempt. On failure, writes a spare copy to a temporary folder, at most once per step.
    private func saveProof(
        _ proof: String, _ draft: Draft, of state: SessionState, at lab: Lab, to attempts: Attempts
    ) throws(ProgressStore.Failure) {
        let steps = state.progress.book.doneSteps(of: lab)
        let points = state.progress.points
        do {
            let number =
                if let number = state.attempt.number { number } else {
                    try saveSession(draft, of: state, to: attempts)
                }
            try attempts.add(proof, steps: steps, points: points, to: number)
            state.attempt.unsavedSteps = nil
            memory.sparePath = nil
        } catch {
            guard exchange(&state.attempt.unsavedSteps, with: steps) != steps else { throw error }
            memory.sparePath = attempts.addSpare(
                proof, steps: steps, points: points, to: state.attempt.number)
            memory.problems.insert(error.description)
            // Report the problem only while a step is open. After the last step, the messages at
            // the end of the lab report the problem instead.
            if steps < lab.steps.count {
                output.say(
                    lines: [error.description, adviceOnUnsavedProof(at: lab)].compactMap(\.self))
            }
            throw error
        }
    }

    /// Writes the attempt's recording and summary, and the files that the learner wrote in the
    /// master's home directory. Returns the attempt's number.
    @discardableResult
    private func saveSession(_ draft: Draft, of state: SessionState, to attempts: Attempts)
        throws(ProgressStore.Failure) -> Int
    {
        // Keep the previously saved recording if the new recording is too large to be read back.
        if draft.excess?.canBeRead == false, let number = state.attempt.number { return number }
        let number = try attempts.save(
            draft.text, summary(draft, of: state), mirror: state.mirror?.memory,
            as: state.attempt.number)
        state.attempt.number = number
        if unsavedTask?.lab.name == state.progress.lab?.name { unsavedTask = nil }
        if state.progress.lab != nil,
            case let files = state.core.session.home.writtenFiles(and: state.attempt.earlierFiles),
            state.savedFiles?.number != number || state.savedFiles?.files != files
        {
            try attempts.save(files, of: number)
            state.savedFiles = (number, files)
        }
        return number
    }

    private func summary(_ draft: Draft, of state: SessionState) -> Attempts.Summary {
        let progress = state.progress
        let marks = state.core.follower.marks
        var summary = Attempts.Summary()
        summary.commands = marks.count
        summary.steps = progress.lab.map(progress.book.doneSteps) ?? 0
        // Leave an attempt unfinished if it is too large to hand in, so that the learner can
        // continue it and type `undo`.
        summary.isFinished = progress.lab != nil && progress.step == nil && draft.givesProof
        summary.isLook =
            summary.steps == 0 && progress.points == 0 && !state.attempt.goesOn
            && marks.allSatisfy {
                $0.isOwn || !$0.isLine || $0.text == "exit" || !$0.mayHaveChanged
            }
        summary.hasLearnersSeed = state.attempt.hasLearnersSeed
        summary.isContinuation = state.attempt.goesOn
        summary.lastChange = state.attempt.lastChange
        summary.hasExcess = draft.givesProof ? nil : true
        return summary
    }

    /// Records in the drill history whether the open drill is solved, and how many hints the
    /// learner has taken.
    private func savePractice(_ progress: LabProgress) throws(ProgressStore.Failure) {
        guard let lab = progress.lab, lab.drill != nil, !lab.isExam else { return }
        let isSolved = progress.book.points(of: lab) == lab.points
        let hints = progress.understanding?.hints ?? 0
        func note(in drills: inout [DrillHistory.Outcome]) {
            // A drill that was solved once stays solved, even after `undo` or in another attempt.
            let wasSolved = drills.contains { $0.name == lab.name && $0.isSolved }
            drills =
                drills.filter { $0.name != lab.name }
                + [
                    DrillHistory.Outcome(
                        name: lab.name, isSolved: isSolved || wasSolved, hints: hints)
                ]
        }
        note(in: &memory.drills)
        try store?.changePractice { note(in: &$0.drills) }
    }

    private func saveFile(_ state: SessionState) throws(FileProblem) {
        guard let file = memory.file else { return }
        let progress = state.progress
        if let lab = file.keptLab(during: progress.lab?.name) {
            let note = texts.proofFileKeeps(file.path, lab)
            if output.isNew(note) { output.say(note) }
            return
        }
        let version = SessionFile.Version(
            identity: state.attempt.identity, lab: progress.lab?.name, points: progress.points)
        let proof = state.core.proof.rendered
        try memory.file?.save(proof, as: version)
    }

    // MARK: - What has failed

    /// Returns a message for each problem that prevents handing in the work of `state`.
    func troubles(of state: SessionState) -> [String] {
        let unsaved =
            state.attempt.unsavedSteps == nil
            ? [] : [memory.storeProblem, adviceOnUnsavedProof(at: state.progress.lab)]
        return ([state.excess.map(texts.outgrown), memory.fileProblem] + unsaved).compactMap(\.self)
    }

    /// Whether the last proof of `state` could not be written anywhere.
    func hasLostProof(of state: SessionState) -> Bool {
        state.attempt.unsavedSteps != nil && adviceOnUnsavedProof(at: state.progress.lab) != nil
            && memory.sparePath == nil
    }

    /// Returns the file given with `--proof`, or nil if that file is reserved for the proof of a
    /// different lab.
    func proofFile(of lab: Lab) -> SessionFile? {
        memory.file.flatMap { $0.keptLab(during: lab.name) == nil ? $0 : nil }
    }

    /// Returns advice for a proof that could not be written to the state folder. Returns nil if the
    /// proof is safe anyway, on the class's server or in the file given with `--proof`.
    private func adviceOnUnsavedProof(at lab: Lab?) -> String? {
        if participant.isInClass { return nil }
        if let lab, proofFile(of: lab) != nil, memory.fileProblem == nil { return nil }
        return memory.sparePath.map(texts.proofIsSpare)
            ?? texts.proofIsNowhere(hasWorkspace: environment.workspace != nil)
    }
}
