import Drills

/// An exam that a teacher has set. All learners share one end time, so a learner who comes late has less time.
///
/// ```
/// ──── all work ────┤end├── those with more time work ──┤last end├── a few minutes ──┤reportTime├
/// ```
///
/// - Invariant: No learner's time ends after `reportTime`, because a report reveals the faults.
///   Until then the teacher can give more time, even to a learner whose time is up.
///
/// All times are in seconds since 1970.
struct ClassExam: Codable, Equatable, Sendable {
    let paper: ExamPaper
    private(set) var end: Int
    /// The end times of the learners who were given more time, by name. Nil if there are none.
    private var laterEnds: [String: Int]?
    private var reportsAt: Int

    init(paper: ExamPaper, now: Int) {
        self.paper = paper
        end = now + paper.minutes * 60
        reportsAt = end + Defaults.reportDelaySeconds
    }

    /// The time at which the exam ends for all learners and the reports are released.
    var reportTime: Int { reportsAt }

    /// The common end time, followed by the end times of the learners with more time.
    var ends: [Int] { [end] + (laterEnds ?? [:]).values.sorted() }

    func end(of learner: String) -> Int { laterEnds?[learner] ?? end }

    /// Adds `minutes` to the learner's time. If the time is already up, the extra minutes start at `now`.
    ///
    /// - Throws: If the exam is over for all, or `minutes` is out of range.
    mutating func give(_ minutes: Int, to learner: String, now: Int) throws(Refusal) {
        guard now < reportTime else {
            throw Refusal(
                "The exam is over, and its reports have named the faults. Start another exam.",
                "考试已结束，报告中已经写明了故障。请另外开始一场考试。")
        }
        guard (1...Defaults.extraMinutes).contains(minutes) else {
            throw Refusal(
                "Give a number of minutes from 1 to \(Defaults.extraMinutes).",
                "请输入 1 到 \(Defaults.extraMinutes) 之间的分钟数。")
        }
        let own = max(now, end(of: learner)) + minutes * 60
        laterEnds = (laterEnds ?? [:]).merging([learner: own]) { $1 }
        reportsAt = max(reportTime, own + Defaults.reportDelaySeconds)
    }

    /// Ends the exam for all learners, including those with more time, and releases the reports.
    mutating func finish(now: Int) {
        reportsAt = min(reportTime, now)
        end = min(end, now)
        laterEnds = laterEnds?.mapValues { min($0, now) }
    }
}
