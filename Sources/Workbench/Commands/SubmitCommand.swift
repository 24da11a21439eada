import Drills
import Evidence
import LabPrompt
import Migration
import Practice
import SavedWork
import Tutor
import Grading
import ArgumentParser
import Foundation
import Labs
import Session
import UserFiles

/// `kubarium submit N`: what a learner hands in.
struct SubmitCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "submit", abstract: "Write the proof of your best attempt at lab N to a file.",
        discussion: """
            The file says what you typed, and when. It holds the files of your workspace that a \
            command has read, and the names and sizes of those that a command has listed or changed. \
            submit judges it as your teacher's `kubarium grade` will, and prints the points.
            """)

    @Argument(
        help:
            "The lab's number, a file that `record` wrote, a drill's name, `drill` or `exam` for the last one, or an earlier exam, as in exam-51c0.",
        completion: .labs)
    var lab: String
    @Argument(
        help:
            "The file; without it, NN-name.proof here, or with --name NN-name-NAME.proof. A name that ends in .txt gets the readable console text, with the proof at its end. For an exam, a folder; without it, exam.",
        completion: .file())
    var file: String?
    @Option(help: "Choose among the attempts that were made with this seed.")
    var seed: UInt64?
    @Option(help: "Take this attempt instead of the best; `kubarium attempts N` lists them.")
    var attempt: Int?
    @Option(
        help:
            "Your name. It goes into the proof, chooses your attempts on a shared computer, and is kept for later proofs."
    )
    var name: String?
    @OptionGroup var state: StateOptions
    @OptionGroup var language: LanguageOptions

    func validate() throws {
        if let name, name.allSatisfy(\.isWhitespace) || name.count > HandIn.maxNameLength {
            throw ValidationError(
                "--name takes your name, in up to \(HandIn.maxNameLength) characters")
        }
        if attempt != nil, seed != nil {
            throw ValidationError("an attempt has its own seed: give --attempt or --seed")
        }
        if attempt != nil, lab == PromptWord.exam.rawValue || DrillName.isExamName(lab) {
            throw ValidationError(
                "an exam counts the best attempt at each task: leave out --attempt")
        }
    }

    func run() throws {
        do throws(ProgressStore.Failure) {
            if let name { try state.store?.remember(learner: name) }
        } catch {
            // The proof gets the name all the same.
            StandardError.write("kubarium: \(error)\n")
        }
        switch lab {
        case PromptWord.exam.rawValue: try submitExam(nil)
        case _ where DrillName.isExamName(lab): try submitExam(lab)
        case PromptWord.drill.rawValue:
            let library = try language.library()
            let last: Lab
            do { last = try state.drillChooser(library).lastLab() } catch {
                throw Failure(error.description, code: 1)
            }
            try submit(last, of: library, as: last.name, to: file)
        default:
            let (library, found) = try language.lab(lab)
            try submit(found, of: library, as: lab, to: file)
        }
    }

    private var learner: String? { name ?? state.store?.learner }

    /// The other learners who have worked on this computer with a class word; none if the learner never has.
    private var classmates: [Enrolment] {
        let all = state.store?.enrolments ?? []
        let others = all.filter { !LearnerName.mayBeSame($0.learner, learner ?? $0.learner) }
        return others.count < all.count ? others : []
    }

    private func isOwn(_ seed: UInt64?) -> Bool { !classmates.contains { $0.seed == seed } }

    /// The attempts that nobody else has handed in, and what to say about the others. If there are none, the learner
    /// may only have corrected the name, and gets all. With a class word, the seeds tell learners apart.
    private func ownAttempts(of all: Attempts, at lab: Lab, called word: String) -> (
        Attempts, notes: [String]
    ) {
        guard let learner else { return (all, []) }
        if let attempt {
            guard let other = all.learner(of: attempt), !LearnerName.mayBeSame(other, learner)
            else { return (all, []) }
            return (all, [language.texts.handedInBefore(by: [other], lab: word)])
        }
        let (own, others) = all.leavingOut { !LearnerName.mayBeSame($0, learner) }
        if others.isEmpty { return (all, []) }
        let hasWork = !own.seeds(of: lab).isEmpty || !own.openSessions.isEmpty
        return hasWork
            ? (own, [language.texts.leftOut(attemptsOf: others)])
            : (all, [language.texts.handedInBefore(by: others, lab: word)])
    }

    /// Writes a proof for each task that has earned points into one folder. Without `paper`, the exam is the last one.
    private func submitExam(_ paper: String?) throws {
        let library = try language.library()
        let folder = file ?? "exam"
        let runner = try state.examRunner(library)
        var tasks: [Lab]
        let problems: ExamCloser.Problems
        do {
            (tasks, problems) = try runner.provedTasks(of: paper)
            // A classmate may have sat the same paper here since.
            if let last = tasks.first?.drill?.name, !isOwn(last.seed) {
                tasks = try runner.provedTasks(of: last.task?.examName).tasks
            }
        } catch { throw Failure(error.description, code: 1) }
        for line in problems.lines { StandardError.write("kubarium: \(line)\n") }
        if tasks.isEmpty, !problems.unjudged.isEmpty { throw ExitCode(1) }
        let exam = tasks.first?.drill?.name.task?.examName ?? ""
        let others = classmates.filter { other in
            tasks.contains { $0.drill?.name.seed == other.seed }
        }
        tasks.removeAll { !isOwn($0.drill?.name.seed) }
        if tasks.isEmpty, !others.isEmpty {
            throw Failure(
                language.texts.onlyOthersWorked(
                    on: exam, others.map(\.learner), than: learner ?? ""),
                code: 1)
        }
        let earlier = runner.earlierPapers.filter { $0 != paper ?? exam }
        let more = earlier.isEmpty ? [] : [language.texts.earlierExams(earlier)]
        guard !tasks.isEmpty else {
            let none = paper.map(language.texts.noTaskSolved(in:)) ?? language.texts.noTaskSolved
            throw Failure(([none] + more).joined(separator: "\n"), code: 1)
        }
        do {
            try FileManager.default.createDirectory(
                atPath: folder, withIntermediateDirectories: true)
        } catch {
            throw Failure("\(folder) cannot be written: \(error.localizedDescription)", code: 1)
        }
        for task in tasks {
            try submit(task, of: library, as: task.name, to: "\(folder)/\(task.name).proof")
        }
        let removed = try removeTasks(besides: tasks, from: folder)
        for line in removed + folderAdvice(folder, for: tasks[0]) + more { print(line) }
        if !problems.unjudged.isEmpty { throw ExitCode(1) }
    }

    /// Moves the proofs of other exams from `folder` to the trash, so that it holds one paper. Returns what to say.
    private func removeTasks(besides tasks: [Lab], from folder: String) throws(Failure) -> [String]
    {
        let own = tasks[0].drill?.name
        var keeper = FileKeeper(cause: "kubarium submit exam")
        for file in PrivateFolder(folder).names where file.hasSuffix(".proof") {
            guard let other = DrillName(String(file.dropLast(".proof".count))), other.task != nil,
                other.task?.paper != own?.task?.paper || other.seed != own?.seed
            else { continue }
            do { try keeper.remove(FilePlace(path: folder + "/" + file)) } catch {
                throw Failure(
                    "\(folder)/\(file) is of another exam, and cannot be removed: \(error)", code: 1
                )
            }
        }
        return keeper.keptEntries.map { [language.texts.otherExamIsInTrash(folder, $0)] } ?? []
    }

    /// What the folder of the exam with this `task` must be called, and how the teacher must grade it.
    private func folderAdvice(_ folder: String, for task: Lab) -> [String] {
        let texts = language.texts
        let enrolments = state.store?.enrolments ?? []
        guard let own = enrolments.first(where: { $0.seed == task.drill?.name.seed }) else {
            return enrolments.suffix(1).map(texts.examWithoutWord) + [texts.nameTheFolder(folder)]
        }
        let condition = texts.gradedWithWord(own.word, learner: own.learner)
        if URL(fileURLWithPath: folder).lastPathComponent == own.learner { return [condition] }
        return [condition, texts.nameTheFolder(folder, after: own.learner)]
    }

    /// The proof `text` of a file, if it is to stay in place of `best`. It may come from another computer, or
    /// from an attempt with another seed, as before a typo in the class word.
    private func better(
        _ text: String, than best: HandIn, among attempts: Attempts, _ judge: HandIn.Judge
    ) -> HandIn? {
        guard attempt == nil, best.points < best.lab.points,
            RecordingText.withOwnLineEnds(text) != best.text,
            let own = RecordingText.seed(of: text), isOwn(own)
        else { return nil }
        // A teacher who gives out a class word takes no other seed.
        let mayBeOther =
            seed == nil && (attempts.isLearners(own) || !attempts.isLearners(best.seed))
        guard own == best.seed || mayBeOther else { return nil }
        let other = HandIn(judging: text, of: best.lab, seed: own, with: judge)
        return other.points > best.points ? other : nil
    }

    /// How the teacher must grade `best` for it to count.
    private func conditions(of best: HandIn, in store: ProgressStore, _ library: LabLibrary)
        -> [String]
    {
        let texts = language.texts
        // An earlier version of the lab may have had another seed.
        let hasOtherSeed = best.seed != best.lab.seed && best.seed != Seal(in: best.text)?.labSeed
        let ofSeed = hasOtherSeed ? [texts.gradedWithSeed(best.seed)] : []
        guard let last = store.enrolments.last, !best.lab.hasFixedSeed else { return ofSeed }
        if let own = store.enrolment(with: best.seed) {
            return [texts.gradedWithWord(own.word, learner: own.learner)]
        }
        if store.attempts(at: best.lab).isLearners(best.seed) { return ofSeed }
        return ofSeed + [texts.withoutClassWord(last, at: best.lab, library)]
    }

    /// The command that writes the same file again, for the lab that `word` names.
    private func command(for word: String) -> String {
        let words = [file.map(LabLibrary.quoted), name.map { "--name " + LabLibrary.quoted($0) }]
        return (["kubarium submit", word] + words.compactMap(\.self)).joined(separator: " ")
    }

    /// `lab` is the word that names `found` on the command line.
    private func submit(_ found: Lab, of library: LabLibrary, as lab: String, to file: String?)
        throws
    {
        let texts = language.texts
        let usualName = HandIn.fileName(lab: found.name, learner: name)
        let output = OutputFile(path: file ?? usualName, kind: .proof, texts: texts)
        let store = try state.requiredStore()
        let word = library.argument(for: found)
        let (attempts, whose) = ownAttempts(of: store.attempts(at: found), at: found, called: word)
        let seeds = attempts.seeds(of: found)
        let judge = Judge.ofProofs(
            library, texts, keepsScreen: ConsoleTextFile.isWanted(forFile: output.path))
        /// Says how to continue the unfinished attempt, if it has finished at least `steps` steps.
        func howToContinue(ifDone steps: Int) -> [String] {
            guard found.drill == nil, let number = attempts.unfinished,
                let done = attempts.summary(of: number)?.steps, done >= steps
            else { return [] }
            // The finished steps need not be the first ones.
            let seal = attempts.openSessions.first { $0.attempt == number }?.seal
            guard let step = found.step(at: seal?.openPlace(in: found) ?? done) else { return [] }
            return [texts.leftOpen(step.label, of: found, library)]
        }
        let noProof =
            [texts.noProofYet(lab, doneSteps: store.book.doneSteps(of: found))]
            + howToContinue(ifDone: 0)
        let own = seeds.filter(isOwn)
        let begun = attempts.openSessions.map(\.seed).filter(isOwn)
        let wanted = attempt.flatMap(attempts.seed(ofAttempt:)) ?? seed
        guard let chosen = wanted ?? own.first ?? begun.last else {
            let others = classmates.filter { seeds.contains($0.seed) }.map(\.learner)
            throw Failure(
                others.isEmpty
                    ? noProof.joined(separator: "\n")
                    : texts.onlyOthersWorked(on: lab, others, than: learner ?? ""), code: 1)
        }
        try output.checkPlace()
        guard
            var (best, loss) = attempts.best(
                of: found, seed: chosen, attempt: attempt, judge: judge)
        else {
            throw Failure(
                attempt.map { texts.noWork(inAttempt: $0, lab: word) }
                    ?? "no attempt at lab \(lab) has seed \(chosen); leave out --seed", code: 1)
        }
        var notes = whose
        let present = output.text.map { ConsoleTextFile.proof(in: $0) ?? $0 }
        if let other = present.flatMap({ better($0, than: best, among: attempts, judge) }) {
            best = other
            loss = nil
            notes.append(texts.fileIsBetter(output.path))
        } else {
            let workbench = LabWorkbench(library: library, texts: texts)
            try output.write(
                best.contents(ofFile: output.path, learner: learner, workbench),
                cause: "kubarium submit \(lab)")
            if let present, let other = RecordingText.lab(of: present),
                let seed = RecordingText.seed(of: present), other != found.name || seed != chosen
            {
                notes.append(
                    texts.replacedOtherProof(
                        output.path, of: other.withoutControlCharacters, seed: seed,
                        mayHaveWord: !attempts.isLearners(best.seed) || other != found.name))
            }
        }
        if let taken = best.attempt {
            if attempt == nil, let latest = attempts.laterAttempt(than: best) {
                // The attempt may be another learner's, so it does not get this learner's name.
                notes.append(
                    texts.tookEarlierAttempt(taken, not: latest, command: command(for: word)))
            } else if let learner, store.enrolments.isEmpty {
                attempts.claim(taken, for: learner)
            }
        }
        if best.steps == 0, best.points == 0, !seeds.contains(chosen) {
            throw Failure(
                (noProof + notes + [texts.holdsOpenWork(output.path)]).joined(separator: "\n"),
                code: 1)
        }
        notes.append(texts.teacherSees(best.points, in: found))
        if best.points < found.points, attempt == nil {
            notes += howToContinue(ifDone: best.steps)
        }
        if let loss { notes.append(texts.lost(loss)) }
        if case let files = best.files(Migrator()), !files.isEmpty {
            notes.append(texts.holdsFiles(files))
        }
        notes += conditions(of: best, in: store, library)
        if !found.hasFixedSeed, let learner, let own = store.enrolment(with: best.seed),
            !LearnerSeed(secret: own.word).seeds(ofNames: [learner]).contains(own.seed)
        {
            notes.append(texts.takenForOther(learner, own, lab: word))
        }
        if case let others = own.filter({ $0 != best.seed }), !others.isEmpty {
            let claims = others.map {
                ($0, attempts.claimedPoints(in: found, with: $0), store.enrolment(with: $0))
            }
            notes.append(texts.otherSeeds(claims))
        }
        if let learner {
            notes.append(texts.proofIsOf(learner))
        } else if file == nil {
            notes.append(texts.nameTheProof(word))
        }
        print(texts.handIn(output.path))
        // What goes to a device is read by a program, which expects nothing more than it ever got.
        for note in notes { output.isStream ? StandardError.write(note + "\n") : print(note) }
    }
}
