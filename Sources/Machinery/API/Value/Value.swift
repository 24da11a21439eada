import Encoding

/// One JSON value, immutable and shared. Every API object is stored in this form.
///
/// The store, the watch cache, informers and controllers all hold the same tree. Copying a value
/// copies a reference; changing it copies only the path to the change.
package enum Value: Hashable, Sendable {
    case null
    case bool(Bool)
    case int(Int64)
    /// A number with a fraction or an exponent, or beyond Int64.
    case double(Double)
    case string(String)
    case array([Value])
    case object(Object)
}

extension Value {
    /// The member called `name`; nil if it is missing or if this is not an object.
    ///
    /// Assigning nil removes the member. Assigning to a member of a non-object turns the value into
    /// an object, so that `pod["metadata"]["labels"]["app"] = "web"` builds what it needs.
    package subscript(name: String) -> Value? {
        get { if case .object(let object) = self { object[name] } else { nil } }
        set {
            var object = self.object ?? Object()
            self = .null
            object[name] = newValue
            self = .object(object)
        }
        _modify {
            var object = self.object ?? Object()
            self = .null
            defer { self = .object(object) }
            yield &object[name]
        }
    }

    package var string: String? { if case .string(let text) = self { text } else { nil } }
    package var bool: Bool? { if case .bool(let flag) = self { flag } else { nil } }
    package var array: [Value]? { if case .array(let items) = self { items } else { nil } }
    package var object: Object? { if case .object(let object) = self { object } else { nil } }
    /// Whether both are the same scalar, or the same list or object in memory. Always false for doubles.
    @inline(__always) package func isIdentical(to other: Value) -> Bool {
        // A switch over both values at once would copy them.
        switch self {
        case .null: other.isNull
        case .bool(let left): if case .bool(let right) = other { left == right } else { false }
        case .int(let left): if case .int(let right) = other { left == right } else { false }
        case .double: false
        case .string(let left):
            if case .string(let right) = other { left.hasSameBytes(as: right) } else { false }
        case .array(let left):
            if case .array(let right) = other { left.sharesStorage(with: right) } else { false }
        case .object(let left):
            if case .object(let right) = other { left.sharesMembers(with: right) } else { false }
        }
    }

    /// Strings are equal if their bytes are, as in Go.
    @inline(__always) package static func == (left: Value, right: Value) -> Bool {
        left.isIdentical(to: right) || left.hasEqualParts(as: right)
    }

    /// Compares the cases that `isIdentical` does not decide: doubles, list items and object members.
    @inline(never)
    private func hasEqualParts(as other: Value) -> Bool {
        switch (self, other) {
        case (.double(let left), .double(let right)): left == right
        case (.object(let left), .object(let right)): left == right
        case (.array(let left), .array(let right)):
            left.count == right.count && left.indices.allSatisfy { left[$0] == right[$0] }
        default: false
        }
    }

    package func hash(into hasher: inout Hasher) {
        switch self {
        case .null: hasher.combine(0xFE as UInt8)
        case .bool(let flag): hasher.combine(flag)
        case .int(let number): hasher.combine(number)
        case .double(let number): hasher.combine(number)
        case .string(let text): hasher.combine(ExactString(text))
        case .array(let items): hasher.combine(items)
        case .object(let object): hasher.combine(object)
        }
    }

    package var isNull: Bool { if case .null = self { true } else { false } }

    /// The number as an integer; nil for a fraction.
    package var int: Int? {
        switch self {
        case .int(let number): Int(number)
        case .double(let number): Int(exactly: number)
        default: nil
        }
    }

    /// The first list item whose member `key` equals `text`, such as the condition with a given type.
    package func item(where key: String, is text: String) -> Value? {
        array?.first { $0[key].string?.hasSameBytes(as: text) == true }
    }

    /// The object's string-valued members as a dictionary, as for labels and annotations.
    package var stringMap: [String: String]? {
        guard let object else { return nil }
        var map = [String: String](minimumCapacity: object.count)
        for (name, value) in object { map[name] = value.string }
        return map
    }

    /// An object with string members in the order of their names.
    package init(stringMap: [String: String]) {
        self = .object(
            Object(
                uniqueMembers: stringMap.sorted { $0.key.precedesByBytes($1.key) }.map {
                    ($0.key, .string($0.value))
                }))
    }
}

extension Value? {
    /// Allows reading and assigning even if intermediate members are missing: `value["spec"]["nodeName"]`.
    package subscript(name: String) -> Value? {
        get { if case .some(let value) = self { value[name] } else { nil } }
        set {
            var value = take() ?? .object(Object())
            value[name] = newValue
            self = value
        }
        _modify {
            var value = take() ?? .object(Object())
            defer { self = value }
            yield &value[name]
        }
    }

    package var string: String? { self?.string }
    package var int: Int? { self?.int }
    package var bool: Bool? { self?.bool }
    package var array: [Value]? { self?.array }
    package var object: Object? { self?.object }
    package var stringMap: [String: String]? { self?.stringMap }
}

// There is no nil literal, because it would make `empty ? nil : value` silently produce a null member instead of
// omitting the member.
extension Value: ExpressibleByStringLiteral, ExpressibleByIntegerLiteral,
    ExpressibleByBooleanLiteral, ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral,
    ExpressibleByFloatLiteral
{
    package init(stringLiteral text: String) { self = .string(text) }
    package init(integerLiteral number: Int64) { self = .int(number) }
    package init(booleanLiteral flag: Bool) { self = .bool(flag) }
    package init(floatLiteral number: Double) { self = .double(number) }
    package init(arrayLiteral items: Value...) { self = .array(items) }
    /// Members keep the order of the literal.
    package init(dictionaryLiteral members: (String, Value)...) { self = .object(Object(members)) }
}
