import Drills
package import Labs
import Phrases
package import SavedWork
import Tutor

/// Runs a learner's exams, for the prompt and for the command line. All state is on disk, so the learner may close the
/// terminal at any moment.
///
/// **Invariants**
/// 1. An exam's clock is real time, and keeps running while Kubarium is closed. Once the report has
///    been shown, the exam cannot be resumed.
/// 2. Work on a task is saved only while its exam runs, so the progress shows which tasks were solved in time.
/// 3. A learner sits each exam once.
/// 4. `ExamCloser` has judged the opened tasks before a report is made, or proofs are listed.
package struct ExamRunner {
    /// The parsed arguments of the command `exam`.
    package enum Request {
        /// `exam` without arguments: continues the running exam, or shows the last report again. If
        /// the learner has never taken an exam, begins an exam with the default settings.
        case plain
        case begin(Order)
        /// Opens the task with this number. If the exam is over, opens the review of that task.
        case task(Int)
        /// Toggles the "come back later" flag of the task with this number, or of the open task if
        /// the number is nil.
        case flag(Int?)
        /// Opens the first unsolved task after the task with this number.
        case next(after: Int)
        case end, report

        /// Whether the learner asks to leave the open task.
        package var leavesTask: Bool {
            switch self {
            case .task, .next, .end: true
            case .plain, .begin, .flag, .report: false
            }
        }

        /// - Throws: If `words` are unknown, or cannot be combined with the options in `order`.
        package init(words: [String], _ order: Order, _ texts: Texts) throws(LabError) {
            let number = words.last.flatMap { Int($0) }
            switch (words, order == Order()) {
            case ([], true), (["list"], true): self = .plain
            case ([], false), (["new"], _): self = .begin(order)
            case (["end"], true): self = .end
            case (["report"], true): self = .report
            case (["flag"], true): self = .flag(nil)
            default:
                guard order == Order(), let number, [[], ["flag"]].contains(words.dropLast()) else {
                    throw LabError(texts.examUsage)
                }
                self = words.count == 1 ? .task(number) : .flag(number)
            }
        }
    }

    /// The settings of a requested exam. A nil property gets its default.
    package struct Order: Equatable {
        package var tasks: Int?
        package var minutes: Int?
        package var level: Int?
        /// The name of the certification exam, such as `cka`, whose topic weights determine the mix
        /// of tasks.
        package var curriculum: String?
        /// Whether this is a mock exam, in which the learner sees no results until the exam ends.
        package var isMock = false
        /// The seed that varies the details of the tasks. If `word` is nil, the seed also selects
        /// the faults.
        package var seed: UInt64?
        /// The class word that the teacher announces. It selects the faults, so all learners with
        /// the same class word get the same faults.
        package var word: String?
        /// The time at which a class's exam ends, in seconds since 1970.
        package var end: Int?
        /// The earliest time at which a learner in a class may see the report, in seconds since
        /// 1970. The report is withheld until then because it reveals the faults.
        package var reportTime: Int?

        package init() {}

        /// Sets the curriculum from the value of `--for` or `--mock`.
        ///
        /// - Throws: If both options are given.
        package mutating func follow(_ curriculum: String?, mock: String?, _ texts: Texts)
            throws(LabError)
        {
            guard curriculum == nil || mock == nil else { throw LabError(texts.forOrMock) }
            self.curriculum = curriculum ?? mock
            isMock = mock != nil
        }
    }

    /// The result of a request: the lines to show, and the task to open.
    package struct Answer {
        package var lines: [String]
        /// The task to open. Nil if the request opens no task, as after the exam has ended.
        package var task: Lab?
        /// The exam's report, if the request asked for the report or ended the exam.
        package var report: ExamReport?
        /// The task that the learner has asked to review.
        package var reviewed: ExamReport.Task?
    }

    package typealias Sitting = PracticeRecord.Sitting

    /// The maximum number of characters in a row of a table. Longer rows are truncated.
    package var width = 100
    /// Whether a web page displays the report. If so, the terminal shows only the total score.
    package var isBesideReport = false
    package let library: LabLibrary
    package let store: ProgressStore
    package let now: Int
    package let closer: ExamCloser
    package var texts: Texts { Texts(library.language) }

    /// `now` is in seconds since 1970.
    package init(
        _ library: LabLibrary, _ store: ProgressStore, now: Int,
        restore: @escaping ExamCloser.Restore
    ) {
        closer = ExamCloser(library, store, now: now, restore: restore)
        self.library = library
        self.store = store
        self.now = now
    }

    package var last: Sitting? { (try? store.practice())?.exams.last }
    package var running: Sitting? { last.flatMap { $0.isRunning(at: now) ? $0 : nil } }
    private var awaitsReport: Bool { last?.awaitsReport(at: now) == true }

    /// Whether `lab` is a task of the running exam.
    package func admits(_ lab: Lab) -> Bool { running?.tasks.contains(lab.name) == true }

    /// The message with which Kubarium refuses to open a lab or a drill during an exam. Nil if no
    /// exam is running or waiting for its report.
    package var busy: String? {
        if awaitsReport { return texts.reportComesLater }
        return running.map { $0.isOfClass ? texts.classExamIsRunning : texts.examIsRunning }
    }

    /// Returns a "please wait" note if answering `request` involves grading tasks, which is slow.
    /// Otherwise returns nil.
    package func note(before request: Request) -> String? {
        switch request {
        case .end where running?.isOfClass == false: return texts.judgingTasks
        default: return last?.awaitsJudge(at: now) == true ? texts.judgingTasks : nil
        }
    }

    /// Whether `lab` is a task of an exam that the learner began for practice, as opposed to an
    /// exam that a teacher set.
    package func isOwnPractice(_ lab: Lab) -> Bool {
        let exams = ((try? store.practice())?.exams ?? []).filter { $0.tasks.contains(lab.name) }
        return !exams.isEmpty && !exams.contains(where: \.isOfClass)
    }

    /// Why `lab` cannot be opened now; nil if it can.
    package func refusal(toOpen lab: Lab) -> String? {
        guard let name = lab.drill?.name, lab.isExam, !awaitsReport else { return busy }
        return admits(lab) ? nil : texts.examIsOver(practice: name.asPractice)
    }

    /// The message to print when a task is solved.
    package var afterTask: String? {
        running.map { sitting in
            let open = unsolved(of: sitting).count
            return open == 0 && sitting.isOfClass
                ? texts.teacherEndsExam
                : texts.afterTask(open: open, minutes: minutesLeft(in: sitting))
        }
    }

    /// The warning that the exam ends soon, with a key that identifies the exam. Nil until the end is near.
    package var warning: (key: String, text: String)? {
        guard let running, minutesLeft(in: running) <= min(5, running.paper.minutes / 2) else {
            return nil
        }
        return ("end of " + running.tasks[0], texts.endIsNear(minutes: minutesLeft(in: running)))
    }

    /// Returns the tasks of an exam that have a proof. `paper` is the exam's name, such as
    /// `exam-51c0`. If `paper` is nil, the last exam is used.
    ///
    /// - Returns: The tasks, and any errors from grading. If one task cannot be graded, the other
    ///   tasks are still returned.
    package func provedTasks(of paper: String?) throws(LabError) -> (
        tasks: [Lab], problems: ExamCloser.Problems
    ) {
        if try record().exams.isEmpty, earlierPapers.isEmpty { throw LabError(texts.noExamYet) }
        if paper == nil, running?.paper.isMock == true { throw LabError(texts.mockIsRunning) }
        var problems = closer.judgeEndedExams()
        if let running, !running.paper.isMock { problems.add(closer.judge(running)) }
        let names =
            paper == nil
            ? last?.tasks ?? [] : store.attemptedLabs.filter { Self.paper(of: $0) == paper }
        let tasks = try names.filter(hasProof).map { name throws(LabError) in try library.lab(name)
        }
        return (tasks, problems)
    }

    /// The sorted names of all exams with a proof, except the most recent exam. Imported exams are
    /// included.
    package var earlierPapers: [String] {
        let lastTasks = last?.tasks ?? []
        let tasks = store.attemptedLabs.filter {
            Self.paper(of: $0) != nil && !lastTasks.contains($0) && hasProof($0)
        }
        return Set(tasks.compactMap(Self.paper)).sorted()
    }

    private func hasProof(_ task: String) -> Bool {
        !Attempts(name: task, in: store).proofs.isEmpty
    }

    private static func paper(of task: String) -> String? { DrillName(task)?.task?.examName }

    /// Carries out `request`. `open` is the name of the lab that is open.
    ///
    /// - Throws: An error that says what to do instead.
    package func answer(_ request: Request, open: String? = nil) throws(LabError) -> Answer {
        if case .begin(let order) = request, order.end != nil {
            return try follow(order, open: open)
        }
        if let last, awaitsReport { return try report(on: last) }
        guard let sitting = running else { return try answerAfterEnd(request) }
        let unsolved = unsolved(of: sitting)
        let current = sitting.tasks.firstIndex { $0 == open }.map { $0 + 1 }
        switch request {
        case .begin(let order) where !Self.fits(order, sitting):
            let going = try go(to: current ?? sitting.task, in: sitting)
            let advice = sitting.isOfClass ? texts.classExamIsRunning : texts.otherExamIsRunning
            return Answer(lines: [advice] + going.lines, task: going.task)
        case .begin: return try go(to: current ?? sitting.task, in: sitting)
        case .plain, .report:
            return try go(to: current ?? sitting.task, in: sitting, listsTasks: true)
        case .task(let number): return try go(to: checked(number, in: sitting), in: sitting)
        case .flag(let wanted):
            let number = try checked(wanted ?? current ?? sitting.task, in: sitting)
            try change { $0.exams[$0.exams.count - 1].toggleFlag(of: number) }
            return Answer(lines: [
                texts.flag(of: number, isSet: last?.flags?.contains(number) == true)
            ])
        case .next(let number) where sitting.paper.isMock && number == sitting.tasks.count:
            return try go(to: number, in: sitting, listsTasks: true)
        case .next(let number):
            return try go(
                to: unsolved.first { $0 > number } ?? unsolved.first ?? number, in: sitting)
        // Refuse to end a class's exam early, because the report reveals the faults that the other
        // learners are still looking for.
        case .end where sitting.isOfClass: throw LabError(texts.teacherEndsExam)
        case .end: return try report(on: sitting)
        }
    }

    private func answerAfterEnd(_ request: Request) throws(LabError) -> Answer {
        if case .begin(let order) = request { return try begin(order) }
        guard let last = try record().exams.last else {
            guard case .plain = request else { throw LabError(texts.noExamYet) }
            return try begin(Order())
        }
        if case .flag = request { throw LabError(texts.noExamRuns) }
        let answer = try report(on: last)
        let tasks = answer.report?.tasks ?? []
        let reviewed: ExamReport.Task?
        switch request {
        case .task(let wanted):
            let number = try checked(wanted, in: last)
            reviewed = tasks.first { $0.number == number }
        case .next(let number): reviewed = answer.report?.taskToReview(after: number)
        default: reviewed = nil
        }
        return reviewed.map { Answer(lines: [], reviewed: $0) } ?? answer
    }

    private func checked(_ number: Int, in sitting: Sitting) throws(LabError) -> Int {
        guard (1...sitting.tasks.count).contains(number) else {
            throw LabError(texts.noSuchTask(of: sitting.tasks.count))
        }
        return number
    }

    /// Whether `sitting` matches every setting of `order`.
    private static func fits(_ order: Order, _ sitting: Sitting) -> Bool {
        let paper = sitting.paper
        let seed = sitting.tasks.first.flatMap(DrillName.init)?.seed
        let numbers = [
            (order.tasks, paper.tasks), (order.minutes, paper.minutes), (order.level, paper.level),
        ]
        return numbers.allSatisfy { ($0 ?? $1) == $1 } && (order.word ?? paper.word) == paper.word
            && (order.seed ?? seed) == seed
            && (order.curriculum?.lowercased() ?? paper.curriculum) == paper.curriculum
            && (order.curriculum == nil || order.isMock == paper.isMock)
    }

    private func begin(_ order: Order) throws(LabError) -> Answer {
        // Grade the previous exam even if the learner has not asked for its report, because the
        // choice of the new tasks depends on those results.
        if let last, !last.isReported, order.end == nil { _ = try report(on: last) }
        let sitting = try sitting(for: order)
        if let sat = try record().exams.first(where: { $0.tasks == sitting.tasks }) {
            return Answer(lines: [texts.examWasSat] + (try report(on: sat).lines))
        }
        try change { $0.exams.append(sitting) }
        let first = try go(to: 1, in: sitting)
        let credit = order.curriculum == nil ? [] : [texts.partialCreditRule]
        let rules = order.isMock ? texts.mockRules : [texts.examRules] + credit
        let owner = order.curriculum == nil ? nil : texts.notAffiliated
        let reminder = order.word == nil ? store.enrolments.last.map(texts.examWithoutWord) : nil
        return Answer(
            lines: rules + [owner, reminder].compactMap(\.self) + first.lines, task: first.task)
    }

    /// Begins the exam that the teacher has set, or updates the times of that exam. The class's
    /// server sends `order` whenever the learner's session starts, and whenever the teacher changes
    /// the times.
    private func follow(_ order: Order, open: String?) throws(LabError) -> Answer {
        let set = try sitting(for: order)
        guard let last, last.tasks == set.tasks else {
            let isNew = try !record().exams.contains { $0.tasks == set.tasks }
            return isNew && now < set.end ? try begin(order) : Answer(lines: [])
        }
        if last.isReported { return Answer(lines: []) }
        // The server's message may arrive late if the learner had an editor open. Ignore new times
        // once the exam has ended for everyone.
        if now < last.reportTime ?? last.end {
            try change {
                $0.exams[$0.exams.count - 1].reschedule(end: set.end, reportTime: set.reportTime)
            }
        }
        guard let running else { return try answer(.report) }
        return try go(to: running.task, in: running)
    }

    private func sitting(for order: Order) throws(LabError) -> Sitting {
        let catalog = try library.faultCatalog()
        let used = Set(try record().exams.map(\.paper.word))
        let seed = order.seed ?? (1...).first { !used.contains(String($0)) } ?? 1
        let isOwn = order.seed == nil && order.word == nil
        let practice = isOwn ? DrillHistory(outcomes: try record().drills) : nil
        return try library.explaining { () throws(DrillError) in
            let paper = try ExamPaper(
                word: order.word ?? String(seed), tasks: order.tasks, minutes: order.minutes,
                level: order.level, curriculum: order.curriculum, isMock: order.isMock)
            // Add 10,000 to the seed of a new certification exam, so that none of its tasks is
            // identical to a drill. Drills use the seeds 1, 2, 3 and so on.
            let isFresh = order.seed == nil && order.curriculum != nil
            let items = try paper.items(
                in: catalog, seed: isFresh ? seed + 10_000 : seed, after: practice)
            return Sitting(
                paper: paper, tasks: items.map(\.name.description),
                domains: paper.curriculum.map { _ in items.compactMap(\.domain) },
                isOfClass: order.end != nil,
                end: order.end ?? now + paper.minutes * 60, reportTime: order.reportTime)
        }
    }

    private func go(to number: Int, in sitting: Sitting, listsTasks: Bool = false) throws(LabError)
        -> Answer
    {
        try change { $0.exams[$0.exams.count - 1].visit(number, at: now) }
        let count = sitting.tasks.count
        let minutes = minutesLeft(in: sitting)
        let solved = Set(1...count).subtracting(unsolved(of: sitting)).sorted()
        let standing =
            sitting.paper.isMock
            ? texts.mockStanding(
                opened: opened(in: last ?? sitting).count, of: count, minutes: minutes)
            : texts.examStanding(solved: solved, of: count, minutes: minutes)
        var headlines: [String: String] = [:]
        let list = listsTasks ? overview(headlines: &headlines)?.lines(width: width, texts) : nil
        return Answer(
            lines: (list ?? []) + [standing], task: try library.lab(sitting.tasks[number - 1]))
    }

    /// The numbers of the tasks that the learner has opened.
    package func opened(in sitting: Sitting) -> Set<Int> {
        let attempted = Set(store.attemptedLabs)
        return Set(sitting.visits.map(\.task))
            .union(zip(1..., sitting.tasks).filter { attempted.contains($1) }.map(\.0))
    }

    /// Returns the numbers of the unsolved tasks, in ascending order.
    func unsolved(of sitting: Sitting) -> [Int] {
        let book = store.load().book
        return zip(1..., sitting.tasks).filter { book.points(ofDrill: $1) < Drill.points }
            .map(\.0)
    }

    private func minutesLeft(in sitting: Sitting) -> Int { (sitting.end - now + 59) / 60 }

    private func record() throws(LabError) -> PracticeRecord {
        do { return try store.practice() } catch { throw LabError(error.description) }
    }

    package func change(_ body: (inout PracticeRecord) -> Void) throws(LabError) {
        do { try store.changePractice(body) } catch { throw LabError(error.description) }
    }
}
