import Encoding

/// Brings a received object into the canonical form in which the API server stores and writes it.
///
/// In that form, fields are in their type's order, map members are sorted, and scalars have their canonical text. There
/// are no nulls or unknown fields. An object that is already canonical is returned without a copy. Nearly all objects
/// that components send are canonical.
struct ObjectDecoder {
    private let schema: Schema
    private let fillsZeros: Bool
    private let keepsEmptyLists: Bool
    /// Paths of unknown fields, relative to the value being decoded.
    private(set) var unknownFields: [String] = []

    init(schema: Schema, fillsZeros: Bool, keepsEmptyLists: Bool = false) {
        self.schema = schema
        self.fillsZeros = fillsZeros
        self.keepsEmptyLists = keepsEmptyLists
    }

    /// The canonical form of a whole object. Subtrees shared with the canonical object `known` are
    /// skipped.
    mutating func decode(
        _ object: Object, as type: TypeSchema, like known: Object? = nil
    ) throws(TypeMismatch) -> Object {
        try canonical(object, type, like: known) ?? object
    }

    // MARK: Values

    private mutating func canonical(
        _ value: Value, _ type: FieldType, like known: Value? = nil
    ) throws(TypeMismatch) -> Value? {
        switch type {
        case .object(let name):
            guard let schema = schema.type(named: name) else { return nil }
            guard case .object(let object) = value else {
                throw TypeMismatch(given: value, expected: TypeMismatch.goName(type))
            }
            return try canonical(object, schema, like: known?.object).map { .object($0) }
        case .array(let item):
            guard case .array(let items) = value else {
                throw TypeMismatch(given: value, expected: TypeMismatch.goName(type))
            }
            return try canonical(items, item, like: known?.array).map { .array($0) }
        case .map(let item):
            guard case .object(let object) = value else {
                throw TypeMismatch(given: value, expected: TypeMismatch.goName(type))
            }
            return try canonicalMap(object, item).map { .object($0) }
        default: return try ScalarDecoder.canonical(value, type)
        }
    }

    private mutating func canonical(
        _ items: [Value], _ type: FieldType, like known: [Value]?
    ) throws(TypeMismatch) -> [Value]? {
        if let known, items.sharesStorage(with: known) { return nil }
        var changed: [Value]?
        for (index, item) in items.enumerated() {
            let unknown = unknownFields.count
            let before = known.flatMap { index < $0.count ? $0[index] : nil }
            let replacement =
                item.isNull ? Self.zero(of: type) : try canonical(item, type, like: before)
            if unknownFields.count > unknown { prefixUnknown(from: unknown, "[\(index)]") }
            if let replacement {
                if changed == nil { changed = items }
                changed?[index] = replacement
            }
        }
        return changed
    }

    private mutating func canonicalMap(
        _ object: Object, _ type: FieldType
    ) throws(TypeMismatch) -> Object? {
        var members: [Object.Member]?
        var isSorted = true
        var previous: String?
        for (index, member) in object.enumerated() {
            if let previous, !previous.precedesByBytes(member.name) { isSorted = false }
            previous = member.name
            let unknown = unknownFields.count
            let replacement =
                member.value.isNull ? Self.zero(of: type) : try canonical(member.value, type)
            if unknownFields.count > unknown { prefixUnknown(from: unknown, member.name) }
            if let replacement {
                if members == nil { members = Array(object) }
                members?[index].value = replacement
            }
        }
        if isSorted { return members.map { Object(uniqueMembers: $0) } }
        return members.map { Object(uniqueMembers: $0) }?.sorted ?? object.sorted
    }

    /// Decodes a field that holds either a JSON schema or another value. Go uses custom decoders for such fields, and
    /// those decoders do not report unknown fields.
    private mutating func canonical(
        _ value: Value, as message: FieldSchema.Message
    ) throws(TypeMismatch) -> Value? {
        let unknown = unknownFields.count
        defer { unknownFields.removeSubrange(unknown...) }
        switch (message, value) {
        case (.empty, _), (.schemaOrBool, .bool): return nil
        case (.schemaOrArray, .array(let items)):
            return try canonical(items, .object(SchemaChoice.type), like: nil).map { .array($0) }
        case (_, .object): return try canonical(value, .object(SchemaChoice.type))
        default: throw TypeMismatch("boolean or JSON schema expected")
        }
    }

    // MARK: Objects

    private mutating func canonical(
        _ object: Object, _ type: TypeSchema, like known: Object?
    ) throws(TypeMismatch) -> Object? {
        if let known, object.sharesMembers(with: known) { return nil }
        guard isInOrder(object, type) else { return try rebuilt(object, type, like: known) }
        var members: [Object.Member]?
        var cursor = 0
        for (index, member) in object.enumerated() {
            cursor = type.position(of: member.name, from: cursor) ?? cursor
            let before = known?.member(member.name, near: index)
            if before?.isIdentical(to: member.value) == true { continue }
            guard
                let value = try canonicalMember(member, type.fields[cursor], type, like: before)
            else { continue }
            if members == nil { members = Array(object) }
            members?[index].value = value
        }
        return members.map { Object(uniqueMembers: $0) }
    }

