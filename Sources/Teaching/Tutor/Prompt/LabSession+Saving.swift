import Drills
import Labs
import Cluster
import Session
import UserFiles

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
        var isFileSaved = true
        /// The drills of this run, where there is no store for them.
        var drills: [Practice.Outcome] = []
    }

    /// The file that gets the session's proof after each command.
    package var file: SessionFile? {
        get { kept.file }
        set { kept.file = newValue }
    }

    /// False if `file` could not be written the last time.
    package var isFileSaved: Bool { kept.isFileSaved }

    /// Writes all that the last command has changed.
    package func save() {
        giveFilesOut()
        var problems = session.cluster.saveDisks().map { [$0] } ?? []
        do {
            try saveAttempt()
            try savePractice()
            if let warning = try store?.merge(progress.book) { say("## \(warning)\n") }
        } catch { problems.append(error.description) }
        kept.isFileSaved = true
        do { try saveFile() } catch {
            kept.isFileSaved = false
            problems.append("\(kept.file?.path ?? "") cannot be written: \(error)")
        }
        for problem in problems where !kept.problems.contains(problem) { say("## \(problem)\n") }
        kept.problems = Set(problems)
    }

    /// Keeps what an open editor has saved. The next `save` reports a failure.
    func saveWhileEditing() {
        guard !state.storage.isKept, progress.lab != nil || seat != nil,
            let attempts = store?.attempts(at: progress.lab)
        else { return }
        _ = try? saveSession(to: attempts)
    }

    private func saveAttempt() throws(ProgressStore.Failure) {
        let lab = progress.lab
        let hasBegun = !commands.isEmpty || state.attempt.goesOn || state.attempt.number != nil
        guard !state.storage.isKept, lab != nil || seat != nil, hasBegun else { return }
        let steps = lab.map(progress.book.doneSteps) ?? 0
        let answers = progress.understanding?.understood ?? 0
        let isFurther =
            steps > state.attempt.provedSteps || steps > 0 && answers > state.attempt.provedAnswers
        let text = isFurther ? proof.rendered : nil
        if let text, let lab { handInStep(text, of: lab) }
        if let attempts = store?.attempts(at: lab) {
            // The proof is written first: a session that is finished cannot be continued to make it.
            let number =
                if let number = state.attempt.number { number } else {
                    try saveSession(to: attempts)
                }
            if let text, let lab {
                try attempts.add(
                    text, steps: steps, points: progress.book.points(of: lab), to: number)
            }
            try saveSession(to: attempts)
        }
        (state.attempt.provedSteps, state.attempt.provedAnswers) = (steps, answers)
    }

    @discardableResult
    private func saveSession(to attempts: Attempts) throws(ProgressStore.Failure) -> Int {
        let typed = state.follower.marks.filter { !$0.isOwn }
        var summary = Attempts.Summary()
        summary.commands = commands.count
        summary.steps = progress.lab.map(progress.book.doneSteps) ?? 0
        summary.isFinished = progress.lab != nil && progress.step == nil
        summary.isLook =
            summary.steps == 0 && !state.attempt.goesOn
            && typed.allSatisfy { !$0.isLine || $0.text == "exit" || !$0.mayHaveChanged }
        summary.hasLearnersSeed = state.attempt.hasLearnersSeed
        let number = try attempts.save(
            recording, summary, mirror: state.mirror?.memory, as: state.attempt.number)
        state.attempt.number = number
        return number
    }

    private func saveFile() throws(FileProblem) {
        guard let file = kept.file else { return }
        if let lab = file.keptLab(during: progress.lab?.name) {
            let note = texts.proofFileKeeps(file.path, lab)
            if kept.said.insert(note).inserted { say("## \(note)\n") }
            return
        }
        let version = SessionFile.Version(
            identity: state.attempt.identity, lab: progress.lab?.name,
            points: progress.lab.map(progress.book.points) ?? 0)
        let text = proof.rendered
        try kept.file?.save(text, as: version)
    }

    /// What to say about handing in, at the end of a lab and for `submit`.
    func howToHandIn(_ lab: Lab) -> String? {
        if lab.isExam, seat?.deliver == nil { return texts.howToSubmitExam }
        if seat?.deliver != nil { return texts.handedInByItself }
        if let file = kept.file, file.keptLab(during: lab.name) == nil {
            return texts.handIn(file.path)
        }
        if store == nil { return nil }
        return state.storage.isKept
            ? texts.keptClusterHasNoProof : texts.howToSubmit(lab, workbench.library)
    }
}
