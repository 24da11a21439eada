/// The error for a request value of the wrong type. The message matches that of Go's decoder.
struct TypeMismatch: Error {
    /// The member names from the root to the value. List indexes and map keys are not included.
    private var path: [String] = []
    private var structName: String?
    private let problem: Problem

    private enum Problem {
        /// What was given, and the Go type that was expected.
        case type(given: String, expected: String)
        /// The message from a type with a custom decoder, such as a quantity.
        case text(String)
    }

    init(given: Value, expected: String) {
        problem = .type(given: Self.word(for: given), expected: expected)
    }

    /// A number that is out of range for its type.
    init(outOfRange number: Int64, expected: String) {
        problem = .type(given: "number \(number)", expected: expected)
    }

    init(_ text: String) { problem = .text(text) }

    /// Prepends a member to the path. The message still names the innermost type.
    mutating func prefix(_ name: String, in type: TypeSchema) {
        path.insert(name, at: 0)
        structName = structName ?? Self.shortName(type.name)
    }

    /// The message, such as `json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type
    /// int32`.
    var description: String {
        switch problem {
        case .text(let text): return text
        case .type(let given, let expected):
            guard let structName else {
                return "json: cannot unmarshal \(given) into Go value of type \(expected)"
            }
            let field = structName + "." + path.joined(separator: ".")
            return
                "json: cannot unmarshal \(given) into Go struct field \(field) of type \(expected)"
        }
    }

    /// The message that upstream gives when it converts a tree (not text) to a Go value, such as
    /// `unrecognized type: int32`.
    ///
    /// Upstream: kubernetes apimachinery/pkg/runtime/converter.go.
    var conversionText: String {
        switch problem {
        case .text(let text): return text
        case .type(let given, let expected):
            if expected.hasPrefix("[]") { return "cannot restore slice from \(Self.goKind(given))" }
            if expected.hasPrefix("map[") {
                return "cannot restore map from \(Self.goKind(given))"
            }
            if expected.contains(".") {
                return "cannot restore struct from: \(Self.goKind(given))"
            }
            return given == "string"
                ? "unrecognized type: \(expected)"
                : "cannot convert \(Self.goKind(given)) to \(expected)"
        }
    }

    /// Go's name for the type of a value in a tree.
    private static func goKind(_ given: String) -> String {
        switch given {
        case "number": "int64"
        case "array": "slice"
        case "object": "map"
        case _ where given.hasPrefix("number "): "float64"
        default: given
        }
    }

    private static func shortName(_ name: String) -> String {
        String(name.split(separator: ".").last ?? "")
    }

    private static func word(for value: Value) -> String {
        switch value {
        case .null: "null"
        case .bool: "bool"
        case .int: "number"
        case .double(let number): "number " + GoNumber.json(number)
        case .string: "string"
        case .array: "array"
        case .object: "object"
        }
    }

    /// How Go names the type of a field: `[]v1.Container`, `map[string]string`.
    static func goName(_ type: FieldType) -> String {
        switch type {
        case .string, .bytes, .time, .microTime, .duration, .intOrString: return "string"
        case .bool: return "bool"
        case .int32: return "int32"
        case .int64: return "int64"
        case .double: return "float64"
        case .quantity: return "resource.Quantity"
        case .any: return "map[string]interface {}"
        case .array(let item): return "[]" + goName(item)
        case .map(let item):
            return item == .quantity ? "v1.ResourceList" : "map[string]" + goName(item)
        case .object(let name):
            let version = name.split(separator: "/").last?.split(separator: ".").first ?? ""
            return version + "." + shortName(name)
        }
    }
}
