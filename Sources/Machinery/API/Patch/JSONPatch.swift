/// A list of operations on the paths of an object. Every operation must succeed.
///
/// ```json
/// [{"op": "replace", "path": "/spec/replicas", "value": 3},
///  {"op": "remove", "path": "/metadata/labels/app~1old"}]
/// ```
/// Source: RFC 6902. As upstream's library does, negative indexes count from the end.
package struct JSONPatch: Sendable {
    package struct Operation: Sendable {
        package var name: String
        package var path: String?
        package var from: String?
        package var value: Value?
    }

    package let operations: [Operation]

    /// - Throws: A bad request when `body` is not a list of operations.
    package init(_ body: Value) throws(Status) {
        guard let items = body.isNull ? [] : body.array else {
            throw .badRequest(
                "error decoding patch: json: cannot unmarshal \(body.jsonTypeName) into Go value of"
                    + " type []handlers.jsonPatchOp")
        }
        if items.count > PatchLimits.operations {
            throw .tooLarge(
                "The allowed maximum operations in a JSON patch is \(PatchLimits.operations),"
                    + " got \(items.count)")
        }
        var operations: [Operation] = []
        for item in items {
            guard let object = item.object else {
                throw .badRequest(
                    "error decoding patch: json: cannot unmarshal \(item.jsonTypeName) into Go"
                        + " value of type handlers.jsonPatchOp")
            }
            operations.append(
                Operation(
                    name: object["op"].string ?? "", path: object["path"].string,
                    from: object["from"].string, value: object["value"]))
        }
        self.operations = operations
    }

    /// - Throws: The API server's generic 422 if an operation fails. The error does not identify the operation.
    package func apply(to object: Value) throws(Status) -> Value {
        var result = object
        var budget = PatchLimits.copiedValues
        for operation in operations {
            guard Self.perform(operation, on: &result, &budget) else { throw .unprocessable }
        }
        return result
    }

    /// Performs one operation, and returns false if it fails. As in upstream's library, `replace` also adds a missing
    /// member to an object.
    private static func perform(
        _ operation: Operation, on document: inout Value, _ budget: inout Int
    ) -> Bool {
        guard let path = operation.path.flatMap({ JSONPointer($0) }) else { return false }
        switch operation.name {
        case "add": return operation.value.map { path.add($0, to: &document) } ?? false
        case "remove": return path.remove(from: &document)
        case "replace":
            return operation.value.map { path.replace(with: $0, in: &document) } ?? false
        case "test": return path.value(in: document) ?? .null == operation.value ?? .null
        case "move", "copy":
            guard let from = operation.from.flatMap({ JSONPointer($0) }),
                let value = from.value(in: document)
            else { return false }
            if operation.name == "move" {
                return from.remove(from: &document) && path.add(value, to: &document)
            }
            count(value, &budget)
            return budget >= 0 && path.add(value, to: &document)
        default: return false
        }
    }

    /// Subtracts the number of values in `value` from the budget. Stops when the budget is used up.
    private static func count(_ value: Value, _ budget: inout Int) {
        budget -= 1
        if budget < 0 { return }
        switch value {
        case .array(let items): for item in items { count(item, &budget) }
        case .object(let object): for member in object { count(member.value, &budget) }
        default: break
        }
    }
}
