package import API

/// A value together with its field path, so that validation errors can name the field.
///
/// ```swift
/// let port = Field(service)["spec"]["ports"].items[0]["port"]
/// port.mustBePortNumber()        // spec.ports[0].port: Invalid value: 0: must be between ...
/// ```
/// A method that returns a `FieldError` builds one error. A check, whose name begins with `must`, returns all errors
/// that it finds (`Field+Checks.swift`).
package struct Field {
    package let value: Value?
    package let path: FieldPath

    package init(_ value: Value?, _ path: FieldPath = "") {
        self.value = value
        self.path = path
    }

    /// The field `name` of the object, which may be missing.
    package subscript(name: String) -> Field {
        let member = value[name]
        return Field(member, member.object == nil ? path.leaf(name) : path.child(name))
    }

    /// The field `name`. Error messages show `shown` instead of `name`.
    func named(_ name: String, _ shown: String) -> Field { Field(value[name], path.child(shown)) }

    /// The map's entry for `key`, with a path such as `limits[cpu]`.
    package func entry(_ key: String) -> Field { Field(value[key], path.key(key)) }

    /// The items of a list.
    package var items: [Field] {
        guard let items = value.array else { return [] }
        return items.indices.map { Field(items[$0], path.index($0)) }
    }

    /// The keys of a map, sorted.
    package var keys: [String] { (value.object ?? Object()).sorted.names }

    // MARK: - Reading

    package var isSet: Bool { value.map { !$0.isNull } ?? false }
    package var text: String { value.string ?? "" }
    package var isTrue: Bool { value.bool ?? false }
    var number: Int? { value.int }
    var quantity: Quantity? { value.flatMap { Quantity($0) } }
    package var texts: [String] { (value.array ?? []).map { $0.string ?? "" } }

    /// Whether the value is missing, or is an empty string, list or map.
    package var isEmpty: Bool {
        switch value {
        case nil, .null?: true
        case .string(let text)?: text.isEmpty
        case .array(let items)?: items.isEmpty
        case .object(let object)?: object.isEmpty
        default: false
        }
    }

    // MARK: - Telling what is wrong

    package func required(_ detail: String = "") -> FieldError { .required(path, detail) }
    package func forbidden(_ detail: String) -> FieldError { .forbidden(path, detail) }
    func duplicate(_ shown: Value? = nil) -> FieldError {
        .duplicate(path, shown ?? value ?? "")
    }
    func notFound() -> FieldError { .notFound(path, .string(text)) }
    /// Builds a NotSupported error that shows `shown`, or the field's value if `shown` is nil.
    package func notSupported(_ supported: [String], showing shown: Value? = nil) -> FieldError {
        .notSupported(path, shown ?? value ?? "", supported: supported)
    }
    /// The error for a list that is longer than `limit`.
    func tooMany(_ limit: Int) -> FieldError {
        .tooMany(path, count: value.array?.count ?? 0, limit: limit)
    }
    /// Builds an Invalid error that shows `shown`, or the field's value if `shown` is nil.
    package func invalid(_ detail: String, showing shown: Value? = nil) -> FieldError {
        .invalid(path, shown ?? value ?? .null, detail)
    }
}

/// A result builder that collects the errors of the checks in a function's body, in order.
///
/// ```swift
/// @Findings static func problems(_ port: Field) -> [FieldError] {
///     port["port"].mustBePortNumber()
///     if port["name"].isEmpty { port["name"].required() }
/// }
/// ```
@resultBuilder
package enum Findings {
    package static func buildExpression(_ error: FieldError) -> [FieldError] { [error] }
    package static func buildExpression(_ errors: [FieldError]) -> [FieldError] { errors }
    package static func buildBlock() -> [FieldError] { [] }
    package static func buildPartialBlock(first: [FieldError]) -> [FieldError] { first }
    package static func buildPartialBlock(accumulated: [FieldError], next: [FieldError])
        -> [FieldError]
    {
        accumulated + next
    }
    package static func buildOptional(_ part: [FieldError]?) -> [FieldError] { part ?? [] }
    package static func buildEither(first: [FieldError]) -> [FieldError] { first }
    package static func buildEither(second: [FieldError]) -> [FieldError] { second }
    package static func buildArray(_ parts: [[FieldError]]) -> [FieldError] {
        Array(parts.joined())
    }
}

/// Remembers the items of a list in order to find duplicates.
package final class Seen {
    private var known: Set<String>

    package init(_ known: [String] = []) { self.known = Set(known) }

    /// Reports `field` as a duplicate if it was seen before; `key` identifies a non-string value.
    package func mustBeNew(
        _ field: Field, as key: String? = nil, showing shown: @autoclosure () -> Value? = nil
    ) -> [FieldError] {
        known.insert(key ?? field.text).inserted ? [] : [field.duplicate(shown())]
    }
}
