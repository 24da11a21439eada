extension Value {
    /// The same value, using the memory of `model` for each part that `model` has at the same place.
    ///
    /// ```
    ///   web-1 ─▶ metadata ─▶ name                web-2 ─▶ metadata ─▶ name
    ///      │         └─────▶ labels ◀──────────────┼──────────┘
    ///      └───────────────▶ spec ◀────────────────┘
    /// ```
    /// Below `depth` levels only whole parts are shared, which bounds the cost for deep trees.
    package func sharing(_ model: Value, depth: Int = 6) -> Value {
        if isWritten(like: model) { return model }
        switch (self, model) {
        case (.array(var items), .array(let others)) where depth > 0:
            for index in 0..<min(items.count, others.count) {
                items[index] = items[index].sharing(others[index], depth: depth - 1)
            }
            return .array(items)
        case (.object(let object), .object(let other)) where depth > 0:
            var members = object.members
            for index in 0..<min(members.count, other.count) {
                members[index].value = members[index].value.sharing(
                    other.members[index].value, depth: depth - 1)
            }
            return .object(Object(uniqueMembers: members))
        default: return self
        }
    }

    /// Whether both are written as the same bytes; `==` ignores the order of members.
    private func isWritten(like other: Value) -> Bool {
        if isIdentical(to: other) { return true }
        switch (self, other) {
        case (.array(let left), .array(let right)):
            return left.count == right.count
                && left.indices.allSatisfy { left[$0].isWritten(like: right[$0]) }
        case (.object(let left), .object(let right)):
            return left.count == right.count
                && left.indices.allSatisfy { index in
                    let (own, its) = (left.members[index], right.members[index])
                    return Value.string(own.name).isIdentical(to: .string(its.name))
                        && own.value.isWritten(like: its.value)
                }
        default: return false
        }
    }
}
