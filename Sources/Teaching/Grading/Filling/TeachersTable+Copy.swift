import Encoding
import Evidence
import Labs
import Simulation

/// Writes the marks and their reasons into a copy of the table.
extension TeachersTable {
    /// The columns of the copy.
    private struct Layout {
        var titles: [String]
        var destinations: [Destination] = []
        /// The column for the sum of the labs' columns. Nil if the labs have no columns of their own.
        var sum: Int?
        /// The columns that `sum` adds up. They include the labs of earlier runs.
        var summands: Set<Int> = []
    }

    /// A column of the copy that receives marks.
    private struct Destination {
        let index: Int
        /// The lab whose points the column receives, or nil if the column receives the total of all labs.
        let lab: Gradebook.Column?
        /// The name that feedback uses for this column. Nil if this column has a feedback cell to itself.
        let subject: String?
    }

    /// A learner's row of the copy.
    private struct Entry {
        var cells: [String]
        var feedback: FeedbackCell
        /// The columns in which the teacher's table has a number that may be a mark.
        let earlierMarks: Set<Int>
        var notes: [String] = []
        /// Whether this run has written a mark into the row.
        var isMarked = false
    }

    /// A function that splits unbracketed feedback into the teacher's words and Kubarium's reasons.
    package typealias FeedbackSplitter = (String) -> [(text: String, isReason: Bool)]

    /// Returns a copy of the table with the points and feedback from `book` filled in, and notes
    /// that tell the teacher what was written.
    ///
    /// - Parameter labs: The names of all labs for which an earlier run may have added a column.
    ///   Reading them is slow, so they are read only if the table has no column for the total.
    package func filled(
        from book: Gradebook, labs: @autoclosure () -> [String], splitter: FeedbackSplitter
    ) -> (
        text: String, notes: [String]
    ) {
        let layout = layout(for: book, labs: columns.mark == nil ? labs() : [])
        var rows = rows(in: layout)
        var notes: [String] = []
        var hasReasons = false
        for member in roster.members {
            let cells = rows[member.row.line - 1]
            let comment = columns.feedback.map { cells[$0] } ?? ""
            var entry = Entry(
                cells: cells,
                feedback: FeedbackCell(comment, isHTML: isFromMoodle, splitter: splitter),
                earlierMarks: earlierMarks(of: member, layout))
            if let result = book.rows.first(where: { $0.learner == member.label }) {
                enter(result, of: book, into: &entry, layout)
                hasReasons = hasReasons || entry.isMarked && !result.feedback.isEmpty
            }
            if let column = columns.feedback { entry.cells[column] = entry.feedback.text }
            rows[member.row.line - 1] = entry.cells
            notes += (entry.isMarked ? countedFiles(of: member, in: book) : []) + entry.notes
        }
        notes += columns.notes
        if let mark = columns.mark, book.columns.count == 1, let lab = book.columns.first?.lab,
            let other = MarkColumns.heading(ofLab: lab, like: heading[mark], among: heading.cells)
        {
            notes.append(texts.otherColumnFits(other, lab: lab, filled: heading[mark]))
        }
        if columns.feedback == nil, isFromMoodle, hasReasons {
            notes.append(texts.noFeedbackColumn)
        }
        notes += summary(of: rows, book, layout)
        return (
            CSVTable.text(rows, separator: roster.table.separator, lineEnd: lineEnd),
            notes.map(\.printable)
        )
    }

    // MARK: - Columns

    /// Finds the columns for the marks, and adds those that the table lacks.
    private func layout(for book: Gradebook, labs: [String]) -> Layout {
        var layout = Layout(titles: heading.cells)
        if let mark = columns.mark {
            layout.destinations = [Destination(index: mark, lab: nil, subject: subject)]
            return layout
        }
        let width = roster.table.rows.map(\.cells.count).max() ?? 0
        func column(_ title: String) -> Int {
            let known = MarkColumns.columns(called: title, among: layout.titles)
            if let index = known.first { return index }
            layout.titles += Array(repeating: "", count: max(0, width - layout.titles.count))
            layout.titles.append(title)
            return layout.titles.count - 1
        }
        let destinations = book.columns.map {
            Destination(index: column($0.lab), lab: $0, subject: $0.lab)
        }
        let sum = column("total")
        layout.destinations = destinations
        layout.sum = sum
        let titles = layout.titles
        let ofLabs = labs.compactMap { MarkColumns.columns(called: $0, among: titles).first }
        let ofExams = titles.indices.filter { titles[$0].wholeMatch(of: Self.examTitle) != nil }
        layout.summands = Set(destinations.map(\.index) + ofLabs + ofExams)
        return layout
    }

