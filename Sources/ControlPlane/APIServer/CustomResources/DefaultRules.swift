import API

/// Checks that a schema's default values are valid under the schema.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver/schema/defaulting/validation.go.
enum DefaultRules {
    /// Checks the defaults in `schema`, its properties and its items. `additionalProperties` is
    /// skipped, because it names no field that could be defaulted.
    static func problems(_ schema: StructuralSchema, at path: FieldPath) -> [FieldError] {
        var errors = schema.defaultValue.map { problems($0, schema, path.child("default")) } ?? []
        for (name, property) in schema.properties {
            errors += problems(property, at: path.child("properties").key(name))
        }
        if let items = schema.items { errors += problems(items, at: path.child("items")) }
        return errors
    }

    private static func problems(
        _ value: Value, _ schema: StructuralSchema, _ path: FieldPath
    ) -> [FieldError] {
        var errors = SchemaValidator.problems(value, schema)
        if errors.isEmpty, let rules = RuleTree(schema, isRoot: false) {
            errors = RuleValidator.problems(value, rules, old: nil, warning: nil)
        }
        // The errors' paths are relative to the default value, so prefix them with `path`.
        for index in errors.indices {
            let inner = errors[index].path.description
            errors[index].path = ["", "<nil>"].contains(inner) ? path : path.child(inner)
        }
        guard !schema.pruned(value, isResource: false).unknown.isEmpty else { return errors }
        return [.invalid(path, value.sortedThroughout, "must not have unknown fields")] + errors
    }
}
