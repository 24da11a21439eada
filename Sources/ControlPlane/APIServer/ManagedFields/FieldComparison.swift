import API
import Encoding

/// What differs between two versions of an object, as sets of fields.
///
/// Lists are compared item by item where the schema gives them keys, and as a whole otherwise.
///
/// Upstream: sigs.k8s.io/structured-merge-diff typed/compare.go.
struct FieldComparison {
    /// Fields that are new or have another value.
    private(set) var changed = FieldSet()
    private(set) var removed = FieldSet()
    /// Whether some list item sets none of the key fields that would identify it.
    private(set) var hasNamelessItem = false

    var isSame: Bool { changed.isEmpty && removed.isEmpty }

    /// The metadata fields that the server sets, and that have no manager.
    private static let unmanaged = [
        "name", "namespace", "creationTimestamp", "selfLink", "uid", "generation",
        "managedFields", "resourceVersion", "deletionTimestamp", "deletionGracePeriodSeconds",
    ].reduce(into: NameTable<Bool>()) { $0[$1] = true }

    init(from old: Value?, to new: Value, shape: MergeShape) {
        // Most updates do not change the unmanaged fields, so those need not be removed before comparing.
        let isOnlyManaged =
            old.object != nil && new.object != nil && old["metadata"] == new["metadata"]
            && old["kind"] == new["kind"] && old["apiVersion"] == new["apiVersion"]
        let before = isOnlyManaged ? old : Self.managed(old)
        let after = isOnlyManaged ? new : Self.managed(new)
        (changed, removed) = compare(before, after, shape, depth: 0)
    }

    /// The part of an object that can have managers.
    static func managed(_ object: Value?) -> Value {
        var object = (object?.object ?? Object()).keeping {
            !$0.hasSameBytes(as: "kind") && !$0.hasSameBytes(as: "apiVersion")
        }
        let metadata = object["metadata"].object ?? Object()
        object["metadata"] = .object(metadata.keeping { unmanaged[$0] == nil })
        return .object(object)
    }

    // MARK: - Walking two trees at once

    private typealias Difference = (changed: FieldSet, removed: FieldSet)

    /// Computes the differences between two containers that have the same shape.
    private mutating func compare(
        _ old: Value?, _ new: Value, _ shape: MergeShape, depth: Int
    ) -> Difference {
        if let items = new.array { return compareItems(old?.array ?? [], items, shape, depth) }
        var difference: Difference = (FieldSet(), FieldSet())
        let before = old?.object?.searchable ?? Object()
        let after = new.object?.searchable ?? Object()
        var keptCount = 0
        for (name, value) in after {
            let past = before[name]
            if past != nil { keptCount += 1 }
            // Most values are unchanged and share storage with the old value, so this check is fast.
            if past == value { continue }
            let member = shape.member(name) ?? MergeMember(.untyped)
            let isWritten = member.isAlwaysWritten || depth == 0 && name == "metadata"
            compare("f:" + name, past, value, member.shape, isWritten, &difference, depth)
        }
        if keptCount == before.count { return difference }
        for (name, _) in before where after[name] == nil { difference.removed["f:" + name] = .leaf }
        return difference
    }

    private mutating func compareItems(
        _ old: [Value], _ new: [Value], _ shape: MergeShape, _ depth: Int
    ) -> Difference {
        var difference: Difference = (FieldSet(), FieldSet())
        if shape.arePaired(old, new) {
            // The items kept their positions (typical for pod conditions), so compute names only for changed items.
            for (past, item) in zip(old, new) where past != item {
                guard case let name?? = shape.itemNames([item]).first else { continue }
                compare(name, past, item, shape.item, false, &difference, depth)
            }
            return difference
        }
        let before = named(old, shape.itemNames(old))
        let after = named(new, shape.itemNames(new))
        for (name, group) in after {
            let items = group.array ?? []
            let past = before[name].array ?? []
            if items.count == 1, past.count < 2 {
                compare(name, past.first, items[0], shape.item, false, &difference, depth)
            } else if items != past {
                difference.changed[name] = .leaf
            }
        }
        for name in before.names where after[name] == nil { difference.removed[name] = .leaf }
        return difference
    }

    private mutating func compare(
        _ name: String, _ old: Value?, _ new: Value, _ shape: MergeShape, _ isWritten: Bool,
        _ difference: inout Difference, _ depth: Int
    ) {
        if old == new { return }
        // If a field is always serialized, it already existed with its zero value, so this is not a change.
        if old == nil, isWritten, new == "" || new == 0 || new == false { return }
        // An empty list differs from null.
        let isNewList = old == .null && new == []
        guard old != nil || isWritten, !isNewList, shape.isContainer(new), depth < 64 else {
            difference.changed[name] = old == nil ? added(new, shape, depth: depth) : .leaf
            return
        }
        let inner = compare(old, new, shape, depth: depth + 1)
        if !inner.changed.isEmpty { difference.changed[name] = inner.changed }
        if !inner.removed.isEmpty { difference.removed[name] = inner.removed }
    }

    /// All the fields of a value that is new.
    private mutating func added(_ value: Value, _ shape: MergeShape, depth: Int) -> FieldSet {
        var set = FieldSet.leaf
        guard depth < 64, shape.isContainer(value) else { return set }
        for (name, member) in value.object?.searchable ?? Object() {
            set["f:" + name] = added(
                member, shape.member(name)?.shape ?? .untyped, depth: depth + 1)
        }
        guard let list = value.array else { return set }
        for (name, group) in named(list, shape.itemNames(list)) {
            let items = group.array ?? []
            set[name] = items.count > 1 ? .leaf : added(items[0], shape.item, depth: depth + 1)
        }
        return set
    }

    /// Groups the items by name. Items with the same name are compared as one list.
    private mutating func named(_ items: [Value], _ names: [String?]) -> Object {
        var groups: [(name: String, items: [Value])] = []
        var positions = NameTable<Int>()
        for (name, item) in zip(names, items) {
            guard let name else {
                hasNamelessItem = true
                continue
            }
            if let position = positions[name] {
                groups[position].items.append(item)
            } else {
                positions[name] = groups.count
                groups.append((name, [item]))
            }
        }
        return Object(uniqueMembers: groups.map { ($0.name, .array($0.items)) }).searchable
    }
}
