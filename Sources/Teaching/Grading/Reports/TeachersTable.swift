import Encoding
package import Labs

/// The teacher's own table of learners, into a copy of which the points are filled.
///
/// **Invariants**
/// 1. Only the cells of the columns that get points change, and only for learners with a file.
/// 2. A row gets nothing from a file whose name fits another row, too.
package struct TeachersTable {
    package let roster: Roster
    private let bytes: [UInt8]
    private let heading: SeparatedRows.Row
    /// The column for the total; nil if each lab gets one of its own.
    private let target: Int?

    /// What Moodle's grading worksheet calls the column of the points.
    private static let gradeHeadings = ["grade", "bewertung", "calificación", "成绩"]

    /// `column` is the heading of the column for the total, or its beginning.
    package init(_ bytes: [UInt8], column: String?) throws(Roster.Failure) {
        self.bytes = bytes
        roster = try Roster(parsing: SavedText.text(bytes), as: .gradebook)
        guard let heading = roster.layout.heading else {
            throw Roster.Failure(1, "there is no heading")
        }
        self.heading = heading
        let words = heading.cells.map { $0.lowercased() }
        guard let column = column?.lowercased() else {
            target = words.firstIndex(where: Self.gradeHeadings.contains)
            return
        }
        // Canvas puts the assignment's number behind its name.
        let exact = words.indices.filter { words[$0] == column }
        let fitting =
            exact.isEmpty ? words.indices.filter { words[$0].hasPrefix(column + " (") } : exact
        guard fitting.count == 1 else {
            throw Roster.Failure(
                heading.line, "--column must name one of: " + heading.cells.joined(separator: ", "))
        }
        target = fitting[0]
    }

    /// The copy's bytes, and what the teacher should know about it.
    package func filled(from book: Gradebook, _ texts: Texts) -> (bytes: [UInt8], notes: [String]) {
        var titles = heading.cells
        let width = max(titles.count, roster.layout.rows.map(\.cells.count).max() ?? 0)
        func place(_ title: String) -> Int {
            if let known = titles.firstIndex(of: title) { return known }
            titles += Array(repeating: "", count: max(0, width - titles.count)) + [title]
            return titles.count - 1
        }
        let labs = target == nil ? book.columns.map { (column: $0, place: place($0.name)) } : []
        let total = target ?? place("total")
        let results = Dictionary(book.rows.map { ($0.learner, $0) }) { first, _ in first }
        let owners = Dictionary(roster.members.map { ($0.row.line, $0.label) }) { first, _ in first
        }
        var (changed, notes, count) = ([heading.line: titles], [String](), 0)
        for row in roster.layout.rows {
            var cells =
                row.cells + Array(repeating: "", count: max(0, titles.count - row.cells.count))
            if let result = owners[row.line].flatMap({ results[$0] }), !result.points.isEmpty {
                for (place, points) in labs.map({ ($1, result.points[$0.name]) }) + [
                    (total, result.total)
                ] {
                    guard let points else { continue }
                    if !cells[place].isEmpty, Double(cells[place]) != Double(points) {
                        notes.append(
                            texts.replacedCell(
                                of: result.learner, titles[place], cells[place], with: points))
                    }
                    cells[place] = String(points)
                }
                count += 1
            } else if row.cells.contains(Roster.pointsRow), target == nil {
                for (column, place) in labs { cells[place] = String(column.most) }
                cells[total] = String(book.most)
            }
            changed[row.line] = cells
        }
        if let maximum, Double(maximum.replacing(",", with: ".")) != Double(book.most) {
            notes.append(texts.otherMaximum(maximum, than: book.most))
        }
        return (
            text(with: changed),
            notes.map(GradeFormat.printable) + [
                texts.filled(count, of: roster.members.count, most: book.most)
            ]
        )
    }

    /// What the table says that the total's column is out of: Canvas in a row, Moodle in the next column.
    private var maximum: String? {
        guard let target else { return nil }
        let rows = roster.layout.rows
        let isNext = ["maximum grade", "bestwertung", "最高成绩"].contains(
            heading[target + 1].lowercased())
        let cell =
            rows.first { $0.cells.contains(Roster.pointsRow) }?[target]
            ?? (isNext ? rows.first?[target + 1] : nil)
        return cell?.isEmpty == true ? nil : cell
    }

    /// UTF-8 with the separator and the line ends of the table. `changed` has each row's cells by its line.
    private func text(with changed: [Int: [String]]) -> [UInt8] {
        let (source, separator) = (SavedText.text(bytes), roster.layout.separator)
        let end = source.utf8.contains(13) ? "\r\n" : "\n"
        var lines = SavedText.lines(source).map(String.init)
        for row in ([heading] + roster.layout.rows).reversed() {
            guard let cells = changed[row.line], cells != row.cells else { continue }
            let line = cells.map { SeparatedRows.quoted($0, separator: separator) }.joined(
                separator: String(separator))
            lines.replaceSubrange(row.line - 1..<row.lastLine, with: [line])
        }
        // Excel takes UTF-8 without a mark for the encoding that the table has had.
        let needsMark = bytes.starts(with: [0xEF, 0xBB, 0xBF]) || Array(source.utf8) != bytes
        return Array(((needsMark ? "\u{FEFF}" : "") + lines.map { $0 + end }.joined()).utf8)
    }
}
