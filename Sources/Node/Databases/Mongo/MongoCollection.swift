import API
import Encoding
import Simulation

/// The documents of one collection, and the methods that read and change them.
struct MongoCollection {
    var documents: [Value]
    let random: RandomStream

    static func unsupported(_ what: String) -> DataError {
        DataError("MongoServerError: \(what) is not supported by Kubarium")
    }

    mutating func call(_ method: String, _ arguments: [Value]) throws -> Value {
        let first = arguments.first ?? [:]
        let second = arguments.dropFirst().first ?? [:]
        if ["insert", "insertOne", "insertMany"].contains(method) {
            let ids = try (first.array ?? [first]).map { try insert($0) }
            return first.array == nil
                ? ["acknowledged": true, "insertedId": ids[0]]
                : ["acknowledged": true, "insertedIds": .array(ids)]
        }
        let found = try documents.indices.filter { try Self.matches(documents[$0], first) }.prefix(
            method.hasSuffix("One") ? 1 : .max)
        switch method {
        case "find": return .array(found.map { Self.project(documents[$0], second) })
        case "findOne": return found.first.map { Self.project(documents[$0], second) } ?? .null
        case "count", "countDocuments", "estimatedDocumentCount": return Value(count: found.count)
        case "deleteOne", "deleteMany", "remove", "drop":
            for index in found.reversed() { documents.remove(at: index) }
            return method == "drop"
                ? true : ["acknowledged": true, "deletedCount": Value(count: found.count)]
        case "updateOne", "updateMany":
            guard arguments.count == 2 else { throw Self.unsupported("an update with options") }
            let before = documents
            for index in found { try Self.update(&documents[index], second) }
            return [
                "acknowledged": true, "matchedCount": Value(count: found.count),
                "modifiedCount": Value(count: zip(before, documents).count(where: !=)),
            ]
        default: throw Self.unsupported(method + "()")
        }
    }

    /// Applies a cursor method such as `limit` to `result`, or returns a field of `result`.
    static func refine(_ result: Value, by link: Value) throws -> Value {
        let name = link.text("name")
        let items = result.array ?? []
        let argument = link.list("arguments").first
        switch name {
        case _ where link["arguments"] == nil: return result[name] ?? .null
        case "pretty", "toArray": return result
        case "count": return Value(count: items.count)
        // Zero means no limit, and the sign of a negative limit is ignored.
        case "limit":
            let count = Int(clamping: (argument.int ?? 0).magnitude)
            return count == 0 ? result : .array(Array(items.prefix(count)))
        case "sort":
            return .array(
                (argument.object ?? Object()).reversed().reduce(items) { items, key in
                    items.sorted {
                        key.value == -1
                            ? field(key.name, $1).precedes(field(key.name, $0))
                            : field(key.name, $0).precedes(field(key.name, $1))
                    }
                })
        default: throw unsupported(name + "()")
        }
    }

    private mutating func insert(_ document: Value) throws -> Value {
        guard document.object != nil else {
            throw DataError("MongoInvalidArgumentError: a document must be an object")
        }
        if let id = document["_id"], documents.contains(where: { $0["_id"] == id }) {
            throw DataError("MongoServerError: E11000 duplicate key error")
        }
        let id = document["_id"] ?? ["$oid": .string(Hex.text(random.bytes(12)))]
        documents.append((["_id": id] as Value).overlaid(with: document))
        return id
    }

    private static func field(_ path: String, _ document: Value) -> Value {
        path.split(separator: ".").reduce(document) { $0[String($1)] ?? .null }
    }

    private static func matches(_ value: Value, _ query: Value) throws -> Bool {
        guard let conditions = query.object, query["$oid"] == nil else {
            return value == query || value.array?.contains(query) == true
        }
        return try conditions.allSatisfy { name, operand in
            let isComparable = !value.isNull && (value.real == nil) == (operand.real == nil)
            switch name {
            case "$or", "$in": return try operand.array?.contains { try matches(value, $0) } == true
            case "$and": return try operand.array?.allSatisfy { try matches(value, $0) } == true
            case "$eq", "$ne": return try matches(value, operand) == (name == "$eq")
            case "$lt", "$gte": return isComparable && value.precedes(operand) == (name == "$lt")
            case "$gt", "$lte": return isComparable && operand.precedes(value) == (name == "$gt")
            case "$exists": return operand == .bool(!value.isNull)
            case _ where name.hasPrefix("$"): throw unsupported(name)
            default: return try matches(field(name, value), operand)
            }
        }
    }

    private static func project(_ document: Value, _ fields: Value) -> Value {
        func isOn(_ value: Value) -> Bool { value != 0 && value != false }
        let keepsOthers = fields.object?.contains { isOn($0.value) } != true
        return .object(
            Object(
                uniqueMembers: (document.object ?? Object()).filter {
                    fields[$0.name].map(isOn) ?? (keepsOthers || $0.name == "_id")
                }))
    }

    private static func update(_ document: inout Value, _ changes: Value) throws {
        for (operation, fields) in changes.object ?? Object() {
            guard let fields = fields.object else {
                throw DataError(
                    "MongoInvalidArgumentError: Update document requires atomic operators")
            }
            for (name, value) in fields {
                switch operation {
                case _ where name.contains("."):
                    throw unsupported("updating the nested field \(name)")
                case "$set": document[name] = value
                case "$unset": document[name] = nil
                case "$inc":
                    document[name] = Value(real: (document[name]?.real ?? 0) + (value.real ?? 0))
                case "$push": document[name] = .array(document.list(name) + [value])
                default: throw unsupported(operation)
                }
            }
        }
    }
}
