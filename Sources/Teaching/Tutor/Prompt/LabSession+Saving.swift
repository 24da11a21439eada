import Drills
import Labs
import Cluster
import Session
import UserFiles
import Encoding

/// What is written when a command has ended.
///
/// ```
///   files of the home ──▶ workspace folder         progress ──▶ progress.json
///   the machines' files, images ──▶ data folder
///   the recording ──▶ this attempt's file, --proof FILE
///   a step is done ──▶ one more proof ──▶ a class's teacher
/// ```
extension LabSession {
    /// What belongs to no cluster and must survive a return to a snapshot of the process.
    struct Kept: Codable {
        /// The mirrors' notes that are said only once.
        var said: Set<String> = []
        /// Why the last save failed; a problem is said again only after it has gone away.
        var problems: Set<String> = []
        var file: SessionFile?
        /// Why the folder of state, and why `file`, could not be written the last time.
        var storeProblem: String?
        var fileProblem: String?
        /// Where the last proof is that the folder of state could not take; nil if it is nowhere.
        var sparePath: String?
        /// The drills of this run, where there is no store for them.
        var drills: [Practice.Outcome] = []
    }

    /// The file that gets the session's proof after each command.
    package var file: SessionFile? {
        get { kept.file }
        set { kept.file = newValue }
    }

    /// False if `file` could not be written the last time.
    package var isFileSaved: Bool { kept.fileProblem == nil }

    /// Writes all that the last command has changed.
    package func save() {
        giveFilesOut()
        // `ExamJudge` judges what is on disk, and an editor may have stayed open past the end.
        if isExamOverdue { return }
        var problems = session.cluster.saveDisks().map { [$0] } ?? []
        let draft = draft
        noteExcess(draft?.excess)
        kept.storeProblem = nil
        do {
            if let draft { try saveAttempt(draft) }
            try savePractice()
            if let warning = try store?.merge(progress.book) { say(warning) }
        } catch { kept.storeProblem = error.description }
        kept.fileProblem = nil
        do { if draft?.excess == nil { try saveFile() } } catch {
            kept.fileProblem = "\(kept.file?.path ?? "") cannot be written: \(error)"
        }
        problems += [kept.storeProblem, kept.fileProblem].compactMap(\.self)
        say(lines: problems.filter { !kept.problems.contains($0) })
        kept.problems = Set(problems)
    }

    /// Keeps what an open editor has saved. The next `save` reports a failure.
    func saveWhileEditing() {
        guard !isExamOverdue, let draft, let attempts = store?.attempts(at: progress.lab) else {
            return
        }
        _ = try? saveSession(draft, to: attempts)
    }

    /// The session as it would be saved now.
    private struct Draft {
        let text: String
        let excess: Excess?
    }

    /// Nil for a session that is no attempt.
    private var draft: Draft? {
        guard !state.storage.isKept, progress.lab != nil || seat != nil,
            store != nil || kept.file != nil || seat != nil || streamsProof
        else { return nil }
        let saved = core.saved
        let text = saved.rendered
        return Draft(text: text, excess: Excess(of: saved.recording, plainBytes: text.utf8.count))
    }

    /// Says so at the command that has made the session too large, and lets `undo` take that one back.
    private func noteExcess(_ excess: Excess?) {
        state.excess = progress.lab == nil ? nil : excess
        let marks = core.follower.marks
        guard let excess = state.excess else { return state.attempt.excessEntry = nil }
        if marks.contains(where: { $0.index == state.attempt.excessEntry }) { return }
        state.attempt.excessEntry = (marks.last { !$0.isOwn } ?? marks.last)?.index
        say(texts.outgrown(excess))
    }

