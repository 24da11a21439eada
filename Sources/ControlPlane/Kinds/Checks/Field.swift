import API

/// A value together with where it stands, so that whoever finds it wrong can say where.
///
/// ```swift
/// let port = Field(service)["spec"]["ports"].items[0]["port"]
/// port.mustBePortNumber()        // spec.ports[0].port: Invalid value: 0: must be between ...
/// ```
/// What is wrong is told by the members that return a `FieldError`; the checks, whose names begin
/// with `must`, return what they find (`Field+Checks.swift`).
struct Field {
    let value: Value?
    let path: FieldPath

    init(_ value: Value?, _ path: FieldPath = "") { (self.value, self.path) = (value, path) }

    /// A member of the object, whether it is there or not.
    subscript(name: String) -> Field { Field(value[name], path.child(name)) }

    /// The same, under the name that messages know it by.
    func named(_ name: String, _ shown: String) -> Field { Field(value[name], path.child(shown)) }

    /// What a map holds for `key`: `limits[cpu]`.
    func entry(_ key: String) -> Field { Field(value[key], path.key(key)) }

    /// The items of a list.
    var items: [Field] {
        (value.array ?? []).enumerated().map { Field($0.element, path.index($0.offset)) }
    }

    /// The keys of a map, sorted.
    var keys: [String] { (value.object ?? Object()).sorted.names }

    // MARK: - Reading

    var isSet: Bool { value.map { !$0.isNull } ?? false }
    var text: String { value.string ?? "" }
    var isTrue: Bool { value.bool ?? false }
    var number: Int? { value.int }
    var quantity: Quantity? { value.flatMap { Quantity($0) } }
    var texts: [String] { (value.array ?? []).map { $0.string ?? "" } }

    /// Whether it is missing, or a text, list or map without content.
    var isEmpty: Bool {
        switch value {
        case nil, .null?: true
        case .string(let text)?: text.isEmpty
        case .array(let items)?: items.isEmpty
        case .object(let object)?: object.isEmpty
        default: false
        }
    }

    // MARK: - Telling what is wrong

    func required(_ detail: String = "") -> FieldError { .required(path, detail) }
    func forbidden(_ detail: String) -> FieldError { .forbidden(path, detail) }
    func duplicate(_ shown: Value? = nil) -> FieldError {
        .duplicate(path, shown ?? value ?? "")
    }
    func notFound() -> FieldError { .notFound(path, .string(text)) }
    /// The message shows `shown`, or else the value.
    func notSupported(_ supported: [String], showing shown: Value? = nil) -> FieldError {
        .notSupported(path, shown ?? value ?? "", supported: supported)
    }
    /// The list is longer than `limit`.
    func tooMany(_ limit: Int) -> FieldError {
        .tooMany(path, count: value.array?.count ?? 0, limit: limit)
    }
    /// The message shows `shown`, or else the value.
    func invalid(_ detail: String, showing shown: Value? = nil) -> FieldError {
        .invalid(path, shown ?? value ?? .null, detail)
    }
}

/// Puts together what the checks in a function's body find, line by line, in their order.
///
/// ```swift
/// @Findings static func problems(_ port: Field) -> [FieldError] {
///     port["port"].mustBePortNumber()
///     if port["name"].isEmpty { port["name"].required() }
/// }
/// ```
@resultBuilder
enum Findings {
    static func buildExpression(_ error: FieldError) -> [FieldError] { [error] }
    static func buildExpression(_ errors: [FieldError]) -> [FieldError] { errors }
    static func buildBlock() -> [FieldError] { [] }
    static func buildBlock(_ parts: [FieldError]...) -> [FieldError] {
        parts.allSatisfy(\.isEmpty) ? [] : Array(parts.joined())
    }
    static func buildOptional(_ part: [FieldError]?) -> [FieldError] { part ?? [] }
    static func buildEither(first: [FieldError]) -> [FieldError] { first }
    static func buildEither(second: [FieldError]) -> [FieldError] { second }
    static func buildArray(_ parts: [[FieldError]]) -> [FieldError] { Array(parts.joined()) }
}

/// What a list has had already, to find what comes twice.
final class Seen {
    private var known: Set<String>

    init(_ known: [String] = []) { self.known = Set(known) }

    /// Finds `field` a duplicate if the same was here before; `key` stands for it if it is no text.
    func mustBeNew(
        _ field: Field, as key: String? = nil, showing shown: Value? = nil
    ) -> [FieldError] {
        known.insert(key ?? field.text).inserted ? [] : [field.duplicate(shown)]
    }
}
