package import API
package import Simulation

/// How objects of one resource become rows.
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

    /// Columns as `Name, Desired:integer, IP*`: the type follows a colon, a star means wide.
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
    /// `string`, `integer`, `boolean` or `date`: how a client may sort it.
    package var type: String
    /// The format `name` marks the column that has the object's name.
    var format: String
    /// 0 is always shown, 1 only by `-o wide`.
    var priority: Int
    /// The table columns of built-in kinds have an empty description.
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
