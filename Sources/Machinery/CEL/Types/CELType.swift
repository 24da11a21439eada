/// The static type of an expression.
package indirect enum CELType: Hashable, Sendable, CustomStringConvertible {
    /// Any type; checked at run time.
    case dyn
    case null, bool, int, uint, double, string, bytes, timestamp, duration
    case list(CELType)
    case map(CELType, CELType)
    case optional(CELType)
    /// The type of a type, such as the value of `type(1)` or `int`.
    case type
    /// An object whose fields each have their own type.
    case object(ObjectType)
    /// A value of a library: `kubernetes.Quantity`, `net.IP`.
    case opaque(String)
    /// A type parameter in a declaration. Equal letters stand for the same type.
    case parameter(String)

    package var description: String {
        switch self {
        case .dyn: "dyn"
        case .null: "null"
        case .bool: "bool"
        case .int: "int"
        case .uint: "uint"
        case .double: "double"
        case .string: "string"
        case .bytes: "bytes"
        case .timestamp: "timestamp"
        case .duration: "duration"
        case .list(let item): "list(\(item))"
        case .map(let key, let value): "map(\(key), \(value))"
        case .optional(let value): "optional_type(\(value))"
        case .type: "type"
        case .object(let type): type.name
        case .opaque(let name), .parameter(let name): name
        }
    }

    /// The types, keyed by the name that `type(x)` shows.
    static let named: [String: CELType] = [
        "null_type": .null, "bool": .bool, "int": .int, "uint": .uint, "double": .double,
        "string": .string, "bytes": .bytes, "list": .list(.dyn), "map": .map(.dyn, .dyn),
        "type": .type, "dyn": .dyn, "optional_type": .optional(.dyn),
    ]
}

/// A type with named fields. Fields are looked up lazily, because a schema may be recursive.
package struct ObjectType: Hashable, Sendable, CustomStringConvertible {
    package struct Field: Sendable {
        /// The field's name in the object. An expression may have to escape it (`EscapedName`).
        package var name: String
        package var type: CELType

        package init(name: String, type: CELType) {
            self.name = name
            self.type = type
        }
    }
    package let name: String
    private let lookup: @Sendable (_ name: String) -> Field?

    /// `lookup` receives the unescaped field name. Two types are equal if their names are equal.
    package init(name: String, lookup: @escaping @Sendable (_ name: String) -> Field?) {
        self.name = name
        self.lookup = lookup
    }

    /// The field whose escaped name is `escaped`.
    func field(_ escaped: String) -> Field? {
        lookup(escaped) ?? EscapedName.unescaped(escaped).flatMap(lookup)
    }

    package var description: String { name }
    package static func == (left: ObjectType, right: ObjectType) -> Bool { left.name == right.name }
    package func hash(into hasher: inout Hasher) { hasher.combine(name) }
}

/// Escaping of property names that are not valid identifiers: `x__dash__y` for `x-y`.
///
/// Source: the documentation of `x-kubernetes-validations`, "Property names".
enum EscapedName {
    private static let escapes: [(written: String, meant: String)] = [
        ("__underscores__", "__"), ("__dot__", "."), ("__dash__", "-"), ("__slash__", "/"),
    ]
    private static let keywords: Set<String> = [
        "true", "false", "null", "in", "as", "break", "const", "continue", "else", "for",
        "function", "if", "import", "let", "loop", "package", "namespace", "return",
    ]

    /// Nil if `name` is not escaped.
    static func unescaped(_ name: String) -> String? {
        guard name.contains("__") else { return nil }
        if name.hasPrefix("__"), name.hasSuffix("__"), name.utf8.count > 4 {
            let inner = String(name.dropFirst(2).dropLast(2))
            if keywords.contains(inner) { return inner }
        }
        var text = ""
        var rest = name[...]
        while let first = rest.first {
            if let escape = escapes.first(where: { rest.hasPrefix($0.written) }) {
                text += escape.meant
                rest = rest.dropFirst(escape.written.count)
            } else {
                text.append(first)
                rest = rest.dropFirst()
            }
        }
        return text
    }
}
