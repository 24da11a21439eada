import API
import Kinds

/// Validates the schema of a CustomResourceDefinition.
///
/// ```
/// SupportRules      what JSON Schema has, and custom resources have not
/// StructureRules    a type for every field                  ("structural")
/// DefaultRules      defaults that the schema itself accepts
/// CELRules          expressions that can be run
/// ```
/// Defaults are checked only if the schema is structural. Expressions are checked only if the defaults are valid.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go
/// ValidateCustomResourceDefinitionOpenAPISchema.
enum SchemaRules {
    static func problems(
        _ schema: Value, at path: FieldPath, hasStatus: Bool = false
    ) -> [FieldError] {
        var errors = hasStatus ? problemsWithStatus(schema, at: path) : []
        if schema["nullable"].bool == true {
            errors.append(
                .forbidden(path.child("nullable"), "nullable cannot be true at the root"))
        }
        let support = SupportRules(schema, at: path)
        guard support.canBeStructural else {
            errors += support.errors
            // `$schema` is the only keyword that makes a schema non-structural but causes no error itself.
            return errors.isEmpty
                ? [.invalid(path, "", "OpenAPIV3Schema 'schema' is not supported")] : errors
        }
        let structure = StructuralSchema(schema)
        var problems = StructureRules.problems(schema, at: path)
        if problems.isEmpty { problems = DefaultRules.problems(structure, at: path) }
        errors += problems + support.errors
        if problems.isEmpty {
            errors += CELRules.problems(structure, at: path, except: support.flawed)
        }
        return errors
    }

    // MARK: - Beside a status subresource

    /// The keywords allowed at the root of a schema with a status subresource.
    private static let membersAtRoot = [
        "description", "type", "format", "title", "maximum", "exclusiveMaximum", "minimum",
        "exclusiveMinimum", "maxLength", "minLength", "pattern", "maxItems", "minItems",
        "uniqueItems", "multipleOf", "required", "items", "properties", "externalDocs", "example",
        "x-kubernetes-preserve-unknown-fields", "x-kubernetes-validations",
    ]

    /// Checks that the root schema has only simple keywords, because the server extracts the `status` schema by name.
    private static func problemsWithStatus(_ schema: Value, at path: FieldPath) -> [FieldError] {
        if let type = schema["type"].string, type != "object" {
            return [
                .invalid(
                    path.child("type"), .string(type),
                    "only \"object\" is allowed as the type at the root of the schema if the status "
                        + "subresource is enabled")
            ]
        }
        let other = (schema.object ?? Object()).names.filter { !membersAtRoot.contains($0) }
        if other.isEmpty { return [] }
        let allowed = membersAtRoot.map(GoStruct.goName).joined(separator: " ")
        return [
            .invalid(
                path, GoStruct.shown(schema, as: "apiextensions/v1.JSONSchemaProps"),
                "only [\(allowed)] fields are allowed at the root of the schema if the status "
                    + "subresource is enabled")
        ]
    }
}
