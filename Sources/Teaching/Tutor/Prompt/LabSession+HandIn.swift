import Cluster
import Evidence
import Labs
import Session

/// What the learner is told about the points that the teacher will see.
///
/// **Invariants**
/// 1. Those points come from `judge`, for a proof that is on disk, as those of `kubarium submit` do.
/// 2. A session that can give no proof says so before its first task.
extension LabSession {
    /// Why no work at the open lab can be handed in, whatever is typed; nil if some can.
    private var whyNoProof: String? {
        guard let lab = progress.lab else { return nil }
        if isOnRealCluster { return texts.realHasNoProof }
        if state.storage.isKept { return texts.keptClusterHasNoProof }
        var start = core.plan
        start.entries = lab.prelude?.entries ?? []
        if let refusal = workbench.refusal(of: start, in: lab.with(seed: start.seed)) {
            return texts.otherClusterHasNoProof(refusal.message)
        }
        let isSaved = store != nil || ownFile(of: lab) != nil || streamsProof || seat != nil
        return judge != nil && !isSaved ? texts.nothingIsKept : nil
    }

    func announceIfWithoutProof() {
        let reminder = state.attempt.hasLearnersSeed ? nil : progress.lab.flatMap(classWordReminder)
        say(lines: [whyNoProof ?? reminder].compactMap(\.self))
    }

    /// What a learner who has used a class word is told about work at `lab` without one.
    private func classWordReminder(at lab: Lab) -> String? {
        // A class gives each seat its seed.
        guard !lab.hasFixedSeed, seat?.deliver == nil else { return nil }
        return store?.enrolments.last.map { texts.withoutClassWord($0, at: lab, workbench.library) }
    }

    /// What keeps work that was done in this session from being handed in, and what to do about it.
    var troubles: [String] {
        let unsaved = state.attempt.unsavedSteps == nil ? [] : [kept.storeProblem, wayOut]
        return ([state.excess.map(texts.outgrown), kept.fileProblem] + unsaved).compactMap(\.self)
    }

    /// What to do about a proof that the folder of state could not take; nil if it is safe elsewhere.
    var wayOut: String? {
        if seat?.deliver != nil { return nil }
        if let lab = progress.lab, ownFile(of: lab) != nil, kept.fileProblem == nil { return nil }
        return kept.sparePath.map(texts.proofIsSpare)
            ?? texts.proofIsNowhere(hasWorkspace: workspace != nil)
    }

    /// The file of `--proof`, unless it keeps the proof of another lab.
    private func ownFile(of lab: Lab) -> SessionFile? {
        kept.file.flatMap { $0.keptLab(during: lab.name) == nil ? $0 : nil }
    }

    /// Follows each line that says again that the lab is done.
    func sayHandInIfDone() {
        guard let lab = progress.lab, lab.drill == nil, progress.step == nil,
            progress.active === progress
        else { return }
        say(lines: handInLines(lab))
    }

    /// How to hand `lab` in, and what that earns: for the end of a lab, and for `submit`.
    func handInLines(_ lab: Lab) -> [String] {
        if lab.isExam, seat?.deliver == nil { return [texts.howToSubmitExam] }
        if isOwnExam(lab) { return [texts.ownExamIsPractice] }
        let isOpen = lab.name == progress.lab?.name
        if isOpen { save() }
        let reason = isOpen ? whyNoProof : nil
        let openStep = progress.step.map { [texts.stepOpen($0.name)] } ?? []
        let lines = reason.map { [$0] } ?? (isOpen ? openStep + troubles : [])
        let seed = isOpen ? core.plan.seed : seed(for: lab)
        if isOpen, reason == nil, let file = ownFile(of: lab), kept.fileProblem == nil {
            return lines + [texts.handIn(file.path)]
                + pointLines(of: lab, seed: seed) { judge in
                    file.text.map { (HandIn(judging: $0, of: lab, seed: seed, with: judge), nil) }
                }
        }
        // Only the class knows what it has saved, so it names the points itself.
        if seat?.deliver != nil { return lines + [texts.classShowsHandIn] }
        guard let attempts = store?.attempts(at: lab) else { return lines }
        func points(with seed: UInt64) -> [String] {
            pointLines(of: lab, seed: seed) { attempts.best(of: lab, seed: seed, judge: $0) }
        }
        let isLost =
            reason != nil
            || isOpen && state.attempt.unsavedSteps != nil && wayOut != nil && kept.sparePath == nil
        if isLost || isOpen && state.excess != nil { return lines + points(with: seed) }
        // The advice must not replace work with the class word by work for which the word was forgotten.
        if seed == lab.seed, !lab.hasFixedSeed, let own = attempts.seeds(of: lab).first,
            attempts.isLearners(own)
        {
            let claimed = attempts.claimedPoints(in: lab, with: seed)
            return lines + [texts.howToSubmit(lab, workbench.library, seed: nil)]
                + points(with: own)
                + (claimed == nil ? [] : [texts.otherSeeds([(seed, claimed)])])
        }
        // `kubarium submit` chooses among the seeds of all attempts, later ones included.
        let isChosen = attempts.seeds(of: lab).first ?? seed == seed && seed == self.seed(for: lab)
        return lines + [texts.howToSubmit(lab, workbench.library, seed: isChosen ? nil : seed)]
            + points(with: seed)
    }

    /// How the teacher must grade work with `seed` for it to count; nil if nothing is to be said.
    private func condition(of lab: Lab, seed: UInt64) -> String? {
        let ofWord = (lab.hasFixedSeed ? nil : store?.enrolment(with: seed)).map {
            texts.gradedWithWord($0.word, learner: $0.learner)
        }
        if seed == learnersSeed, !lab.hasFixedSeed { return seedNote ?? ofWord }
        return ofWord
            ?? (seed == lab.seed ? classWordReminder(at: lab) : texts.gradedWithSeed(seed))
    }

    /// What the proof earns that `choose` finds with the judge; nothing where there is no judge.
    private func pointLines(
        of lab: Lab, seed: UInt64,
        choose: (HandIn.Judge) -> (handIn: HandIn, loss: HandIn.Loss?)?
    ) -> [String] {
        guard let judge else { return [] }
        var isInterrupted = false
        let best = choose { text, lab in
            if let lastJudged, lastJudged.text == text { return lastJudged.verdict }
            if isInterrupted { return Verdict(.broken) }
            let verdict = judge(text, lab)
            isInterrupted = takeInterrupt?() == true
            if !isInterrupted { lastJudged = (text, verdict) }
            return verdict
        }
        if isInterrupted { return [texts.judgingInterrupted] }
        return [
            best?.loss.map(texts.lost), best == nil ? nil : condition(of: lab, seed: seed),
            texts.teacherSees(best?.handIn.points ?? 0, in: lab),
        ].compactMap(\.self)
    }
}
