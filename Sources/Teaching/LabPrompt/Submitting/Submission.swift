import Encoding
package import Labs
package import SavedWork
import Session
package import Tutor

/// Hands in one lab: chooses the learner's best work, writes its file, and says what it earns.
/// `kubarium submit`, the prompt's `submit` and the page's download all call `run()`.
///
/// **Invariants**
/// 1. An existing file with more points is replaced only if the learner chooses an attempt or a
///    seed, or if the new work has a class word and the file has none.
/// 2. Lines that the learner added below the proof are copied to the new file. A file is not
///    replaced if those lines belong to another lab, or if the text above its proof was edited.
/// 3. A file with another learner's work is not replaced. `submit` puts a name only on an attempt,
///    never on a proof from a file. It uses a remembered name only if the attempt cannot be another
///    learner's (`Submitter.mustGiveName`).
/// 4. If a file is replaced or removed, a message gives the file's number in the trash.
package struct Submission {
    /// What the learner has asked for; nil leaves the choice to Kubarium.
    package struct Request {
        package var file: String?
        package var name: String?
        package var seed: UInt64?
        package var attempt: Int?

        package init() {}

        /// Why the options cannot work; nil if they can.
        package func problem(_ texts: Texts) -> String? {
            if let name, name.trimmed.isEmpty || name.count > HandIn.maxNameLength {
                return texts.nameIsInvalid
            }
            return attempt != nil && seed != nil ? texts.attemptHasSeed : nil
        }
    }

    /// The file to hand in, and what to tell the learner about it.
    package struct Outcome {
        package let path: String
        package let text: String
        package let notes: [String]
        /// Whether the file contains only unfinished work on the first step, and so earns no points yet.
        package let isWithoutStep: Bool

        /// All lines to show, beginning with the one that names the file.
        package func lines(_ texts: Texts) -> [String] {
            isWithoutStep ? notes + [texts.holdsOpenWork(path)] : [texts.handIn(path)] + notes
        }
    }

    /// The work that is selected for the file.
    struct Choice {
        var handIn: HandIn
        var loss: HandIn.Loss?
        /// How to hand in the unselected work. Set if `submit` keeps a file whose class word may be mistyped.
        var alternative: String?
    }

    let lab: Lab
    let request: Request
    /// The command line without its options, such as `kubarium submit 3 homework.txt`.
    let command: String
    let store: ProgressStore
    let workbench: LabWorkbench
    let submitter: Submitter
    let folder: HandInFolder
    private let judge: HandIn.Judge
    let candidates: OwnAttempts

    /// The seed that `--learner` and `--class` have given to the current session.
    var personalSeed: UInt64?
    /// Whether the state folder is a seat in a class, which no other learner uses.
    var isInClass = false
    /// The label of the current session's open step.
    var openStep: String?

    var attempts: Attempts { candidates.attempts }
    var texts: Texts { workbench.texts }
    /// The argument that selects the lab in a command.
    var word: String { workbench.library?.argument(for: lab) ?? lab.name }
    var file: String { request.file ?? HandIn.fileName(lab: lab.name, learner: submitter.name) }

    /// - Parameter command: The command line without its options, which messages repeat.
    package init(
        of lab: Lab, _ request: Request, command: String, to folder: HandInFolder,
        from store: ProgressStore, _ workbench: LabWorkbench, judge: @escaping HandIn.Judge
    ) {
        let submitter = Submitter(name: request.name, in: store)
        self.lab = lab
        self.request = request
        self.command = command
        self.folder = folder
        self.store = store
        self.workbench = workbench
        self.judge = judge
        self.submitter = submitter
        candidates = OwnAttempts(
            at: lab, of: submitter, in: store, isChosen: request.attempt != nil)
    }

    /// Writes the hand-in file. If `better(_:than:)` finds that the existing file has more points, that file is kept.
    ///
    /// - Throws: If there is no work, if the learner must give a name, or if the file must not be
    ///   replaced or cannot be written.
    package func run() throws(LabError) -> Outcome {
        var notes = candidates.others.isEmpty ? [] : [texts.leftOut(attemptsOf: candidates.others)]
        do throws(ProgressStore.Failure) {
            if let name = request.name { try store.remember(learner: name) }
        } catch {
            // Only report the error. The name still goes into the proof.
            notes.append(error.description)
        }
        let seed = try chosenSeed()
        let path = folder.path(of: file)
        let earlier = try folder.handIn(at: file, texts)
        var choice = try bestWork(with: seed)
        let better = earlier.flatMap { self.better($0, than: choice.handIn) }
        if let earlier, let owner = earlier.learner {
            let isRenamed = submitter.isNameGiven && earlier.holds(choice.handIn.text)
            let isOthers = submitter.name == nil ? better == nil : submitter.differs(from: owner)
            if isOthers, !isRenamed { throw LabError(texts.holdsWork(of: owner, path)) }
        }

        let learner: String?
        let text: String
        if let earlier, let better {
            claimUnused(choice.handIn)
            let alternative = offer(of: choice.handIn, insteadOf: better)
            choice = Choice(handIn: better, alternative: alternative)
            learner = earlier.learner
            text = earlier.proof
            if alternative == nil { notes.append(texts.fileIsBetter(path)) }
        } else {
            if let name = submitter.name,
                submitter.mustGiveName(for: choice.handIn, owners: candidates.owners)
            {
                throw LabError(texts.whoseWork(lastGiven: name, command: commandWithChoice))
            }
            if let earlier { try checkEdits(in: earlier) }
            let added = earlier?.additions ?? additionsUnderFormerName(of: choice.handIn)
            learner = submitter.name
            text = choice.handIn.contents(ofFile: file, learner: learner, workbench) + added
            notes += try write(text, of: choice.handIn, over: earlier)
            if earlier == nil { notes += notesOnAdditions(taken: added) }
            notes += recordOwner(of: choice.handIn)
        }
        let best = choice.handIn
        if best.steps == 0, best.points == 0, !attempts.seeds(of: lab).contains(seed) {
            let none = openStep.map { [texts.stepOpen($0)] } ?? noProofYet
            return Outcome(path: path, text: text, notes: none + notes, isWithoutStep: true)
        }
        notes += gradingNotes(on: choice, signedBy: learner) + notesOnBetterFiles(than: best)
        // For a download, omit the notes on the name, because the page has just asked for the name.
        if case .downloads = folder {} else { notes += nameNotes(on: best, signedBy: learner) }
        return Outcome(path: path, text: text, notes: notes, isWithoutStep: false)
    }

    // MARK: - Choosing the work

    private func chosenSeed() throws(LabError) -> UInt64 {
        let seeds = attempts.seeds(of: lab)
        let wanted =
            request.attempt.flatMap(attempts.seed(ofAttempt:)) ?? request.seed
            ?? (lab.hasFixedSeed ? nil : personalSeed)
        let own =
            wanted ?? seeds.first(where: submitter.mayOwn)
            ?? attempts.openSessions.map(\.seed).last(where: submitter.mayOwn)
        if let own { return own }
        let others = submitter.classmates.filter { seeds.contains($0.seed) }.map(\.learner)
        throw LabError(
            others.isEmpty
                ? noProofYet.joined(separator: "\n")
                : texts.onlyOthersWorked(on: word, others, than: submitter.name ?? ""))
    }

    private func bestWork(with seed: UInt64) throws(LabError) -> Choice {
        if let best = attempts.best(of: lab, seed: seed, attempt: request.attempt, judge: judge) {
            return Choice(handIn: best.handIn, loss: best.loss)
        }
        throw LabError(
            request.attempt.map { texts.noWork(inAttempt: $0, lab: word) }
                ?? request.seed.map { texts.noAttempt(withSeed: $0, lab: word) }
                ?? noProofYet.joined(separator: "\n"))
    }

    /// Returns the proof in `earlier` if that proof beats `best` and must be kept. The proof may come from
    /// another computer, or from an attempt with another seed, such as a seed from another class word.
    func better(_ earlier: EarlierHandIn, than best: HandIn) -> HandIn? {
        guard request.attempt == nil, best.points < lab.points, !earlier.holds(best.text),
            let seed = RecordingText.seed(of: earlier.proof), submitter.mayOwn(seed: seed)
        else { return nil }
        // Prefer a personal seed, because a teacher who uses a class word accepts no other seed.
        let mayBeOther =
            request.seed == nil && (attempts.isLearners(seed) || !attempts.isLearners(best.seed))
        guard seed == best.seed || mayBeOther else { return nil }
        let other = HandIn(judging: earlier.proof, of: lab, seed: seed, with: judge)
        return other.points > best.points ? other : nil
    }

    // MARK: - Files and owners

    /// - Throws: If replacing `earlier` would lose the learner's edits to that file.
    private func checkEdits(in earlier: EarlierHandIn) throws(LabError) {
        let path = folder.path(of: file)
        if earlier.hasEditedScreen { throw LabError(texts.screenIsEdited(path)) }
        if !earlier.additions.isEmpty, let other = RecordingText.lab(of: earlier.proof),
            other != lab.name
        {
            throw LabError(texts.holdsAdditions(toLab: other, path))
        }
    }

    /// Writes the file, and returns messages about the content that was replaced.
    private func write(_ text: String, of best: HandIn, over earlier: EarlierHandIn?)
        throws(LabError) -> [String]
    {
        guard let entry = try folder.write(text, to: file, cause: command, texts), let earlier
        else { return [] }
        let path = folder.path(of: file)
        let additions = earlier.additions.isEmpty ? [] : [texts.additionsStay]
        guard let other = RecordingText.lab(of: earlier.proof),
            let seed = RecordingText.seed(of: earlier.proof), other != lab.name || seed != best.seed
        else { return [texts.replacedHandIn(path, entry: entry)] + additions }
        let note = texts.replacedOtherProof(
            path, of: other.withoutControlCharacters, seed: seed, entry: entry,
            mayHaveWord: !attempts.isLearners(best.seed) || other != lab.name)
        return [note] + additions
    }

    /// Records the owner of the attempt of `best`. Returns warnings if the work may be another learner's.
    private func recordOwner(of best: HandIn) -> [String] {
        guard let taken = best.attempt, !isInClass else { return [] }
        var notes: [String] = []
        if let owner = candidates.owners[taken], submitter.differs(from: owner) {
            notes.append(texts.handedInBefore(by: owner, lab: word))
            if submitter.isNameGiven, request.attempt == nil,
                attempts.assumedOwner(of: taken) == nil,
                store.enrolment(with: best.seed) == nil
            {
                notes.append(texts.correctTheName(owner, taken, command: commandWithName))
            }
        }
        if request.attempt == nil, let latest = attempts.laterAttempt(than: best) {
            // The attempt may be another learner's, so this learner does not become its owner.
            return notes + [texts.tookEarlierAttempt(taken, not: latest, command: commandWithName)]
        }
        // With a class word, the seed says who owns an attempt.
        guard let name = submitter.name, store.enrolment(with: best.seed) == nil else {
            return notes
        }
        if let assumed = attempts.assumedOwner(of: taken), submitter.differs(from: assumed) {
            notes += removeFiles(of: best, namedAfter: assumed)
        }
        // Replace a confirmed owner only if the learner gave both a name and an attempt; `best` may be someone else's.
        if submitter.isNameGiven, request.attempt != nil {
            attempts.setOwner(of: taken, to: name)
        } else {
            attempts.claim(taken, for: name, isAssumed: !submitter.isNameGiven)
        }
        return notes
    }

    /// Records the owner of `best` although a better file was kept, so that no other learner can hand in `best`.
    private func claimUnused(_ best: HandIn) {
        guard let taken = best.attempt, let name = submitter.name, !isInClass,
            store.enrolment(with: best.seed) == nil, attempts.laterAttempt(than: best) == nil,
            !submitter.mustGiveName(for: best, owners: candidates.owners)
        else { return }
        attempts.claim(taken, for: name, isAssumed: !submitter.isNameGiven)
    }
}
