import API

/// Builds the OpenAPI schemas of a custom resource: one for an object and one for a list.
///
/// ```
/// websites.extensions.example.com, v1      com.example.extensions.v1.Website
///                                          com.example.extensions.v1.WebsiteList
/// ```
/// Upstream: kubernetes apiextensions-apiserver/pkg/controller/openapi/builder/builder.go.
struct CustomSchemas {
    private let version: OpenAPINames.Version

    init(_ version: OpenAPINames.Version) { self.version = version }

    func schemas(of kind: CustomKind) -> [(name: String, schema: Value)] {
        let version = kind.resource.groupVersion
        let name = OpenAPINames.custom(version, kind: kind.kind)
        return [
            (name, object(kind)),
            (OpenAPINames.custom(version, kind: kind.listKind), list(kind, name)),
        ]
    }

    /// A field that every kind has.
    private func field(_ name: String) -> Value {
        let type = TypeSchema(name: "", fields: [])
        let field = FieldSchema(name: name, type: .string)
        return [
            "description": .string(Descriptions.shared.sentence(for: field, of: type)),
            "type": "string",
        ]
    }

    private func metadata(_ type: String) -> Value {
        let reference = version.reference(OpenAPINames.type(type))
        let description = field("metadata")["description"] ?? .null
        if version == .v3 { return ["description": description, "allOf": [reference]] }
        return ["description": description, "$ref": reference["$ref"] ?? .null]
    }

    private func identity(_ kind: CustomKind, _ name: String) -> Value {
        [OpenAPISchemas.identity(GroupVersionKind(kind.resource.groupVersion, kind: name))]
    }

    private func object(_ kind: CustomKind) -> Value {
        let source = kind.schema.source
        if version == .v2, Self.isOpen(source) {
            // Publish no properties. If the schema listed any, kubectl would reject every unlisted property.
            return [
                "type": "object", "x-kubernetes-group-version-kind": identity(kind, kind.kind),
            ]
        }
        var schema = published(source)
        schema["type"] = "object"
        schema["properties"]["apiVersion"] = field("apiVersion")
        schema["properties"]["kind"] = field("kind")
        schema["properties"]["metadata"] = metadata("meta/v1.ObjectMeta")
        schema["properties"] = schema["properties"].map {
            Value.object($0.object?.sorted ?? Object())
        }
        schema["x-kubernetes-group-version-kind"] = identity(kind, kind.kind)
        return schema
    }

    private func list(_ kind: CustomKind, _ item: String) -> Value {
        let items: Value = [
            "description": field("items")["description"] ?? .null, "type": "array",
            "items": version.reference(item),
        ]
        return [
            "description": .string("\(kind.listKind) is a list of \(kind.kind)"),
            "type": "object", "required": ["items"],
            "properties": [
                "apiVersion": field("apiVersion"), "items": items, "kind": field("kind"),
                "metadata": metadata("meta/v1.ListMeta"),
            ],
            "x-kubernetes-group-version-kind": identity(kind, kind.listKind),
        ]
    }

    /// Converts a schema for OpenAPI v2, which supports neither alternatives nor null. If the schema uses either
    /// feature, it is published as an open schema, because kubectl rejects values that a schema does not list.
    ///
    /// Upstream: kubernetes apiextensions-apiserver/pkg/controller/openapi/v2/conversion.go.
    func published(_ schema: Value) -> Value {
        guard version == .v2, let object = schema.object else { return schema }
        let mayBeNull = schema["nullable"] == true
        let isOpen = mayBeNull || Self.isOpen(schema)
        var result = Object()
        for (name, value) in object {
            switch name {
            case "allOf", "anyOf", "oneOf", "not", "nullable": break
            case "type" where mayBeNull: break
            case "items", "properties": if !isOpen { result[name] = parts(value, of: name) }
            case "additionalProperties": result[name] = published(value)
            case "required":
                // A nullable field must not be published as required.
                let names = (value.array ?? []).filter { name in
                    schema["properties"][name.string ?? ""]["nullable"] != true
                }
                if !names.isEmpty { result[name] = .array(names) }
            default: result[name] = value
            }
        }
        return .object(result)
    }

    private static func isOpen(_ schema: Value) -> Bool {
        schema["x-kubernetes-preserve-unknown-fields"] == true
    }

    private func parts(_ value: Value, of name: String) -> Value {
        guard name == "properties", let named = value.object else { return published(value) }
        return .object(Object(uniqueMembers: named.map { ($0.name, published($0.value)) }))
    }
}
