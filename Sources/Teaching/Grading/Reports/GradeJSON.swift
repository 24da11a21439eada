import Evidence
import Foundation
import Labs

/// The output of `grade --format json`, as the manual describes it.
struct GradeJSON: Encodable, Sendable {
    let passed: Int
    let count: Int
    let submissions: [Entry]
    /// For each exam, the rows of its table, beginning with the heading.
    let exams: [[[String]]]

    /// One hand-in.
    struct Entry: Encodable, Sendable {
        let learner: String
        @Nullable var lab: String?
        let file: String
        let outcome: String
        @Nullable var points: Int?
        let of: Int
        @Nullable var line: Int?
        /// The reason why the hand-in failed, the reasons not to trust it, and further notes,
        /// joined by semicolons.
        @Nullable var reason: String?
        let steps: [Step]
        let copies: [GradeReport.Copy]
        @Nullable var understood: Int?
        @Nullable var questions: Int?
        @Nullable var hints: Int?
        @Nullable var release: Int?
        let notConfirmed: [String]
        @Nullable var unchecked: String?
        /// A code for each reason not to trust the hand-in, such as `seed`. The codes are listed
        /// even if the teacher has accepted the hand-in.
        let doubts: [String]
        @Nullable var decision: String?
        let feedback: [String]
        let notes: [String]

        init(_ row: GradeReport.Row, _ texts: Texts) {
            let verdict = row.verdict
            learner = row.handIn.learner
            file = row.handIn.path
            outcome = row.outcome
            of = verdict.mostPoints
            steps = verdict.steps.map(Step.init)
            copies = row.copies
            notConfirmed = verdict.unconfirmed
            doubts = row.handIn.doubts.map(\.code)
            feedback = row.feedback(texts)
            notes =
                row.points == nil && !row.needsDecision ? row.objections(texts) : row.notes(texts)
            lab = row.handIn.lab
            points = row.points
            line = verdict.line
            let reasons =
                [verdict.reason].compactMap(\.self) + row.handIn.doubts.map(texts.doubt)
                + row.handIn.notes
            reason = reasons.isEmpty ? nil : reasons.joined(separator: "; ")
            understood = verdict.understanding?.understood
            questions = verdict.understanding?.questions
            hints = verdict.understanding?.hints
            release = verdict.release
            unchecked = verdict.unchecked
            decision = row.decision(texts)
        }
    }

    struct Step: Encodable, Sendable {
        let name: String
        let points: Int
        let done: Bool
        let confirmed: Bool
        @Nullable var reason: String?
        @Nullable var line: Int?

        init(_ step: StepVerdict) {
            name = step.name
            points = step.points
            done = step.isDone
            confirmed = step.isDone && step.isConfirmed
            reason = step.reason
            line = step.line
        }
    }

    init(_ report: GradeReport, labs: [Lab], _ texts: Texts) {
        submissions = report.rows.map { Entry($0, texts) }
        passed = submissions.count { $0.outcome == Verdict.Outcome.passed.rawValue }
        count = submissions.count
        exams = ExamTable(report, labs: labs).tables(texts)
    }

    /// Returns `value` as JSON. The reports contain nothing that could make encoding fail.
    static func text(of value: some Encodable) -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        return String(decoding: (try? encoder.encode(value)) ?? Data(), as: UTF8.self) + "\n"
    }
}

/// Encodes nil as `null`. `Encodable` alone would leave out the key, and a teacher's script would fail on it.
@propertyWrapper
struct Nullable<Value: Encodable & Sendable>: Encodable, Sendable {
    var wrappedValue: Value?

    func encode(to encoder: any Encoder) throws { try wrappedValue.encode(to: encoder) }
}
