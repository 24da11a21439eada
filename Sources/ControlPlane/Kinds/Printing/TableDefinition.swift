package import API
package import Simulation

/// Defines how a resource's objects are shown as table rows.
package struct TableDefinition: Sendable {
    /// Builds the cells of one object, one for each column.
    package typealias Cells = @Sendable (_ object: Value, _ now: SimulatedInstant) -> [Value]
    typealias Order = @Sendable (_ first: Value, _ second: Value) -> Bool

    var columns: [TableColumn]
    var cells: Cells
    /// The sort order of the rows, if it differs from the order of the list.
    var areInOrder: Order?

    package init(columns: [TableColumn], cells: @escaping Cells) {
        self.columns = columns
        self.cells = cells
    }

    /// Parses `columns` in the form `Name, Desired:integer, IP*`. A type follows a colon, and a star marks a column
    /// that only `-o wide` shows.
    init(_ columns: String, areInOrder: Order? = nil, cells: @escaping Cells) {
        self.columns = columns.split(separator: ",").map { column in
            var text = column.drop { $0 == " " }
            let priority = text.last == "*" ? 1 : 0
            if priority == 1 { text = text.dropLast() }
            let parts = text.split(separator: ":", maxSplits: 1)
            let name = String(parts.first ?? "")
            return TableColumn(
                name: name, type: parts.count > 1 ? String(parts[1]) : "string",
                format: name == "Name" ? "name" : "", priority: priority)
        }
        self.areInOrder = areInOrder
        self.cells = cells
    }
}

/// One column of a table.
package struct TableColumn: Sendable {
    var name: String
    /// The cell type, which tells a client how to sort the column: `string`, `integer`, `boolean` or `date`.
    package var type: String
    /// The format `name` marks the column that has the object's name.
    var format: String
    /// A column with priority 0 is always shown. A column with priority 1 is shown only by `-o wide`.
    var priority: Int
    /// The column's description; empty for built-in kinds.
    var description: String

    package init(
        name: String, type: String, format: String, priority: Int, description: String = ""
    ) {
        self.name = name
        self.type = type
        self.format = format
        self.priority = priority
        self.description = description
    }

    var value: Value {
        [
            "name": .string(name), "type": .string(type), "format": .string(format),
            "description": .string(description), "priority": .int(Int64(priority)),
        ]
    }
}
