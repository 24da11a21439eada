import Encoding

/// A class list: a name or `name,seed` on each line, or a table with a heading.
///
/// ```
/// Spring 2026              a title may stand above the heading
/// No.;Name;Seed            the heading says which columns count
/// 1;"Müller, Ana";17
/// 2;Bert;                  a learner without a seed has the lab's
/// ```
package struct Roster: Sendable {
    /// The learners in the order of the list.
    let members: [Member]
    /// Maps each normalized spelling of a name or id, such as `annlee`, to indices into `members`.
    let indicesByKey: [String: [Int]]
    let table: CSVTable
    /// The row with the column titles. Nil if the list has none.
    let heading: CSVTable.Row?
    /// The non-empty rows below the heading.
    let rows: [CSVTable.Row]

    /// The seed of each learner, by label.
    package let seeds: [String: UInt64?]

    /// Whether each learner has a seed, and no two have the same.
    package var hasDistinctSeeds: Bool { Set(members.compactMap(\.seed)).count == members.count }

    /// The purpose for which a class list is read.
    package enum Use: Sendable {
        case roster
        /// The list is the teacher's table, into which `--fill` writes points. It may have rows
        /// without a name, and several learners with the same name.
        case gradebook
    }

    /// What is wrong with a list, and how to correct it.
    package struct Failure: Error, CustomStringConvertible {
        package let line: Int
        package let text: String

        package var description: String { "line \(line) of the roster: \(text)" }

        init(_ line: Int, _ text: String) {
            self.line = line
            self.text = text
        }
    }

    /// The comma is tried after the tab and the semicolon, because it may be part of a name: `Müller, Ana;17`.
    private static let separators: [Character] = ["\t", ";", ",", "，"]
    /// The first cell of the row in which Canvas lists each assignment's maximum points.
    static let pointsRow = "Points Possible"

    /// - Throws: If a line has no name or an invalid seed, or if a quote is misplaced.
    package init(parsing text: String, as use: Use = .roster) throws(Failure) {
        table = try Self.table(in: text, use)
        // Skip empty rows, and the line `sep=;` with which Excel may name the separator.
        var rows = table.rows.filter { $0.filledCount > 0 && !$0[0].hasPrefix("sep=") }
        var columns = Columns()
        var heading: CSVTable.Row?
        if let found = Self.heading(among: rows) {
            heading = rows[found.index]
            columns = found.columns
            rows.removeFirst(found.index + 1)
        } else if use == .gradebook {
            throw Failure(
                rows.first?.line ?? 1,
                "no heading says which column has the names; call the column name")
        } else {
            try Self.refuseTitle(rows)
        }
        self.heading = heading
        self.rows = rows
        let listed = try Self.members(in: rows, columns, use, hasHeading: heading != nil)
        members = try Self.withUniqueLabels(listed, columns, use)
        seeds = Dictionary(members.map { ($0.label, $0.seed) }) { first, _ in first }
        indicesByKey = members.enumerated().reduce(into: [:]) { indices, entry in
            for key in entry.element.keys { indices[key, default: []].append(entry.offset) }
        }
    }

    /// Parses `text` as CSV, and guesses its separator. It prefers a separator that yields a known
    /// heading, and otherwise takes the first separator that splits any row into cells.
    private static func table(in text: String, _ use: Use) throws(Failure) -> CSVTable {
        let lines = TextFile.lines(text).map { use == .roster && $0.hasPrefix("#") ? "" : $0 }
        let source = lines.map { $0 + "\n" }.joined()
        let quoteCounts = lines.map { $0.utf8.count { $0 == UInt8(ascii: "\"") } }
        let tables = separators.compactMap { try? CSVTable(source, separator: $0) }
        // Reject an odd number of quotes here. SwiftCSV would silently read everything after an
        // unclosed quote as one cell.
        guard quoteCounts.reduce(0, +).isMultiple(of: 2), let first = tables.first else {
            let index =
                quoteCounts.lastIndex { !$0.isMultiple(of: 2) } ?? quoteCounts.firstIndex { $0 > 0 }
            throw Failure(
                (index ?? 0) + 1,
                "a quote is misplaced or not closed; save the table as CSV with a spreadsheet program"
            )
        }
        let withHeading = tables.first { table in
            heading(among: table.rows).map { table.rows[$0.index].cells.count > 1 } ?? false
        }
        return withHeading ?? tables.first { $0.rows.contains { $0.cells.count > 1 } } ?? first
    }

    /// Finds the row with the column titles. Returns nil if a row with a number comes before any
    /// such heading, because such a row is assumed to describe a learner with a seed.
    private static func heading(among rows: [CSVTable.Row]) -> (index: Int, columns: Columns)? {
        for (index, row) in rows.enumerated() {
            // Accept a heading with a single cell only in the first row. In a later row, a single
            // cell such as "student" may be a learner's name.
            let mayBeHeading = row.filledCount > 1 || index == 0
            let wordCount = row.cells.count { !$0.isEmpty && seed($0) == nil }
            let hasNumber = row.cells.contains { seed($0) != nil }
            if mayBeHeading, !hasNumber || wordCount > 1, let columns = Columns(row.cells) {
                return (index, columns)
            }
            if hasNumber { return nil }
        }
        return nil
    }

    private static func members(
        in rows: [CSVTable.Row], _ columns: Columns, _ use: Use, hasHeading: Bool
    )
        throws(Failure) -> [Member]
    {
        var members: [Member] = []
        for row in rows {
            let cell = columns.seed.map { row[$0] } ?? ""
            let member = columns.member(row, seed: seed(cell))
            if member.label == pointsRow || member.label.isEmpty && use == .gradebook { continue }
            guard !member.label.isEmpty else {
                throw Failure(row.line, "\"\(cell.prefix(40))\" has no name before it")
            }
            guard member.seed != nil || cell.isEmpty else {
                let advice =
                    ". If this line is the heading, it does not say where the names are; call the column name"
                throw Failure(
                    row.line,
                    "\"\(cell.prefix(40))\" is not an integer; a line is name,seed, and a remark begins with #"
                        + (hasHeading || !members.isEmpty ? "" : advice))
            }
            members.append(member)
        }
        return members
    }

    /// Appends an id to each name that occurs more than once, as in `Bo Ek (32)`. In the teacher's table, a row without
    /// an id gets its line number instead. Rows whose labels are still equal are treated as one learner.
    private static func withUniqueLabels(_ members: [Member], _ columns: Columns, _ use: Use)
        throws(Failure) -> [Member]
    {
        let counts = Dictionary(members.map { ($0.label, 1) }, uniquingKeysWith: +)
        var seeds: [String: UInt64?] = [:]
        var unique: [Member] = []
        for var member in members {
            let line = use == .gradebook ? "line \(member.row.line)" : nil
            if counts[member.label] != 1, let mark = columns.identifier(of: member) ?? line {
                member.label += " (\(mark))"
            }
            guard let earlier = seeds.updateValue(member.seed, forKey: member.label) else {
                unique.append(member)
                continue
            }
            guard earlier == member.seed else {
                throw Failure(
                    member.row.line, "\(member.label) is there twice, with different seeds")
            }
        }
        return unique
    }

    /// Parses a seed such as `17`. It also accepts full-width digits, and `17.0`, which some
    /// programs export for an integer.
    private static func seed(_ cell: String) -> UInt64? {
        let digits = cell.unicodeScalars.map { scalar in
            (0xFF10...0xFF19).contains(scalar.value) ? String(scalar.value - 0xFF10) : "\(scalar)"
        }.joined()
        return UInt64(digits.droppingSuffix(".0"))
    }

    /// Throws if only the first of `rows` lacks a seed. It is then unclear whether that row is a title or a learner.
    private static func refuseTitle(_ rows: [CSVTable.Row]) throws(Failure) {
        guard let first = rows.first, rows.count > 2, first[1].isEmpty,
            rows.dropFirst().allSatisfy({ !$0[1].isEmpty })
        else { return }
        throw Failure(
            first.line,
            "\"\(first[0].prefix(40))\" is the only line without a seed; put # before it if "
                + "it is a title, or a seed after it if it is a learner")
    }
}
