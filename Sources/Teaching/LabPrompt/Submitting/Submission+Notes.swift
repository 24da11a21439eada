import Evidence
import Labs
import SavedWork
import Session
import Tutor

/// What `submit` says about the work that it has chosen.
extension Submission {
    /// The lines for a lab in which no step is done.
    var noProofYet: [String] {
        [texts.noProofYet(word, doneSteps: store.book.doneSteps(of: lab))]
            + howToContinue(ifDone: 0)
    }

    /// `command` with the option by which the learner has chosen an attempt or a seed.
    var commandWithChoice: String {
        command + (request.attempt.map { " --attempt \($0)" } ?? "")
            + (request.seed.map { " --seed \($0)" } ?? "")
    }

    /// `command` with the name that the learner has given.
    var commandWithName: String {
        command + (request.name.map { " --name " + LabLibrary.quoted($0) } ?? "")
    }

    /// Says what the work earns, what its file holds, and how the teacher must grade it.
    func gradingNotes(on choice: Choice) -> [String] {
        let best = choice.handIn
        var notes = [texts.teacherSees(best.points, in: lab)]
        if best.points < lab.points, request.attempt == nil {
            notes += openStep.map { [texts.stepOpen($0)] } ?? howToContinue(ifDone: best.steps)
        }
        if let other = candidates.bestUnowned, other.points ?? 0 > best.points {
            notes.append(texts.unownedIsBetter(other.attempt, command: commandWithName))
        }
        if let loss = choice.loss { notes.append(texts.lost(loss)) }
        if case let files = best.files(workbench.migrator), !files.isEmpty {
            notes.append(texts.holdsFiles(files))
        }
        // A class's server assigns the seed, and grades with it.
        if isInClass { return notes }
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

    /// Says which name the file has, and how to change it. `learner` is that name.
    func nameNotes(on best: HandIn, signedBy learner: String?) -> [String] {
        // A file that has stayed comes from no attempt here.
        let hasStayed = best.attempt == nil
        guard let learner else {
            if hasStayed { return [texts.nameTheFile] }
            return request.file == nil ? [texts.nameTheProof(commandWithChoice)] : []
        }
        if !lab.hasFixedSeed, let own = store.enrolment(with: best.seed),
            !LearnerSeed(secret: own.word).seeds(ofNames: [learner]).contains(own.seed)
        {
            return [texts.takenForOther(learner, own, command: command)]
        }
        let isAssumed = !hasStayed && submitter.isAssumed(for: best)
        return [
            isAssumed ? texts.nameIsRemembered(learner, command: command) : texts.proofIsOf(learner)
        ]
    }

    /// Says how to continue the unfinished attempt, if it has finished at least `steps` steps.
    private func howToContinue(ifDone steps: Int) -> [String] {
        guard lab.drill == nil, let number = attempts.unfinished,
            let done = attempts.summary(of: number)?.steps, done >= steps
        else { return [] }
        // The finished steps need not be the first ones.
        let seal = attempts.openSessions.first { $0.attempt == number }?.seal
        guard let step = lab.step(at: seal?.openPlace(in: lab) ?? done) else { return [] }
        return [texts.leftOpen(step.label, of: lab, workbench.library)]
    }

    /// Says how the teacher must grade `best` for it to count.
    private func conditions(of best: HandIn) -> [String] {
        // An earlier version of the lab may have had another seed.
        let hasOtherSeed = best.seed != lab.seed && best.seed != Seal(in: best.text)?.labSeed
        let ofSeed = hasOtherSeed ? [texts.gradedWithSeed(best.seed)] : []
        guard let last = store.enrolments.last, !lab.hasFixedSeed else { return ofSeed }
        if let own = store.enrolment(with: best.seed) {
            return [texts.gradedWithWord(own.word, learner: own.learner)]
        }
        if attempts.isLearners(best.seed) { return ofSeed }
        return ofSeed + [texts.withoutClassWord(last, at: lab, workbench.library)]
    }
}
