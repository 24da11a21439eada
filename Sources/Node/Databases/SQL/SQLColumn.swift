import API
import Encoding

/// A column with its declared type. SQLite accepts any value, so rows are rounded and checked after each write.
struct SQLColumn {
    let name: String
    /// The declared type in lower case, such as `varchar(20)`.
    let type: String
    /// Whether the column is a primary key or auto-increments. The range of such a column is not checked, because the
    /// translation for SQLite drops the declared size of an auto-increment column.
    let counts: Bool

    /// The number of bits of each integer type.
    private static let integers = [
        "tinyint": 8, "smallint": 16, "int2": 16, "mediumint": 24, "integer": 32, "int": 32,
        "int4": 32, "bigint": 64, "int8": 64,
    ]
    private static let fractions: Set = [
        "decimal", "numeric", "real", "float", "float4", "float8", "double",
    ]
    private static let booleans: Set = [
        "0", "1", "t", "f", "true", "false", "y", "n", "yes", "no", "on", "off",
    ]
    private static let dates: Set = ["date", "datetime", "timestamp", "timestamptz"]

    /// The type's first word, as in `varchar`.
    private var base: String { String(type.prefix { $0.isLetter || $0.isNumber }) }

    /// The total number of digits and the number of decimal places, as in `decimal(5,2)`. Nil if
    /// the type does not limit them.
    private func digits(_ dialect: SQLDialect) -> (precision: Int, scale: Int)? {
        guard Self.fractions.contains(base) else { return nil }
        let sizes = type.drop { $0 != "(" }.split { !$0.isNumber && $0 != "-" }.compactMap {
            Int16($0)
        }
        if sizes.count == 2 { return (Int(sizes[0]), Int(sizes[1])) }
        guard base == "decimal" || base == "numeric" else { return nil }
        // Plain `decimal unsigned` has no limit, because a stored table or a dump may have lost the declared size.
        return sizes.first.map { (Int($0), 0) }
            ?? (dialect == .mySQL && type == base ? (10, 0) : nil)
    }

    /// Returns `value` as the column stores it. A half is rounded away from zero.
    func rounded(_ value: Value, _ dialect: SQLDialect) -> Value {
        guard let number = value.real, value.int == nil,
            let scale = Self.integers[base] == nil ? digits(dialect)?.scale : 0
        else { return value }
        let units = number.shifted(by: scale)
        return units.isFinite ? Value(real: units.rounded().shifted(by: -scale)) : value
    }

    /// - Throws: The server's error if `value` does not fit the type.
    func check(_ value: Value, _ dialect: SQLDialect) throws {
        guard !value.isNull, !type.contains("[") else { return }
        let text = GoText.plain(value)
        func incorrect(_ number: String, _ kind: String) -> DataError {
            dialect.error(
                number, "Incorrect \(kind) value: '\(text)' for column '\(name)' at row 1",
                "invalid input syntax for type \(base): \"\(text)\"")
        }
        func outOfRange(_ postgres: String) -> DataError {
            dialect.error(
                "1264 (22003)", "Out of range value for column '\(name)' at row 1", postgres)
        }
        // SQLite has already converted numeric strings to numbers.
        let isText = value.string != nil
        if Self.integers[base] != nil || dialect == .mySQL && base.hasPrefix("bool") {
            if isText { throw incorrect("1366 (HY000)", "integer") }
            if let number = value.real, !holds(number, bits: Self.integers[base] ?? 8) {
                throw outOfRange("\(base) out of range")
            }
        } else if base == "uuid" {
            if text.count(where: \.isHexDigit) != 32 { throw incorrect("1292 (22007)", base) }
        } else if Self.fractions.contains(base) {
            if isText, Double(text) == nil { throw incorrect("1366 (HY000)", "decimal") }
            if let number = value.real, let (precision, scale) = digits(dialect),
                abs(number).shifted(by: scale - precision) >= 1
            {
                throw outOfRange("numeric field overflow")
            }
        } else if base.hasPrefix("bool") {
            if !Self.booleans.contains(text.lowercased()) { throw incorrect("", "boolean") }
        } else if Self.dates.contains(base) {
            if !Self.mayBeDate(text) { throw incorrect("1292 (22007)", base) }
        } else if base.contains("char"), let length = Int(type.filter(\.isNumber)),
            text.unicodeScalars.dropFirst(length).contains(where: { $0 != " " })
        {
            throw dialect.error(
                "1406 (22001)", "Data too long for column '\(name)' at row 1",
                "value too long for type character varying(\(length))")
        }
    }

    private func holds(_ number: Double, bits: Int) -> Bool {
        let half = counts || bits == 64 ? Double.infinity : Double(1 << (bits - 1))
        return (type.contains("unsigned") ? 0..<2 * half : -half..<half).contains(number)
    }

    /// Whether `text` may be a date. The real servers accept many formats, so this check rejects only two things:
    /// words, and dates with an impossible month or day.
    private static func mayBeDate(_ text: String) -> Bool {
        let numbers = text.split { !$0.isNumber }.compactMap { Int($0) }
        guard numbers.count >= 3, numbers[0] > 31 else {
            return !numbers.isEmpty || ["now", "today", "infinity", "-infinity"].contains(text)
        }
        return numbers[1] <= 12 && numbers[2] <= (numbers[1] == 2 ? 29 : 31)
    }
}

extension Double {
    /// Shifts the decimal point right by `places` digits. Multiplying by 100 would turn 1.005 into 100.4999.
    fileprivate func shifted(by places: Int) -> Double {
        let (digits, exponent) = description.splitOnce("e") ?? (description, "0")
        return Double("\(digits)e\((Int(exponent) ?? 0) + places)") ?? self
    }
}

extension SQLSandbox {
    /// Rounds newly written numbers to the scale of their columns. Also rounds them in `returned`,
    /// the result of a `RETURNING` clause.
    ///
    /// - Throws: The server's error for the first written value that does not fit its column.
    func fitWrittenRows(_ dialect: SQLDialect, returned: inout SQLResult) throws {
        for (table, rows) in writtenRows.sorted(by: { $0.key < $1.key }) {
            let literal = SQLStatement.Token.string(table).sql
            let columns = try run(
                "SELECT name, lower(type), pk OR instr(ifnull(dflt_value, ''), 'nextval') FROM pragma_table_info(\(literal))"
            ).cells(null: "").map { SQLColumn(name: $0[0], type: $0[1], counts: $0[2] == "1") }
            let written = try run(
                "SELECT _rowid_, * FROM \(literal) WHERE _rowid_ BETWEEN \(rows.min() ?? 0) AND \(rows.max() ?? 0)"
            )
            for row in written.rows where rows.contains(row[0].int ?? 0) {
                for (title, value) in zip(written.columns, row).dropFirst() {
                    guard let column = columns.first(where: { $0.name == title }) else { continue }
                    let stored = column.rounded(value, dialect)
                    try column.check(stored, dialect)
                    guard stored != value else { continue }
                    let name = SQLStatement.Token(text: title, quote: "`").sql
                    _ = try run(
                        "UPDATE\(literal) SET\(name) = \(GoText.plain(stored)) WHERE _rowid_ = \(GoText.plain(row[0]))"
                    )
                }
            }
            returned.rows = returned.rows.map { [titles = returned.columns] row in
                zip(titles, row).map { title, value in
                    columns.first { $0.name == title }?.rounded(value, dialect) ?? value
                }
            }
        }
    }
}
