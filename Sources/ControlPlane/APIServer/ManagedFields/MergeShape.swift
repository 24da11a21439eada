package import API

/// The structure of a value for server-side apply: which parts have owners, and how values merge.
///
/// ```
///                        taken apart by     a member's owner is written as
///   scalar               -
///   object, map          names              f:replicas
///   list by keys         keys of the items  k:{"name":"web"}
///   list by value (set)  the items          v:"finalizer"
///   list by position     -                  (the list is replaced as a whole)
///   whole                -                  (so is an object or a map marked `atomic`)
///   untyped              names; lists are not taken apart
/// ```
/// Upstream: sigs.k8s.io/structured-merge-diff schema/elements.go Atom.
package indirect enum MergeShape: Sendable {
    case scalar(Scalar)
    case object(any MergeType)
    case map(MergeShape)
    case list(ItemIdentity, MergeShape)
    case whole(MergeShape)
    /// No type is known, as for a custom resource without a schema or a field that can hold any value.
    case untyped

    /// The scalar types that upstream's merge schema distinguishes.
    package enum Scalar: Sendable { case string, number, bool, any }

    /// How the items of a list are identified.
    package enum ItemIdentity: Sendable {
        case position
        case value
        case keys([String])
    }
}

/// The schema of one member of an object.
package struct MergeMember: Sendable {
    package var shape: MergeShape
    /// Whether this member is a struct field rather than a map entry. A manager that owns the field does not
    /// automatically own the struct.
    package var isNamed: Bool
    /// Whether upstream always serializes this field, so that it never counts as newly added.
    package var isAlwaysWritten: Bool

    package init(_ shape: MergeShape, isNamed: Bool = true, isAlwaysWritten: Bool = false) {
        self.shape = shape
        self.isNamed = isNamed
        self.isAlwaysWritten = isAlwaysWritten
    }
}

/// Describes an object's fields for merging. The fields come from a built-in type or from a custom resource's schema.
package protocol MergeType: Sendable {
    /// The field called `name`; nil if the schema does not declare it.
    func member(named name: String) -> MergeMember?

    /// The default value for a key field that a list item omits.
    func keyDefault(_ name: String) -> Value?
}

extension MergeShape {
    /// Whether the parts of `value` have separate owners. If not, the value is owned and replaced as a whole.
    func isContainer(_ value: Value) -> Bool {
        switch self {
        case .scalar, .whole, .list(.position, _): false
        case .object, .map, .untyped: value.object != nil
        case .list: value.array != nil
        }
    }

    /// The schema of the member `name` in an object of this shape; nil if the member is not declared.
    func member(_ name: String) -> MergeMember? {
        switch self {
        case .object(let type): type.member(named: name)
        case .map(let item): MergeMember(item, isNamed: false)
        case .whole(let shape): shape.member(name)
        case .untyped: MergeMember(.untyped, isNamed: false)
        case .scalar, .list: nil
        }
    }

    var item: MergeShape {
        switch self {
        case .list(_, let item): item
        case .whole(let shape): shape.item
        default: .untyped
        }
    }

    /// The shape of the child whose `fieldsV1` name is `name`.
    func part(_ name: String) -> MergeShape {
        name.hasPrefix("f:") ? member(String(name.dropFirst(2)))?.shape ?? .untyped : item
    }
}

extension MergeShape {
    /// The `fieldsV1` name of each list item, in order; nil for an item that sets no key field.
    func itemNames(_ items: [Value]) -> [String?] {
        guard case .list(let identity, let item) = self else { return [] }
        return items.map { Self.name(of: $0, identity, item) }
    }

    /// Whether two short lists have the same item names in the same order, without duplicates.
    func arePaired(_ left: [Value], _ right: [Value]) -> Bool {
        guard case .list(.keys(let keys), _) = self, keys.count == 1 else { return false }
        return left.pairsUp(with: right, by: keys[0])
    }

    private static func name(
        of value: Value, _ identity: ItemIdentity, _ item: MergeShape
    ) -> String? {
        switch identity {
        case .position: return nil
        case .value: return "v:" + JSONWriter.text(value, escapesHTML: false)
        case .keys(let keys):
            var key: [Object.Member] = []
            for name in keys.sorted() {
                guard let part = value[name] ?? item.keyDefault(name) else { continue }
                key.append((name: name, value: part))
            }
            if key.isEmpty { return nil }
            return "k:" + JSONWriter.text(.object(Object(uniqueMembers: key)), escapesHTML: false)
        }
    }

    /// The default value of a list key field, used when an object of this shape omits the field.
    func keyDefault(_ name: String) -> Value? {
        switch self {
        case .object(let type): type.keyDefault(name)
        case .whole(let shape): shape.keyDefault(name)
        default: nil
        }
    }
}
