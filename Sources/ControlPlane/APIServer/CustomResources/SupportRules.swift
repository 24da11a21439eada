import API
import Kinds

/// Finds JSON Schema features that custom resources do not support, at any depth.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go
/// ValidateCustomResourceDefinitionOpenAPISchema, specStandardValidatorV3.
struct SupportRules {
    private(set) var errors: [FieldError] = []
    /// Whether a `StructuralSchema` can represent every keyword of the schema.
    private(set) var canBeStructural = true
    /// The paths of the schemas that contain an error, either directly or in a nested schema.
    private(set) var flawed: Set<FieldPath> = []

    init(_ schema: Value, at path: FieldPath) { check(schema, path, .root) }

    /// A schema's position. The position matters because metadata is defined by Kubernetes, not by the schema's author.
    private enum Place { case root, metadata, elsewhere }

    private static let types = ["array", "boolean", "integer", "number", "object", "string"]
    private static let unsupported = [
        "id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref",
    ]

    private mutating func check(_ schema: Value, _ path: FieldPath, _ place: Place) {
        let known = errors.count
        defer { if errors.count > known { flawed.insert(path) } }
        if schema["default"] != nil, place == .metadata {
            errors.append(
                .forbidden(path.child("default"), "must not be set in top-level metadata"))
        }
        errors += Field(schema, path)["type"].mayBeOneOf(Self.types)
        if schema["$schema"] != nil { canBeStructural = false }
        for name in Self.unsupported where schema[name] != nil {
            canBeStructural = false
            errors.append(.forbidden(path.child(name), "\(name) is not supported"))
        }
        if schema["items"].array != nil {
            canBeStructural = false
            errors.append(
                .forbidden(path.child("items"), "items must be a schema object and not an array"))
        }
        if schema["uniqueItems"].bool == true {
            errors.append(
                .forbidden(
                    path.child("uniqueItems"),
                    "uniqueItems cannot be set to true since the runtime complexity becomes quadratic"
                ))
        }
        let additional = schema["additionalProperties"]
        if additional != nil, additional != true, schema["properties"] != nil {
            errors.append(
                .forbidden(
                    path.child("additionalProperties"),
                    "additionalProperties and properties are mutual exclusive"))
        }
        checkBelow(schema, path, place)
        if schema["x-kubernetes-preserve-unknown-fields"].bool == false {
            canBeStructural = false
            errors.append(
                .invalid(
                    path.child("x-kubernetes-preserve-unknown-fields"), false,
                    "must be true or undefined"))
        }
        errors += MergeRules.problems(Field(schema, path))
        errors += RuleForm.problems(schema, at: path)
    }

    private mutating func checkBelow(_ schema: Value, _ path: FieldPath, _ place: Place) {
        let below: Place = place == .metadata ? .metadata : .elsewhere
        if let additional = schema["additionalProperties"], additional.object != nil {
            check(additional, path.child("additionalProperties"), below)
        }
        for (name, property) in (schema["properties"].object ?? Object()).sorted {
            let isMetadata = place == .root && name == "metadata"
            check(property, path.child("properties").key(name), isMetadata ? .metadata : below)
        }
        for (nested, place) in Junctors.nested(in: schema, at: path) { check(nested, place, below) }
        if let items = schema["items"], items.object != nil {
            check(items, path.child("items"), below)
        }
    }
}

/// The subschemas in `not`, `allOf`, `oneOf` and `anyOf`, which may only add restrictions.
enum Junctors {
    static func nested(
        in schema: Value, at path: FieldPath
    ) -> [(schema: Value, path: FieldPath)] {
        let not = schema["not"].map { [($0, path.child("not"))] } ?? []
        return not
            + ["allOf", "oneOf", "anyOf"].flatMap { name in
                (schema[name].array ?? []).enumerated().map {
                    ($0.element, path.child(name).index($0.offset))
                }
            }
    }
}
