import API

/// A CEL map: either a wrapped JSON object, or entries that an expression built.
package struct CELMap: Sendable {
    /// Numerically equal keys, such as 1 and 1u, are the same key.
    private enum Key: Hashable {
        case bool(Bool)
        case number(Int128)
        case string(String)

        init?(_ value: CELValue) {
            switch value {
            case .bool(let flag): self = .bool(flag)
            case .int(let number): self = .number(Int128(number))
            case .uint(let number): self = .number(Int128(number))
            case .double(let number):
                guard let number = Int128(exactly: number) else { return nil }
                self = .number(number)
            case .string(let text): self = .string(text)
            default: return nil
            }
        }
    }

    private enum Storage: Sendable {
        case object(Object, CELType)
        case built([(key: CELValue, value: CELValue)], positions: [Key: Int])
    }
    private var storage: Storage
    /// The message type, if the map comes from a message literal.
    var typeName: String?

    init(_ object: Object, as type: CELType) { storage = .object(object, type) }

    package init() { storage = .built([], positions: [:]) }

    package var count: Int {
        switch storage {
        case .object(let object, _): object.count
        case .built(let entries, _): entries.count
        }
    }

    /// The entries, in the object's order or in insertion order.
    var entries: [(key: CELValue, value: CELValue)] {
        switch storage {
        case .object(let object, let type):
            object.map { (.string($0.name), CELValue($0.value, as: Self.type($0.name, in: type))) }
        case .built(let entries, _): entries
        }
    }

    subscript(key: CELValue) -> CELValue? {
        switch storage {
        case .object(let object, let type):
            guard case .string(let name) = key else { return nil }
            return object[name].map { CELValue($0, as: Self.type(name, in: type)) }
        case .built(let entries, let positions):
            return Key(key).flatMap { positions[$0] }.map { entries[$0].value }
        }
    }

    /// The value of the field that is written as `name` in an expression.
    func field(_ name: String) -> CELValue? {
        if case .object(_, .object(let type)) = storage, let field = type.field(name) {
            return self[.string(field.name)]
        }
        return self[.string(name)]
    }

    /// Adds an entry.
    ///
    /// - Throws: If the key is a duplicate or has an unsupported type.
    package mutating func insert(_ key: CELValue, _ value: CELValue) throws(CELError) {
        guard case .built(var entries, var positions) = storage else { return }
        guard let index = Key(key) else { throw CELError("unsupported key type") }
        guard positions[index] == nil else {
            throw CELError("insert failed: key \(key.string ?? "") already exists")
        }
        storage = .built([], positions: [:])  // Avoids a copy on write.
        positions[index] = entries.count
        entries.append((key, value))
        storage = .built(entries, positions: positions)
    }

    private static func type(_ name: String, in type: CELType) -> CELType {
        switch type {
        case .map(_, let value): value
        case .object(let object): object.field(name)?.type ?? .dyn
        default: .dyn
        }
    }
}
