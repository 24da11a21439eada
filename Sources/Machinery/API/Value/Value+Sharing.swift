import Encoding

extension Value {
    /// Returns an equal value that shares memory with `model` wherever the two have equal parts at the same path.
    ///
    /// ```
    ///   web-1 ─▶ metadata ─▶ name                web-2 ─▶ metadata ─▶ name
    ///      │         └─────▶ labels ◀──────────────┼──────────┘
    ///      └───────────────▶ spec ◀────────────────┘
    /// ```
    /// A subtree deeper than `depth` levels is shared as a whole or not at all. This limits the cost for deep trees.
    package func sharing(_ model: Value, depth: Int = 6) -> Value {
        differing(from: model, depth: depth) ?? model
    }

    /// Like `sharing`, but nil if the whole value serializes to the same bytes as `model`.
    private func differing(from model: Value, depth: Int) -> Value? {
        if isIdentical(to: model) { return nil }
        switch (self, model) {
        case (.array(let items), .array(let others)) where depth > 0:
            var shared = items.count == others.count ? nil : items
            for index in 0..<min(items.count, others.count) {
                let item = items[index].differing(from: others[index], depth: depth - 1)
                if item != nil, shared == nil { shared = others }
                shared?[index] = item ?? others[index]
            }
            return shared.map(Value.array)
        case (.object(let object), .object(let other)) where depth > 0:
            var shared = object.hasNames(of: other) ? nil : object.members
            for index in 0..<min(object.count, other.count) {
                let model = other.members[index].value
                let value = object.members[index].value.differing(from: model, depth: depth - 1)
                if value != nil, shared == nil { shared = other.members }
                shared?[index].value = value ?? model
            }
            return shared.map { .object(Object(uniqueMembers: $0)) }
        default: return isWritten(like: model) ? nil : self
        }
    }

    /// Whether both values serialize to the same bytes. In contrast, `==` ignores the order of members.
    private func isWritten(like other: Value) -> Bool {
        if isIdentical(to: other) { return true }
        switch (self, other) {
        case (.array(let left), .array(let right)):
            return left.count == right.count
                && left.indices.allSatisfy { left[$0].isWritten(like: right[$0]) }
        case (.object(let left), .object(let right)):
            return left.hasNames(of: right)
                && left.indices.allSatisfy {
                    left.members[$0].value.isWritten(like: right.members[$0].value)
                }
        default: return false
        }
    }
}

extension Object {
    /// Whether both have the same names in the same order.
    fileprivate func hasNames(of other: Object) -> Bool {
        count == other.count
            && indices.allSatisfy { members[$0].name.hasSameBytes(as: other.members[$0].name) }
    }
}
