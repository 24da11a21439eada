import Encoding
package import Labs

/// A table of learners that the teacher supplies, such as Moodle's grading worksheet. `--fill`
/// writes a copy with the points.
///
/// **Invariants**
/// 1. Only cells for points and feedback change.
/// 2. A row gets no points if its learner has no valid hand-in, or if a hand-in awaits the teacher's decision.
/// 3. A mark is never lowered, and a text such as Canvas's `EX` for an excused learner is not overwritten.
/// 4. A new mark gets new reasons. If the old mark is kept, its reasons are replaced only for a better file.
package struct TeachersTable {
    package let roster: Roster
    let heading: CSVTable.Row
    let columns: MarkColumns
    /// Whether points are scaled to their column's maximum. For example, with a maximum of 100,
    /// 15 of 20 points become 75.
    let scales: Bool
    let lineEnd: String
    let texts: Texts

    /// Canvas does not import a column that has this text in the row "Points Possible".
    static let readOnly = "(read only)"

    /// - Parameters:
    ///   - column: The heading of the column for the total.
    ///   - scales: Whether to scale the total to that column's maximum. If nil, scales if there is a maximum.
    /// - Throws: If the table cannot take points, or has no usable maximum to scale to.
    package init(_ text: String, column: String? = nil, scales: Bool? = nil, _ texts: Texts)
        throws(Roster.Failure)
    {
        let roster = try Roster(parsing: text, as: .gradebook)
        guard let heading = roster.heading else { throw Roster.Failure(1, "there is no heading") }
        self.roster = roster
        self.heading = heading
        self.texts = texts
        self.scales = scales ?? true
        columns = try MarkColumns(
            heading, column: column, isFromCanvas: roster.isFromCanvas, texts)
        lineEnd = text.utf8.contains(UInt8(ascii: "\r")) ? "\r\n" : "\n"

        let maximum = columns.mark.flatMap(maximum(of:))
        if isGradedByScale {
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
        guard !(scales ?? (maximum != nil)) || maximum.flatMap(Self.number) ?? 0 > 0 else {
            throw Roster.Failure(
                heading.line,
                maximum.map {
                    "points cannot be scaled to the maximum \"\($0.prefix(40))\"; correct it, or add --no-scale"
                }
                    ?? "--scale needs the column's maximum as a number: Moodle's \"Maximum grade\", "
                    + "or Canvas's row \"Points Possible\" and --column")
        }
    }

    var isFromMoodle: Bool { moodleWords != nil }

    /// Whether the table was downloaded from Moodle or Canvas, where the teacher will upload the filled copy.
    package var isFromPlatform: Bool { isFromMoodle || roster.isFromCanvas }

    private var moodleWords: MoodleWords? {
        MoodleWords.language(of: heading.cells.map { $0.lowercased() })
    }

    /// Canvas's row "Points Possible".
    var pointsRow: CSVTable.Row? { roster.rows.first { $0.cells.contains(Roster.pointsRow) } }

    /// Returns the maximum grade for `column` as the table spells it, or nil if there is none.
    /// Canvas puts it in a row, and Moodle in a column.
    func maximum(of column: Int) -> String? {
        let listed = columns.maximum.map { index in roster.rows.map { $0[index] } } ?? []
        return (pointsRow.map { [$0[column]] } ?? listed).first { !$0.isEmpty }
    }

    /// Whether the Moodle assignment is graded with words, such as "pass" and "fail", instead of points. The
    /// worksheet then lists these words in place of the maximum. The words are separated by line breaks, or
    /// by three spaces, because Moodle's download turns a line break into three spaces.
    private var isGradedByScale: Bool {
        guard let mark = columns.mark, moodleWords?.grade == heading[mark].lowercased(),
            columns.maximum == nil, columns.feedback != mark + 1,
            let cell = roster.rows.first?[mark + 1]
        else { return false }
        return cell.contains(where: \.isNewline) || cell.hasPart("   ")
    }

    /// Parses a number of points with a decimal point or comma.
    static func number(_ cell: String) -> Double? {
        Double(cell.replacing(",", with: ".")).flatMap { $0.magnitude < 1e9 ? $0 : nil }
    }
}

extension Roster {
    fileprivate var isFromCanvas: Bool { members.contains { $0.number?.platform == .canvas } }
}
