import Cluster
import Evidence
import Labs
import SavedWork
import Session
import Tutor

/// Composes the messages about handing in, and about the points that the teacher will see.
///
/// The adviser only returns sentences, and neither shows nor saves anything. It follows two rules.
/// First, the points that it reports come from grading a proof on disk, exactly as in
/// `kubarium submit`. Second, if a session cannot produce a proof, the learner is warned before the
/// first task.
final class HandInAdviser {
    private let environment: SessionEnvironment
    private let participant: Participant
    private let saver: WorkSaver
    private let host: any SessionHost
    private let library: LabLibrary?
    private let texts: Texts
    let verdicts = VerdictMemory()

    private var store: ProgressStore? { environment.store }

    init(
        _ environment: SessionEnvironment, for participant: Participant, saver: WorkSaver,
        host: any SessionHost, workbench: LabWorkbench
    ) {
        self.environment = environment
        self.participant = participant
        self.saver = saver
        self.host = host
        library = workbench.library
        texts = workbench.texts
    }

    // MARK: - Before the first task

    /// Returns a warning if the work in the open lab cannot be handed in, or if the learner seems
    /// to have forgotten `--class`.
    func warning(for state: SessionState) -> String? {
        let reminder =
            state.attempt.hasLearnersSeed ? nil : state.progress.lab.flatMap(classWordReminder)
        return whyNoProof(state) ?? reminder
    }

    /// Returns the reason why no work in this session can be handed in, or nil if work can be handed in.
    func whyNoProof(_ state: SessionState) -> String? {
        guard let lab = state.progress.lab else { return nil }
        if state.core.session.cluster.real != nil { return texts.realHasNoProof }
        if state.storage.isKept { return texts.keptClusterHasNoProof }
        var start = state.core.plan
        start.entries = lab.prelude?.entries ?? []
        if let refusal = state.core.workbench.refusal(of: start, in: lab.with(seed: start.seed)) {
            return texts.otherClusterHasNoProof(refusal.message)
        }
        let isSaved =
            store != nil || saver.proofFile(of: lab) != nil || environment.streamsProof
            || participant.seat != nil
        return environment.judge != nil && !isSaved ? texts.nothingIsKept : nil
    }

    /// Returns a reminder for a learner who has used `--learner` and `--class` before, but has
    /// opened `lab` without those options.
    private func classWordReminder(at lab: Lab) -> String? {
        // Return no reminder if the lab has a fixed seed, or if a class's server assigns the seed.
        guard !lab.hasFixedSeed, !participant.isInClass else { return nil }
        return store?.enrolments.last.map { texts.withoutClassWord($0, at: lab, library) }
    }

    // MARK: - At a lab's end, and for `submit`

    /// Returns the message that replaces the usual hand-in instructions for an exam task. Nil if
    /// `lab` is not an exam task, or if the task is sent to a class's server.
    func examAdvice(for lab: Lab) -> String? {
        if lab.isExam, !participant.isInClass { return texts.howToSubmitExam }
        return environment.isOwnExam(lab, in: library) ? texts.ownExamIsPractice : nil
    }

    /// Returns the lines that say how to hand in the open `lab`, and how many points the work
    /// earns.
    ///
    /// - Precondition: `state` has been saved.
    func advice(forOpen lab: Lab, in state: SessionState) -> [String] {
        let seed = state.core.plan.seed
        if let reason = whyNoProof(state) {
            return [reason] + adviceOnAttempts(at: lab, seed: seed, canSubmit: false)
        }
        let openStep = state.progress.step.map { [texts.stepOpen($0.name)] } ?? []
        let lines = openStep + saver.troubles(of: state)
        if let file = saver.proofFile(of: lab), saver.memory.fileProblem == nil {
            return lines + [texts.handIn(file.path)]
                + pointLines(of: lab, seed: seed) { judge in
                    file.text.map { (HandIn(judging: $0, of: lab, seed: seed, with: judge), nil) }
                }
        }
        let canSubmit = !saver.hasLostProof(of: state) && state.excess?.stopsProofs != true
        return lines + adviceOnAttempts(at: lab, seed: seed, canSubmit: canSubmit)
    }

