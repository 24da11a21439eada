import Encoding

/// Sets and removes many members of an object, each in constant time.
///
/// The result is the same as with `Object`'s subscript, but that subscript searches an unsorted object linearly for
/// each change. A patch of a ConfigMap can have tens of thousands of changes.
package struct ObjectEditor {
    /// The object itself, if few changes are expected; otherwise nil.
    private var direct: Object?
    /// A removed member leaves nil, so that the others keep their positions.
    private var members: [Object.Member?] = []
    private var positions = NameTable<Int>()

    /// `changes` is the approximate number of members that will be set or removed.
    package init(_ object: Object, changes: Int) {
        if changes <= Object.few {
            direct = object
        } else {
            for (name, value) in object { self[name] = value }
        }
    }

    /// The value called `name`; assigning nil removes it, assigning to a new name appends it.
    package subscript(name: String) -> Value? {
        get {
            if let direct { return direct[name] }
            return positions[name].flatMap { members[$0]?.value }
        }
        set {
            if direct != nil {
                direct?[name] = newValue
            } else if let position = positions[name] {
                members[position] = newValue.map { (name, $0) }
                if newValue == nil { positions[name] = nil }
            } else if let newValue {
                positions[name] = members.count
                members.append((name, newValue))
            }
        }
    }

    /// The object with all changes.
    package var object: Object { direct ?? Object(uniqueMembers: members.compactMap { $0 }) }
}
