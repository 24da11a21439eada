import Drills
import Labs
package import Practice
import SavedWork
import Session
import Tutor
import Userland

/// Implements the commands `drill` and `exam`.
extension LabSession {
    // MARK: - Drills

    package func drill(_ words: [String]) {
        refusing(as: .drill) { () throws(LabError) in
            let options = try WordOptions(
                words, "level= seed= fault= task= lab= build list continue", usage: texts.drillUsage
            )
            let criteria = DrillCriteria(
                topic: options.operand, fault: options.text("fault"),
                lab: try options.number("lab"),
                seed: try options.number("seed"), level: try options.number("level"),
                builds: options.has("build"), task: options.text("task"))
            drill(
                try DrillChooser.Request(
                    criteria, lists: options.has("list"), continues: options.has("continue"), texts)
            )
        }
    }

    package func drill(_ request: DrillChooser.Request) {
        refusing(as: .drill) { () throws(LabError) in
            if let busy = examRunner?.busy { throw LabError(busy) }
            save()
            let chooser = try drillChooser()
            switch request {
            case .new(let criteria): switchTo(try chooser.lab(for: criteria))
            case .last: switchTo(try chooser.lastLab(), asks: false)
            case .list(let criteria):
                show([.table(try chooser.list(criteria, width: host.columns))])
            }
        }
    }

    private func drillChooser() throws(LabError) -> DrillChooser {
        guard let library = workbench.library else { throw LabError(texts.noLabsFound) }
        let record = (try? store?.practice()) ?? PracticeRecord(drills: saver.memory.drills)
        return DrillChooser(library, book: book, record: record)
    }

    /// Implements the command `progress`, which lists the learner's results in the labs. With
    /// `--for cka`, the command lists the competencies of that exam instead.
    func showProgress(_ words: [String]) {
        refusing(as: .progress) { () throws(LabError) in
            let usage = texts.usage(PromptWord.progress.usage)
            let options = try WordOptions(words, "for= missed", usage: usage)
            guard options.operand == nil else { throw LabError(usage) }
            let chooser = try? drillChooser()
            if let name = options.text("for") {
                return say(lines: try drillChooser().map(of: name))
            }
            let labs = workbench.readableLabs
            let missed = MissedQuestions(labs, book: book, texts: texts)
            if options.has("missed") {
                return say(lines: examRunner?.busy.map { [$0] } ?? missed.review)
            }
            let report = ProgressReport(labs, book: book, texts: texts)
            let advice =
                examRunner?.busy.map { [$0] } ?? chooser?.advice(among: labs, open: progress.lab)
            say(
                lines: (advice ?? []) + report.lines(open: progress.lab, spent: progress.usedHelp)
                    + missed.offer + (chooser?.belowProgress() ?? []))
        }
    }

    // MARK: - Exams

    /// Nil if this session does not allow exams.
    package var examRunner: ExamRunner? { environment.examRunner(for: workbench.library) }

    package func exam(_ words: [String]) {
        refusing(as: .exam) { () throws(LabError) in
            let options = try WordOptions(
                words, "tasks= minutes= level= seed= for= mock=", usage: texts.examUsage,
                mostOperands: 2)
            var order = ExamRunner.Order()
            order.tasks = try options.number("tasks")
            order.minutes = try options.number("minutes")
            order.level = try options.number("level")
            order.seed = try options.number("seed")
            try order.follow(options.text("for"), mock: options.text("mock"), texts)
            exam(try ExamRunner.Request(words: options.operands, order, texts))
        }
    }

    /// Carries out an exam request, which comes from the learner or from the class's server.
    package func exam(_ request: ExamRunner.Request) {
        var report: ExamReport?
        refusing(as: .exam) { () throws(LabError) in
            guard var runner = examRunner else { throw LabError(texts.examNeedsState) }
            runner.width = host.columns
            runner.isBesideReport = texts.isBesideLesson
            save()
            if request.leavesTask || runner.running == nil { try saveUnsavedTask() }
            if host.isTerminal, let note = runner.note(before: request) { say(note) }
            let left = progress.lab
            if case .end = request { backgroundJudge.finish(atTerminal: host.isTerminal) }
            let answer = try runner.answer(request, open: left?.name)
            say(lines: answer.lines)
            if let task = answer.task, task.name != progress.lab?.name {
                switchTo(task)
                if let left, runner.admits(left) {
                    backgroundJudge.finish(atTerminal: host.isTerminal)
                    backgroundJudge.begin(left, with: runner.closer)
                }
            }
            if let task = answer.reviewed { try review(task, closer: runner.closer) }
            report = answer.report
        }
        if isExamOverdue {
            let hasProofs = (try? examRunner?.provedTasks(of: nil))?.tasks.isEmpty != true
            let mayBeHomework = progress.lab?.isMock == false || store?.enrolments.isEmpty == false
            if !participant.isInClass, hasProofs, mayBeHomework { say(texts.howToSubmitExam) }
            leaveLab()
        }
        if let report { shownResults.show(report, in: generation) }
    }

    /// Tries again to save the work on an exam task after a failed write.
    ///
    /// - Throws: If the write fails again. The work is then only in memory, and grading would miss
    ///   it.
    func saveUnsavedTask() throws(LabError) {
        do { try saver.saveUnsavedTask() } catch {
            throw LabError(texts.taskIsNotSaved(error.description))
        }
    }

    /// Whether the open lab is a task of an exam that has ended. Work on such a task is not saved.
    var isPastExam: Bool { core.isInReview || isExamOverdue }

    /// Whether the exam has ended while the learner still has one of its tasks open. The task then
    /// accepts no more input.
    package var isExamOverdue: Bool {
        guard let lab = progress.lab, lab.isExam, !core.isInReview, let runner = examRunner else {
            return false
        }
        return !runner.admits(lab)
    }

    /// Returns the warning that the exam ends soon, once for each exam.
    package func takeExamWarning() -> String? {
        guard progress.lab?.isExam == true, let (key, text) = examRunner?.warning,
            output.isNew(key)
        else { return nil }
        return text
    }

    /// Tells the learner that the exam has ended, shows the exam's report, and leaves the open
    /// task.
    package func closeExam() {
        // If the report has already been shown, the learner has ended the exam in another window.
        say(examRunner?.last?.isReported == true ? texts.examEndedElsewhere : texts.timeIsUp)
        exam(.report)
    }

    private func refusing(as word: PromptWord, _ body: () throws(LabError) -> Void) {
        do { try body() } catch { say("\(word.rawValue): \(error)") }
    }
}

/// Parses the options and operands of a prompt word, such as `drill`. Any invalid argument throws
/// an error that contains the command's usage.
private struct WordOptions {
    private let options: Options
    private let mistake: LabError

    init(_ words: [String], _ table: String, usage: String, mostOperands: Int = 1) throws(LabError)
    {
        mistake = LabError(usage)
        guard let options = try? Options(words, table: table),
            options.operands.count <= mostOperands
        else {
            throw mistake
        }
        self.options = options
    }

    var operands: [String] { options.operands }
    var operand: String? { options.operands.first }

    func has(_ name: String) -> Bool { options.has(name) }

    func text(_ name: String) -> String? { options[name] }

    func number<Number: FixedWidthInteger>(_ name: String) throws(LabError) -> Number? {
        guard let text = options[name] else { return nil }
        guard let number = Number(text) else { throw mistake }
        return number
    }
}
