import Encoding
import Labs

/// The columns of the teacher's table that belong to one assignment. They are found by their headings.
///
/// ```
/// Grade, My notes, Maximum grade, Feedback comments   the mark, its maximum and its feedback
/// Lab 1, Lab 1 feedback, Lab 2, Lab 2 feedback        each assignment has its own feedback column
/// Lab 1, Feedback, Lab 2, Feedback                    the same
/// Lab 1, Lab 2, Feedback                              the assignments share one
/// ```
struct MarkColumns {
    /// The column that receives the total. If nil, a column is used for each lab, and another for the total.
    let mark: Int?
    /// The column that lists the maximum of `mark` in each row.
    let maximum: Int?
    let feedback: Int?
    /// Whether `feedback` may also hold the reasons for the marks of other assignments.
    let sharesFeedback: Bool
    /// Messages that tell the teacher which maximum or feedback columns were not used.
    let notes: [String]

    /// The headings that identify the grade column in a table that is not from Moodle.
    private static let gradeHeadings = ["grade", "bewertung", "calificación", "成绩"]
    /// A column whose heading contains one of these words is for feedback.
    private static let feedbackWords = [
        "feedback", "retroalimentación", "commenti", "反馈", "评语", "フィードバック", "피드백", "отзыв",
    ]
    /// The words in a heading that do not help to identify the column's assignment.
    private static let fillers = Set(
        gradeHeadings + ["comment", "comments", "for", "on", "mark", "points", "score", "total"])

    /// - Parameter column: The heading of the column for the total, as the teacher has given it.
    /// - Throws: If `column` does not match exactly one column, or if the feedback column is ambiguous.
    init(_ heading: CSVTable.Row, column: String?, isFromCanvas: Bool, _ texts: Texts)
        throws(Roster.Failure)
    {
        let words = heading.cells.map { $0.lowercased() }
        let grade =
            MoodleWords.language(of: words).flatMap { words.firstIndex(of: $0.grade) }
            ?? words.firstIndex(where: Self.gradeHeadings.contains)
        let named = column.map { Self.columns(called: $0, among: heading.cells) }
        guard named?.count ?? 1 == 1 else {
            throw Roster.Failure(
                heading.line, "--column must name one of: " + heading.cells.joined(separator: ", "))
        }
        let mark = named?.first ?? grade
        let title = mark.map { heading[$0] } ?? "total"
        var notes: [String] = []

        let maxima = words.indices.filter { MoodleWords.isMaximum(words[$0]) }
        let maximum =
            maxima.first { $0 - 1 == mark }
            ?? (mark != nil && mark == grade && maxima.count == 1 ? maxima[0] : nil)
        if mark != nil, maximum == nil, let unused = maxima.first {
            notes.append(texts.maximumIsUnused(heading[unused], for: title))
        }

        // Canvas's gradebook has no feedback column. There, a column with "feedback" in its heading
        // is an assignment.
        let forFeedback = words.indices.filter {
            !isFromCanvas && $0 != mark && Self.feedbackWords.contains(where: words[$0].hasPart)
        }
        let subjects = words.map(Self.subject)
        let own = mark.map { subjects[$0] } ?? []
        let others = words.indices.filter { !forFeedback.contains($0) }.map { subjects[$0] }
        let exact = forFeedback.filter { subjects[$0] == own }
        let general = forFeedback.filter { subjects[$0].isEmpty }
        let unowned = forFeedback.filter { !others.contains(subjects[$0]) }
        let fitting = [exact, general, unowned].first { !$0.isEmpty } ?? []
        let next = fitting.first { $0 - 1 == mark }
        // Do not guess if the heading has a number, as in "L2 feedback". The column may belong to another assignment.
        let isNumbered = exact.isEmpty && fitting.contains { words[$0].contains(where: \.isNumber) }
        let isRepeated = fitting.count > 1 && Set(fitting.map { words[$0] }).count == 1
        if isNumbered || fitting.count > 1 && !(isRepeated && next != nil) {
            throw Roster.Failure(
                heading.line, texts.whichFeedbackColumn(fitting.map { heading[$0] }, for: title))
        }
        if fitting.isEmpty, !forFeedback.isEmpty {
            notes.append(texts.addFeedbackColumn(for: title))
        }

        self.mark = mark
        self.maximum = maximum
        self.notes = notes
        feedback = next ?? fitting.first
        sharesFeedback = exact.isEmpty && !own.isEmpty && !isRepeated
    }

    /// Returns the columns with the heading `name`. If there are none, returns the columns whose
    /// heading is `name` followed by Canvas's assignment number, as in `Lab 3 (4711)`.
    static func columns(called name: String, among titles: [String]) -> [Int] {
        let name = name.lowercased()
        let words = titles.map { $0.lowercased() }
        let exact = words.indices.filter { words[$0] == name }
        return exact.isEmpty ? words.indices.filter { words[$0].hasPrefix(name + " (") } : exact
    }

    /// Replaces the number in `title` with the number of `lab`, and returns the heading that matches. For
    /// example, `Lab 3` and lab 21 give `Lab 21`. Returns nil if `title` already has that number.
    static func heading(ofLab lab: String, like title: String, among titles: [String]) -> String? {
        let numbered: String = lab.splitOnce(".")?.1 ?? lab
        guard let number = Int(String(numbered.prefix(while: { $0.isNumber }))) else { return nil }
        func words(_ text: String) -> [String] {
            Self.subject(of: text.lowercased()).map { (word: String) -> String in
                guard let value = Int(word) else { return word }
                return String(value)
            }
        }
        let own = words(title)
        let wanted: [String] = own.map { Int($0) == nil ? $0 : String(number) }
        guard wanted != own else { return nil }
        return titles.first(where: { words($0) == wanted })
    }

    /// Returns the words of a lower-case heading that name an assignment. For example, both
    /// `lab1 (15 points)` and `feedback for lab 1` give `["lab", "1"]`.
    private static func subject(of heading: String) -> [String] {
        let name = (feedbackWords + ["成绩"]).reduce(heading.replacing(/\([0-9].*\)/, with: "")) {
            $0.replacing($1, with: " ")
        }
        return name.matches(of: /[0-9]+|\p{L}+/).map { String($0.output) }.filter {
            !fillers.contains($0)
        }
    }
}
