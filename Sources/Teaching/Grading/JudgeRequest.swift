import Evidence
package import Labs

/// A request from a class's server to `kubarium judge`. The server has several threads, so it
/// cannot fork a resource-limited judging process itself.
///
/// The request is the command's input, and a `JudgeReply` is its output, both as JSON.
package enum JudgeRequest: Codable, Sendable {
    /// Judges a file from `learner`, regardless of the file's seed. `seedWord` is the class word.
    case handIn([UInt8], lab: String, learner: String, seedWord: String?)
    /// Judges the ended exams in the state folder.
    case endedExams
    /// Checks whether the saved session (`Moment`) with this name is usable as an exercise.
    case moment(String)
    /// Replays one step of an attempt that is stored in the state folder. `step` is counted from 0.
    case replay(lab: String, step: Int)
}

/// The answer to a `JudgeRequest`.
package enum JudgeReply: Codable, Sendable {
    /// What a hand-in is worth. `reason` says why the first points were lost, or why the file cannot be judged.
    case score(Score, reason: String?)
    /// Messages that say why tasks were not judged, or why a `Moment` cannot be an exercise. Empty if all is well.
    case problems([String])
    /// The JSON that the page shows for a replay.
    case replay(String)

    package init(_ row: GradeReport.Row, _ texts: Texts) {
        let verdict = row.verdict
        let score = Score(
            points: row.points ?? 0, most: verdict.mostPoints,
            steps: verdict.steps.count(where: \.isDone),
            understood: verdict.understanding?.understood ?? 0)
        self = .score(score, reason: row.feedback(texts).first ?? row.decision(texts))
    }
}
