import Drills
import Evidence
import Judging
package import Labs

/// A table of points with a row for each learner and a column for each lab. If a learner has
/// several hand-ins for one lab, the best one counts.
///
/// All tasks of an exam share one column. Practice labs have no column; these are drills, and labs
/// that continue a session shared by the teacher.
package struct Gradebook {
    struct Column: Hashable, Encodable {
        let lab: String
        /// The maximum points of the column.
        let of: Int

        /// Makes the column for `lab`. Returns nil if the lab is only practice, as a drill is.
        init?(_ lab: Lab) {
            if let task = lab.drill?.name.task {
                self.lab = task.examName
                of = task.count * lab.points
            } else if lab.drill == nil, lab.prelude == nil {
                self.lab = lab.name
                of = lab.points
            } else {
                return nil
            }
        }
    }

    struct Row: Encodable {
        let learner: String
        /// The learner's points by lab name. A value is nil if the learner has not handed in that
        /// lab, or if the teacher has yet to decide about the hand-in.
        var points: [String: Int?] = [:]
        /// The sum of the points. Nil if no hand-in is valid, or if a hand-in still awaits the
        /// teacher's decision.
        @Nullable var total: Int?
        var understood = 0
        var questions = 0
        var hints = 0
        /// The date of the newest file that contributes to the learner's points, such as `2026-03-15`.
        @Nullable var date: String?
        var notes: [String] = []
        var feedback: [String] = []
        /// The reasons for the lost points, by lab name.
        var reasons: [String: [String]] = [:]

        private enum CodingKeys: CodingKey {
            case learner, points, total, understood, questions, hints, date, notes, feedback
        }

        func points(in column: Column) -> Int? { points[column.lab] ?? nil }
    }

    /// The graded labs, in the library's order.
    let columns: [Column]
    /// Sorted by learner.
    let rows: [Row]
    let report: GradeReport
    private let legend: String

    var mostPoints: Int { columns.reduce(0) { $0 + $1.of } }

    /// - Parameter chosen: The labs that have a column even if nobody has handed them in.
    package init(_ report: GradeReport, labs: [Lab], chosen: [Lab] = [], _ texts: Texts) {
        self.report = report
        let assigned = report.rows.filter(\.handIn.isAssigned)
        let counted = Set(
            assigned.filter { $0.hasWork || $0.points != nil }.compactMap(\.handIn.lab)
                + chosen.map(\.name))
        var columns: [Column] = []
        var columnsByLab: [String: Column] = [:]
        for lab in labs where counted.contains(lab.name) {
            guard let column = Column(lab) else { continue }
            columnsByLab[lab.name] = column
            if !columns.contains(column) { columns.append(column) }
        }
        self.columns = columns
        legend = texts.gradebookLegend(labs.filter { columnsByLab[$0.name] != nil })
        rows = Dictionary(grouping: assigned, by: \.handIn.learner).sorted { $0.key < $1.key }.map {
            learner, files in
            let waiting = report.rows.filter { $0.waitingLearners.contains(learner) }
            return Self.row(of: learner, files, waitingFor: waiting, columnsByLab, texts)
        }
    }

    private static func row(
        of learner: String, _ files: [GradeReport.Row], waitingFor waiting: [GradeReport.Row],
        _ columnsByLab: [String: Column], _ texts: Texts
    ) -> Row {
        func column(of file: GradeReport.Row) -> Column? {
            file.handIn.lab.flatMap { columnsByLab[$0] }
        }
        func rank(_ file: GradeReport.Row) -> (Int, Int) {
            (file.verdict.points, file.verdict.understanding?.understood ?? -1)
        }
        var row = Row(learner: learner)
        for column in columnsByLab.values { row.points.updateValue(nil, forKey: column.lab) }
        let byAssignment = Dictionary(grouping: files.filter { $0.points != nil }) {
            $0.handIn.assignment ?? ""
        }
        var counted: [Column: [GradeReport.Row]] = [:]
        for (_, files) in byAssignment.sorted(by: { $0.key < $1.key }) {
            guard let best = files.max(by: { rank($0) < rank($1) }), let column = column(of: best)
            else { continue }
            row.points[column.lab] = (row.points(in: column) ?? 0) + best.verdict.points
            row.understood += best.verdict.understanding?.understood ?? 0
            row.questions += best.verdict.understanding?.questions ?? 0
            row.hints += best.verdict.understanding?.hints ?? 0
            row.date = max(row.date ?? "", best.handIn.day)
            counted[column, default: []].append(best)
        }
        for (column, files) in counted { row.reasons[column.lab] = reasons(for: files, texts) }
        row.feedback = row.reasons.sorted { $0.key < $1.key }.flatMap { lab, reasons in
            reasons.map { row.points.count > 1 ? "\(lab): \($0)" : $0 }
        }
        for column in waiting.filter(\.hasWork).compactMap(column(of:)) {
            row.points.updateValue(nil, forKey: column.lab)
        }
        // Leave the total empty while a file waits for the teacher's decision. Practice drills are
        // ignored here.
        let earned = row.points.values.compactMap(\.self)
        if let file = waiting.first(where: { !$0.hasWork || column(of: $0) != nil }) {
            row.feedback = [texts.feedback(on: file.handIn.doubts.first)]
        } else if !earned.isEmpty {
            row.total = earned.reduce(0, +)
        }
        for file in files {
            let problems = file.points == nil && !file.needsDecision ? file.objections(texts) : []
            let notes = problems + file.notes(texts)
            let subject = file.hasWork ? file.handIn.lab ?? "" : file.handIn.path
            if !notes.isEmpty {
                row.notes.append(
                    (subject.isEmpty ? "" : subject + ": ") + notes.joined(separator: ", "))
            }
        }
        row.notes += waiting.map { "\($0.handIn.path): \(texts.seeDecisions)" }
        return row
    }

    /// Returns the reasons for the lost points in one column. `files` are the hand-ins that supply the
    /// column's points: one for a lab, or one for each exam task that the learner has worked on.
    private static func reasons(for files: [GradeReport.Row], _ texts: Texts) -> [String] {
        guard let count = files.first?.handIn.examTask?.count else {
            return files.flatMap { $0.feedback(texts) }
        }
        return stride(from: 1, through: count, by: 1).flatMap { number -> [String] in
            let task = texts.examTask(number)
            guard let file = files.first(where: { $0.handIn.examTask?.number == number }) else {
                return [texts.lost(task, points: Drill.points, texts.nothingWasHandedIn)]
            }
            let missing = file.verdict.mostPoints - file.verdict.points
            let reason = file.lostSteps.first?.reason ?? file.verdict.reason ?? texts.notDone
            return missing > 0 ? [texts.lost(task, points: missing, reason)] : []
        }
    }

    // MARK: - As text

    private var heading: [String] {
        ["learner"] + columns.map(\.lab) + [
            "total", "of", "understood", "questions", "hints", "date",
        ]
    }

    private func cells(_ row: Row) -> [String] {
        let numbers =
            columns.map(row.points(in:)) + [
                row.total, mostPoints, row.understood, row.questions, row.hints,
            ]
        return [row.learner] + numbers.map { $0.map(String.init) ?? "" } + [row.date ?? ""]
    }

    /// Returns the gradebook in `format`, or nil for `junit`, which cannot express a gradebook.
    package func text(_ format: GradeFormat) -> String? {
        switch format {
        case .table: table
        case .csv: csv
        case .excel: "\u{FEFF}" + csv
        case .json: GradeJSON.text(of: JSON(labs: columns, of: mostPoints, learners: rows))
        case .junit: nil
        }
    }

    /// The gradebook as an aligned table. The notes are too long for a column, so they follow
    /// below.
    private var table: String {
        let table = GradeFormat.aligned(
            [heading] + rows.map { cells($0).map { $0.isEmpty ? "-" : $0 } })
        let notes = rows.flatMap { row in row.notes.map { "\(row.learner): \($0)".printable + "\n" }
        }
        return table + legend.printable + "\n" + (notes.isEmpty ? "" : "\n" + notes.joined())
    }

    private var csv: String {
        let body = rows.map {
            cells($0) + [$0.notes.joined(separator: "; "), $0.feedback.joined(separator: "\n")]
        }
        return GradeFormat.csv([heading + ["notes", "feedback"]] + body)
    }

    private struct JSON: Encodable {
        let labs: [Column]
        let of: Int
        let learners: [Row]
    }
}
