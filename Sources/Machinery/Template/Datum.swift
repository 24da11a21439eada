package import API
import Encoding

/// A value in a template, with the types that Go distinguishes.
package enum Datum {
    /// No value at all; the result of a pipeline that is nil.
    case none
    /// A member that is nil or missing. Unlike with `none`, accessing its fields is an error.
    case null
    case bool(Bool)
    case int(Int)
    case int64(Int)
    case float(Double)
    case string(String)
    case list([Datum])
    case map(TemplateMap)
    case object(TemplateObject)

    /// Converts a value. Whole numbers become `int64`. With `hasFloatsOnly`, they become `float64`, as in Go's JSON.
    package init(_ value: Value, hasFloatsOnly: Bool = false) {
        switch value {
        case .null: self = .null
        case .bool(let flag): self = .bool(flag)
        case .int(let number): self = hasFloatsOnly ? .float(Double(number)) : .int64(Int(number))
        case .double(let number): self = .float(number)
        case .string(let text): self = .string(text)
        case .array(let items): self = .list(items.map { Datum($0, hasFloatsOnly: hasFloatsOnly) })
        case .object(let members):
            self.init(
                members: members.map { ($0.name, Datum($0.value, hasFloatsOnly: hasFloatsOnly)) })
        }
    }

    package init(members: [(String, Datum)]) {
        self = .map(TemplateMap(Dictionary(members) { $1 }))
    }

    package init(texts: some Sequence<some StringProtocol>) {
        self = .list(texts.map { .string(String($0)) })
    }

    package var text: String? { if case .string(let text) = self { text } else { nil } }
    package var map: TemplateMap? { if case .map(let map) = self { map } else { nil } }
    var items: [Datum]? { if case .list(let items) = content { items } else { nil } }
    /// The map or list inside an object such as `.Files`; otherwise the value itself.
    var content: Datum {
        if case .object(let object) = self, let content = object.content { content } else { self }
    }

    var isNil: Bool {
        switch self {
        case .none, .null: true
        default: false
        }
    }

    var integer: Int? {
        switch self {
        case .int(let number), .int64(let number): number
        default: nil
        }
    }

    var count: Int? { text?.utf8.count ?? items?.count ?? content.map?.members.count }

    /// Go's truth value: false only for the zero value of a type.
    var isTrue: Bool {
        switch self {
        case .bool(let flag): flag
        case .float(let number): number != 0
        default: !isNil && (integer ?? count) != 0
        }
    }

    var typeName: String {
        switch self {
        case .none, .null: "<nil>"
        case .bool: "bool"
        case .int: "int"
        case .int64: "int64"
        case .float: "float64"
        case .string: "string"
        case .list: "[]interface {}"
        case .map: "map[string]interface {}"
        case .object(let object): object.typeName
        }
    }

    var kind: String {
        switch content {
        case .none, .null: "invalid"
        case .list: "slice"
        case .map: "map"
        case .object: "struct"
        default: typeName
        }
    }

    /// - Throws: If the value is too large to print or copy, for example a map that contains
    ///   itself.
    func checkSize() throws {
        var pending = [(self, 0)]
        var size = 0
        while let (datum, depth) = pending.popLast() {
            size += 64 + (datum.text?.utf8.count ?? 0)
            guard size <= WorkBudget.valueBytes, depth <= 200 else {
                throw TemplateError(
                    "a value is larger than \(WorkBudget.valueBytes >> 20) MB or nested more than 200 deep"
                )
            }
            pending += (datum.items ?? datum.content.map.map { Array($0.members.values) } ?? []).map
            { ($0, depth + 1) }
        }
    }

    /// The value as JSON. A float without a fraction becomes an integer.
    package func value() throws -> Value {
        try checkSize()
        return unchecked
    }

    private var unchecked: Value {
        switch content {
        case .none, .null: .null
        case .bool(let flag): .bool(flag)
        case .int(let number), .int64(let number): Value(count: number)
        case .float(let number): Value(real: number)
        case .string(let text): .string(text)
        case .list(let items): .array(items.map(\.unchecked))
        case .map(let map): .object(Object(uniqueMembers: map.sorted.map { ($0, $1.unchecked) }))
        case .object(let object): object.json ?? .string(object.text)
        }
    }

    /// `fmt.Sprint`.
    package func printed() throws -> String { try text ?? GoFormat.text(of: self, verb: "v") }

    /// `reflect.DeepEqual`.
    func isSame(as other: Datum) throws -> Bool {
        guard typeName == other.typeName else { return false }
        return try text.map { $0 == other.text }
            ?? (GoFormat.text(of: self, verb: "!") == GoFormat.text(of: other, verb: "!"))
    }
}

/// A `map[string]any`. It is a reference, so all holders see its changes.
package final class TemplateMap {
    package var members: [String: Datum]

    init(_ members: [String: Datum]) { self.members = members }

    package var sorted: [(key: String, value: Datum)] {
        members.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
    }
}

/// A Go value with fields or methods: a time, a version, `.Chart`, `.Files`.
package final class TemplateObject {
    package typealias Method = (_ arguments: [Datum]) throws -> Datum

    let typeName: String
    /// What `{{ . }}` prints.
    let text: String
    /// The underlying map or list, if the Go type is a map or a list.
    let content: Datum?
    package var json: Value?
    package var fields: [String: Datum] = [:]
    /// The methods by name, each with its number of arguments.
    package var methods: [String: (count: Int, body: Method)] = [:]

    package init(_ typeName: String, text: String = "", content: Datum? = nil) {
        self.typeName = typeName
        self.text = text
        self.content = content
    }
}
