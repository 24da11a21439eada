import Encoding
import Evidence
package import Labs
import Phrases
import Simulation

/// A table of learners that the teacher supplies, such as Moodle's grading worksheet. `--fill`
/// writes a copy with the points.
///
/// **Invariants**
/// 1. Only cells for points and feedback change.
/// 2. A row gets no points if its learner has no hand-in that counts, or has one that needs a decision.
package struct TeachersTable {
    package let roster: Roster
    private let heading: CSVTable.Row
    /// The index of the existing column that receives the total. If nil, new columns are added for
    /// each lab and for the total.
    private let target: Int?
    /// The maximum to which the total is scaled. For example, with 100, 15 of 20 points become 75.
    /// Nil if the total is not scaled.
    private let scale: Double?
    private let lineEnd: String

    /// The headings by which the grade column is recognized in a table that is not from Moodle.
    private static let gradeHeadings = ["grade", "bewertung", "calificación", "成绩"]
    /// A column whose heading contains one of these words receives the feedback.
    private static let feedbackWords = [
        "feedback", "retroalimentación", "commenti", "反馈", "评语", "フィードバック", "피드백", "отзыв",
    ]
    /// Canvas does not import a column that has this text in the row "Points Possible".
    private static let readOnly = "(read only)"

    /// - Parameters:
    ///   - column: The heading of the column for the total.
    ///   - scales: Whether to scale the total to that column's maximum. By default it is scaled if there is one.
    /// - Throws: If the table cannot take points, or has no usable maximum to scale to.
    package init(_ text: String, column: String? = nil, scales: Bool? = nil) throws(Roster.Failure)
    {
        let roster = try Roster(parsing: text, as: .gradebook)
        guard let heading = roster.heading else { throw Roster.Failure(1, "there is no heading") }
        let target = try Self.target(column, in: heading)
        let maximum = target.flatMap { Self.maximum(of: $0, in: roster) }
        if let target, Self.isGradedByScale(target, in: roster) {
            throw Roster.Failure(
                heading.line,
                "this assignment is graded with a scale, and Moodle takes no points for it; "
                    + "set its grade type to Point and download the worksheet again, or use --gradebook"
            )
        }
        if maximum == Self.readOnly {
            throw Roster.Failure(
                heading.line,
                "Canvas does not import that column; name an assignment's with --column")
        }
        let scales = scales ?? (maximum != nil)
        guard !scales || maximum.flatMap(Self.number) ?? 0 > 0 else {
            throw Roster.Failure(
                heading.line,
                maximum.map {
                    "points cannot be scaled to the maximum \"\($0.prefix(40))\"; correct it, or add --no-scale"
                }
                    ?? "--scale needs the column's maximum as a number: Moodle's \"Maximum grade\" behind it, "
                    + "or Canvas's row \"Points Possible\" and --column")
        }
        self.roster = roster
        self.heading = heading
        self.target = target
        scale = scales ? maximum.flatMap(Self.number) : nil
        lineEnd = text.utf8.contains(UInt8(ascii: "\r")) ? "\r\n" : "\n"
    }

    // MARK: - Columns

    private static func target(_ column: String?, in heading: CSVTable.Row) throws(Roster.Failure)
        -> Int?
    {
        let words = heading.cells.map { $0.lowercased() }
        guard let column = column?.lowercased() else {
            return MoodleWords.language(of: words).flatMap { words.firstIndex(of: $0.grade) }
                ?? words.firstIndex(where: gradeHeadings.contains)
        }
        // If no heading matches exactly, accept a heading with the assignment's number, which
        // Canvas appends as in `Lab 3 (4711)`.
        let exact = words.indices.filter { words[$0] == column }
        let fitting =
            exact.isEmpty ? words.indices.filter { words[$0].hasPrefix(column + " (") } : exact
        guard fitting.count == 1 else {
            throw Roster.Failure(
                heading.line, "--column must name one of: " + heading.cells.joined(separator: ", "))
        }
        return fitting[0]
    }

    /// Returns the maximum grade for `column` as the table spells it, or nil if there is none.
    /// Canvas puts it in the row "Points Possible", and Moodle in the next column.
    private static func maximum(of column: Int, in roster: Roster) -> String? {
        let next = roster.heading?[column + 1].lowercased()
        let cell =
            roster.rows.first { $0.cells.contains(Roster.pointsRow) }?[column]
            ?? (MoodleWords.all.contains { $0.maximum == next }
                ? roster.rows.first?[column + 1] : nil)
        return cell?.isEmpty == true ? nil : cell
    }

    /// Whether the Moodle assignment is graded with words, such as "pass" and "fail", instead of
    /// points. The cell for the maximum then lists these words, one on each line.
    private static func isGradedByScale(_ column: Int, in roster: Roster) -> Bool {
        let words = roster.heading?.cells.map { $0.lowercased() } ?? []
        return MoodleWords.language(of: words)?.grade == words[column]
            && roster.rows.first?[column + 1].contains(where: \.isNewline) == true
    }

    private var maximum: String? { target.flatMap { Self.maximum(of: $0, in: roster) } }

    private var isFromMoodle: Bool {
        MoodleWords.language(of: heading.cells.map { $0.lowercased() }) != nil
    }

    private var feedbackColumn: Int? {
        // Return nil for Canvas's gradebook, which has no feedback column. There, a column with
        // "feedback" in its heading is an assignment.
        if roster.members.contains(where: { $0.number?.platform == .canvas }) { return nil }
        return heading.cells.indices.last { column in
            column != target
                && Self.feedbackWords.contains(where: heading[column].lowercased().hasPart)
        }
    }

    // MARK: - The copy

    /// Returns a copy of the table with the points and feedback from `book` filled in, and notes
    /// that tell the teacher what was written.
    package func filled(from book: Gradebook, _ texts: Texts) -> (text: String, notes: [String]) {
        var titles = heading.cells
        let width = roster.table.rows.map(\.cells.count).max() ?? 0
        func columnIndex(_ title: String) -> Int {
            if let known = titles.firstIndex(of: title) { return known }
            titles += Array(repeating: "", count: max(0, width - titles.count)) + [title]
            return titles.count - 1
        }
        let labColumns =
            target == nil ? book.columns.map { (lab: $0, index: columnIndex($0.lab)) } : []
        let totalColumn = target ?? columnIndex("total")

        var rows = roster.table.rows.map(\.cells)
        rows[heading.line - 1] = titles
        for row in roster.rows {
            rows[row.line - 1] += Array(
                repeating: "", count: max(0, titles.count - row.cells.count))
            guard target == nil, row.cells.contains(Roster.pointsRow) else { continue }
            for (lab, index) in labColumns { rows[row.line - 1][index] = String(lab.of) }
            // Tell Canvas not to import the total, or it would count each lab twice.
            rows[row.line - 1][totalColumn] = Self.readOnly
        }

        var notes = destinations(in: book, texts)
        var filled: [Gradebook.Row] = []
        let feedbackColumn = feedbackColumn
        for member in roster.members {
            guard let result = book.rows.first(where: { $0.learner == member.label }) else {
                continue
            }
            if let feedbackColumn, result.total != nil || !result.feedback.isEmpty {
                let earlier = rows[member.row.line - 1][feedbackColumn]
                rows[member.row.line - 1][feedbackColumn] = comment(
                    earlier, adding: result.feedback)
            }
            guard let total = result.total else { continue }
            var cells = rows[member.row.line - 1]
            let marks =
                labColumns.map { ($0.index, result.points(in: $0.lab).map(String.init)) }
                + [(totalColumn, cell(total, of: book.mostPoints))]
            for case (let index, let mark?) in marks {
                if !cells[index].isEmpty, Self.number(cells[index]) != Self.number(mark) {
                    notes.append(
                        texts.replacedCell(
                            of: member.label, titles[index], cells[index], with: mark))
                }
                cells[index] = mark
            }
            rows[member.row.line - 1] = cells
            filled.append(result)
        }
        if feedbackColumn == nil, isFromMoodle, filled.contains(where: { !$0.feedback.isEmpty }) {
            notes.append(texts.noFeedbackColumn)
        }
        let most = scale == nil ? String(book.mostPoints) : maximum ?? ""
        notes +=
            scalingNotes(book, texts) + [
                texts.filled(filled.count, of: roster.members.count, most: most)
            ]
        return (
            CSVTable.text(rows, separator: roster.table.separator, lineEnd: lineEnd),
            notes.map(\.printable)
        )
    }

    /// Returns a note for each counted file that says which row of the table has received its
    /// points.
    private func destinations(in book: Gradebook, _ texts: Texts) -> [String] {
        let marked = Set(book.rows.filter { $0.total != nil }.map(\.learner))
        return book.report.rows.compactMap { file in
            guard let points = file.points, marked.contains(file.handIn.learner),
                let member = roster.members.first(where: { $0.label == file.handIn.learner })
            else { return nil }
            let result = texts.points(points, of: file.verdict.mostPoints)
            return texts.went(file.handIn.path, toLine: member.row.line, of: member.label, result)
        }
    }

    private func scalingNotes(_ book: Gradebook, _ texts: Texts) -> [String] {
        let most = Double(book.mostPoints)
        guard let maximum, let limit = Self.number(maximum), limit != most, most > 0 else {
            return []
        }
        if scale != nil {
            return [texts.scaled(book.mostPoints, of: book.columns.map(\.lab), to: maximum)]
        }
        return isFromMoodle && limit < most ? [texts.moodleSkipsHighGrades] : []
    }

    /// Appends `feedback` to the cell's existing text `earlier`. Removes any "Not marked yet" that
    /// a previous run of `grade` has written there.
    private func comment(_ earlier: String, adding feedback: [String]) -> String {
        let outdated = Language.allCases.map { Texts($0).notMarkedYet }
        let kept = earlier.parts(between: "; ").filter {
            !$0.isEmpty && !outdated.contains(where: $0.hasPrefix)
        }
        // Escape the feedback for Moodle, which displays comments as HTML.
        let added = feedback.map { isFromMoodle ? $0.xmlEscaped : $0 }.filter {
            !kept.joined(separator: "; ").hasPart($0)
        }
        let text = (kept + added).joined(separator: "; ")
        return text == earlier ? earlier : CSVTable.plainCell(text)
    }

    /// Formats a learner's total for the table. A scaled total has up to two decimals, and uses a
    /// decimal comma if the table does.
    private func cell(_ points: Int, of most: Int) -> String {
        guard let scale, let maximum, most > 0 else { return String(points) }
        let hundredths = Int((Double(points) * scale * 100 / Double(most)).rounded())
        // Write a decimal comma if the maximum has one, or if the maximum has no decimal point and
        // the cells are separated by semicolons. Spreadsheets use semicolons in countries that use
        // a decimal comma.
        let usesComma =
            maximum.contains(",") || roster.table.separator == ";" && !maximum.contains(".")
        let fraction =
            hundredths % 100 == 0 ? "" : (usesComma ? "," : ".") + padded(hundredths % 100, 2)
        return String(hundredths / 100) + fraction
    }

    /// Parses a number of points with a decimal point or comma.
    private static func number(_ cell: String) -> Double? {
        Double(cell.replacing(",", with: ".")).flatMap { $0.magnitude < 1e9 ? $0 : nil }
    }
}
