import API

/// One level of the schema in a CustomResourceDefinition: the constraints on the value at one path.
///
/// ```
/// definition ──read once──▶ StructuralSchema ──▶ prune      unknown fields go
///                                            ├─▶ default    missing fields come
///                                            └─▶ validate   what is left is judged
/// ```
/// "Structural" means that every field has a type outside of `allOf`, `anyOf`, `oneOf` and `not`,
/// which may only restrict further. `SchemaRules` rejects other schemas; `JSONSchemaProps` has no
/// references, so the tree is finite.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver/schema Structural.
final class StructuralSchema: Sendable {
    /// The schema's `additionalProperties`.
    enum Additional: Sendable {
        case any
        case only(StructuralSchema)
    }

    let source: Value
    /// `object`, `array`, `string`, `integer`, `number` or `boolean`; empty if any type is allowed.
    let type: String
    let isNullable: Bool
    let preservesUnknownFields: Bool
    let isEmbeddedResource: Bool
    let isIntOrString: Bool
    let defaultValue: Value?
    /// The properties, sorted by name.
    let properties: [(name: String, schema: StructuralSchema)]
    let additional: Additional?
    let items: StructuralSchema?
    let listType: String
    let listMapKeys: [String]
    /// Whether server-side apply replaces an object as a whole.
    let isAtomicMap: Bool
    let pattern: LinearPattern?
    let allOf: [StructuralSchema]
    let anyOf: [StructuralSchema]
    let oneOf: [StructuralSchema]
    let not: StructuralSchema?
    private let positions: [String: Int]

    init(_ source: Value) {
        self.source = source
        func flag(_ name: String) -> Bool { source[name].bool ?? false }
        type = source["type"].string ?? ""
        isNullable = flag("nullable")
        preservesUnknownFields = flag("x-kubernetes-preserve-unknown-fields")
        isEmbeddedResource = flag("x-kubernetes-embedded-resource")
        isIntOrString = flag("x-kubernetes-int-or-string")
        defaultValue = source["default"]
        let named = (source["properties"].object ?? Object()).sorted
        properties = named.map { (name: $0.name, schema: StructuralSchema($0.value)) }
        positions = Dictionary(
            named.enumerated().map { ($1.name, $0) }, uniquingKeysWith: { first, _ in first })
        switch source["additionalProperties"] {
        case .bool(true): additional = .any
        case .object(let schema): additional = .only(StructuralSchema(.object(schema)))
        default: additional = nil
        }
        items = source["items"].object.map { StructuralSchema(.object($0)) }
        listType = source["x-kubernetes-list-type"].string ?? ""
        listMapKeys = (source["x-kubernetes-list-map-keys"].array ?? []).compactMap(\.string)
        isAtomicMap = source["x-kubernetes-map-type"].string == "atomic"
        pattern = source["pattern"].string.flatMap { try? LinearPattern($0) }
        func list(_ name: String) -> [StructuralSchema] {
            (source[name].array ?? []).map { StructuralSchema($0) }
        }
        allOf = list("allOf")
        anyOf = list("anyOf")
        oneOf = list("oneOf")
        not = source["not"].object.map { StructuralSchema(.object($0)) }
    }

    /// The format that values are validated against; nil if the API server does not know the format.
    var knownFormat: String? {
        source["format"].string.flatMap { StringFormat.isKnown($0, for: type) ? $0 : nil }
    }

    /// The unrecognized formats in this schema and its nested schemas.
    var foreignFormats: [String] {
        var formats: [String] = []
        if let format = source["format"].string, !format.isEmpty, knownFormat == nil {
            formats.append(format)
        }
        return formats + below.flatMap(\.foreignFormats)
    }

    /// Whether this schema or a nested schema has a default.
    var hasDefaults: Bool { defaultValue != nil || below.contains(where: \.hasDefaults) }

    private var below: [StructuralSchema] {
        var schemas = properties.map(\.schema) + allOf + anyOf + oneOf
        if case .only(let schema) = additional { schemas.append(schema) }
        return schemas + [items, not].compactMap(\.self)
    }

    func property(_ name: String) -> StructuralSchema? {
        positions[name].map { properties[$0].schema }
    }

    /// The schema of a field: its entry in `properties`, or else `additionalProperties`.
    func member(_ name: String) -> StructuralSchema? {
        if let own = property(name) { return own }
        if case .only(let schema) = additional { return schema }
        return nil
    }
}

extension Value {
    /// The value with every object's fields sorted by name. Upstream writes data that has no Go type in this order.
    var sortedThroughout: Value {
        switch self {
        case .object(let object):
            .object(
                Object(
                    uniqueMembers: object.sorted.map {
                        (name: $0.name, value: $0.value.sortedThroughout)
                    }))
        case .array(let items): .array(items.map(\.sortedThroughout))
        default: self
        }
    }
}
