import Cluster
import Drills
import Evidence
import Judging
package import Labs
package import SavedWork
import Session
import Simulation
package import Tutor
import UserFiles

/// Grades each task of an exam with the `Judge`, in the state in which the learner left the task,
/// and saves the results.
///
/// ```
/// each attempt that no other continues ──▶ replay ──▶ Judge.checkAndScore ──▶ one more proof, unless one is better
///                                                                             the best proof's points ──▶ the progress
/// ```
/// A task has several attempts to judge if the learner opened it in several terminals.
///
/// `judgeAhead(_:)` does the replay and the `check` while the exam runs. The end of the exam then
/// replays only the attempts that have changed since.
///
/// **Invariants**
/// 1. Only saved attempts are graded. `LabSession` stops saving when the exam ends, so later input earns no points.
/// 2. Grading changes no saved session, so a learner who gets more time continues as if the task
///    had never been graded.
/// 3. Only one process at a time grades a learner's tasks. If that process is killed, the next
///    process grades the remaining tasks.
package struct ExamCloser {
    /// The error messages from grading. The next grading run retries the affected tasks.
    package struct Problems {
        /// One message for each task that could not be graded. The proofs may lack the latest work on such a task.
        package fileprivate(set) var unjudged: [String] = []
        /// Why the results could not be written to the state folder. The proofs are kept anyway.
        fileprivate var unsaved: String?

        package var lines: [String] { unjudged + [unsaved].compactMap(\.self) }

        package mutating func add(_ other: Problems) {
            unjudged += other.unjudged
            unsaved = unsaved ?? other.unsaved
        }
    }

    /// A function that rebuilds the session of a saved attempt, and ends any commands that were
    /// still running. The caller must shut the session down.
    package typealias Restore = (Attempts.Kept, Lab, LabWorkbench) throws -> TutorCore

    private let restore: Restore
    private let workbench: LabWorkbench
    private let library: LabLibrary
    private let store: ProgressStore
    private let now: Int

    /// `now` is in seconds since 1970.
    package init(
        _ library: LabLibrary, _ store: ProgressStore, now: Int, restore: @escaping Restore
    ) {
        self.restore = restore
        workbench = LabWorkbench(library: library, texts: Texts(library.language))
        self.library = library
        self.store = store
        self.now = now
    }

    /// Judges all exams that have ended.
    package func judgeEndedExams() -> Problems {
        var problems = Problems()
        do {
            for sitting in try store.practice().exams where sitting.awaitsJudge(at: now) {
                problems.add(judge(sitting))
            }
        } catch { problems.unjudged.append(error.description) }
        return problems
    }

    /// Grades the tasks of one exam. If the exam is still running, the tasks are graded again when
    /// the exam ends.
    package func judge(_ sitting: PracticeRecord.Sitting) -> Problems {
        store.folder.folder("attempts").whileLocked {
            // Read the exam's record again, because another process may have judged some tasks
            // meanwhile.
            let latest = (try? store.practice())?.exams.last { $0.tasks == sitting.tasks }
            var problems = Problems()
            let tasks = (latest ?? sitting).unjudgedTasks
            let catalog = tasks.isEmpty ? nil : try? library.faultCatalog()
            for task in tasks { problems.add(judge(task: task, in: catalog)) }
            return problems
        }
    }

    /// Judges the saved attempts at the task `lab` of a running exam, and saves the results for the
    /// exam's end. It changes neither the proofs nor the progress.
    package func judgeAhead(_ lab: Lab) {
        let attempts = store.attempts(at: lab)
        for number in Self.attemptsToJudge(among: attempts) {
            guard let attempt = try? attempts.session(number),
                attempts.judgement(of: attempt, at: lab) == nil,
                let judgement = try? replayAndCheck(attempt, at: lab)
            else { continue }
            attempts.save(judgement, of: attempt, number: number, at: lab)
        }
    }

    /// Returns the attempts to judge, or an empty list if a proof already has full points. An
    /// attempt without changes is judged only if the task would otherwise have no proof.
    private static func attemptsToJudge(among attempts: Attempts) -> [Int] {
        if points(of: attempts) == Drill.points { return [] }
        let worked = attempts.uncontinued.filter { attempts.summary(of: $0)?.isLook != true }
        guard worked.isEmpty, attempts.proofs.isEmpty else { return worked }
        let looked = attempts.numbers.last { number in
            let entries = (try? attempts.session(number))?.recording.entries ?? []
            return entries.contains { if case .line = $0.input { true } else { false } }
        }
        return looked.map { [$0] } ?? []
    }

    /// - Parameter catalog: The library's catalog, which takes long to read. Nil if it cannot be read.
    private func judge(task: String, in catalog: FaultCatalog?) -> Problems {
        let attempts = Attempts(name: task, in: store)
        var problems = Problems()
        var book = ProgressBook()
        for number in Self.attemptsToJudge(among: attempts) {
            if Self.points(of: attempts) == Drill.points { break }
            do {
                let lab =
                    if let catalog, let name = DrillName(task) {
                        try library.lab(of: name, in: catalog)
                    } else { try library.lab(task) }
                book.merge(try check(attempt: number, among: attempts, at: lab))
            } catch {
                let taskNumber = DrillName(task)?.task?.number ?? 0
                problems.unjudged = [workbench.texts.taskNotJudged(taskNumber, reason: "\(error)")]
            }
        }
        // Copy the points of the best proof into the progress. An earlier process may have saved
        // that proof and then failed to save the progress.
        book.noteEarned(Self.points(of: attempts), of: Drill.points, in: task)
        do throws(ProgressStore.Failure) {
            try store.merge(book)
            if problems.unjudged.isEmpty { try noteJudged(task) }
        } catch { problems.unsaved = error.description }
        return problems
    }

    /// Judges one attempt, unless `judgeAhead(_:)` has done so. Saves a new proof if the result beats the
    /// task's saved proofs, or if no saved proof has points. Returns the progress that the attempt has made.
    private func check(attempt number: Int, among attempts: Attempts, at lab: Lab) throws
        -> ProgressBook
    {
        let attempt = try attempts.session(number)
        let judgement =
            try attempts.judgement(of: attempt, at: lab) ?? replayAndCheck(attempt, at: lab)
        let points = judgement.points
        let book = judgement.book
        let proof = judgement.proof
        // Save even a proof without points, to show the teacher that the learner tried the task and why the try failed.
        let best = Self.points(of: attempts)
        guard points > best || best == 0,
            !attempts.proofs.contains(where: { attempts.text(of: $0) == proof })
        else { return book }
        let steps = book.doneSteps(of: lab)
        do { try attempts.add(proof, steps: steps, points: points, to: number) } catch {
            if attempts.addSpare(proof, steps: steps, points: points, to: number) == nil {
                throw error
            }
        }
        return book
    }

    private func replayAndCheck(_ attempt: Attempts.Kept, at lab: Lab) throws -> Attempts.Judgement
    {
        let replay = try restore(attempt, lab, workbench)
        defer { replay.session.shutDown() }
        let (proof, verdict) = Judge(lab, workbench).checkAndScore(replay)
        return Attempts.Judgement(proof: proof, points: verdict.points, book: replay.progress.book)
    }

    /// Returns the points of the best proof. If `number` is given, only that attempt's proofs
    /// count.
    private static func points(of attempts: Attempts, in number: Int? = nil) -> Int {
        attempts.proofs.filter { $0.attempt == number ?? $0.attempt }.compactMap(\.points).max()
            ?? 0
    }

    /// Returns the number of the attempt with the most points for the task `lab`. On a tie, the
    /// latest attempt wins. Returns nil if no attempt is saved.
    package func countedAttempt(at lab: Lab) -> Int? {
        let attempts = store.attempts(at: lab)
        let most = Self.points(of: attempts)
        return attempts.latestFirst.first { Self.points(of: attempts, in: $0) == most }
            ?? attempts.latest
    }

    /// Replays the best attempt at the task `lab`, and returns what is wrong in the resulting
    /// cluster. Returns nil if no attempt is saved or the replay fails.
    package func findings(in lab: Lab) -> TaskFindings? {
        guard let number = countedAttempt(at: lab),
            let replay = try? restore(store.attempts(at: lab).session(number), lab, workbench)
        else { return nil }
        defer { replay.session.shutDown() }
        return TaskFindings(of: lab.steps[0], in: replay.console, workbench.texts)
    }

    /// Marks `task` as graded, unless the task's exam is running. The exam can be running again if
    /// the teacher has just added time.
    private func noteJudged(_ task: String) throws(ProgressStore.Failure) {
        try store.changePractice { record in
            guard let index = record.exams.lastIndex(where: { $0.tasks.contains(task) }),
                !record.exams[index].isRunning(at: now)
            else { return }
            record.exams[index].judgedTasks.append(task)
        }
    }
}