    private func saveAttempt(_ draft: Draft) throws(ProgressStore.Failure) {
        let lab = progress.lab
        guard !commands.isEmpty || state.attempt.goesOn || state.attempt.number != nil else {
            return
        }
        let steps = lab.map(progress.book.doneSteps) ?? 0
        let answers = progress.understanding?.understood ?? 0
        let isFurther =
            steps > state.attempt.provedSteps || steps > 0 && answers > state.attempt.provedAnswers
            || progress.points > state.attempt.provedPoints
        let text = isFurther && draft.excess == nil ? proof.rendered : nil
        if let text, let lab, state.attempt.unsavedSteps != steps { handInStep(text, of: lab) }
        if let attempts = store?.attempts(at: lab) {
            if let text, let lab { try saveProof(text, draft, of: lab, to: attempts) }
            // The proof is written first: a session that is finished cannot be continued to make it.
            try saveSession(draft, to: attempts)
        }
        if text != nil {
            (state.attempt.provedSteps, state.attempt.provedAnswers) = (steps, answers)
            state.attempt.provedPoints = progress.points
        }
    }

    /// If the folder of state cannot take the proof, it goes among the temporary files, once for each step.
    private func saveProof(_ text: String, _ draft: Draft, of lab: Lab, to attempts: Attempts)
        throws(ProgressStore.Failure)
    {
        let (steps, points) = (progress.book.doneSteps(of: lab), progress.points)
        do {
            let number =
                if let number = state.attempt.number { number } else {
                    try saveSession(draft, to: attempts)
                }
            try attempts.add(text, steps: steps, points: points, to: number)
            (state.attempt.unsavedSteps, kept.sparePath) = (nil, nil)
        } catch {
            guard exchange(&state.attempt.unsavedSteps, with: steps) != steps else { throw error }
            kept.sparePath = attempts.addSpare(
                text, steps: steps, points: points, to: state.attempt.number)
            kept.problems.insert(error.description)
            // The end of the lab says it for the last step.
            if steps < lab.steps.count {
                say(lines: [error.description, wayOut].compactMap(\.self))
            }
            throw error
        }
    }

    @discardableResult
    private func saveSession(_ draft: Draft, to attempts: Attempts) throws(ProgressStore.Failure)
        -> Int
    {
        // A file that cannot be read back would cost the work before it, too.
        if draft.excess?.canBeRead == false, let number = state.attempt.number { return number }
        let typed = core.follower.marks.filter { !$0.isOwn }
        var summary = Attempts.Summary()
        summary.commands = commands.count
        summary.steps = progress.lab.map(progress.book.doneSteps) ?? 0
        // Work that cannot be handed in can go on, to be taken back.
        summary.isFinished = progress.lab != nil && progress.step == nil && draft.excess == nil
        summary.isLook =
            summary.steps == 0 && progress.points == 0 && !state.attempt.goesOn
            && typed.allSatisfy { !$0.isLine || $0.text == "exit" || !$0.mayHaveChanged }
        summary.hasLearnersSeed = state.attempt.hasLearnersSeed
        summary.hasBrokenStamps = state.attempt.hasBrokenStamps ? true : nil
        summary.hasExcess = draft.excess == nil ? nil : true
        let number = try attempts.save(
            draft.text, summary, mirror: state.mirror?.memory, as: state.attempt.number)
        state.attempt.number = number
        if progress.lab != nil,
            case let files = session.home.writtenFiles(and: state.attempt.earlierFiles),
            state.savedFiles?.number != number || state.savedFiles?.files != files
        {
            try attempts.save(files, of: number)
            state.savedFiles = (number, files)
        }
        return number
    }

    private func saveFile() throws(FileProblem) {
        guard let file = kept.file else { return }
        if let lab = file.keptLab(during: progress.lab?.name) {
            let note = texts.proofFileKeeps(file.path, lab)
            if kept.said.insert(note).inserted { say(note) }
            return
        }
        let version = SessionFile.Version(
            identity: state.attempt.identity, lab: progress.lab?.name,
            points: progress.points)
        let text = proof.rendered
        try kept.file?.save(text, as: version)
    }
}
