import Evidence
import Labs
import SavedWork
import Session
import Tutor

/// What `submit` says about the work that it has chosen.
extension Submission {
    /// The message lines that `submit` shows if no step of the lab is finished.
    var noProofYet: [String] {
        [texts.noProofYet(word, doneSteps: store.book.doneSteps(of: lab))]
            + howToContinue(ifDone: 0, seed: nil)
    }

    /// `command`, followed by the option with which the learner has chosen an attempt or a seed.
    var commandWithChoice: String {
        command + (request.attempt.map { " --attempt \($0)" } ?? "")
            + (request.seed.map { " --seed \($0)" } ?? "")
    }

    /// `command` with the name that the learner has given.
    var commandWithName: String {
        command + (request.name.map { " --name " + LabLibrary.quoted($0) } ?? "")
    }

    /// Returns notes on the work's points, the file's content, and how the teacher must grade the
    /// file. `learner` is the name in the file.
    func gradingNotes(on choice: Choice, signedBy learner: String?) -> [String] {
        let best = choice.handIn
        let warning = choice.alternative ?? nameWarning(on: best, signedBy: learner)
        var notes = [warning ?? texts.teacherSees(best.points, in: lab)]
        if best.points < lab.points, request.attempt == nil, choice.alternative == nil {
            notes +=
                openStep.map { [texts.stepOpen($0)] }
                ?? howToContinue(ifDone: best.steps, seed: best.seed)
        }
        if let other = candidates.bestUnowned, other.points ?? 0 > best.points {
            notes.append(texts.unownedIsBetter(other.attempt, command: commandWithName))
        }
        if let loss = choice.loss { notes.append(texts.lost(loss)) }
        if let files = try? workbench.recording(best.text).workspaceFiles, !files.isEmpty {
            notes.append(texts.holdsFiles(files))
        }
        // A class needs no note on the seed, because its server assigns the seed and grades with it.
        if isInClass || choice.alternative != nil { return notes }
        notes += conditions(of: best)
        let others = attempts.seeds(of: lab).filter {
            $0 != best.seed && submitter.mayOwn(seed: $0)
        }
        if !others.isEmpty {
            let claims = others.map {
                ($0, attempts.claimedPoints(in: lab, with: $0), store.enrolment(with: $0))
            }
            notes.append(texts.otherSeeds(claims))
        }
        return notes
    }

    /// Says that the file contains the name `learner`, and how to change that name.
    func nameNotes(on best: HandIn, signedBy learner: String?) -> [String] {
        // If `submit` has kept an existing file, `best` comes from that file and has no attempt.
        let hasStayed = best.attempt == nil
        guard let learner else {
            if hasStayed { return [texts.nameTheFile] }
            return request.file == nil ? [texts.nameTheProof(commandWithChoice)] : []
        }
        guard nameWarning(on: best, signedBy: learner) == nil else { return [] }
        let isAssumed = !hasStayed && submitter.isAssumed(for: best)
        return [
            isAssumed ? texts.nameIsRemembered(learner, command: command) : texts.proofIsOf(learner)
        ]
    }

    /// Returns a message on how to hand in `other` instead of `kept`, if the two have a different
    /// class word or name. Only the learner knows which of the two contains a typo.
    func offer(of other: HandIn, insteadOf kept: HandIn) -> String? {
        guard other.seed != kept.seed, let earlier = store.enrolment(with: kept.seed),
            let later = store.enrolment(with: other.seed)
        else { return nil }
        return texts.staysWithWord(folder.path(of: file), kept, earlier)
            + texts.handInInstead(other, later, command: commandWithName)
    }

    /// Returns a warning if `grade` cannot derive the seed of `best` from the name `learner`.
    private func nameWarning(on best: HandIn, signedBy learner: String?) -> String? {
        guard let learner, !lab.hasFixedSeed, let own = store.enrolment(with: best.seed),
            !LearnerSeed(secret: own.word).seeds(ofNames: [learner]).contains(own.seed)
        else { return nil }
        if LearnerName.isSame(learner, own.learner) {
            return texts.otherSpelling(learner, own, command: command)
        }
        return texts.takenForOther(learner, own, command: command)
    }

    /// Says how to continue the learner's unfinished attempt, if at least `steps` of its steps are finished.
    ///
    /// - Parameter seed: The seed that the attempt must have. Nil accepts any seed except a classmate's.
    private func howToContinue(ifDone steps: Int, seed: UInt64?) -> [String] {
        func isOwn(_ number: Int) -> Bool {
            let found = attempts.seed(ofAttempt: number)
            return seed == nil ? submitter.mayOwn(seed: found) : found == seed
        }
        guard lab.drill == nil, let number = attempts.unfinished(where: isOwn),
            let done = attempts.summary(of: number)?.steps, done >= steps
        else { return [] }
        // The finished steps are not necessarily the lab's first steps.
        let seal = attempts.openSessions.first { $0.attempt == number }?.seal
        guard let step = lab.step(at: seal?.openPlace(in: lab) ?? done) else { return [] }
        // Suggest `--continue` only if there are no classmates, because it opens the latest attempt of any learner.
        if submitter.classmates.isEmpty, number == store.attempts(at: lab).unfinished {
            return [texts.leftOpen(step.label, of: lab, workbench.library)]
        }
        let line = "kubarium run \(word) --attempt \(number)"
        return [texts.leftOpen(step.label, of: lab, command: line)]
    }

    /// Says which options the teacher must use when grading, so that `best` earns its points.
    private func conditions(of best: HandIn) -> [String] {
        // An earlier version of the lab may have had another seed.
        let hasOtherSeed = best.seed != lab.seed && best.seed != Seal(in: best.text)?.labSeed
        let ofSeed = hasOtherSeed ? [texts.gradedWithSeed(best.seed)] : []
        guard !lab.hasFixedSeed else { return ofSeed }
        if let own = store.enrolment(with: best.seed) {
            return [texts.gradedWithWord(own.word, learner: own.learner)]
        }
        let used = store.enrolments.filter { !submitter.differs(from: $0.learner) }
        guard let last = used.last, !attempts.isLearners(best.seed) else { return ofSeed }
        return ofSeed + [texts.withoutClassWord(last, at: lab, workbench.library)]
    }
}