    /// Shortens `advice` for the open `lab` to any warnings and one line on how to hand in.
    ///
    /// - Parameter writesFile: Whether typing `submit` at this prompt writes the hand-in file.
    func shortened(_ advice: [String], for lab: Lab, in state: SessionState, writesFile: Bool)
        -> [String]
    {
        let command = texts.howToSubmit(lab, library, seed: nil)
        guard advice.contains(command) else { return advice }
        return warnings(among: advice, for: lab, in: state) + [
            writesFile ? texts.howToHandIn : command
        ]
    }

    /// Returns only those lines of `advice` that report a problem.
    func warnings(among advice: [String], for lab: Lab, in state: SessionState) -> [String] {
        let usual = [
            texts.howToSubmit(lab, library, seed: nil), texts.classShowsHandIn,
            texts.teacherSees(state.progress.points, in: lab),
        ]
        return advice.filter { !usual.contains($0) }
    }

    /// Returns the lines that say how to hand in `lab` and how many points the saved work earns.
    /// `lab` is not the open lab.
    func advice(forClosed lab: Lab) -> [String] {
        adviceOnAttempts(at: lab, seed: participant.seed(for: lab), canSubmit: true)
    }

    /// Returns the lines that state the points of the best saved attempt. If `canSubmit` is true,
    /// the first line gives the command for handing in.
    private func adviceOnAttempts(at lab: Lab, seed: UInt64, canSubmit: Bool) -> [String] {
        // In a class, only the server knows which points were recorded, so refer the learner to the
        // web page.
        if participant.isInClass { return [texts.classShowsHandIn] }
        guard let attempts = store?.attempts(at: lab) else { return [] }
        func points(with seed: UInt64) -> [String] {
            pointLines(of: lab, seed: seed) { attempts.best(of: lab, seed: seed, judge: $0) }
        }
        guard canSubmit else { return points(with: seed) }
        // If the learner forgot `--class` this time, report the points of an earlier attempt that
        // was made with `--class`.
        if seed == lab.seed, !lab.hasFixedSeed, let own = attempts.seeds(of: lab).first,
            attempts.isLearners(own)
        {
            let claimed = attempts.claimedPoints(in: lab, with: seed)
            return [texts.howToSubmit(lab, library, seed: nil)] + points(with: own)
                + (claimed == nil ? [] : [texts.otherSeeds([(seed, claimed, nil)])])
        }
        // Omit `--seed` from the suggested command only if `kubarium submit` would pick this seed
        // anyway, even after further attempts.
        let isChosen =
            attempts.seeds(of: lab).first ?? seed == seed && seed == participant.seed(for: lab)
        return [texts.howToSubmit(lab, library, seed: isChosen ? nil : seed)] + points(with: seed)
    }

    /// Returns a note if the teacher must grade with a particular class word or seed for work with
    /// `seed` to earn points.
    private func condition(of lab: Lab, seed: UInt64) -> String? {
        let ofWord = (lab.hasFixedSeed ? nil : store?.enrolment(with: seed)).map {
            texts.gradedWithWord($0.word, learner: $0.learner)
        }
        if seed == participant.ownSeed, !lab.hasFixedSeed { return environment.seedNote ?? ofWord }
        return ofWord
            ?? (seed == lab.seed ? classWordReminder(at: lab) : texts.gradedWithSeed(seed))
    }

    /// Returns the lines that state the points of the proof that `choose` selects. Returns no lines
    /// if the session cannot grade proofs.
    private func pointLines(
        of lab: Lab, seed: UInt64,
        choose: (HandIn.Judge) -> (handIn: HandIn, loss: HandIn.Loss?)?
    ) -> [String] {
        guard let judge = environment.judge(on: host, texts) else { return [] }
        var isInterrupted = false
        let best = choose(
            verdicts.consulting { [host] text, lab in
                if isInterrupted { return Verdict(.broken) }
                let verdict = judge(text, lab)
                isInterrupted = host.takeInterrupt()
                return isInterrupted ? Verdict(.broken) : verdict
            })
        if isInterrupted { return [texts.judgingInterrupted] }
        return [
            best?.loss.map(texts.lost), best == nil ? nil : condition(of: lab, seed: seed),
            texts.teacherSees(best?.handIn.points ?? 0, in: lab),
        ].compactMap(\.self)
    }
}
