package import Drills
import FoundationEssentials
import Labs
import UserFiles

/// The history of a learner's drills and exams, stored as `practice.json` in the state folder. The
/// file holds only generated names such as `drill-1-2-569f2f`, so reading the file does not reveal
/// a drill's fault.
package struct PracticeRecord: Codable, Equatable, Sendable {
    /// One exam that the learner has begun.
    package struct Sitting: Codable, Equatable, Sendable {
        /// The learner opened the task with the number `task` at the time `at`, in seconds since
        /// 1970.
        package struct Visit: Codable, Equatable, Sendable {
            package let task: Int
            let at: Int
        }

        package let paper: ExamPaper
        /// The name of the lab that was generated for each task of the exam.
        package let tasks: [String]
        /// The subject area of each task, if the exam follows a curriculum such as the CKA's.
        package var domains: [String]?
        /// Whether a teacher has set the exam for a class.
        package let isOfClass: Bool
        /// When the exam ends or has ended, in seconds since 1970.
        package var end: Int
        /// The number of the task that was opened last.
        package var task = 1
        /// Whether the learner has seen the exam's report.
        package var isReported = false
        /// The names of the tasks that `ExamCloser` has graded since the exam ended.
        package var judgedTasks: [String] = []
        /// When a class's exam is over for all learners, in seconds since 1970. The report is not
        /// shown before this time.
        package var reportTime: Int?
        /// The learner's visits to the tasks, oldest first.
        package var visits: [Visit] = []
        /// The numbers of the tasks that the learner has flagged.
        package var flags: [Int]?

        package init(
            paper: ExamPaper, tasks: [String], domains: [String]?, isOfClass: Bool, end: Int,
            reportTime: Int? = nil
        ) {
            self.paper = paper
            self.tasks = tasks
            self.domains = domains
            self.isOfClass = isOfClass
            self.end = end
            self.reportTime = reportTime
        }

        /// Returns how many seconds the task with this `number` was open; nil if no visit is known.
        package func time(atTask number: Int) -> Int? {
            let stays = zip(visits, visits.dropFirst().map(\.at) + [end]).filter {
                $0.0.task == number
            }
            return stays.isEmpty ? nil : stays.map { max(0, min($1, end) - $0.at) }.reduce(0, +)
        }

        package mutating func visit(_ number: Int, at now: Int) {
            task = number
            if visits.last?.task != number { visits.append(Visit(task: number, at: now)) }
        }

        package mutating func toggleFlag(of number: Int) {
            flags = Set(flags ?? []).symmetricDifference([number]).sorted()
        }

        package var unjudgedTasks: [String] { tasks.filter { !judgedTasks.contains($0) } }

        /// Whether the exam is running. The report reveals the faults, so once the learner has seen
        /// the report, the exam never runs again, even if the computer's clock is set back.
        package func isRunning(at now: Int) -> Bool { now < end && !isReported }

        package func awaitsJudge(at now: Int) -> Bool {
            !isRunning(at: now) && !unjudgedTasks.isEmpty
        }

        /// Whether the learner's time is up but the report is still withheld, because other
        /// learners are still working or the teacher may add time.
        package func awaitsReport(at now: Int) -> Bool {
            !isReported && end <= now && now < reportTime ?? end
        }

        /// Applies the new times that the teacher has set. If the exam is extended, all tasks are
        /// graded again at the new end.
        package mutating func reschedule(end: Int, reportTime: Int?) {
            if isReported { return }
            if end > self.end { judgedTasks = [] }
            self.end = end
            self.reportTime = reportTime
        }
    }

    /// The version of the file's layout.
    var kubarium = 1
    /// The results of drills. The most recent drill is last.
    package var drills: [DrillHistory.Outcome] = []
    /// The learner's exams, oldest first.
    package var exams: [Sitting] = []

    package init(drills: [DrillHistory.Outcome] = []) { self.drills = drills }
}

extension ProgressStore {
    private static let practiceFile = "practice.json"

    /// Reads `practice.json`.
    ///
    /// - Throws: If the file is unreadable, damaged or from a later release. The file is then left as it is.
    package func practice() throws(Failure) -> PracticeRecord {
        let bytes: [UInt8]?
        do { bytes = try folder.read(Self.practiceFile) } catch {
            if error == .notAFolder { return PracticeRecord() }
            throw Failure(
                description: "\(folder.path)/\(Self.practiceFile) cannot be read: \(error)")
        }
        guard let bytes else { return PracticeRecord() }
        guard
            let record = try? JSONDecoder().decode(
                PracticeRecord.self, from: Data(formats.examRecord(bytes))),
            record.kubarium == 1
        else {
            throw Failure(
                description: "\(folder.path)/\(Self.practiceFile) cannot be read by this release; "
                    + "move it away to begin your drills again")
        }
        return record
    }

    /// Applies `change` to `practice.json` under a file lock, because another Kubarium process may
    /// write the file at the same moment.
    package func changePractice(_ change: (inout PracticeRecord) -> Void) throws(Failure) {
        do { try folder.make() } catch { throw failure(error) }
        try folder.whileLocked {
            Result { () throws(Failure) in
                let before = try practice()
                var record = before
                change(&record)
                let encoder = JSONEncoder()
                encoder.outputFormatting = [.sortedKeys]
                guard record != before, let data = try? encoder.encode(record) else { return }
                try write(String(decoding: data, as: UTF8.self) + "\n", to: Self.practiceFile)
            }
        }.get()
    }
}
