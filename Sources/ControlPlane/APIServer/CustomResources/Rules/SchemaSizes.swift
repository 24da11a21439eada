import API
import CEL

/// The maximum sizes of a schema's values. If the schema declares no limit, the size of one request is the limit.
///
/// Upstream: kubernetes apiserver/pkg/cel/common/schemas.go, the estimates of maximal lengths.
struct SchemaSizes: SizedType {
    let schema: StructuralSchema

    /// The maximum size of a request in bytes. Source: etcd's and the API server's limit.
    private static let requestMax = 3.0 * 1024 * 1024

    /// Whether the schema is a map rather than an object with named fields. Comparing objects with named fields has an
    /// estimated cost of zero.
    var isMap: Bool { if case .only = schema.additional { true } else { false } }

    var sizeMax: Double {
        switch schema.type {
        case _ where schema.isIntOrString: Self.requestMax - 2
        case "string": textMax
        case "array":
            limit("maxItems")
                ?? ((Self.requestMax - 2) / ((schema.items.map(Self.least) ?? 1) + 1)).rounded(
                    .down)
        case "object" where isMap:
            limit("maxProperties") ?? ((Self.requestMax - 2) / (leastValue + 6)).rounded(.down)
        default: 0
        }
    }

    func member(_ name: String) -> (any SizedType)? { schema.member(name).map(SchemaSizes.init) }

    var item: (any SizedType)? {
        if let items = schema.items { return SchemaSizes(schema: items) }
        if case .only(let values) = schema.additional { return SchemaSizes(schema: values) }
        return nil
    }

    /// How many comma-separated values of this schema fit into one request.
    var countMax: Double { (Self.requestMax / (Self.least(schema) + 1)).rounded(.down) }

    /// The declared maximum number of items in a list or a map; nil if there is no such limit.
    var countDeclared: Double? { limit(schema.type == "array" ? "maxItems" : "maxProperties") }

    private func limit(_ name: String) -> Double? {
        schema.source[name].int.map { Double(max($0, 0)) }
    }

    private var textMax: Double {
        if let values = schema.source["enum"].array {
            return values.map { Double($0.string?.utf8.count ?? 1) }.max() ?? 1
        }
        switch schema.source["format"].string {
        case "date": return 10
        case "duration": return 32
        case "date-time": return 29
        default: break
        }
        // A character may take four bytes.
        return limit("maxLength").map { $0 * 4 } ?? Self.requestMax - 2
    }

    private var leastValue: Double {
        if case .only(let values) = schema.additional { Self.least(values) } else { 1 }
    }

    private static let leastFormatted = ["date": 12.0, "date-time": 21, "duration": 3]

    /// The size in bytes of the shortest valid value, encoded as JSON.
    private static func least(_ schema: StructuralSchema) -> Double {
        switch schema.type {
        case "boolean": return 4
        case "string": return leastFormatted[schema.source["format"].string ?? ""] ?? 2
        case "array": return 2
        case "object":
            // Count the braces, plus a colon, two quotes and a comma for each required field.
            return (schema.source["required"].array ?? []).reduce(2) { sum, name in
                guard let name = name.string, let member = schema.property(name),
                    member.defaultValue == nil
                else { return sum }
                return sum + Double(name.utf8.count) + 4 + least(member)
            }
        default: return 1
        }
    }
}
