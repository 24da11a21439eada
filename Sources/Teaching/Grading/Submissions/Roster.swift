import Labs
import Encoding
import Session

/// Seeds by learner, as a teacher's list has them: a line `name,seed` for each.
///
/// ```
/// Spring 2026              a title, if a heading follows
/// No.;Name;Seed            a heading says which columns count
/// 1;"Müller, Ana";17
/// 2;Bert;                  without a seed a learner has the lab's
/// ```
/// A list that can be read in two ways is refused rather than guessed at.
package struct Roster: Sendable {
    package private(set) var seeds: [String: UInt64?] = [:]

    /// What is wrong with a roster; a sentence with the line, the value and what to do.
    package struct Failure: Error, CustomStringConvertible {
        package var description: String

        init(_ line: Int, _ text: String) { description = "line \(line) of the roster: \(text)" }
    }

    private static let separators: [Unicode.Scalar] = [",", ";", "\t", "，"]
    private static let nameHeadings: Set = [
        "name", "learner", "student", "user", "username", "user name", "login", "姓名", "名字", "学员",
        "学生", "用户名",
    ]
    private static let seedHeadings: Set = ["seed", "seeds", "种子", "随机种子"]

    /// **Throws** if a line has no readable seed, or if the separator cannot be told.
    package init(parsing text: String) throws(Failure) {
        if text.hasPrefix("PK\u{3}\u{4}") {
            throw Failure(1, "this is a spreadsheet's own format; save the table as CSV")
        }
        var lines = SavedText.lines(text)
        var separators = Self.separators
        // Excel's own way to name the separator: `sep=;`.
        if let first = lines.first, first.hasPrefix("sep="), first.unicodeScalars.count == 5 {
            separators = Array(first.unicodeScalars.suffix(1))
            lines[0] = ""
        }
        var readings: [Reading] = []
        var problems: [Failure] = []
        for separator in separators {
            let table = SeparatedRows(lines, separator: separator)
            if let line = table.openQuote { throw Failure(line, "the quote is not closed") }
            guard table.rows.contains(where: { $0.cells.count > 1 }) else { continue }
            do throws(Failure) { readings.append(try Reading(table.rows)) } catch {
                problems.append(error)
            }
        }
        if readings.isEmpty {
            if let problem = problems.first { throw problem }
            readings = [try Reading(SeparatedRows(lines, separator: ",").rows)]
        }
        let withSeeds = readings.filter { $0.seeds.values.contains { $0 != nil } }
        if !withSeeds.isEmpty { readings = withSeeds }
        seeds = readings[0].seeds
        for other in readings.dropFirst() where other.seeds != seeds {
            throw Self.ambiguity(readings[0], other)
        }
    }

    private static func ambiguity(_ one: Reading, _ other: Reading) -> Failure {
        let differing = zip(one.names, other.names).first { $0.name != $1.name }
        let (line, name) = differing.map { ($0.0.line, $0.0.name) } ?? (1, "")
        return Failure(
            line,
            "\"\(name.prefix(40))\" or \"\(differing?.1.name.prefix(40) ?? "")\" can be the name; "
                + "use one separator in all lines, and put names that hold it in quotes")
    }

    /// The list as one separator cuts it.
    private struct Reading {
        var seeds: [String: UInt64?] = [:]
        var names: [(line: Int, name: String)] = []

        init(_ rows: [SeparatedRows.Row]) throws(Failure) {
            var rows = rows[...]
            var (nameColumn, seedColumn): (Int, Int?) = (0, 1)
            if let index = Roster.headingIndex(rows) {
                let heading = rows[index]
                rows = rows[(index + 1)...]
                (nameColumn, seedColumn) = try Roster.columns(heading, of: rows)
            } else {
                try Roster.refuseTitle(rows)
            }
            for row in rows {
                let name = row.cells.count > nameColumn ? row.cells[nameColumn] : ""
                let cell = seedColumn.map { row.cells.count > $0 ? row.cells[$0] : "" } ?? ""
                guard !name.isEmpty else {
                    throw Failure(row.line, "\"\(cell.prefix(40))\" has no name before it")
                }
                let seed = Roster.seed(cell)
                guard seed != nil || cell.isEmpty else { throw Roster.noNumber(cell, row.line) }
                if let known = seeds[name], known != seed {
                    throw Failure(row.line, "\(name) is there twice, with different seeds")
                }
                seeds[name] = .some(seed)
                names.append((row.line, name))
            }
        }
    }

    /// `17`, in full-width digits too, and `17.0`, as programs write a column that has gaps.
    private static func seed(_ cell: String) -> UInt64? {
        let digits = cell.unicodeScalars.map { scalar in
            (0xFF10...0xFF19).contains(scalar.value) ? String(scalar.value - 0xFF10) : "\(scalar)"
        }.joined()
        return UInt64(digits.hasSuffix(".0") ? String(digits.dropLast(2)) : digits)
    }

    private static func noNumber(_ cell: String, _ line: Int) -> Failure {
        Failure(
            line,
            "\"\(cell.prefix(40))\" is not an integer; a line is name,seed, a heading is "
                + "name,seed too, and a remark begins with #")
    }

    /// The row that names the columns. Before it are titles only: no row with a number.
    private static func headingIndex(_ rows: ArraySlice<SeparatedRows.Row>) -> Int? {
        func hasNumber(_ row: SeparatedRows.Row) -> Bool {
            row.cells.contains { seed($0) != nil }
        }
        return rows.prefix { !hasNumber($0) }.indices.first { index in
            // A learner may be called "student".
            let isWide = rows[index].cells.count { !$0.isEmpty } > 1
            return (isWide || index == rows.startIndex)
                && rows[index].cells.contains { nameHeadings.contains($0.lowercased()) }
        }
    }

    /// Where the names and the seeds are, as the heading says.
    private static func columns(
        _ heading: SeparatedRows.Row, of rows: ArraySlice<SeparatedRows.Row>
    ) throws(Failure) -> (name: Int, seed: Int?) {
        let words = heading.cells.map { $0.lowercased() }
        let name = words.firstIndex(where: nameHeadings.contains) ?? 0
        if let seed = words.firstIndex(where: seedHeadings.contains) { return (name, seed) }
        // A number behind the name would be a seed without a heading: is it one here?
        let next = name + 1
        guard words.indices.contains(next),
            rows.contains(where: { $0.cells.count > next && seed($0.cells[next]) != nil })
        else { return (name, nil) }
        throw Failure(
            heading.line,
            "\"\(heading.cells[next].prefix(40))\" has numbers below it; call the column seed if "
                + "they are the seeds, else leave it out")
    }

    /// A first line that alone has no seed may be a title, or a learner.
    private static func refuseTitle(_ rows: ArraySlice<SeparatedRows.Row>) throws(Failure) {
        func hasSeed(_ row: SeparatedRows.Row) -> Bool {
            row.cells.count > 1 && !row.cells[1].isEmpty
        }
        guard let first = rows.first, rows.count > 2, !hasSeed(first),
            rows.dropFirst().allSatisfy(hasSeed)
        else { return }
        throw Failure(
            first.line,
            "\"\(first.cells[0].prefix(40))\" is the only line without a seed; put # before it if "
                + "it is a title, or a seed after it if it is a learner")
    }
}
