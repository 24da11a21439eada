import Drills
import Judging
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
            "The file; without it, NN-name.proof here, or NN-name-NAME.proof if your name is known. A name that ends in .txt gets the readable console text, with the proof at its end. For an exam, a folder; without it, exam.",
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

    private var request: Submission.Request {
        var request = Submission.Request()
        request.name = name
        request.seed = seed
        request.attempt = attempt
        return request
    }

    func validate() throws {
        if let problem = request.problem(language.texts) { throw ValidationError(problem) }
        if attempt != nil, lab == PromptWord.exam.rawValue || DrillName.isExamName(lab) {
            throw ValidationError(
                "an exam counts the best attempt at each task: leave out --attempt")
        }
    }

    func run() throws {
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
            try submit(found, of: library, as: library.argument(for: found), to: file)
        }
    }

    /// Writes one folder with a proof for each task that the learner worked on. `paper` defaults to the last exam.
    private func submitExam(_ paper: String?) throws {
        let library = try language.library()
        let folder = file ?? "exam"
        let runner = try state.examRunner(library)
        let submitter = Submitter(name: name, in: try state.requiredStore())
        var tasks: [Lab]
        let problems: ExamCloser.Problems
        do {
            (tasks, problems) = try runner.provedTasks(of: paper)
            // If the last exam was taken by a classmate, look for this learner's tasks in that exam.
            if let last = tasks.first?.drill?.name, !submitter.mayOwn(seed: last.seed) {
                tasks = try runner.provedTasks(of: last.task?.examName).tasks
            }
        } catch { throw Failure(error.description, code: 1) }
        for line in problems.lines { StandardError.write("kubarium: \(line)\n") }
        if tasks.isEmpty, !problems.unjudged.isEmpty { throw ExitCode(1) }
        let exam = tasks.first?.drill?.name.task?.examName ?? ""
        let others = submitter.classmates.filter { other in
            tasks.contains { $0.drill?.name.seed == other.seed }
        }
        tasks.removeAll { !submitter.mayOwn(seed: $0.drill?.name.seed) }
        if tasks.isEmpty, !others.isEmpty {
            throw Failure(
                language.texts.onlyOthersWorked(
                    on: exam, others.map(\.learner), than: submitter.name ?? ""),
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
            try submit(task, of: library, as: lab, to: "\(folder)/\(task.name).proof")
        }
        let removed = try removeTasks(besides: tasks, from: folder)
        for line in removed + folderAdvice(folder, for: tasks[0]) + more { print(line) }
        if !problems.unjudged.isEmpty { throw ExitCode(1) }
    }

    /// Moves the proofs of other exams from `folder` to the trash. Returns the messages to show.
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

    /// Returns advice on naming the folder and on grading it, for the exam that `task` belongs to.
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

    /// Hands in `found` as the file `path`. `word` names the lab or its exam on the command line.
    private func submit(_ found: Lab, of library: LabLibrary, as word: String, to path: String?)
        throws
    {
        let texts = language.texts
        var request = request
        request.file = path
        let command = ["kubarium submit", word, file.map(LabLibrary.quoted)].compactMap(\.self)
        let submission = Submission(
            of: found, request, command: command.joined(separator: " "), to: .current,
            from: try state.requiredStore(), LabWorkbench(library: library, texts: texts),
            judge: Judge.ofProofs(
                library, texts, keepsScreen: path.map(ConsoleTextFile.isWanted) == true,
                convertAndJudge: Migrator.verdict))
        let outcome: Submission.Outcome
        do { outcome = try submission.run() } catch { throw Failure(error.description, code: 1) }
        if outcome.isWithoutStep {
            throw Failure(outcome.lines(texts).joined(separator: "\n"), code: 1)
        }
        print(texts.handIn(outcome.path))
        // If the proof goes to a device or a pipe, print the notes to standard error.
        let isStream = RealFile(outcome.path).isStream
        for note in outcome.notes { isStream ? StandardError.write(note + "\n") : print(note) }
    }
}
