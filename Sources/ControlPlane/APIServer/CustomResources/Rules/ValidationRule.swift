import API
import CEL
import Encoding

/// One entry of `x-kubernetes-validations`: an expression that must be true. The expression can use `self` and, on an
/// update, `oldSelf`.
///
/// Upstream: kubernetes apiextensions-apiserver/pkg/apiserver/schema/cel/compilation.go.
struct ValidationRule: Sendable {
    let rule: String
    let message: String
    let reason: String
    let fieldPath: String
    /// Whether `oldSelf` is an optional, so that the rule also applies on creation.
    let hasOptionalOldSelf: Bool
    let usesOldSelf: Bool
    let program: Result<Program, CompileIssues>
    let messageProgram: Result<Program, CompileIssues>?

    /// Whether the rule compares a value with its old value, and therefore applies only to updates.
    var isTransition: Bool { usesOldSelf && !hasOptionalOldSelf }

    init(_ source: Value, type: CELType) {
        rule = source["rule"].string ?? ""
        message = source["message"].string ?? ""
        reason = source["reason"].string ?? ""
        fieldPath = source["fieldPath"].string ?? ""
        hasOptionalOldSelf = source["optionalOldSelf"].bool ?? false
        let variables = ["self": type, "oldSelf": hasOptionalOldSelf ? .optional(type) : type]
        func compiled(_ text: String) -> Result<Program, CompileIssues> {
            Result { () throws(CompileIssues) in try Program(text, variables: variables) }
        }
        program = compiled(rule)
        messageProgram = source["messageExpression"].string.map(compiled)
        usesOldSelf = (try? program.get())?.mentions("oldSelf") ?? false
    }

    /// The rule's message, or its expression if it has no message.
    var shownRule: String { (message.isEmpty ? rule : message).trimmed }

    /// The error for a `value` at `path` that fails the rule. Lists and objects are too large to
    /// show.
    func failure(_ detail: String, at path: FieldPath, _ value: Value) -> FieldError {
        let place = FieldPath(
            path.description + (path.description.isEmpty ? fieldPath.dropFirst() : fieldPath[...]))
        let isShown = value.array == nil && value.object == nil
        return switch reason {
        case "FieldValueForbidden": .forbidden(place, detail)
        case "FieldValueRequired": .required(place, detail)
        case "FieldValueDuplicate": .duplicate(place, value)
        default: FieldError(.invalid, place, value: isShown ? value : nil, detail: detail)
        }
    }
}
