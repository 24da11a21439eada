package import Drills
package import Labs
import Phrases
import SavedWork
import Tutor

/// The result of a finished exam. Both the terminal and the web page display this report.
package struct ExamReport {
    /// The learner's result in one task.
    package struct Task {
        package let number: Int
        package let name: DrillName
        /// The title of a task that asks the learner to build something, or the names of the faults
        /// in a repair task.
        package let title: String
        /// The name under which the report groups the task: the task's subject area in the exam's
        /// curriculum, or the task's topic if the exam has no curriculum.
        let group: String
        package let points: Int
        package let wasOpened: Bool
        /// The seconds that the learner has spent on the task; nil if the time is unknown.
        package let time: Int?

        package var isSolved: Bool { points == Drill.points }
    }

    /// One bar of the report's chart. In an exam with a curriculum, a bar shows the points in one
    /// subject area. In other exams, a bar shows the number of solved tasks of one topic.
    package struct Bar {
        package let title: String
        package let earned: Int
        package let most: Int
    }

    let curriculum: Curriculum?
    package let tasks: [Task]

    package var points: Int { tasks.map(\.points).reduce(0, +) }
    package var most: Int { tasks.count * Drill.points }

    /// The minimum points needed to pass. Nil if the exam has no passing score.
    package var pointsToPass: Int? { curriculum?.passMark.map { ($0 * most + 99) / 100 } }

    /// Returns the first task after `number` in which the learner did not earn full points.
    package func taskToReview(after number: Int) -> Task? {
        tasks.first { $0.number > number && !$0.isSolved }
    }

    package func bars(_ texts: Texts) -> [Bar] {
        guard let curriculum else {
            return Set(tasks.map(\.group)).sorted().map { topic in
                let own = tasks.filter { $0.group == topic }
                return Bar(title: topic, earned: own.count(where: \.isSolved), most: own.count)
            }
        }
        return curriculum.domains.map { domain in
            let own = tasks.filter { $0.group == domain.name }
            return Bar(
                title: texts.heading(of: domain), earned: own.map(\.points).reduce(0, +),
                most: own.count * Drill.points)
        }.filter { $0.most > 0 }
    }
}

extension ExamRunner {
    /// Grades the exam's tasks and returns the report. A practice exam that is still running is
    /// ended first.
    package func report(on sitting: Sitting) throws(LabError) -> Answer {
        var sitting = sitting
        if !sitting.isOfClass, !sitting.isReported { sitting.end = min(now, sitting.end) }
        try change { record in
            guard let index = record.exams.lastIndex(where: { $0.tasks == sitting.tasks }),
                !sitting.isOfClass
            else { return }
            record.exams[index].end = sitting.end
        }
        let problems = closer.judge(sitting).lines
        if sitting.awaitsReport(at: now) {
            return Answer(lines: problems + [texts.reportComesLater])
        }
        let report = try results(of: sitting)
        try noteOutcomes(report, of: sitting)
        // Omit the instructions for reviewing tasks if this exam is not the most recent exam,
        // because `exam N` always opens a task of the most recent exam.
        guard sitting.tasks == last?.tasks else {
            return Answer(lines: problems + texts.lines(of: report, width: width))
        }
        let lines =
            texts.lines(of: report, width: width) + texts.ways(after: report, of: sitting.paper)
        return Answer(
            lines: problems + (isBesideReport ? [texts.total(of: report)] : lines), report: report)
    }

    private func results(of sitting: Sitting) throws(LabError) -> ExamReport {
        let catalog = try library.faultCatalog()
        let book = store.load().book
        let opened = opened(in: sitting)
        let curriculum = sitting.paper.curriculum.flatMap { try? catalog.curriculum($0) }
        let tasks = zip(1..., sitting.tasks.compactMap(DrillName.init)).map { number, name in
            let entries = catalog.entries(of: name)
            let domain = curriculum == nil ? nil : sitting.domains?.dropFirst(number - 1).first
            return ExamReport.Task(
                number: number, name: name,
                title: entries.map { $0.title.text(in: library.language) }.joined(
                    separator: Phrase("; ", "；")[texts.language]),
                group: domain ?? entries.first?.topic ?? "?",
                points: book.points(ofDrill: name.description), wasOpened: opened.contains(number),
                time: sitting.time(atTask: number))
        }
        return ExamReport(curriculum: curriculum, tasks: tasks)
    }

    /// Adds the results of the opened tasks to the learner's drill history, so that later drills
    /// repeat the failed tasks. Does nothing if the exam's report has been shown before.
    private func noteOutcomes(_ report: ExamReport, of sitting: Sitting) throws(LabError) {
        let outcomes = report.tasks.filter(\.wasOpened).map {
            DrillHistory.Outcome(name: $0.name.asPractice.description, isSolved: $0.isSolved)
        }
        try change { record in
            guard let index = record.exams.lastIndex(where: { $0.tasks == sitting.tasks }),
                !record.exams[index].isReported
            else { return }
            record.exams[index].isReported = true
            // Keep the most recent drill at the end of the list, because `drill --continue` opens
            // the last entry.
            record.drills.insert(contentsOf: outcomes, at: max(0, record.drills.count - 1))
        }
    }
}
