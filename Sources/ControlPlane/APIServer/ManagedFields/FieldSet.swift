import API
import Encoding

/// A set of fields, as `fieldsV1` writes it.
///
/// ```json
/// {"f:data": {".": {}, "f:n": {}}}        data itself, and data.n
/// {"f:data": {"f:n": {}}}                 only data.n
/// {"f:data": {}}                          only data itself
/// ```
/// The prefix of a name gives its meaning: `f:` is a field, `k:` is a list item identified by its
/// keys, and `v:` is a set item identified by its value.
struct FieldSet: Sendable, Equatable {
    /// Whether the field at this node is itself a member of the set.
    var isMember = false
    /// The children are sorted by name, as in `fieldsV1`. Every write merges sets, and sorted lists merge in one pass.
    private(set) var children: [Child] = []

    struct Child: Sendable, Equatable {
        var name: String
        var set: FieldSet

        static func == (left: Child, right: Child) -> Bool {
            left.name.hasSameBytes(as: right.name) && left.set == right.set
        }
    }

    static let leaf = FieldSet(isMember: true)

    init(isMember: Bool = false) { self.isMember = isMember }

    var isEmpty: Bool { !isMember && children.isEmpty }

    /// The part below the child called `name`; assigning nil removes it.
    subscript(name: String) -> FieldSet? {
        get { index(of: name).map { children[$0].set } }
        set {
            let place = place(of: name)
            let isThere = place < children.count && children[place].name.hasSameBytes(as: name)
            switch (newValue, isThere) {
            case (let set?, true): children[place].set = set
            case (let set?, false) where place == children.count:
                if children.capacity == 0 { children.reserveCapacity(4) }
                children.append(Child(name: name, set: set))
            case (let set?, false): children.insert(Child(name: name, set: set), at: place)
            case (nil, true): children.remove(at: place)
            case (nil, false): break
            }
        }
    }

    private func index(of name: String) -> Int? {
        let place = place(of: name)
        return place < children.count && children[place].name.hasSameBytes(as: name) ? place : nil
    }

    /// The index of the child `name`, or the index at which to insert it.
    private func place(of name: String) -> Int {
        // Sets are mostly built in the order of their names.
        if children.isEmpty || children[children.count - 1].name.precedesByBytes(name) {
            return children.count
        }
        return children.indices.partitioningIndex { !children[$0].name.precedesByBytes(name) }
    }

    mutating func formUnion(_ other: FieldSet) {
        isMember = isMember || other.isMember
        guard !other.children.isEmpty else { return }
        if children.isEmpty {
            children = other.children
            return
        }
        var added: [Child] = []
        for child in other.children {
            if let index = index(of: child.name) {
                children[index].set.formUnion(child.set)
            } else {
                added.append(child)
            }
        }
        // Sorting merges the two sorted runs in linear time.
        if !added.isEmpty {
            children = (children + added).sorted { $0.name.precedesByBytes($1.name) }
        }
    }

    /// Removes the fields that `other` has, and any nodes that become empty.
    mutating func subtract(_ other: FieldSet) {
        if other.isMember { isMember = false }
        shrinkChildren(by: other) { $0.subtract($1) }
    }

    /// Removes the members of `other` and all their descendants. Used for fields that no longer exist.
    mutating func subtractWhole(_ other: FieldSet) {
        shrinkChildren(by: other) { own, gone in
            if gone.isMember { own = FieldSet() } else { own.subtractWhole(gone) }
        }
    }

    /// Changes each child that also exists in `other`, and then removes the empty children in one pass.
    private mutating func shrinkChildren(
        by other: FieldSet, _ shrink: (inout FieldSet, FieldSet) -> Void
    ) {
        var hasEmptied = false
        for child in other.children {
            guard let index = index(of: child.name) else { continue }
            shrink(&children[index].set, child.set)
            if children[index].set.isEmpty { hasEmptied = true }
        }
        if hasEmptied { children.removeAll { $0.set.isEmpty } }
    }

    func intersection(_ other: FieldSet) -> FieldSet {
        var result = FieldSet(isMember: isMember && other.isMember)
        for child in children {
            guard let common = other[child.name]?.intersection(child.set) else { continue }
            // The children are already sorted, so this assignment only appends.
            if !common.isEmpty { result[child.name] = common }
        }
        return result
    }

    func subtracting(_ other: FieldSet) -> FieldSet {
        var result = self
        result.subtract(other)
        return result
    }

    // MARK: - On the wire

    /// Parses a `fieldsV1` value. The top level of `value` represents the object's root.
    init(_ value: Value) {
        let members = value.object?.searchable ?? Object()
        isMember = members.isEmpty
        if !isMember { children.reserveCapacity(members.count) }
        for (name, child) in members {
            if name.hasSameBytes(as: ".") { isMember = true } else { self[name] = FieldSet(child) }
        }
    }

    /// Reads a `fieldsV1` root, which is never a member itself, even if it is empty.
    static func root(_ value: Value?) -> FieldSet {
        var set = FieldSet(value ?? .object(Object()))
        set.isMember = false
        return set
    }

    /// Whether the `fieldsV1` value `written` contains any member of this set, or any descendant of such a member.
    func mayOverlap(_ written: Value) -> Bool {
        children.contains { child in
            written[child.name].map { child.set.isMember || child.set.mayOverlap($0) } ?? false
        }
    }

    /// Whether `written`, a `fieldsV1` value, contains every member of this set apart from the root.
    func isSubset(of written: Value) -> Bool {
        children.allSatisfy { child in
            guard let part = written[child.name] else { return false }
            let isMember = part.object?.isEmpty ?? true || part["."] != nil
            return (isMember || !child.set.isMember) && child.set.isSubset(of: part)
        }
    }

    var value: Value { value(like: nil) }

    /// The `fieldsV1` value. Unchanged parts share their storage with `old`.
    func value(like old: Value?) -> Value {
        if children.isEmpty { return .object(Object()) }
        var members: [Object.Member] = []
        members.reserveCapacity(children.count + 1)
        if isMember { members.append((name: ".", value: .object(Object()))) }
        for child in children {
            members.append((name: child.name, value: child.set.value(like: old[child.name])))
        }
        if let old,
            old.object?.elementsEqual(
                members,
                by: { $0.name.hasSameBytes(as: $1.name) && $0.value.isIdentical(to: $1.value) })
                == true
        {
            return old
        }
        return .object(Object(uniqueMembers: members))
    }
}
