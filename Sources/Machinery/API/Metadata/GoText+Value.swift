import Encoding

/// Value trees as Go's `fmt` and `json` write them.
extension GoText {
    /// Formats a decoded JSON value as Go's `%v` does, such as `map[a:1 b:[x y]]`.
    package static func plain(_ value: Value) -> String {
        switch value {
        case .null: "<nil>"
        case .bool(let flag): flag ? "true" : "false"
        case .int(let number): String(number)
        case .double(let number): GoNumber.shortest(number)
        case .string(let text): text
        case .array(let items): "[" + items.map(plain).joined(separator: " ") + "]"
        case .object(let object):
            "map["
                + object.sorted.map { "\($0.name):\(plain($0.value))" }.joined(separator: " ")
                + "]"
        }
    }

    /// `json.Marshal`: compact, with `<`, `>` and `&` escaped.
    package static func json(_ value: Value) -> String { JSONWriter.text(value) }

    /// Go's name for the type of a value that was read without a schema.
    package static func typeName(of value: Value) -> String {
        switch value {
        case .null: "<nil>"
        case .bool: "bool"
        case .int: "int64"
        case .double: "float64"
        case .string: "string"
        case .array: "[]interface {}"
        case .object: "map[string]interface {}"
        }
    }
}
