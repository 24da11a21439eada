import API
import Encoding
import Userland

/// The answer to one statement.
struct SQLResult {
    var columns: [String] = []
    var rows: [[Value]] = []
    /// The number of rows that the statement inserted, updated or deleted.
    var changes = 0
    /// Whether the statement was a COMMIT that rolled back a failed transaction.
    var isRolledBack = false

    var value: Value {
        [
            "columns": Value(texts: columns), "rows": .array(rows.map(Value.array)),
            "changes": Value(count: changes), "isRolledBack": .bool(isRolledBack),
        ]
    }

    func cells(null: String) -> [[String]] {
        rows.map { $0.map { $0.isNull ? null : GoText.plain($0) } }
    }

    /// The rows as text, padded to the width of each column. Numbers are right-aligned.
    func aligned(null: String) -> (widths: [Int], cells: [[String]]) {
        let cells = cells(null: null)
        let widths = cells.reduce(columns.map(\.count)) { zip($0, $1).map { max($0, $1.count) } }
        return (
            widths,
            zip(rows, cells).map { row, texts in
                widths.indices.map {
                    row[$0].real == nil
                        ? texts[$0].leftAligned(widths[$0]) : texts[$0].rightAligned(widths[$0])
                }
            }
        )
    }
}

extension SQLResult {
    init(_ value: Value) {
        self.init(
            columns: value.texts("columns"), rows: value.list("rows").compactMap(\.array),
            changes: value["changes"].int ?? 0, isRolledBack: value["isRolledBack"] == true)
    }
    init(_ title: String, _ names: [String]) {
        self.init(columns: [title], rows: names.map { [.string($0)] })
    }
}
