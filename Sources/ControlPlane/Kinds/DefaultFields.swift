package import API

/// Fills in schema defaults for the fields that a client omitted. Each instance handles one type.
///
/// Each new field is inserted at its place in the schema's order, because the API server writes
/// fields in the order in which they are stored.
package struct DefaultFields: Sendable {
    private let type: TypeSchema?
    private let fields: [Object.Member]

    /// The defaults of a type such as `core/v1.PodSpec`.
    package init(_ typeName: String) {
        type = Schema.shared.type(named: typeName)
        fields = (type?.fields ?? []).compactMap { field in
            field.defaultValue.map { (name: field.name, value: $0) }
        }
    }

    /// Uses the given defaults instead of the schema's defaults. Use it for defaults that apply only under a condition.
    init(_ typeName: String, only fields: KeyValuePairs<String, Value>) {
        type = Schema.shared.type(named: typeName)
        self.fields = fields.map { (name: $0.key, value: $0.value) }
    }

    /// Adds the fields that `object` lacks, in schema order.
    package func fill(_ object: inout Object) {
        let missing = fields.filter { object[$0.name] == nil }
        if !missing.isEmpty { insert(missing, into: &object) }
    }

    /// Sets `name` to `value`. A new field is inserted in schema order.
    func set(_ name: String, _ value: Value, in object: inout Object) {
        if object[name] == nil {
            insert([(name: name, value: value)], into: &object)
        } else {
            object[name] = value
        }
    }

    /// Sets `name` unless the object has it.
    package func setDefault(
        _ name: String, _ value: @autoclosure () -> Value, in object: inout Object
    ) {
        if object[name] == nil { insert([(name: name, value: value())], into: &object) }
    }

    private func insert(_ missing: [Object.Member], into object: inout Object) {
        guard let type else {
            for member in missing { object[member.name] = member.value }
            return
        }
        var members: [(position: Int, member: Object.Member)] = []
        members.reserveCapacity(object.count + missing.count)
        for member in object { members.append((type.position(of: member.name) ?? .max, member)) }
        for member in missing {
            let position = type.position(of: member.name) ?? .max
            let index = members.lastIndex { $0.position <= position }.map { $0 + 1 } ?? 0
            members.insert((position, member), at: index)
        }
        object = Object(uniqueMembers: members.map(\.member))
    }
}

extension Object {
    /// Changes the member `name` if it is an object.
    package mutating func edit(_ name: String, _ change: (inout Object) -> Void) {
        guard case .object(var member)? = self[name] else { return }
        change(&member)
        self[name] = .object(member)
    }

    /// Changes each object in the list `name`; a list that stays the same is not copied.
    mutating func editItems(_ name: String, _ change: (inout Object) -> Void) {
        guard case .array(var items)? = self[name] else { return }
        for index in items.indices {
            guard case .object(var item) = items[index] else { continue }
            change(&item)
            if !items[index].isIdentical(to: .object(item)) { items[index] = .object(item) }
        }
        self[name] = .array(items)
    }
}

extension Value {
    /// Edits this value if it is an object.
    package mutating func editObject(_ change: (inout Object) -> Void) {
        guard case .object(var object) = self else { return }
        self = .null
        change(&object)
        self = .object(object)
    }
}
