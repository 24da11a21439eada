import API
import Kinds
import Simulation

/// The printer columns of a CustomResourceDefinition, each with a JSONPath into the object.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/registry/customresource/tableconvertor.
struct CustomColumns: Sendable {
    let table: TableDefinition

    /// `columns` are the `additionalPrinterColumns`. If the list is empty, the table shows the age.
    init(_ columns: [Value]) {
        let age: Value = [
            "name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp",
        ]
        let chosen = columns.isEmpty ? [age] : columns
        let paths = chosen.map { try? JSONPath(relaxed: $0["jsonPath"].string ?? "") }
        let headers = chosen.map { column in
            let place = column["jsonPath"].string ?? ""
            return TableColumn(
                name: column["name"].string ?? "", type: column["type"].string ?? "",
                format: column["format"].string ?? "", priority: column["priority"].int ?? 0,
                description: column["description"].string
                    ?? "Custom resource definition column (in JSONPath format): \(place)")
        }
        let name = TableColumn(name: "Name", type: "string", format: "name", priority: 0)
        table = TableDefinition(columns: [name] + headers) { object, now in
            [Cell.name(object)]
                + zip(headers, paths).map { header, path in
                    Self.cell(header.type, path, object, now)
                }
        }
    }

    /// The cell's value; null if the field is missing or does not have the column's type.
    private static func cell(
        _ type: String, _ path: JSONPath?, _ object: Value, _ now: SimulatedInstant
    ) -> Value {
        guard let results = try? path?.find(in: object), let value = results.first?.first else {
            return .null
        }
        switch (type, value) {
        case (_, .null): return .null
        case ("string", _): return .string(JSONPath.text(value))
        case ("integer", .int), ("number", .int), ("number", .double), ("boolean", .bool):
            return value
        case ("integer", .double): return value.int.map { .int(Int64($0)) } ?? .null
        case ("date", .string(let text)):
            guard CivilTime(rfc3339: text) != nil else { return "<invalid>" }
            return .string(HumanDuration.since(text, now))
        default: return .null
        }
    }
}
