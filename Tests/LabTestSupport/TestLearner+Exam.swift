import Drills

import SavedWork
import Tutor

extension TestLearner {
    /// Stores an exam that ends at second 1600. Its tasks are the building task `task` and a repair.
    ///
    /// For the default task, the solution without its last command earns 6 of 10 points.
    package func storeExam(isMock: Bool, task: String = "blue-green-switch") throws {
        let paper = try ExamPaper(
            word: "1", tasks: 2, minutes: 10, level: 1, curriculum: "cka", isMock: isMock)
        let names = zip(1..., ["task " + task, "selector"]).map { number, key in
            DrillName(
                faults: [key], seed: 1, level: 1,
                task: DrillName.Task(paper: "0000", number: number, count: 2, isMock: isMock))
        }
        let sitting = PracticeRecord.Sitting(
            paper: paper, tasks: names.map(\.description),
            domains: ["workloads", "troubleshooting"],
            isOfClass: false, end: 1600)
        try store.changePractice { $0.exams.append(sitting) }
    }
}
