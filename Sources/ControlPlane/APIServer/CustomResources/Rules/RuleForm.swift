import API
import Encoding
import Kinds

/// Validates the fields of a schema's CEL rules before they are compiled.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go.
enum RuleForm {
    private static let reasons = Allowed.ValidationRule.reason

    static func problems(_ schema: Value, at path: FieldPath) -> [FieldError] {
        Field(schema, path)["x-kubernetes-validations"].items.flatMap { problems($0, of: schema) }
    }

    @Findings
    private static func problems(_ rule: Field, of schema: Value) -> [FieldError] {
        let message = rule["message"]
        let text = rule["rule"].text.trimmed
        if text.isEmpty {
            rule["rule"].required("rule is not specified")
        } else if !message.isEmpty {
            mustBeOneLine(message)
        } else if text.contains(where: \.isNewline) {
            message.required("message must be specified if rule contains line breaks")
        }
        if isBlank(rule["messageExpression"]) {
            rule["messageExpression"].required("messageExpression must be non-empty if specified")
        }
        rule["reason"].mayBeOneOf(reasons)
        let place = rule["fieldPath"]
        if !place.isEmpty {
            mustBeOneLine(place)
            if case .failure = SchemaPath.find(
                place.text, in: StructuralSchema(schema), allowsKeys: true)
            {
                place.invalid("must be a valid path")
            }
        }
    }

    private static func isBlank(_ field: Field) -> Bool {
        !field.isEmpty && field.text.trimmed.isEmpty
    }

    @Findings
    private static func mustBeOneLine(_ field: Field) -> [FieldError] {
        if isBlank(field) {
            field.invalid("must be non-empty if specified")
        } else if field.text.contains(where: \.isNewline) {
            field.invalid("must not contain line breaks")
        }
    }
}
