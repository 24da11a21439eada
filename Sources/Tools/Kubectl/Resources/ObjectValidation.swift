import API
import Encoding

/// Checks objects against their types before anything is sent.
///
/// The server checks single objects itself. It never sees a `List`, whose items are sent one by
/// one: without this check, the first item would be created before the second is refused.
///
/// kubectl does not validate custom resources in a `List`; only the server does.
///
/// Upstream: kubectl pkg/validation/schema.go; kube-openapi pkg/util/proto/validation/types.go.
struct ObjectValidation {
    /// `ValidationError(ConfigMap.metadata): unknown field "lables" in ...ObjectMeta`.
    private(set) var errors: [String] = []

    /// Checks an object of a built-in kind.
    mutating func check(_ object: Value) {
        let kind = GroupVersionKind(
            apiVersion: object["apiVersion"].string ?? "", kind: object["kind"].string ?? "")
        guard let type = Schema.shared.type(of: kind) else { return }
        check(object, .object(type.name), at: kind.kind, within: "")
    }

    /// `path` is the value's location. `place` identifies the field by its enclosing type and its name.
    private mutating func check(
        _ value: Value, _ type: FieldType, at path: String, within place: String
    ) {
        switch (type, value) {
        case (.any, _): return
        case (.object(let name), .object(let object)): check(object, name, at: path)
        case (.map(let item), .object(let object)):
            for (name, member) in object.sorted where !member.isNull {
                check(member, item, at: "\(path).\(name)", within: place)
            }
        case (.array(let item), .array(let items)):
            for (index, member) in items.enumerated() {
                let path = "\(path)[\(index)]"
                if member.isNull {
                    add("unknown object type \"nil\" in \(path)", at: path)
                } else {
                    check(member, item, at: path, within: place)
                }
            }
        default: checkScalar(value, type, at: path, within: place)
        }
    }

    private mutating func check(_ object: Object, _ typeName: String, at path: String) {
        guard let type = Schema.shared.type(named: typeName) else { return }
        let title = Schema.openAPIName(of: typeName)
        for (name, member) in object.sorted where !member.isNull {
            guard let field = type.field(named: name) else {
                add("unknown field \(GoText.quoted(name)) in \(title)", at: path)
                continue
            }
            check(member, field.type, at: "\(path).\(name)", within: "\(title).\(name)")
        }
        for name in type.fields.filter(\.isRequired).map(\.name).sorted()
        where object[name]?.isNull ?? true {
            add("missing required field \(GoText.quoted(name)) in \(title)", at: path)
        }
    }

    /// A number is accepted for a string, but a string is not accepted for a number.
    private mutating func checkScalar(
        _ value: Value, _ type: FieldType, at path: String, within place: String
    ) {
        let given = Self.word(for: value)
        let expected = Self.word(for: type)
        switch (given, expected) {
        case ("boolean", "boolean"), ("integer", "integer"), ("number", "integer"),
            ("integer", "number"), ("number", "number"), ("string", "string"),
            ("integer", "string"), ("number", "string"), ("boolean", "string"):
            return
        default:
            var field = place
            if case .object(let name) = type { field = Schema.openAPIName(of: name) }
            add("invalid type for \(field): got \"\(given)\", expected \"\(expected)\"", at: path)
        }
    }

    private mutating func add(_ text: String, at path: String) {
        errors.append("ValidationError(\(path)): \(text)")
    }

    private static func word(for value: Value) -> String {
        switch value {
        case .null: "nil"
        case .bool: "boolean"
        case .int: "integer"
        case .double: "number"
        case .string: "string"
        case .array: "array"
        case .object: "map"
        }
    }

    private static func word(for type: FieldType) -> String {
        switch type {
        case .bool: "boolean"
        case .int32, .int64: "integer"
        case .double: "number"
        case .array: "array"
        case .object, .map, .any: "map"
        case .string, .bytes, .quantity, .intOrString, .time, .microTime, .duration: "string"
        }
    }
}