    /// Matches the heading of an exam's column, with or without the number that Canvas appends.
    private static var examTitle: Regex<Substring> { #/exam-[0-9a-f]+(?: \([0-9]+\))?/# }

    /// The heading of the total's column, which labels the feedback. Nil unless assignments share the feedback column.
    private var subject: String? { columns.sharesFeedback ? columns.mark.map { heading[$0] } : nil }

    /// Returns the table's rows with the columns of `layout`.
    private func rows(in layout: Layout) -> [[String]] {
        var rows = roster.table.rows.map(\.cells)
        rows[heading.line - 1] = layout.titles
        for row in roster.rows {
            rows[row.line - 1] += Array(
                repeating: "", count: max(0, layout.titles.count - row.cells.count))
        }
        guard let pointsRow, let sum = layout.sum else { return rows }
        for destination in layout.destinations where pointsRow[destination.index].isEmpty {
            rows[pointsRow.line - 1][destination.index] = String(destination.lab?.of ?? 0)
        }
        // Tell Canvas not to import the total. Otherwise Canvas would count each lab twice.
        rows[pointsRow.line - 1][sum] = Self.readOnly
        return rows
    }

    // MARK: - A learner's row

    private func earlierMarks(of member: Roster.Member, _ layout: Layout) -> Set<Int> {
        let cells = member.row.cells
        let ids = member.longNumbers.union(member.spellings)
        let numbers = cells.indices.filter {
            Self.number(cells[$0]) != nil && !ids.contains(cells[$0])
        }
        return Set(numbers.filter { $0 != layout.sum && $0 != columns.maximum })
    }

    private func enter(
        _ result: Gradebook.Row, of book: Gradebook, into entry: inout Entry, _ layout: Layout
    ) {
        let before = entry.cells
        if let total = result.total {
            for destination in layout.destinations {
                guard let points = destination.lab.map(result.points(in:)) ?? total else {
                    continue
                }
                let most = destination.lab?.of ?? book.mostPoints
                let mark = cell(points, of: most, in: destination.index)
                enter(mark, of: result, at: destination, into: &entry, layout)
            }
        }
        if let sum = layout.sum, entry.isMarked,
            Self.isBlank(before[sum]) || entry.cells != before && Self.number(before[sum]) != nil
        {
            let marks = layout.summands.sorted().compactMap { Self.number(entry.cells[$0]) }
            let mark = cell(marks.reduce(0, +), in: sum)
            set(mark, at: sum, of: result.learner, in: &entry, layout)
        }
        let hasMark = layout.destinations.contains { !Self.isBlank(entry.cells[$0.index]) }
        if hasMark {
            entry.feedback.removeNotMarkedYet(about: subject)
        } else if !result.feedback.isEmpty {
            let isShared = layout.sum != nil && !entry.earlierMarks.isEmpty
            entry.feedback.replace(
                with: result.feedback, about: subject,
                unnamed: subject == nil && !isShared ? .all : .ofLabs([]))
        }
    }

    /// Writes `mark` and its reasons. A cell that has a higher mark or a text is not overwritten. In that
    /// case, the reasons are replaced only if the new reasons deduct fewer points than the old ones.
    private func enter(
        _ mark: String, of result: Gradebook.Row, at destination: Destination,
        into entry: inout Entry, _ layout: Layout
    ) {
        let index = destination.index
        let earlier = entry.cells[index]
        let hadMark = !Self.isBlank(earlier)
        let reasons = destination.lab.map { result.reasons[$0.lab] ?? [] } ?? result.feedback
        // In a shared cell, reasons without an assignment's name may belong to another mark in this row.
        let isOwn = destination.subject == nil || entry.earlierMarks.isSubset(of: [index])
        let labs = destination.lab.map { [$0.lab] } ?? result.points.keys.sorted()
        var feedback = entry.feedback
        feedback.replace(
            with: reasons, about: destination.subject, unnamed: isOwn ? .all : .ofLabs(labs))
        if hadMark, Self.number(earlier) ?? .infinity > Self.number(mark) ?? 0 {
            entry.notes.append(
                texts.keptCell(of: result.learner, layout.titles[index], earlier, despite: mark))
            // If the teacher has raised the mark, the old reasons may describe an earlier, worse hand-in.
            let hasAllLabs = destination.lab != nil || result.points.values.allSatisfy { $0 != nil }
            // If the new mark is 0, keep the old reasons. The new reason may reject the file and list no deductions.
            if hasAllLabs, Self.number(mark) != 0, feedback.lostPoints < entry.feedback.lostPoints {
                entry.feedback = feedback
            }
            return
        }
        set(mark, at: index, of: result.learner, in: &entry, layout)
        entry.feedback = feedback
        if hadMark, !isOwn, entry.cells[index] != earlier, entry.feedback.hasUnnamedReasons {
            entry.notes.append(texts.keptReasons(of: result.learner, layout.titles[index]))
        }
        entry.isMarked = true
    }

    private func set(
        _ mark: String, at index: Int, of learner: String, in entry: inout Entry, _ layout: Layout
    ) {
        let earlier = entry.cells[index]
        if Self.number(earlier) == Self.number(mark) { return }
        if !Self.isBlank(earlier) {
            entry.notes.append(
                texts.replacedCell(of: learner, layout.titles[index], earlier, with: mark))
        }
        entry.cells[index] = mark
    }

    /// Whether `cell` is empty, or has only a sign such as `-`.
    private static func isBlank(_ cell: String) -> Bool {
        !cell.contains { $0.isLetter || $0.isNumber }
    }

    // MARK: - Numbers

    /// The maximum to which the points in `column` are scaled, or nil if they are not scaled.
    private func scale(of column: Int) -> Double? {
        guard scales, let limit = maximum(of: column).flatMap(Self.number), limit > 0 else {
            return nil
        }
        return limit
    }

    private func cell(_ points: Int, of most: Int, in column: Int) -> String {
        guard let scale = scale(of: column), most > 0 else { return String(points) }
        return cell(Double(points) * scale / Double(most), in: column)
    }

    /// Formats a mark with up to two decimals, and with a decimal comma if the table uses one.
    private func cell(_ mark: Double, in column: Int) -> String {
        let hundredths = Int((mark * 100).rounded())
        // Write a decimal comma if the maximum has one. Also write one if semicolons separate the
        // cells and the maximum has no decimal point. Spreadsheets use semicolons in countries that
        // use a decimal comma.
        let maximum = maximum(of: column) ?? ""
        let usesComma =
            maximum.contains(",") || roster.table.separator == ";" && !maximum.contains(".")
        let fraction =
            hundredths % 100 == 0 ? "" : (usesComma ? "," : ".") + padded(abs(hundredths) % 100, 2)
        return String(hundredths / 100) + fraction
    }

    // MARK: - Notes

    /// Returns one note for each file of `member` that earns points. The note says which row has received the points.
    private func countedFiles(of member: Roster.Member, in book: Gradebook) -> [String] {
        book.report.rows.compactMap { file in
            guard file.handIn.learner == member.label, let points = file.points else { return nil }
            let result = texts.points(points, of: file.verdict.mostPoints)
            return texts.went(file.handIn.path, toLine: member.row.line, of: member.label, result)
        }
    }

    /// Returns messages that say how the points were scaled, and how many learners have points in `rows`.
    private func summary(of rows: [[String]], _ book: Gradebook, _ layout: Layout) -> [String] {
        let count = roster.members.count { member in
            layout.destinations.contains { Self.number(rows[member.row.line - 1][$0.index]) != nil }
        }
        let scaledMost = scales ? columns.mark.flatMap(maximum(of:)) : nil
        let most = scaledMost ?? String(book.mostPoints)
        return layout.destinations.compactMap { scalingNote(on: $0, book) }
            + [texts.filled(count, of: roster.members.count, most: most)]
    }

    private func scalingNote(on destination: Destination, _ book: Gradebook) -> String? {
        let labs = destination.lab.map { [$0] } ?? book.columns
        let most = labs.map(\.of).reduce(0, +)
        guard let maximum = maximum(of: destination.index), let limit = Self.number(maximum),
            limit != Double(most), most > 0
        else { return nil }
        if scale(of: destination.index) != nil {
            return texts.scaled(most, of: labs.map(\.lab), to: maximum)
        }
        return isFromMoodle && limit < Double(most) ? texts.moodleSkipsHighGrades : nil
    }
}
