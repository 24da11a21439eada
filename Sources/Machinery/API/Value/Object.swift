import Encoding

/// The members of a JSON object, in a definite order.
///
/// Two objects are equal when they have the same members, in any order. The order matters only for
/// output: the API server writes a type's fields as upstream declares them. Names are compared and
/// sorted by their bytes, as in Go.
package struct Object: Sendable {
    package typealias Member = (name: String, value: Value)

    /// Stored as an array, because half of all objects have under six members and a linear search beats hashing.
    private(set) var members: [Member]
    /// Set if there are many members and they are sorted, as in a large ConfigMap. Lookups then use binary search.
    private var isSorted = false

    package init() { members = [] }

    /// Keeps the order of `members`. If a name repeats, the last value is stored at the name's first position.
    package init(_ members: [(String, Value)]) {
        self.members = []
        self.members.reserveCapacity(members.count)
        guard members.count > Self.few else {
            for (name, value) in members {
                if let index = position(of: name) {
                    self.members[index].value = value
                } else {
                    self.members.append((name, value))
                }
            }
            return
        }
        var places: [ExactString: Int] = [:]
        for (name, value) in members {
            if let place = places[ExactString(name)] {
                self.members[place].value = value
            } else {
                places[ExactString(name)] = self.members.count
                self.members.append((name, value))
            }
        }
        noteOrder()
    }

    /// Creates an object from members whose names are known to be unique, for example because a parser checked them.
    package init(uniqueMembers: [Member]) {
        members = uniqueMembers
        noteOrder()
    }

    private mutating func noteOrder() {
        isSorted = members.count > Self.few && isInOrder
    }

    private var isInOrder: Bool {
        members.indices.dropFirst().allSatisfy {
            members[$0 - 1].name.precedesByBytes(members[$0].name)
        }
    }

    package var count: Int { members.count }
    package var isEmpty: Bool { members.isEmpty }
    package var names: [String] { members.map(\.name) }

    /// The value called `name`; assigning nil removes it, assigning to a new name appends it.
    package subscript(name: String) -> Value? {
        get { position(of: name).map { members[$0].value } }
        set { put(newValue, name, at: position(of: name)) }
        // Modify in place. Otherwise a change inside the member would copy everything on the path to that change.
        _modify {
            let index = position(of: name)
            var value = index.map { exchange(&members[$0].value, with: .null) }
            defer { put(value, name, at: index) }
            yield &value
        }
    }

    /// Replaces or removes the member at `index`. If `index` is nil, appends a member.
    private mutating func put(_ value: Value?, _ name: String, at index: Int?) {
        guard let value else {
            if let index { members.remove(at: index) }
            return
        }
        if let index {
            // Skip an identical value, because a write would copy members that other trees share.
            if !members[index].value.isIdentical(to: value) { members[index].value = value }
            return
        }
        isSorted = isSorted && members.last?.name.precedesByBytes(name) ?? true
        // Growing from one member to four would take three allocations.
        if members.isEmpty { members.reserveCapacity(4) }
        members.append((name, value))
        if members.count == Self.few + 1 { noteOrder() }
    }

    private func position(of name: String) -> Int? {
        if isSorted { return bisected(name) }
        // Search by position, which avoids retaining each member.
        return members.withUnsafeBufferPointer { members in
            name.position(in: members.indices) { members[$0].name }
        }
    }

    @inline(never)
    private func bisected(_ name: String) -> Int? {
        let index = members.indices.partitioningIndex { !members[$0].name.precedesByBytes(name) }
        return index < members.count && members[index].name.hasSameBytes(as: name) ? index : nil
    }

    /// Up to this many members, lookups use a linear search.
    static let few = 32

    /// A copy for a caller that does many lookups. If there are many members, they are sorted.
    package var searchable: Object {
        count <= Self.few || isSorted ? self : Object(uniqueMembers: sorted.members)
    }

    /// The members whose names pass `isKept`. Makes no copy if all members pass.
    package func keeping(_ isKept: (String) -> Bool) -> Object {
        guard let first = members.indices.first(where: { !isKept(members[$0].name) }) else {
            return self
        }
        var kept: [Member] = []
        kept.reserveCapacity(members.count - 1)
        for index in members.indices
        where index < first || index > first && isKept(members[index].name) {
            kept.append(members[index])
        }
        return Object(uniqueMembers: kept)
    }

    /// The same members in the order of their names.
    package var sorted: Object {
        isInOrder
            ? self : Object(uniqueMembers: members.sorted { $0.name.precedesByBytes($1.name) })
    }
}

extension Object: RandomAccessCollection {
    package var startIndex: Int { 0 }
    package var endIndex: Int { members.count }
    package subscript(position: Int) -> Member { members[position] }
    /// Iterates over the array of members directly: the default iterator would call the subscript for each member, and
    /// other modules cannot inline that call.
    package func makeIterator() -> IndexingIterator<[Member]> { members.makeIterator() }
}

extension Object: Hashable {
    package static func == (left: Object, right: Object) -> Bool {
        guard left.count == right.count else { return false }
        if left.sharesMembers(with: right) { return true }
        for index in left.members.indices {
            if right.members[index].name.hasSameBytes(as: left.members[index].name) {
                guard right.members[index].value == left.members[index].value else { return false }
            } else if left.count > few {
                return left.sorted.elementsEqual(right.sorted) {
                    $0.name.hasSameBytes(as: $1.name) && $0.value == $1.value
                }
            } else {
                guard right[left.members[index].name] == left.members[index].value else {
                    return false
                }
            }
        }
        return true
    }

    /// Whether both objects share their memory, as the unchanged parts of a modified object do.
    func sharesMembers(with other: Object) -> Bool { members.sharesStorage(with: other.members) }

    /// Like `self[name]`, but first tries `position`, which is the member's position in a similar object.
    func member(_ name: String, near position: Int) -> Value? {
        if position < members.count, members[position].name.hasSameBytes(as: name) {
            return members[position].value
        }
        return self[name]
    }

    package func hash(into hasher: inout Hasher) {
        hasher.combine(members.count)
        for member in sorted.members {
            hasher.combine(ExactString(member.name))
            hasher.combine(member.value)
        }
    }
}

extension Array {
    /// Whether both arrays share their storage.
    func sharesStorage(with other: [Element]) -> Bool {
        withUnsafeBufferPointer { own in
            other.withUnsafeBufferPointer {
                $0.baseAddress == own.baseAddress && $0.count == own.count
            }
        }
    }
}
