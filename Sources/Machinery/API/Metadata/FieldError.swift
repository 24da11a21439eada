import Encoding

/// The path of an invalid field in an object, such as `spec.containers[0].env[1].name`.
package struct FieldPath: Hashable, Sendable, CustomStringConvertible,
    ExpressibleByStringLiteral
{
    /// A path is stored as steps, because validation builds a path for every field but prints very few of them.
    private enum Step: Sendable {
        case empty
        indirect case root(String)
        indirect case child(Step, String)
        indirect case index(Step, Int)
        indirect case key(Step, String)

        var text: String {
            switch self {
            case .empty: return ""
            case .root(let text): return text
            case .child(let parent, let name):
                let text = parent.text
                return text.isEmpty ? name : "\(text).\(name)"
            case .index(let parent, let index): return "\(parent.text)[\(index)]"
            case .key(let parent, let key): return "\(parent.text)[\(key)]"
            }
        }
    }
    private let steps: Step
    /// The last member, stored outside `steps` to save an allocation.
    private var member: String?

    package init(_ description: String = "") {
        steps = description.isEmpty ? .empty : .root(description)
    }
    package init(stringLiteral text: String) { self.init(text) }
    private init(steps: Step, member: String? = nil) {
        self.steps = steps
        self.member = member
    }

    private var last: Step { member.map { .child(steps, $0) } ?? steps }

    package var description: String { last.text }

    /// A member of the object at this path.
    package func child(_ name: String) -> FieldPath { FieldPath(steps: .child(last, name)) }

    /// Like `child`, but cheaper as long as no further paths are derived from the result.
    package func leaf(_ name: String) -> FieldPath { FieldPath(steps: last, member: name) }

    /// An item of the list at this path.
    package func index(_ index: Int) -> FieldPath { FieldPath(steps: .index(last, index)) }

    /// A member of the map at this path.
    package func key(_ key: String) -> FieldPath { FieldPath(steps: .key(last, key)) }

    package static func == (left: FieldPath, right: FieldPath) -> Bool {
        left.description == right.description
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(description) }
}

/// A validation error for one field, with upstream's message.
///
/// Upstream: kubernetes apimachinery/pkg/util/validation/field/errors.go.
package struct FieldError: Hashable, Sendable, CustomStringConvertible {
    package enum Kind: String, Hashable, Sendable {
        case notFound = "FieldValueNotFound"
        case required = "FieldValueRequired"
        case duplicate = "FieldValueDuplicate"
        case invalid = "FieldValueInvalid"
        case notSupported = "FieldValueNotSupported"
        case forbidden = "FieldValueForbidden"
        case tooLong = "FieldValueTooLong"
        case tooMany = "FieldValueTooMany"
        case internalError = "InternalError"
        case typeInvalid = "FieldValueTypeInvalid"

        var title: String {
            switch self {
            case .notFound: "Not found"
            case .required: "Required value"
            case .duplicate: "Duplicate value"
            case .invalid, .typeInvalid: "Invalid value"
            case .notSupported: "Unsupported value"
            case .forbidden: "Forbidden"
            case .tooLong: "Too long"
            case .tooMany: "Too many"
            case .internalError: "Internal error"
            }
        }
    }

    package var kind: Kind
    package var path: FieldPath
    /// The invalid value; nil if the message does not show the value.
    package var value: Value?
    package var detail: String

    package init(_ kind: Kind, _ path: FieldPath, value: Value? = nil, detail: String = "") {
        self.kind = kind
        self.path = path
        self.value = value
        self.detail = detail
    }

    /// The message without the field path: `Invalid value: "x": must be ...`.
    package var body: String {
        var text = kind.title
        if let value { text += ": " + Self.shown(value) }
        if !detail.isEmpty { text += ": " + detail }
        return text
    }

    package var description: String { "\(path): \(body)" }

    package var cause: Status.Cause {
        Status.Cause(reason: kind.rawValue, message: body, field: path.description)
    }

    private static func shown(_ value: Value) -> String {
        if case .string(let text) = value { GoText.quoted(text) } else { GoText.json(value) }
    }
}

// MARK: - Common errors

extension FieldError {
    package static func required(_ path: FieldPath, _ detail: String = "") -> FieldError {
        FieldError(.required, path, detail: detail)
    }
    package static func invalid(_ path: FieldPath, _ value: Value, _ detail: String) -> FieldError {
        FieldError(.invalid, path, value: value, detail: detail)
    }
    package static func typeInvalid(
        _ path: FieldPath, _ value: Value, _ detail: String
    ) -> FieldError {
        FieldError(.typeInvalid, path, value: value, detail: detail)
    }
    package static func forbidden(_ path: FieldPath, _ detail: String) -> FieldError {
        FieldError(.forbidden, path, detail: detail)
    }
    package static func duplicate(_ path: FieldPath, _ value: Value) -> FieldError {
        FieldError(.duplicate, path, value: value)
    }
    package static func notFound(_ path: FieldPath, _ value: Value) -> FieldError {
        FieldError(.notFound, path, value: value)
    }
    /// The error for an unsupported value. The message lists `supported` in the given order.
    package static func notSupported(
        _ path: FieldPath, _ value: Value, supported: [String]
    ) -> FieldError {
        let list = supported.map(GoText.quoted).joined(separator: ", ")
        return FieldError(
            .notSupported, path, value: value,
            detail: list.isEmpty ? "" : "supported values: " + list)
    }
    package static func tooLong(_ path: FieldPath, limit: Int) -> FieldError {
        FieldError(.tooLong, path, detail: "may not be more than \(limit) bytes")
    }
    package static func tooMany(_ path: FieldPath, count: Int, limit: Int) -> FieldError {
        FieldError(
            .tooMany, path, value: .int(Int64(count)),
            detail: "must have at most \(limit) item" + (limit == 1 ? "" : "s"))
    }
    package static func internalError(_ path: FieldPath, _ detail: String) -> FieldError {
        FieldError(.internalError, path, detail: detail)
    }
}

/// All validation errors of an object. Validation does not stop at the first error.
package typealias FieldErrorList = [FieldError]

extension [FieldError] {
    /// Skips empty lists. Nearly all error lists are empty, and `Array`'s operator allocates even for those.
    package static func += (errors: inout [FieldError], more: [FieldError]) {
        if !more.isEmpty { errors.append(contentsOf: more) }
    }

    /// Concatenates two lists. Like `+=`, this operator does not allocate for empty lists.
    package static func + (errors: [FieldError], more: [FieldError]) -> [FieldError] {
        var errors = errors
        errors += more
        return errors
    }
}
