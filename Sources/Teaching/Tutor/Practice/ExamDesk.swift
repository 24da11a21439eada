import Drills
package import Labs
import Phrases

/// Runs a learner's exams, for the prompt and for the command line. It keeps nothing itself, so a
/// window may be closed at any moment.
///
/// **Invariants**
/// 1. The time runs by the clock on the wall, also while no window is open.
/// 2. A task can be opened only while its exam runs. So the progress says which were solved in time.
/// 3. A learner sits each exam once.
/// 4. `ExamJudge` has judged the opened tasks before a report is made, or proofs are listed.
package struct ExamDesk {
    /// What follows the word `exam`.
    package enum Request {
        /// Goes on with the running exam, or repeats the last report; begins the usual exam if there was none.
        case plain
        case begin(Order)
        case task(Int)
        /// The first unsolved task behind this one.
        case next(after: Int)
        case end, report

        /// **Throws** a sentence if `word` is none of ours, or comes with options.
        package init(word: String?, _ order: Order, _ texts: Texts) throws(LabError) {
            switch (word, order == Order()) {
            case (nil, let isPlain): self = isPlain ? .plain : .begin(order)
            case ("new", _): self = .begin(order)
            case ("end", true): self = .end
            case ("report", true): self = .report
            case (let word?, let isPlain):
                guard isPlain, let number = Int(word) else { throw LabError(texts.examUsage) }
                self = .task(number)
            }
        }
    }

    /// The exam that is asked for; whatever is nil gets its usual value.
    package struct Order: Equatable {
        package var tasks: Int?
        package var minutes: Int?
        package var level: Int?
        /// The name of the exam whose proportions it is to have.
        package var curriculum: String?
        /// Decides the instances, and without `word` also the faults.
        package var seed: UInt64?
        /// A class's word, which decides the faults.
        package var word: String?
        /// Set by a class, whose exam ends for all at once. **Unit**: seconds since 1970.
        package var end: Int?
        /// Set by a class: the report, which names the faults, waits until then. **Unit**: seconds since 1970.
        package var reportTime: Int?

        package init() {}
    }

    /// What to show, and then what to work on.
    package struct Answer {
        package let lines: [String]
        /// Nil if no exam runs.
        package var task: Lab?
    }

    private typealias Sitting = PracticeRecord.Sitting

    private let library: LabLibrary
    private let store: ProgressStore
    private let now: Int
    private var texts: Texts { Texts(library.language) }

    /// `now` is in seconds since 1970.
    package init(_ library: LabLibrary, _ store: ProgressStore, now: Int) {
        (self.library, self.store, self.now) = (library, store, now)
    }

    private var last: Sitting? { (try? store.practice())?.exams.last }
    private var running: Sitting? { last.flatMap { now < $0.end ? $0 : nil } }
    private var awaitsReport: Bool { last?.awaitsReport(at: now) == true }
    private var judge: ExamJudge { ExamJudge(library, store, now: now) }

    /// Whether the running exam has this task.
    func admits(_ lab: Lab) -> Bool { running?.tasks.contains(lab.name) == true }

    /// Why nothing else can be begun now; nil if no exam runs.
    package var busy: String? {
        if awaitsReport { return texts.reportComesLater }
        return running.map { $0.isOfClass ? texts.classExamIsRunning : texts.examIsRunning }
    }

    /// What to tell a person before `request` is answered, if that judges tasks and so takes a while.
    package func note(before request: Request) -> String? {
        switch request {
        case .begin(let order) where order.end == nil: return nil
        case .end where running?.isOfClass == false: return texts.judgingTasks
        default: return last?.awaitsJudge(at: now) == true ? texts.judgingTasks : nil
        }
    }

    /// Whether `lab` is a task of an exam that the learner has begun, not a class.
    func isOwnPractice(_ lab: Lab) -> Bool {
        let exams = ((try? store.practice())?.exams ?? []).filter { $0.tasks.contains(lab.name) }
        return !exams.isEmpty && !exams.contains(where: \.isOfClass)
    }

    /// Why `lab` cannot be opened now; nil if it can.
    package func refusal(toOpen lab: Lab) -> String? {
        guard let name = lab.drill?.name, lab.isExam, !awaitsReport else { return busy }
        return admits(lab) ? nil : texts.examIsOver(practice: name.asPractice)
    }

    /// What to say when a task is solved.
    var afterTask: String? {
        running.map { sitting in
            let open = unsolved(of: sitting).count
            return open == 0 && sitting.isOfClass
                ? texts.teacherEndsExam
                : texts.afterTask(open: open, minutes: minutesLeft(in: sitting))
        }
    }

    /// What to say once when the end is near, with a key for this exam; nil before.
    var warning: (key: String, text: String)? {
        guard let running, minutesLeft(in: running) <= min(5, running.paper.minutes / 2) else {
            return nil
        }
        return ("end of " + running.tasks[0], texts.endIsNear(minutes: minutesLeft(in: running)))
    }

    /// The end of the running exam, in seconds since 1970, and its tasks.
    var overview: (end: Int, isOfClass: Bool, tasks: [(name: String, isSolved: Bool)])? {
        running.map { sitting in
            let unsolved = unsolved(of: sitting)
            return (
                sitting.end, sitting.isOfClass,
                zip(1..., sitting.tasks).map { ($1, !unsolved.contains($0)) }
            )
        }
    }

    /// The tasks that have a proof, of the exam called `paper`, as in `exam-51c0`; without a name, of the last exam.
    package func provedTasks(of paper: String?) throws(LabError) -> [Lab] {
        if last == nil, earlierPapers.isEmpty { throw LabError(texts.noExamYet) }
        // The report names a task that cannot be judged. It must not keep the others from being handed in.
        _ = judge.judgeEndedExams()
        _ = running.map(judge.judge)
        let names =
            paper == nil
            ? last?.tasks ?? [] : store.attemptedLabs.filter { Self.paper(of: $0) == paper }
        return try names.filter(hasProof).map { name throws(LabError) in try library.lab(name) }
    }

    /// The names of the exams besides the last one that have a proof, imported ones included. **Order**: sorted.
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

    /// `open` is the name of the lab that is open. **Throws** a sentence that says what to do instead.
    package func answer(_ request: Request, open: String? = nil) throws(LabError) -> Answer {
        if case .begin(let order) = request, order.end != nil {
            return try follow(order, open: open)
        }
        if let last, awaitsReport { return try report(on: last) }
        guard let sitting = running else {
            switch request {
            case .plain where last == nil: return try begin(Order())
            case .begin(let order): return try begin(order)
            case .plain, .task, .next, .end, .report:
                guard let last else { throw LabError(texts.noExamYet) }
                return try report(on: last)
            }
        }
        let unsolved = unsolved(of: sitting)
        let current = sitting.tasks.firstIndex { $0 == open }.map { $0 + 1 }
        switch request {
        case .begin(let order) where !Self.fits(order, sitting):
            let going = try go(to: current ?? sitting.task, in: sitting)
            let advice = sitting.isOfClass ? texts.classExamIsRunning : texts.otherExamIsRunning
            return Answer(lines: [advice] + going.lines, task: going.task)
        case .begin, .plain, .report:
            return try go(to: current ?? sitting.task, in: sitting)
        case .task(let number):
            guard (1...sitting.tasks.count).contains(number) else {
                throw LabError(texts.noSuchTask(of: sitting.tasks.count))
            }
            return try go(to: number, in: sitting)
        case .next(let number):
            return try go(
                to: unsolved.first { $0 > number } ?? unsolved.first ?? number, in: sitting)
        // The report names the faults, which the others still look for.
        case .end where sitting.isOfClass: throw LabError(texts.teacherEndsExam)
        case .end: return try report(on: sitting)
        }
    }

    /// Whether `sitting` has all that `order` asks for.
    private static func fits(_ order: Order, _ sitting: Sitting) -> Bool {
        let (paper, seed) = (sitting.paper, sitting.tasks.first.flatMap(DrillName.init)?.seed)
        let numbers = [
            (order.tasks, paper.tasks), (order.minutes, paper.minutes), (order.level, paper.level),
        ]
        return numbers.allSatisfy { ($0 ?? $1) == $1 } && (order.word ?? paper.word) == paper.word
            && (order.seed ?? seed) == seed
            && (order.curriculum?.lowercased() ?? paper.curriculum) == paper.curriculum
    }

    private func begin(_ order: Order) throws(LabError) -> Answer {
        let sitting = try sitting(for: order)
        if let sat = try record().exams.first(where: { $0.tasks == sitting.tasks }) {
            return Answer(lines: [texts.examWasSat] + (try report(on: sat).lines))
        }
        try change { $0.exams.append(sitting) }
        let first = try go(to: 1, in: sitting)
        let more = order.curriculum == nil ? [] : [texts.partialCreditRule, texts.notAffiliated]
        let reminder = order.word == nil ? store.enrolments.last.map(texts.examWithoutWord) : nil
        return Answer(
            lines: [texts.examRules] + more + [reminder].compactMap(\.self) + first.lines,
            task: first.task)
    }

    /// A class sends its exam at each start of a seat, and again if the teacher changes its times.
    private func follow(_ order: Order, open: String?) throws(LabError) -> Answer {
        let set = try sitting(for: order)
        guard let last, last.tasks == set.tasks else {
            let isNew = try !record().exams.contains { $0.tasks == set.tasks }
            return isNew && now < set.end ? try begin(order) : Answer(lines: [])
        }
        if last.isReported { return Answer(lines: []) }
        // An order may have waited behind an open editor. It must not reopen an exam that is over for all.
        if now < last.reportTime ?? last.end {
            try change {
                $0.exams[$0.exams.count - 1].reschedule(end: set.end, reportTime: set.reportTime)
            }
        }
        return try answer(.plain, open: open)
    }

    private func sitting(for order: Order) throws(LabError) -> Sitting {
        let (catalog, used) = (
            try library.faultCatalog(), Set(try record().exams.map(\.paper.word))
        )
        let seed = order.seed ?? (1...).first { !used.contains(String($0)) } ?? 1
        return try library.explaining { () throws(DrillError) in
            let paper = try ExamPaper(
                word: order.word ?? String(seed), tasks: order.tasks, minutes: order.minutes,
                level: order.level, curriculum: order.curriculum)
            // Practice counts its seeds up from 1, too, and a paper must not bring the very same instances.
            let isFresh = order.seed == nil && order.curriculum != nil
            let items = try paper.items(in: catalog, seed: isFresh ? seed + 10_000 : seed)
            return Sitting(
                paper: paper, tasks: items.map(\.name.description),
                domains: paper.curriculum.map { _ in items.compactMap(\.domain) },
                isOfClass: order.end != nil,
                end: order.end ?? now + paper.minutes * 60, reportTime: order.reportTime)
        }
    }

    private func go(to number: Int, in sitting: Sitting) throws(LabError) -> Answer {
        try change { $0.exams[$0.exams.count - 1].task = number }
        let solved = Set(1...sitting.tasks.count).subtracting(unsolved(of: sitting)).sorted()
        return Answer(
            lines: [
                texts.examStanding(
                    solved: solved, of: sitting.tasks.count, minutes: minutesLeft(in: sitting))
            ],
            task: try library.lab(sitting.tasks[number - 1]))
    }

    /// Ends the exam, if it still runs, and judges its tasks.
    private func report(on sitting: Sitting) throws(LabError) -> Answer {
        try change { record in
            guard let index = record.exams.lastIndex(where: { $0.tasks == sitting.tasks }),
                !sitting.isOfClass
            else { return }
            record.exams[index].end = min(now, sitting.end)
        }
        let problems = judge.judge(sitting)
        let lines =
            sitting.awaitsReport(at: now) ? [texts.reportComesLater] : try results(of: sitting)
        return Answer(lines: problems + lines)
    }

    /// The lines of the report. What was missed comes up more often in practice.
    private func results(of sitting: Sitting) throws(LabError) -> [String] {
        let (catalog, book) = (try library.faultCatalog(), store.load().book)
        let results = sitting.tasks.compactMap(DrillName.init).enumerated().map { index, name in
            ExamResult(
                name: name, entries: catalog.entries(of: name),
                domain: sitting.domains?.dropFirst(index).first,
                points: book.points(ofDrill: name.description))
        }
        try change { record in
            guard let index = record.exams.lastIndex(where: { $0.tasks == sitting.tasks }),
                !record.exams[index].isReported
            else { return }
            record.exams[index].isReported = true
            record.drills.insert(
                contentsOf: results.map {
                    Practice.Outcome(name: $0.name.asPractice.description, isSolved: $0.isSolved)
                },
                at: max(0, record.drills.count - 1))
        }
        guard let name = sitting.paper.curriculum, let curriculum = try? catalog.curriculum(name)
        else {
            return texts.report(on: results) + [texts.offerExam]
        }
        return texts.report(on: results, by: curriculum) + [texts.offerExam + " --for " + name]
    }

    /// The numbers of the tasks. **Order**: ascending.
    private func unsolved(of sitting: Sitting) -> [Int] {
        let book = store.load().book
        return zip(1..., sitting.tasks).filter { book.points(ofDrill: $1) < Drill.points }
            .map(\.0)
    }

    private func minutesLeft(in sitting: Sitting) -> Int { (sitting.end - now + 59) / 60 }

    private func record() throws(LabError) -> PracticeRecord {
        do { return try store.practice() } catch { throw LabError(error.description) }
    }

    private func change(_ body: (inout PracticeRecord) -> Void) throws(LabError) {
        do { try store.changePractice(body) } catch { throw LabError(error.description) }
    }
}

/// How one task of an exam has gone.
struct ExamResult {
    let name: DrillName
    /// Empty if their files are gone.
    let entries: [CatalogEntry]
    let domain: String?
    let points: Int

    var isSolved: Bool { points == Drill.points }
    var topic: String { entries.first?.topic ?? "?" }
}