    /// Whether the object has only known members, in the order of the type's fields, and none must be dropped or added.
    private func isInOrder(_ object: Object, _ type: TypeSchema) -> Bool {
        var cursor = 0
        var written = 0
        for index in object.indices {
            guard let position = type.position(of: object.members[index].name, from: cursor),
                !isDropped(object.members[index].value, type.fields[position])
            else { return false }
            if type.fields[position].zero.isWritten { written += 1 }
            cursor = position + 1
        }
        return !fillsZeros || written == type.alwaysWritten.count
    }

    private mutating func rebuilt(
        _ object: Object, _ type: TypeSchema, like known: Object?
    ) throws(TypeMismatch) -> Object? {
        var positions = [Int]()
        var members = [Object.Member]()
        positions.reserveCapacity(object.count + 2)
        members.reserveCapacity(object.count + 2)
        func insert(_ value: Value, at position: Int) {
            positions.append(position)
            members.append((type.fields[position].name, value))
            // Most members come in order, and need no swap.
            var index = positions.count - 1
            while index > 0, positions[index - 1] >= position {
                positions.swapAt(index - 1, index)
                members.swapAt(index - 1, index)
                index -= 1
            }
        }
        for member in object {
            guard let position = type.position(of: member.name) else {
                unknownFields.append(member.name)
                continue
            }
            let field = type.fields[position]
            if isDropped(member.value, field) { continue }
            let value = try canonicalMember(member, field, type, like: known?[member.name])
            insert(value ?? member.value, at: position)
        }
        for position in type.alwaysWritten where fillsZeros && !positions.contains(position) {
            if let zero = zero(of: type.fields[position]) { insert(zero, at: position) }
        }
        return Object(uniqueMembers: members)
    }

    private mutating func canonicalMember(
        _ member: Object.Member, _ field: FieldSchema, _ type: TypeSchema, like known: Value?
    ) throws(TypeMismatch) -> Value? {
        if member.value.isNull { return nil }
        let unknown = unknownFields.count
        do throws(TypeMismatch) {
            let value =
                if let message = field.message {
                    try canonical(member.value, as: message)
                } else {
                    try canonical(member.value, field.type, like: known)
                }
            if unknownFields.count > unknown { prefixUnknown(from: unknown, member.name) }
            return value
        } catch {
            var mismatch = error
            mismatch.prefix(member.name, in: type)
            throw mismatch
        }
    }

    private mutating func prefixUnknown(from first: Int, _ step: String) {
        for index in first..<unknownFields.count {
            let joint = unknownFields[index].hasPrefix("[") ? "" : "."
            unknownFields[index] = step + joint + unknownFields[index]
        }
    }

    // MARK: Zero values

    private func isDropped(_ value: Value, _ field: FieldSchema) -> Bool {
        if field.message == .schemaOrArray, value.object == nil, value.array?.isEmpty ?? true {
            return true
        }
        return switch field.zero {
        case .kept: value.isNull
        case .omitted: value.isNull || Self.isZero(value, field.type)
        // An empty list becomes null, because Go cannot tell an empty list from null after storage.
        case .written:
            Self.isNullable(field.type) ? value == [] && !keepsEmptyLists : value.isNull
        case .writtenAsNull: false
        }
    }

    /// A zero value of the wrong type is kept, so that it is reported as an error.
    private static func isZero(_ value: Value, _ type: FieldType) -> Bool {
        switch type {
        case .string, .bytes: value.string?.isEmpty == true
        case .bool: value.bool == false
        case .int32, .int64, .double: value == 0
        case .array: value.array?.isEmpty == true
        case .object, .map: value.object?.isEmpty == true
        default:
            [.string(""), .int(0), .bool(false), .array([]), .object(Object())].contains(value)
        }
    }

    /// Whether an always-written field of this type is written as null when empty.
    private static func isNullable(_ type: FieldType) -> Bool {
        switch type {
        case .time, .microTime, .array: true
        default: false
        }
    }

    /// The value that Go substitutes for a null in a list or a map.
    private static func zero(of type: FieldType) -> Value? {
        switch type {
        case .string, .bytes: .string("")
        case .bool: .bool(false)
        case .int32, .int64, .double, .intOrString: .int(0)
        case .quantity: .string("0")
        case .object, .map: .object(Object())
        case .array: .array([])
        case .time, .microTime, .duration, .any: nil
        }
    }

    /// The value that is written for an omitted field; nil if nothing is written.
    private func zero(of field: FieldSchema) -> Value? {
        switch field.zero {
        case .written: zeroObject(of: field.type)
        case .writtenAsNull: .null
        case .kept, .omitted: nil
        }
    }

    /// The zero value of a type. For a struct, it has the fields that are always written.
    private func zeroObject(of type: FieldType) -> Value? {
        if Self.isNullable(type) { return .null }
        guard case .object(let name) = type, let schema = schema.type(named: name) else {
            return Self.zero(of: type)
        }
        let members = schema.alwaysWritten.compactMap { position in
            zero(of: schema.fields[position]).map { (schema.fields[position].name, $0) }
        }
        return .object(Object(members))
    }
}
